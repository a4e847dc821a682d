package io.quorate.paxos;

import static io.quorate.paxos.cluster.Solo.FIRST_BALLOT;
import static io.quorate.paxos.cluster.Solo.change;
import static io.quorate.paxos.cluster.Solo.put;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.paxos.cluster.Setup;
import io.quorate.paxos.cluster.Solo;
import io.quorate.paxos.message.Message.Chosen;
import io.quorate.paxos.message.Message.Learn;
import io.quorate.paxos.message.Message.Prepare;
import io.quorate.paxos.message.Message.Promise;
import io.quorate.paxos.message.Message.Recover;
import io.quorate.paxos.message.Message.Recovered;
import io.quorate.paxos.message.Message.Refusal;
import io.quorate.paxos.message.Message.Trust;
import io.quorate.paxos.restart.IncarnationTracker;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** When a durable member with an empty store may take part, in a group that nobody has marked. */
final class EmptyStoreRulesTest {

  private static Solo empty(Setup setup, int self) {
    Solo node = new Solo(setup.inferred().windowSlots(4).machine(true), self);
    node.startsAnew();
    return node;
  }

  private static Recovered answer(Solo node, long deliveredBelow, Incarnations known) {
    return new Recovered(node.echo(), FIRST_BALLOT, 0, List.of(), true, 0, deliveredBelow, known);
  }

  private static void answer(Solo node, int... peers) {
    for (int peer : peers) {
      node.hears(peer, answer(node, node.replica().nextSlot(), Incarnations.FIRST));
    }
  }

  private static void areEmptyToo(Solo node, int... peers) {
    for (int peer : peers) {
      node.hears(peer, new Recover(0));
    }
  }

  @Test
  void theFirstLeaderHoldsRequestsUntilAllTurnOutToBeNew() {
    Solo node = empty(Setup.of(3), 1);
    assertThat(node.isAskedToOrder(put(1))).isEmpty();

    areEmptyToo(node, 2);
    assertThat(node.proposals()).isEmpty();
    areEmptyToo(node, 3);
    assertThat(node.proposals()).isEqualTo(Map.of(0L, put(1)));
  }

  @Test
  void heldRequestsAreRefusedOnceTheGroupTurnsOutToHaveALog() {
    Solo node = empty(Setup.of(3), 1);
    node.isAskedToOrder(put(1));
    node.hears(2, answer(node, 1, Incarnations.FIRST));

    assertThat(node.hears(2, new Chosen(0, put(2)))).hasAtLeastOneElementOfType(Refusal.class);
    assertThat(node.isAskedToOrder(put(3))).hasAtLeastOneElementOfType(Refusal.class);
  }

  @Test
  void theFirstLeaderOfAGroupThatHasBegunNeedsAnElection() {
    Solo node = empty(Setup.of(5), 1);

    answer(node, 5);
    areEmptyToo(node, 2, 3, 4);

    assertThat(node.replica().isRecovering()).isFalse();
    assertThat(node.replica().isLeader()).isFalse();
  }

  @Test
  void ofTwoMembersTheOtherMustAnswerAndIsEnough() {
    Solo node = empty(Setup.of(2), 2);
    assertThat(node.replica().isRecovering()).isTrue();

    answer(node, 1);

    assertThat(node.replica().isRecovering()).isFalse();
  }

  @Test
  void onlySoManyRequestsAreHeld() {
    Solo node = empty(Setup.of(3), 1);
    for (int request = 1; request <= 1024; request++) {
      assertThat(node.isAskedToOrder(put(request))).isEmpty();
    }

    assertThat(node.isAskedToOrder(put(1025))).hasAtLeastOneElementOfType(Refusal.class);
  }

  @Test
  void aQuestionForALaterPageShowsNoEmptyStore() {
    Solo node = empty(Setup.of(3), 1);
    areEmptyToo(node, 2);

    node.hears(3, new Recover(1));

    assertThat(node.replica().isRecovering()).isTrue();
  }

  @Test
  void anAnswerToAnotherStartDoesNotCount() {
    Solo node = empty(Setup.of(3), 3);
    Recovered late = answer(node, 0, Incarnations.FIRST);
    node.restarts();
    answer(node, 1);

    node.hears(2, late);

    assertThat(node.replica().isRecovering()).isTrue();
  }

  @Test
  void aMemberWithoutItsPromisesFollowsButAnswersNoQuestionAndStartsNoElection() {
    Solo node = empty(Setup.of(3), 3);
    node.hears(1, answer(node, 0, Incarnations.FIRST.with(3, 4096)));
    node.hears(1, 2, new Trust(FIRST_BALLOT, 0, 0, 0));
    assertThat(node.replica().trusted()).isOne();

    assertThat(node.hears(1, 1, new Recover(0))).isEmpty();
    assertThat(node.step(new Event.Link(1, false))).isEmpty();
  }

  @Test
  void theFirstBallotBelongsToTheFirstStartAlone() {
    Solo node = empty(Setup.of(3), 1);
    node.restarts();

    areEmptyToo(node, 2, 3);

    assertThat(node.replica().isRecovering()).isFalse();
    assertThat(node.replica().isLeader()).isFalse();
  }

