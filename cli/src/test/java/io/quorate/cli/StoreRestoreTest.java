package io.quorate.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.fixture.ReservedPorts;
import io.quorate.node.DataDirectory;
import io.quorate.store.Store;
import io.quorate.store.StoreConfig;
import io.quorate.store.flags.EtcdFlags;
import io.quorate.store.flags.EtcdMember;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The members m0, m1 and m2 are restored one by one, as etcd's manual does it. */
@Tag("real")
@Timeout(600)
final class StoreRestoreTest {

  @TempDir private static Path saved = Path.of("");
  @TempDir private Path folder;

  private final List<String> peers =
      Stream.generate(() -> "http://" + ReservedPorts.takeAddress()).limit(3).toList();
  private final String all = "--initial-cluster=m0=%s,m1=%s,m2=%s".formatted(peers.toArray());
  private final List<Store> opened = new ArrayList<>();

  @BeforeAll
  static void backUp() {
    try (Store old = Store.open(StoreConfig.of(saved.resolve("old")))) {
      old.put("a", "old".getBytes(UTF_8)).join();
      DataDirectory.of(saved.resolve("old")).backup("store", saved.resolve("backup"));
    }
  }

  @AfterEach
  void close() {
    opened.forEach(Store::close);
  }

  private String data(int member) {
    return "--data-dir=" + folder.resolve("m" + member);
  }

  private Invocation restore(int member, String... flags) {
    Stream<Object> words = Stream.of("store", "restore", saved.resolve("backup"), data(member));
    return Invocation.of(Stream.concat(words, Stream.of(flags)).toArray());
  }

  private void restoreAsOneOfAll(int member) {
    Invocation done =
        restore(
            member,
            "--name=m" + member,
            all,
            "--initial-cluster-token=second",
            "--initial-advertise-peer-urls=" + peers.get(member));
    assertThat(done.exitCode()).as(done.err()).isZero();
    assertThat(done.field("next")).contains("the backup that m0 has restored");
  }

  private List<String> flags(int member, String... more) {
    Stream<String> usual =
        Stream.of(
            "--name=m" + member,
            data(member),
            "--listen-client-urls=http://127.0.0.1:0",
            "--listen-peer-urls=" + peers.get(member));
    return Stream.concat(usual, Stream.of(more)).toList();
  }

  private Store start(int member, String... more) {
    EtcdFlags flags = new EtcdFlags();
    flags.take(flags(member, more));
    opened.add(Store.open(new EtcdMember(flags, _ -> {}, Duration.ZERO).config()));
    return opened.getLast();
  }

  private Invocation runBriefly(int member, String... more) {
    return Invocation.of(
        Stream.concat(Stream.of("store", "--duration=1ms"), flags(member, more).stream())
            .toArray());
  }

  private static String read(Store member) throws InterruptedException {
    while (true) {
      String value =
          member
              .get("a")
              .thenApply(found -> found.orElseThrow().text())
              .exceptionally(_ -> "")
              .join();
      if (!value.isEmpty()) {
        return value;
      }
      Thread.sleep(20);
    }
  }

  private static void write(Store member, String value) throws InterruptedException {
    while (member.put("a", value.getBytes(UTF_8)).exceptionally(_ -> 0L).join() == 0) {
      Thread.sleep(20);
    }
  }

  private static void assertServesNothing(Store member) {
    assertThatThrownBy(member.put("a", new byte[1])::join).hasMessageContaining("no leader");
    assertThatThrownBy(member.get("a")::join).hasMessageContaining("no leader");
  }

  private static void awaitVoters(Store member) throws InterruptedException {
    while (member.status().voters().size() < 3) {
      Thread.sleep(20);
    }
  }

