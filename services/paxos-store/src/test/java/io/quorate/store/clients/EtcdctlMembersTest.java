package io.quorate.store.clients;

import static io.quorate.store.clients.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fixture.Programs;
import io.quorate.store.Gateway;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** {@code etcdctl member}, with real processes that come and go. */
@Tag("long")
@Timeout(900)
@Tag("real")
class EtcdctlMembersTest {
  private static final String STOPPED = "etcdserver: server stopped";

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  private Path folder;

  @BeforeAll
  static void needsEtcdctl() {
    Programs.assumeOnPath("etcdctl");
  }

  @Test
  void aFourthMemberJoinsAndOthersLeave() throws Exception {
    try (StoreProcesses store = new StoreProcesses(folder, 3, "request-timeout: 60s")) {
      Etcdctl first = Etcdctl.of(folder, store.endpoint(1));
      first.run("put /before 1");
      first.run("snapshot save before.db");

      addLearner(store, first);
      Etcdctl fourth = Etcdctl.of(folder, store.endpoint(4));
      eventually(() -> fourth.run("member promote 4"));
      assertThat(first.error("member promote 4")).contains("can only promote a learner member");

      // In etcd-io/etcd#18347, a promoted member remained a learner for some of the others.
      store.restartAll();
      assertThat(fourth.field("IsLearner", "member list")).isEqualTo("false false false false");
      fourth.run("move-leader 4 --endpoints=" + store.endpoints());

      removeTheLeader(store, fourth);
      store.kill(4);
      store.kill(3);
      assertThat(first.run("member remove 3")).contains("removed from cluster");
      assertThat(first.field("ID", "member list")).isEqualTo("1 2");
      assertThat(first.error("member remove 3")).contains("etcdserver: member not found");

      addVoter(store, first);
    }
  }

  private void addLearner(StoreProcesses store, Etcdctl etcdctl) throws Exception {
    String add = "member add fourth --learner --peer-urls=http://";
    assertThat(etcdctl.error(add + store.peerAddress(2))).contains("Peer URLs already exists");
    assertThat(etcdctl.run(add + store.peerAddress(6))).containsPattern("Member +4 added");
    assertThat(etcdctl.error("member promote 4")).contains("which is in sync with leader");

    // In etcd-io/etcd#21694, this made a voter of a learner.
    etcdctl.run("member update 4 --peer-urls=http://" + store.peerAddress(4));
    assertThat(etcdctl.run("member list"))
        .endsWith("4, unstarted, , http://" + store.peerAddress(4) + ", , true");

    // In etcd-io/etcd#21610, a learner left when it received a snapshot from before it was added.
    store.start(4);
    String started =
        "4, started, member-4, http://%s, %s, true"
            .formatted(store.peerAddress(4), store.endpoint(4));
    eventually(() -> assertThat(etcdctl.run("member list")).endsWith(started));
    assertThat(Etcdctl.of(folder, store.endpoint(4)).run("get /before")).isEqualTo("/before\n1");
  }

  /** Its watches end, so that their clients go on at another member. */
  private static void removeTheLeader(StoreProcesses store, Etcdctl leader) throws Exception {
    Iterator<String> watch =
        new Gateway(store.endpoint(4), List.of())
            .stream("watch", "{'create_request':{'key':</after>}}");
    assertThat(watch.next()).contains("'created':true");

    assertThat(leader.run("member remove 4")).contains("removed from cluster");
    assertThat(watch.next()).contains(STOPPED);
    assertThat(leader.error("put /after 1")).contains(STOPPED);
    assertThat(
            new Gateway(store.endpoint(4), List.of())
                .post("kv/range", "{'key':</before>,'serializable':true}"))
        .contains(STOPPED);
  }

  /** It gets an id that no member has had, and votes although its address was corrected. */
  private static void addVoter(StoreProcesses store, Etcdctl etcdctl) throws Exception {
    assertThat(etcdctl.run("member add fifth --peer-urls=http://" + store.peerAddress(6)))
        .containsPattern("Member +5 added");
    etcdctl.run("member update 5 --peer-urls=http://" + store.peerAddress(5));
    store.start(5);
    eventually(() -> assertThat(store.status(1)).contains("voters=[1, 2, 5]"));
    store.kill(2);
    store.leader();
    assertThat(etcdctl.run("put /after 1")).isEqualTo("OK");
  }

  /** In etcd-io/etcd#11633, a single member could not promote its learner. */
  @Test
  void aSingleMemberGrowsOnceItCannotFoundASecondStore() throws Exception {
    try (StoreProcesses store = new StoreProcesses(folder, 1, "request-timeout: 60s")) {
      Etcdctl etcdctl = Etcdctl.of(folder, store.endpoint(1));
      String add = "member add second --peer-urls=http://" + store.peerAddress(3);

      assertThat(etcdctl.error(add)).contains("auto-create");
      assertThat(etcdctl.field("ID", "member list")).isEqualTo("1");

      store.kill(1);
      store.start(1, "auto-create: no");
      assertThat(etcdctl.run(add + " --learner")).containsPattern("Member +3 added");
      store.start(3, "auto-create: no");
      eventually(() -> etcdctl.run("member promote 3"));
      assertThat(etcdctl.field("IsLearner", "member list")).isEqualTo("false false");
    }
  }
}
