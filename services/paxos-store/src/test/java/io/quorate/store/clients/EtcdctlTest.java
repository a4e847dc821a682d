package io.quorate.store.clients;

import static io.quorate.store.clients.Eventually.eventually;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fixture.Programs;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** etcd's command line against three processes; most commands go to a follower. */
@Tag("real")
class EtcdctlTest {
  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  private static Path folder;

  private static StoreProcesses store;
  private static Etcdctl follower;
  private static Etcdctl all;

  @BeforeAll
  static void start() throws Exception {
    Programs.assumeOnPath("etcdctl");
    store =
        new StoreProcesses(folder, 3, "request-timeout: 60s\nelection-timeout: 7s\nmemory: 4MiB");
    follower = Etcdctl.of(folder, store.endpoint(store.leader() % 3 + 1));
    all = Etcdctl.of(folder, store.endpoints());
  }

  @AfterAll
  static void stop() {
    if (store != null) {
      store.close();
    }
  }

  /** In k3s-io/kine#298, keys came in the order of writes, and counts ignored the first key. */
  @Test
  void keysAreReadInOrderAndAtOldRevisions() throws Exception {
    String first = follower.field("Revision", "put /keys/c 3");
    follower.run("put /keys/a 1");
    follower.run("put /keys/b 2");
    assertThat(follower.run("put /keys/c 4 --prev-kv")).isEqualTo("OK\n/keys/c\n3");

    assertThat(all.run("get --prefix /keys/ --print-value-only")).isEqualTo("1\n2\n4");
    assertThat(all.run("get --prefix /keys/ --order=DESCEND --limit=1")).isEqualTo("/keys/c\n4");
    assertThat(all.field("Count", "get /keys/b /keys0 --limit=1")).isEqualTo("2");
    assertThat(all.run("get --prefix /keys/ --rev=" + first)).isEqualTo("/keys/c\n3");

    assertThat(follower.run("del --prefix /keys/")).isEqualTo("3");
    compact();
    assertThat(all.error("get /keys/c --rev=" + first)).contains("revision has been compacted");
    assertThat(all.error("watch /keys/c --rev=" + first)).contains("revision has been compacted");
  }

  private static void compact() throws Exception {
    follower.run("compact --physical " + follower.field("Revision", "get /"));
  }

  @Test
  void aTransactionTakesTheBranchThatItsComparesChoose() throws Exception {
    String txn = "create(\"/txn/a\") = \"0\"\n\nput /txn/a 1\nput /txn/b 2\n\nget /txn/b\n\n";

    assertThat(follower.start("txn").reading(txn).succeeds()).isEqualTo("SUCCESS\n\nOK\n\nOK");
    assertThat(follower.start("txn").reading(txn).succeeds()).isEqualTo("FAILURE\n\n/txn/b\n2");
  }

  @Test
  void aWatchReportsThePastAndThenEachChange() throws Exception {
    String first = all.field("Revision", "put /watch/a 1");
    try (Program watch = follower.start("watch --prefix /watch/ --prev-kv --rev=" + first)) {
      watch.awaitOutput("/watch/a");
      all.run("put /watch/a 2");
      all.run("put /watched 0");
      all.run("del /watch/a");

      String events = "PUT /watch/a 1 PUT /watch/a 1 /watch/a 2 DELETE /watch/a 2 /watch/a";
      eventually(() -> assertThat(watch.output().replace('\n', ' ')).isEqualTo(events));
    }
  }

  @Test
  void aLeaseIsRenewedListedAndRevoked() throws Exception {
    String lease = follower.grant(600);
    follower.run("put /lease/a 1 --lease=" + lease);

    assertThat(all.run("lease keep-alive --once " + lease)).endsWith("keepalived with TTL(600)");
    assertThat(all.run("lease timetolive --keys " + lease)).contains("TTL(600s)", "[/lease/a]");
    assertThat(all.run("lease list")).contains(lease);
    assertThat(all.run("lease revoke " + lease)).endsWith("revoked");
    assertThat(all.run("get /lease/a")).isEmpty();
    assertThat(all.run("lease timetolive " + lease)).endsWith("already expired");
  }