  @Test
  @Tag("long")
  void theyBecomeOneStoreThatServesOnlyWithAMajority() throws Exception {
    List.of(2, 0, 1).forEach(this::restoreAsOneOfAll);
    assertServesNothing(start(0, all));
    opened.getLast().close();

    Store first = start(0);
    assertServesNothing(first);
    Store third = start(2);
    assertThat(read(third)).isEqualTo("old");
    write(first, "new");
    Store second = start(1, all, "--initial-cluster-state=existing");
    assertThat(read(second)).isEqualTo("new");

    awaitVoters(second);
    awaitVoters(third);
    first.close();
    write(second, "without the first");
    assertThat(read(third)).isEqualTo("without the first");
    assertThat(folder.resolve("m0/restored-members")).doesNotExist();
  }

  @Test
  @Tag("long")
  void aMemberThatIsRestoredAgainNeverBringsTheOldKeysBack() throws Exception {
    List.of(0, 1, 2).forEach(this::restoreAsOneOfAll);
    Store first = start(0);
    Store second = start(1);
    Store third = start(2);
    awaitVoters(second);
    awaitVoters(third);
    write(first, "new");

    third.close();
    Files.move(folder.resolve("m2"), folder.resolve("former-m2"));
    restoreAsOneOfAll(2);
    assertThat(read(start(2))).isEqualTo("new");

    first.close();
    Files.move(folder.resolve("m0"), folder.resolve("former-m0"));
    restoreAsOneOfAll(0);
    assertServesNothing(start(0));
  }

  @Test
  void theirDirectoriesAreClosedToOtherUsers() throws IOException {
    List.of(0, 1).forEach(this::restoreAsOneOfAll);

    for (String member : List.of("m0", "m1")) {
      try (Stream<Path> files = Files.walk(folder.resolve(member))) {
        assertThat(files)
            .allSatisfy(each ->
                assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(each)))
                    .endsWith("------"));
      }
    }
  }

  @Test
  void oneThatWasRestoredAloneRefusesAFirstStartThatNamesOthers() {
    assertThat(restore(1).exitCode()).isZero();

    Invocation refused = runBriefly(1, all);
    assertThat(refused.err()).hasLineCount(1).contains("--initial-cluster", "a store of its own");
    assertThat(refused.exitCode()).isEqualTo(ExitCode.BAD_INPUT);
    assertThat(runBriefly(1).err()).isEmpty();
    Invocation later = runBriefly(1, all);
    assertThat(later.err()).contains("names other members, but by its data");
    assertThat(later.exitCode()).isZero();
  }

  @Test
  void oneOfSeveralDoesNotStartAsAnOnlyMember() {
    for (int member : List.of(0, 1)) {
      restoreAsOneOfAll(member);
      Invocation refused =
          Invocation.of(
              "store",
              "--data",
              folder.resolve("m" + member),
              "--listen=127.0.0.1:0",
              "--duration=1ms");
      assertThat(refused.err()).hasLineCount(1).contains("it was restored as one of the members");
      assertThat(refused.exitCode()).isEqualTo(ExitCode.BAD_INPUT);
    }
  }

  @Test
  void flagsThatDoNotFitGetOneLineAndLeaveNoData() {
    assertThat(restore(0, all).err()).hasLineCount(1).contains("it has no member default");
    assertThat(restore(0, "--name=m0", all, "--initial-advertise-peer-urls=" + peers.get(1)).err())
        .contains("but that member advertises");
    assertThat(restore(0, "--wal-dir=wal").err()).contains("--wal-dir: the store does not support");
    assertThat(restore(0, "--name=m0", "--token=a").err()).contains("leave out --token");
    assertThat(folder).isEmptyDirectory();
  }

  @Test
  void aStoreIsNeverOverwrittenAndNeedlessFlagsAreNoted() {
    assertThat(
            restore(1, "--bump-revision=1000", "--mark-compacted", "--skip-hash-check=true").out())
        .contains("whatever the flags say");

    assertThat(restore(1, "--name=m1", all).err()).contains("already has a store");
  }
}
