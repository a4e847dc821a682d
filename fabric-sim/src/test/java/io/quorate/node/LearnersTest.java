package io.quorate.node;

import static io.quorate.node.VirtualCluster.address;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.node.RefusedException.Reason;
import io.quorate.node.peers.NodeFrame;
import io.quorate.paxos.message.Envelope;
import io.quorate.paxos.message.Message;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Members that do not vote until they are promoted. */
final class LearnersTest {

  private final VirtualCluster cluster = new VirtualCluster();

  private void foundWithLearner() {
    cluster.found();
    cluster.propose(1, "a");
    cluster.get(cluster.group(2).addLearner(4, address(4)));
    cluster.start(4);
    assertThat(cluster.read(4)).isEqualTo("a");
  }

  private void assertStaysALearner() {
    cluster.run(Duration.ofSeconds(10));
    for (int id = 1; id <= 4; id++) {
      GroupStatus status = cluster.group(id).status();
      assertThat(status.voters()).containsExactly(1, 2, 3);
      assertThat(status.learners()).containsExactly(4);
      assertThat(status.problem()).isEmpty();
    }
  }

  @Test
  void aLearnerTakesRequestsButCountsInNoMajority() {
    foundWithLearner();
    assertThat(cluster.propose(4, "b")).isEqualTo("2");
    assertStaysALearner();
    List.of(2, 3).forEach(cluster::crash);
    cluster.failure(UnknownOutcomeException.class, cluster.submit(1, "c"));
    assertThat(cluster.readLocal(4)).isEqualTo("a b");
  }

  @Test
  void aLearnerThatIsNotRunningHoldsNothingBack() {
    cluster.found();
    cluster.get(cluster.group(2).addLearner(4, address(4)));
    assertThat(cluster.group(2).status().learners()).containsExactly(4);
    cluster.crash(3);
    IntStream.range(0, 600).forEach(_ -> cluster.propose(1, "x"));
    cluster.start(5);
    cluster.get(cluster.group(1).replace(3, 5, address(5)));
    cluster.get(cluster.group(1).remove(4));
    assertThat(cluster.group(1).status().learners()).isEmpty();
  }

  @Test
  void aLearnerStaysOneThroughRestartsSnapshotsAndLostDisks() {
    foundWithLearner();
    List<Integer> all = List.of(1, 2, 3, 4);
    all.forEach(cluster::crash);
    all.forEach(cluster::start);
    assertStaysALearner();
    all.forEach(id -> cluster.get(cluster.group(id).snapshot()));
    all.forEach(cluster::crash);
    all.forEach(cluster::start);
    assertStaysALearner();
    for (int id : List.of(4, 1, 4)) {
      cluster.wipe(id);
      cluster.start(id);
      assertStaysALearner();
    }
    assertThat(cluster.propose(4, "b")).isEqualTo("2");
    cluster.get(cluster.group(4).promote(4));
  }

  @Test
  void aPromotionWaitsForTheLearnerAndThenGivesItAVote() {
    foundWithLearner();
    cluster.crash(4);
    cluster.run(Duration.ofSeconds(2));
    CompletableFuture<Void> promoted = cluster.group(3).promote(4);
    cluster.run(Duration.ofSeconds(10));
    assertThat(promoted).isNotDone();
    assertThat(cluster.group(1).status().voters()).containsExactly(1, 2, 3);
    cluster.start(4);
    cluster.get(promoted);
    cluster.get(cluster.group(3).promote(4));
    cluster.crash(1);
    cluster.get(cluster.group(2).transferLeadership(4));
    assertThat(cluster.propose(2, "b")).isEqualTo("2");
  }

  @Test
  void aLearnerThatMissedItsPromotionHelpsToReplaceTheLeader() {
    cluster.founders = List.of(1, 2);
    foundWithLearner();
    AtomicBoolean proposed = new AtomicBoolean();
    cluster.loss =
        (_, to, frame) -> {
          if (frame instanceof NodeFrame.Paxos(Envelope envelope)
              && envelope.message() instanceof Message.Accept accept
              && accept.value().isChange()) {
            proposed.set(true);
          }
          return to == 4 && proposed.get();
        };
    var _ = cluster.group(1).promote(4);
    cluster.runUntil(() -> cluster.group(2).status().voters().contains(4));
    assertThat(cluster.group(4).status().voters()).doesNotContain(4);
    cluster.crash(1);
    cluster.loss = (_, _, _) -> false;
    assertThat(cluster.propose(2, "b")).isEqualTo("2");
  }