  @Test
  void aLockPassesOnWhenItsHolderLetsGo() throws Exception {
    try (Program holder = follower.start("lock /lock --ttl=600")) {
      holder.awaitOutput("/lock/");
      try (Program waiter = all.start("lock /lock --ttl=600 echo mine")) {
        eventually(() -> assertThat(all.field("Count", "get --prefix /lock/")).isEqualTo("2"));
        assertThat(waiter.output()).isEmpty();

        holder.signal("INT");
        assertThat(waiter.succeeds()).isEqualTo("mine");
      }
    }
  }

  @Test
  void anObserverSeesEachWinnerOfAnElection() throws Exception {
    try (Program observer = all.start("elect --listen /election");
        Program first = follower.start("elect /election anna")) {
      observer.awaitOutput("anna");
      first.awaitOutput("anna");
      try (Program second = all.start("elect /election ben")) {
        eventually(() -> assertThat(all.field("Count", "get --prefix /election/")).isEqualTo("2"));
        assertThat(second.output()).isEmpty();

        first.signal("TERM");
        second.awaitOutput("ben");
        observer.awaitOutput("ben");
      }
    }
  }

  @Test
  void allMembersAreHealthyAndHaveTheSameHash() throws Exception {
    String revision = all.field("Revision", "put /hash 1");
    eventually(() -> assertThat(all.run("member list")).doesNotContain("unstarted"));

    Program health = follower.start("endpoint health --cluster");
    assertThat((health.succeeds() + health.errors()).lines())
        .hasSize(3)
        .allMatch(line -> line.contains("is healthy"));
    List<String> before = hashes(revision);
    assertThat(before).hasSize(3).containsOnly(before.getFirst());
    assertThat(all.run("defrag").lines()).hasSize(3);

    String next = all.field("Revision", "put /hash 2");
    assertThat(hashes(revision)).isEqualTo(before);
    eventually(() -> assertThat(hashes(next)).doesNotContainAnyElementsOf(before));
  }

  private static List<String> hashes(String revision) throws Exception {
    String table = all.run("endpoint hashkv --rev=" + revision);
    return table.lines().map(line -> line.split(", ", -1)[1]).toList();
  }

  @Test
  void leadershipMovesWhereItIsTold() throws Exception {
    int from = store.leader();
    int to = (from + 1) % 3 + 1;

    assertThat(all.run("move-leader " + to))
        .isEqualTo("Leadership transferred from " + from + " to " + to);
    eventually(() ->
        assertThat(all.field("Leader", "endpoint status")).isEqualTo(to + " " + to + " " + to));
    assertThat(all.error("move-leader 9")).contains("etcdserver: bad leader transferee");
  }

  @Test
  void aFullStoreRaisesAnAlarmAndRecovers() throws Exception {
    String megabyte = "x".repeat(1 << 20);
    for (int i = 0; i < 3; i++) {
      follower.start("put /full/" + i).reading(megabyte).succeeds();
    }

    assertThat(follower.start("put /full/3").reading(megabyte).fails())
        .contains("etcdserver: mvcc: database space exceeded");
    assertThat(all.run("alarm list")).contains("alarm:NOSPACE");
    assertThat(all.run("alarm disarm")).contains("alarm:NOSPACE");
    assertThat(all.run("alarm list")).isEmpty();

    follower.run("del --prefix /full/");
    compact();
    follower.start("put /full/3").reading(megabyte).succeeds();
    follower.run("del /full/3");
    compact();
  }

  /** The command checks the length of what it receives. */
  @Test
  void aSnapshotIsSavedTwiceInARow() throws Exception {
    follower.run("put /snapshot a-value-to-find");

    for (String file : List.of("first.db", "second.db")) {
      assertThat(follower.run("snapshot save " + file)).endsWith("Snapshot saved at " + file);
      assertThat(folder.resolve(file)).content(ISO_8859_1).contains("a-value-to-find");
    }
  }
}
