package io.quorate.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.node.RefusedException.Reason;
import io.quorate.node.backups.BackupFormat;
import io.quorate.node.backups.Founding;
import io.quorate.node.backups.StoredMember;
import io.quorate.node.engine.Formats;
import io.quorate.node.engine.GroupName;
import io.quorate.node.log.MemoryDisk;
import io.quorate.node.log.SharedLog;
import io.quorate.node.log.SnapshotFiles;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Backups of running and stopped members, and the groups that are founded from them. */
final class BackupsTest {

  private static final int NEW_CLUSTER = 77;

  private final VirtualCluster cluster = new VirtualCluster();

  private byte[] backUp(int id) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    cluster.get(cluster.group(id).backup(out));
    return out.toByteArray();
  }

  private static byte[] backUpFiles(MemoryDisk disk) throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    SharedLog log = SharedLog.open(disk, _ -> {});
    new StoredMember(log, disk.snapshots(), GroupName.of(VirtualCluster.GROUP)).backup(out);
    return out.toByteArray();
  }

  private void restore(byte[] backup, Integer... founders) throws IOException {
    cluster.founders = List.of(founders);
    for (int id : founders) {
      restoreAt(id, backup);
    }
  }

  private void restoreAt(int id, byte[] backup) throws IOException {
    BackupFormat source = new BackupFormat(new ByteArrayInputStream(backup));
    Founding founding = new Founding(source, NEW_CLUSTER, Formats.NEWEST, cluster.founders);
    MemoryDisk disk = cluster.disk(id);
    SnapshotFiles.Writer file = disk.snapshots().create(source.header().name().fileName());
    founding.writeSnapshot(List.of(file));
    file.commit();
    try (SharedLog log = SharedLog.open(disk, _ -> {})) {
      founding.writeLog(log, id);
    }
  }

  private static String contentOf(byte[] backup) {
    Journal journal = new Journal();
    Backup.load(new ByteArrayInputStream(backup), journal);
    return Journal.text(journal.query(new byte[0]));
  }

  @Test
  void aLaggingMemberWaitsForEveryAnsweredWrite() {
    cluster.found();
    cluster.loss = (_, to, _) -> to == 3;
    cluster.propose(1, "a");
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    CompletableFuture<Backup> backup = cluster.group(3).backup(out);
    cluster.run(Duration.ofMillis(500));
    assertThat(backup).isNotDone();
    cluster.loss = (_, _, _) -> false;
    assertThat(cluster.get(backup))
        .isEqualTo(Backup.verify(new ByteArrayInputStream(out.toByteArray())));
    assertThat(contentOf(out.toByteArray())).isEqualTo("a");
  }

  @Test
  void withoutAMajorityOrWithAFailingStreamABackupIsRefused() {
    cluster.found();
    OutputStream full =
        new OutputStream() {
          @Override
          public void write(int value) throws IOException {
            throw new IOException("no space left");
          }
        };
    assertThat(cluster.refusal(Reason.FAILED, cluster.group(1).backup(full)))
        .hasMessageContaining("no space left");
    assertThat(cluster.propose(1, "a")).isEqualTo("1");
    cluster.crash(2);
    cluster.crash(3);
    cluster.refusal(Reason.TIMED_OUT, cluster.group(1).backup(new ByteArrayOutputStream()));
  }

  @Test
  void aRestoredGroupStartsWithAMajorityAndSurvivesALostDisk() throws IOException {
    cluster.found();
    cluster.propose(1, "a");
    byte[] backup = backUp(2);
    cluster.propose(1, "too-late");
    List.of(1, 2, 3).forEach(cluster::wipe);
    restore(backup, 3, 4, 5);
    List.of(4, 5).forEach(cluster::start);
    assertThat(cluster.propose(4, "b")).isEqualTo("2");
    cluster.start(3);
    assertThat(cluster.read(3)).isEqualTo("a b");
    assertThat(cluster.get(cluster.group(3).report()).clusterId()).isEqualTo(NEW_CLUSTER);
    cluster.wipe(4);
    cluster.start(4);
    assertThat(cluster.propose(4, "c")).isEqualTo("3");
    cluster.get(cluster.group(3).add(4, VirtualCluster.address(4)));
    cluster.crash(5);
    assertThat(cluster.read(4)).isEqualTo("a b c");
  }

  /** With a snapshot in between, a restart after the recovery, and a member that fetches it. */
  @Test
  void aSurvivorGoesOnAloneAndOldMembersDoNotDisturbIt() throws IOException {
    cluster.found();
    cluster.propose(1, "a");
    cluster.get(cluster.group(2).snapshot());
    cluster.propose(2, "b");
    cluster.run(Duration.ofSeconds(1));
    cluster.crash(2);
    restore(backUpFiles(cluster.disk(2)), 2);
    cluster.otherPeers = List.of(1, 3, 4);
    cluster.start(2);
    assertThat(cluster.propose(1, "old")).isEqualTo("3");
    assertThat(cluster.propose(2, "new")).isEqualTo("3");
    cluster.run(Duration.ofSeconds(10));
    assertThat(cluster.group(2).status().voters()).containsExactly(2);
    cluster.crash(2);
    assertThat(contentOf(backUpFiles(cluster.disk(2).copy()))).isEqualTo("a b new");
    cluster.start(2);
    cluster.otherPeers = List.of();
    cluster.start(4);
    cluster.get(cluster.group(2).add(4, VirtualCluster.address(4)));
    assertThat(cluster.read(4)).isEqualTo("a b new");
  }

  /**
   * Every answered write has the votes of both members, and neither need know that it was chosen.
   */
  @Test
  void theFilesOfAVoterHaveEveryAnsweredWriteAfterAPowerCut() throws IOException {
    for (int seed = 0; seed < 10; seed++) {
      VirtualCluster pair = new VirtualCluster();
      pair.random = new SplittableRandom(seed);
      pair.founders = List.of(1, 2);
      pair.found();
      IntStream.rangeClosed(0, seed).forEach(i -> pair.propose(1, "w" + i));
      String answered = pair.readLocal(1);
      for (int id : pair.founders) {
        pair.crash(id);
        assertThat(contentOf(backUpFiles(pair.disk(id)))).isEqualTo(answered);
      }
    }
  }

  @Test
  void foundersCanBeRestoredOneAtATimeWhileTheOldMembersRun() throws IOException {
    cluster.found();
    cluster.propose(1, "a");
    byte[] backup = backUp(1);
    cluster.propose(1, "old");
    for (int id : cluster.founders) {
      cluster.wipe(id);
      restoreAt(id, backup);
      cluster.start(id);
      cluster.run(Duration.ofSeconds(20));
      if (id > 1) {
        cluster.propose(1, "new");
      }
    }
    assertThat(cluster.read(3)).isEqualTo("a new new");
    assertThat(cluster.group(1).status().problem()).isEmpty();
  }

  @Test
  void aRemovedMemberCanBeTheSurvivor() throws IOException {
    cluster.found();
    cluster.propose(1, "a");
    cluster.get(cluster.group(1).remove(3));
    cluster.run(Duration.ofSeconds(2));
    List.of(1, 2, 3).forEach(cluster::crash);
    restore(backUpFiles(cluster.disk(3)), 3);
    cluster.start(3);
    assertThat(cluster.propose(3, "b")).isEqualTo("2");
  }

  @Tag("slow")
  @Test
  void aRetryAtTheNewGroupDoesNotRunACommandAgain() throws IOException {
    cluster.found();
    cluster.loss = (_, to, _) -> to == 3;
    RequestId id =
        cluster
            .failure(UnknownOutcomeException.class, cluster.submit(3, "once"))
            .requestId()
            .orElseThrow();
    byte[] backup = backUp(1);
    List.of(1, 2, 3).forEach(cluster::wipe);
    restore(backup, 1);
    cluster.start(1);
    cluster.failure(
        UnknownOutcomeException.class, cluster.group(1).retry(id, Journal.bytes("once")));
    assertThat(cluster.read(1)).isEqualTo("once");
  }

  private static final class Stamps extends Journal implements StampedStateMachine {
    @Override
    public byte[] apply(byte[] command, Stamp stamp) {
      return super.apply(Journal.bytes(stamp.slot() + "@" + stamp.timeMs()));
    }
  }

  @Test
  void slotsAndLoggedTimeGoOn() throws IOException {
    cluster.machines = Stamps::new;
    cluster.found();
    cluster.propose(1, "");
    cluster.run(Duration.ofSeconds(30));
    cluster.propose(1, "");
    cluster.run(Duration.ofSeconds(1));
    String before = cluster.read(1);
    List.of(1, 2, 3).forEach(cluster::crash);
    byte[] backup = backUpFiles(cluster.disk(1));
    assertThatThrownBy(() ->
            new Founding(new BackupFormat(new ByteArrayInputStream(backup)), 1, 2, List.of(1)))
        .hasMessage("this backup needs format 3, but the configuration has format: 2");
    restore(backup, 4);
    cluster.start(4);
    cluster.propose(4, "");
    assertThat(cluster.read(4)).startsWith(before + " ");
    List<Long> slots = new ArrayList<>();
    List<Long> times = new ArrayList<>();
    for (String stamp : cluster.read(4).split(" ", -1)) {
      slots.add(Long.valueOf(stamp.substring(0, stamp.indexOf('@'))));
      times.add(Long.valueOf(stamp.substring(stamp.indexOf('@') + 1)));
    }
    assertThat(slots).isSorted().doesNotHaveDuplicates();
    assertThat(times).isSorted().last().matches(time -> time >= 30_000);
  }

  @Test
  void aBackupThatWasRefusedBecauseItsMemberHasLeftWritesNothingMore() {
    cluster.found();
    cluster.propose(1, "a");
    cluster.backgroundNs = Duration.ofSeconds(3).toNanos();
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    Group group = cluster.group(1);
    CompletableFuture<Backup> backup = group.backup(out);
    cluster.get(group.barrier().thenCompose(_ -> group.snapshot()));
    cluster.run(Duration.ofMillis(100));
    var _ = cluster.node(1).leave(VirtualCluster.GROUP);
    cluster.refusal(Reason.CLOSED, backup);
    cluster.run(Duration.ofSeconds(10));

    assertThat(out.size()).isZero();
  }
}
