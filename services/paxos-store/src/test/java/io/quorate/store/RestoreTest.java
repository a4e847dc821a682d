package io.quorate.store;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.base.file.BadFile;
import io.quorate.node.Backup;
import io.quorate.node.DataDirectory;
import io.quorate.node.NodeConfig;
import io.quorate.store.machine.FirstState;
import io.quorate.store.machine.StoreMachine;
import io.quorate.store.transfer.RevisionClock;
import io.quorate.store.transfer.SnapshotPadding;
import io.quorate.store.transfer.StoreContents;
import io.quorate.trunk.config.Address;
import io.quorate.trunk.config.PeerConfig;
import io.quorate.trunk.config.TrunkConfig;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class RestoreTest {

  private static final byte[] UP = "up".getBytes(UTF_8);

  @TempDir private Path folder;

  private StoreConfig member(String name) {
    return StoreConfig.of(folder.resolve(name));
  }

  private Path backup(String name) {
    Path file = folder.resolve(name + ".backup");
    DataDirectory.of(folder.resolve(name)).backup("store", file);
    return file;
  }

  @Tag("real")
  @Test
  void noRevisionIsUsedAgainEvenIfTheSameFileIsRestoredTwice() {
    Path backup;
    Store.Listing saved;
    long seen;
    try (Store old = Store.open(member("old"))) {
      old.put("a", UP).join();
      old.put("gone", UP).join();
      old.put("a", UP).join();
      old.delete("gone").join();
      saved = old.list("").join();
      backup = backup("old");
      seen = old.put("lost", UP).join();
    }
    for (String name : List.of("first", "second")) {
      RestoredStore restored = RestoredStore.from(backup, List.of(member(name)));
      assertThat(restored.revision()).isGreaterThan(seen).isLessThan(10_000_000_000_000L);
      assertThat(restored.keys()).isOne();
      try (Store store = Store.open(member(name));
          StoreWatch old = store.watch("", seen + 1);
          StoreWatch fresh = store.watch("", restored.revision() + 1)) {
        assertThat(store.list("").join())
            .isEqualTo(new Store.Listing(restored.revision(), saved.entries()));
        assertThatThrownBy(old.next()::join).hasMessageContaining("has been compacted");
        seen = store.put("a", UP).join();
        assertThat(fresh.next().join()).extracting(StoreEntry::revision).containsExactly(seen);
      }
    }
  }

  private Path backupAt(long revision) {
    Path file = folder.resolve(revision + ".backup");
    new StoreContents(FirstState.after(new StoreMachine(), revision, 0), 1, 0).write(file);
    return file;
  }

  /** An earlier version continued at the time in microseconds. */
  @Tag("real")
  @Test
  void aStoreWithLargeRevisionsGoesOnBeyondThem() {
    long large = ChronoUnit.MICROS.between(Instant.EPOCH, Instant.now().minusSeconds(60));
    long restored = RestoredStore.from(backupAt(large), List.of(member("new"))).revision();

    assertThat(restored).isGreaterThan(large + 59_000_000);
    try (Store store = Store.open(member("new"))) {
      assertThat(store.put("a", UP).join()).isEqualTo(restored + 1);
    }
  }

  @Tag("real")
  @Test
  void aRestoreWaitsForTheClockOrSaysHowLongThatTakes() {
    long soon = RevisionClock.revision(1, Instant.now().plusMillis(300));
    long late = RevisionClock.revision(1, Instant.now().plusSeconds(7200));

    assertThat(RestoredStore.from(backupAt(soon), List.of(member("soon"))).revision())
        .isBetween(soon + 1, late);
    assertThatThrownBy(() -> RestoredStore.from(backupAt(late), List.of(member("late"))))
        .hasMessageMatching("revision \\d+ is \\d{4} s ahead of this machine's clock.*");
  }

  @Test
  void revisionsStaySmallForThirtyYears() {
    assertThat(RevisionClock.revision(1, Instant.parse("2056-01-01T00:00:00Z")))
        .isLessThan(10_000_000_000_000L);
  }

  @Tag("real")
  @Tag("long")
  @Test
  void leasesAndUsersSurviveInTheBackupOfAStoppedMember() {
    long lease;
    try (Store old = Store.open(member("old"))) {
      lease = old.grant(Duration.ofHours(1)).join();
      old.commit(new StoreTransaction().put("leased", UP, lease)).join();
      Gateway.of(old).post("auth/user/add", "{'name':'root','password':'secret'}");
      Gateway.of(old).post("auth/user/grant", "{'user':'root','role':'root'}");
      Gateway.of(old).post("auth/enable", "{}");
    }
    RestoredStore.from(backup("old"), List.of(member("new")));

    try (Store store = Store.open(member("new"))) {
      assertThat(Gateway.of(store).post("kv/range", "{'key':<leased>}")).contains("name is empty");
      assertThat(Gateway.of(store).post("auth/authenticate", "{'name':'root','password':'secret'}"))
          .contains("'token':");
      assertThat(store.get("leased").join().orElseThrow().lease()).isEqualTo(lease);
      store.revoke(lease).join();
      assertThat(store.get("leased").join()).isEmpty();
    }
  }

  @Tag("real")
  @Test
  void foundersOnTwoMachinesAgreeByTheToken() throws IOException {
    Path backup = Files.write(folder.resolve("snapshot.db"), snapshot("store"));
    List<Address> addresses = LocalCluster.freeAddresses(2);
    List<StoreConfig> second = List.of(founder(2, addresses));
    RestoredStore first = RestoredStore.from(backup, List.of(founder(1, addresses)));

    assertThatThrownBy(() -> RestoredStore.from(backup, second, first.token() + "0"))
        .hasMessageContaining("the token does not fit");
    assertThatThrownBy(() -> RestoredStore.from(backup, second, "1a2b3c4d-5e6f7a8b"))
        .hasMessageContaining("the token is malformed");
    assertThat(RestoredStore.from(backup, second, first.token())).isEqualTo(first);
    try (Store one = Store.open(founder(1, addresses));
        Store two = Store.open(second.getFirst())) {
      assertThat(one.put("a", UP).join()).isEqualTo(first.revision() + 1);
      assertThat(two.list("").join()).isEqualTo(one.list("").join());
    }
  }

  private StoreConfig founder(int id, List<Address> addresses) {
    TrunkConfig trunk = TrunkConfig.of(id, addresses.get(id - 1));
    PeerConfig other = new PeerConfig(3 - id, addresses.get(2 - id), trunk.defaults());
    return StoreConfig.of(
        NodeConfig.of(trunk.withPeer(other), folder.resolve("founder-" + id))
            .withElectionTimeout(Duration.ofMillis(250))
            .withRequestTimeout(Duration.ofMinutes(1)));
  }

  private static byte[] snapshot(String group) throws IOException {
    ByteArrayOutputStream file = new ByteArrayOutputStream();
    SnapshotPadding padding = new SnapshotPadding(file);
    Backup.write(group, new StoreMachine(), padding);
    file.write(padding.ending());
    return file.toByteArray();
  }

  @Tag("slow")
  @Test
  void aFileThatIsCutOrChangedAnywhereFoundsNothing() throws IOException {
    byte[] whole = snapshot("store");
    long backupBytes =
        Backup.write("store", new StoreMachine(), new ByteArrayOutputStream()).bytes();
    for (int i = 0; i < whole.length; i += 5) {
      byte[] changed = whole.clone();
      changed[i] ^= 1;
      assertRefused(changed, "use a whole and undamaged backup");
      if (i != backupBytes) { // Without its padding, it is a node's backup.
        assertRefused(Arrays.copyOf(whole, i), "use a whole and undamaged backup");
      }
    }
    assertRefused(snapshot("map"), "it is a backup of the group map, not of a store");
  }

  private void assertRefused(byte[] content, String message) throws IOException {
    Path file = Files.write(folder.resolve("bad.db"), content);
    assertThatThrownBy(() -> RestoredStore.from(file, List.of(member("new"))))
        .isInstanceOf(BadFile.class)
        .hasMessageContaining(message);
    assertThat(folder.resolve("new")).doesNotExist();
  }

  /**
   * The file is the backup of a stopped member: a snapshot at revision 6, with a lease, a user and
   * a history that is compacted at 3, and the logged commands that follow it. Never make it anew.
   */
  @Tag("real")
  @Test
  void storedDataOfFormat1Opens() throws IOException {
    try (InputStream in = RestoreTest.class.getResourceAsStream("format-1.backup")) {
      Backup.restore(in, List.of(member("stored").node().orElseThrow()));
    }
    try (Store store = Store.open(member("stored"));
        StoreWatch history = store.watch("", 3)) {
      assertThat(store.list("").join().entries())
          .hasToString("[a=3 at 7, leased=up at 6, logged=up at 8]");
      assertThat(history.next().join())
          .hasToString(
              "[a=2 at 3, b=1 at 4, b deleted at 5, leased=up at 6, a=3 at 7, logged=up at 8]");
      Gateway anyone = Gateway.of(store);
      String token =
          Gateway.field(
              "token", anyone.post("auth/authenticate", "{'name':'root','password':'secret'}"));
      Gateway root = anyone.with("Authorization", token);
      assertThat(root.post("kv/range", "{'key':<a>,'revision':2}")).contains("compacted");
      assertThat(root.post("lease/timetolive", "{'ID':7}")).contains("'grantedTTL':'86400'");
      store.revoke(7).join();
      assertThat(store.get("leased").join()).isEmpty();
    }
  }
}