  /** The silent member may be the only one that knows of the others' lost disks. */
  @Test
  void otherEmptyStoresCountOnlyOnceEveryMemberIsHeard() {
    Solo node = empty(Setup.of(5), 1);
    answer(node, 2, 3);

    areEmptyToo(node, 4);
    assertThat(node.replica().isRecovering()).isTrue();
    areEmptyToo(node, 5);
    assertThat(node.replica().isRecovering()).isFalse();
  }

  @Test
  void theEmptyStoreOfAMemberThatHasVotedDoesNotCount() {
    Solo node = empty(Setup.of(3), 1);
    node.hears(3, new Learn(FIRST_BALLOT, 0));

    areEmptyToo(node, 3);
    answer(node, 2);

    assertThat(node.replica().isRecovering()).isTrue();
  }

  @Test
  void afterAChangeNoEmptyStoreCounts() {
    Solo node = empty(Setup.of(3), 3);
    node.learns(change(1, 1, 2, 3));

    areEmptyToo(node, 2);
    answer(node, 1);

    assertThat(node.replica().isRecovering()).isTrue();
  }

  @ParameterizedTest
  @CsvSource({"1, 2, 4, 5", "4, 5, 1, 2"})
  void duringAChangeBothTheOldMembersAndTheNewMustAnswer(int a, int b, int c, int d) {
    Solo node = empty(Setup.of(5).beginners(3), 3);
    node.learns(change(1, 3, 4, 5));

    answer(node, a, b, c);
    assertThat(node.replica().isRecovering()).isTrue();
    answer(node, d);
    assertThat(node.replica().isRecovering()).isFalse();
  }

  @Test
  void aLaterMemberThatFindsItselfAnAcceptorHasLostItsDisk() {
    Solo node = empty(Setup.of(4).beginners(3), 4);
    node.learns(change(1, 1, 2, 3, 4));

    answer(node, 1, 2, 3);

    assertThat(node.replica().trouble()).contains("lost its disk");
  }

  @Test
  void aMemberTakesTheLatestIncarnationThatAnyPeerAssignsIt() {
    Solo node = empty(Setup.of(3), 3);

    node.hears(1, answer(node, 0, Incarnations.FIRST.with(3, 8192)));
    node.hears(2, answer(node, 0, Incarnations.FIRST.with(3, 4096)));

    assertThat(node.replica().incarnation()).isEqualTo(8192);
  }

  /** A silent member may know an earlier disk of this node, and would drop its messages. */
  @Test
  void aNodeThatJoinsAnOpenGroupOutdatesAnyDiskThatItHadBefore() {
    Solo node = new Solo(Setup.of(4).beginners(3).hosted().clusterId(2).windowSlots(4), 4);
    node.startsAnew(Bootstrap.hostedGroup(node.replica().config(), 2, false));
    Configuration next = node.replica().configuration().addingLearner(4);
    node.learns(Value.change(9, 1, ConfigurationFormat.of(next)));

    answer(node, 1, 2, 3);

    assertThat(node.replica().isRecovering()).isFalse();
    assertThat(IncarnationTracker.disk(node.replica().incarnation())).isEqualTo(2);
  }

  @Test
  void aMemberThatJoinsARunningGroupWaitsForOneLeaseBeforeItPromises() {
    Solo node = empty(Setup.of(3).lease(new Lease(16, 0)), 3);
    answer(node, 1, 2);
    Prepare prepare = new Prepare(new Ballot(1, 2), 0);

    assertThat(node.hears(2, prepare)).isEmpty();
    node.waits(16);
    assertThat(node.hears(2, prepare)).hasAtLeastOneElementOfType(Promise.class);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aCheckpointHasWhatWasDeliveredAfterAnAttemptToEndTheRecovery(boolean isAskedForOne) {
    Solo node = empty(Setup.of(3).stepBytes(1), 3);
    node.learns(put(1), put(2), put(3));
    answer(node, 1, 2);
    node.hears(1, new Trust(FIRST_BALLOT, 5, 5, 0));
    node.waits(100);
    assertThat(node.replica().isRecovering()).isTrue();
    node.learns(put(4));
    if (isAskedForOne) {
      node.takesCheckpoint();
    }
    node.learns(put(5));
    node.waits(100);
    assertThat(node.replica().isRecovering()).isFalse();
    long digest = node.replica().stateDigest();

    node.restarts();

    assertThat(node.replica().stateDigest()).isEqualTo(digest);
  }

  @Test
  void aMemberThatHasDeliveredAnythingKeepsItsSettings() {
    Solo node = empty(Setup.of(3), 3);
    node.learns(put(1));
    node.takesCheckpoint();

    assertRefusesOtherSettings(node);
  }

  @Test
  void aMemberThatHasTakenPartKeepsItsSettings() {
    Solo node = empty(Setup.of(3), 3);
    answer(node, 1, 2);

    assertRefusesOtherSettings(node);
  }

  private static void assertRefusesOtherSettings(Solo node) {
    ReplicaConfig config = node.replica().config();
    ReplicaConfig other = config.withLimits(config.limits().withSessionsMax(5));
    assertThatThrownBy(() -> node.restartsWith(other)).hasMessageContaining("different settings");
  }
}