  @Test
  void nodesLearnFromASnapshotThatTheyAreLearners() {
    cluster.settings = config -> config.withSnapshotAfterBytes(4096);
    cluster.found();
    cluster.crash(3);
    cluster.get(cluster.group(1).remove(3));
    List.of(3, 4).forEach(id -> cluster.get(cluster.group(1).addLearner(id, address(id))));
    IntStream.range(0, 300).forEach(count -> cluster.propose(1, "x" + count));
    for (int id : List.of(3, 4)) {
      cluster.start(id);
      cluster.run(Duration.ofSeconds(10));
      assertThat(cluster.read(id)).endsWith("x299");
      assertThat(cluster.group(id).status().learners()).containsExactly(3, 4);
    }
  }

  @Test
  void aRemovedLearnerTakesNoRequests() {
    foundWithLearner();
    cluster.get(cluster.group(1).remove(4));
    cluster.run(Duration.ofSeconds(3));
    cluster.refusal(Reason.NOT_A_MEMBER, cluster.submit(4, "b"));
  }

  @Test
  void aLeaderThatIsRemovedAndAtOnceAddedAsALearnerGivesUpItsVote() {
    cluster.found();
    var _ = cluster.group(2).remove(1);
    cluster.get(cluster.group(2).addLearner(1, address(1)));
    cluster.runUntil(() -> cluster.group(1).status().voters().equals(List.of(2, 3)));
    assertThat(cluster.propose(1, "a")).isEqualTo("1");
  }

  @Test
  void changesThatDoNotFitAMembersRoleAreRefused() {
    cluster.founders = List.of(1);
    cluster.found();
    Group group = cluster.group(1);
    cluster.get(group.addLearner(2, address(2)));
    assertRefused(group.addLearner(1, address(1)), "node 1 is a voter");
    assertRefused(group.remove(1), "node 1 is the last voter");
    assertRefused(group.transferLeadership(2), "node 2 is a learner");
    assertRefused(group.promote(2), "would create a second group");
  }

  @Test
  void onlyAMemberCanBePromoted() {
    cluster.found();
    assertRefused(cluster.group(1).promote(9), "node 9 is not a member");
  }

  @Test
  void learnersWaitForFormat3AndAreRefusedWhileAMemberLacksIt() {
    cluster.settings = config -> config.withFormat(config.id() == 3 ? 2 : 3);
    cluster.found();
    assertRefused(cluster.group(1).addLearner(4, address(4)), "format 3, which node 3");
    assertRefused(cluster.group(3).promote(4), "format 3, which node 3");
    cluster.crash(3);
    cluster.run(Duration.ofSeconds(1));
    CompletableFuture<Void> added = cluster.group(1).addLearner(4, address(4));
    cluster.run(Duration.ofSeconds(5));
    assertThat(added).isNotDone();
    cluster.settings = config -> config;
    cluster.start(3);
    cluster.get(added);
  }

  private void assertRefused(CompletableFuture<Void> change, String why) {
    assertThat(cluster.refusal(Reason.INVALID_CHANGE, change)).hasMessageContaining(why);
  }

  /** The others are connected and silent, as they are when they lag too or have left the group. */
  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3})
  void aLaggingLearnerAsksEveryMemberInTurn(int answering) {
    foundWithLearner();
    cluster.loss =
        (_, to, frame) ->
            to == 4 && (holds(frame, Message.Accept.class) || holds(frame, Message.Chosen.class));
    cluster.propose(1, "b");
    cluster.run(Duration.ofSeconds(3));
    cluster.loss = (_, to, frame) -> to != answering && holds(frame, Message.Repair.class);
    cluster.run(Duration.ofSeconds(5));

    assertThat(cluster.readLocal(4)).isEqualTo("a b");
  }

  private static boolean holds(NodeFrame frame, Class<? extends Message> kind) {
    return frame instanceof NodeFrame.Paxos paxos && kind.isInstance(paxos.envelope().message());
  }
}
