package io.quorate.paxos;

import static io.quorate.paxos.cluster.Solo.FIRST_BALLOT;
import static io.quorate.paxos.cluster.Solo.change;
import static io.quorate.paxos.cluster.Solo.only;
import static io.quorate.paxos.cluster.Solo.put;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.paxos.cluster.Setup;
import io.quorate.paxos.cluster.Solo;
import io.quorate.paxos.message.Message;
import io.quorate.paxos.message.Message.Accept;
import io.quorate.paxos.message.Message.Ack;
import io.quorate.paxos.message.Message.Canvass;
import io.quorate.paxos.message.Message.Chosen;
import io.quorate.paxos.message.Message.HandOver;
import io.quorate.paxos.message.Message.Join;
import io.quorate.paxos.message.Message.Learn;
import io.quorate.paxos.message.Message.Prepare;
import io.quorate.paxos.message.Message.Promise;
import io.quorate.paxos.message.Message.Recover;
import io.quorate.paxos.message.Message.Recovered;
import io.quorate.paxos.message.Message.Refusal;
import io.quorate.paxos.message.Message.Support;
import io.quorate.paxos.message.Message.Trust;
import io.quorate.paxos.message.Message.Vote;
import io.quorate.paxos.state.Records;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a durable member may do after a restart, while the answers of the others come in. */
final class RejoinRulesTest {

  private static final Ballot OF_2 = new Ballot(1, 2);

  private static Setup group(int members) {
    return Setup.of(members).clusterId(2).windowSlots(4).machine(true);
  }

  private static Solo restarted(Setup setup) {
    Solo node = new Solo(setup, 3);
    node.restarts();
    return node;
  }

  /** The sender has heard the member deliver so many slots; it shows its own last value, if any. */
  private static Recovered verdict(Solo node, long heardBelow, Vote... last) {
    return new Recovered(
        node.echo(),
        Records.NO_PROMISE,
        Recovered.TO_JOIN,
        List.of(last),
        true,
        0,
        heardBelow,
        Incarnations.FIRST);
  }

  /** All of the sender's state. */
  private static Recovered state(Solo node, Ballot promised, long delivered, Vote... votes) {
    return new Recovered(
        node.echo(), promised, 0, List.of(votes), true, 0, delivered, Incarnations.FIRST);
  }

  /** A page with the vote of one slot. */
  private static Recovered page(Solo node, long slot, boolean isLast) {
    List<Vote> votes = List.of(vote(slot));
    return new Recovered(node.echo(), FIRST_BALLOT, slot, votes, isLast, 0, 0, Incarnations.FIRST);
  }

  private static Vote vote(long slot) {
    return new Vote(slot, FIRST_BALLOT, put(slot + 1));
  }

  private static void answers(Solo node, int peer, Recovered state) {
    node.hears(peer, verdict(node, 0));
    node.hears(peer, state);
  }

  private static void answerWithNothingNew(Solo node, int... peers) {
    for (int peer : peers) {
      answers(node, peer, state(node, FIRST_BALLOT, 0));
    }
  }

  private static boolean votes(Solo node) {
    long slot = node.replica().nextSlot();
    node.hears(1, new Trust(FIRST_BALLOT, slot, 0, 0));
    return !only(Learn.class, node.hears(1, new Accept(FIRST_BALLOT, slot, put(9)))).isEmpty();
  }

  private static List<Promise> promises(Solo node) {
    return only(Promise.class, node.hears(2, new Prepare(OF_2, node.replica().nextSlot())));
  }

  // ---------------------------------------------------------------- voting

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aMemberVotesOnceItHasEachPeersVerdictAndPromise(boolean isVerdictFirst) {
    Solo node = restarted(group(3));
    answerWithNothingNew(node, 1);
    List<Recovered> answer = List.of(verdict(node, 0), state(node, FIRST_BALLOT, 0));

    node.hears(2, isVerdictFirst ? answer.getFirst() : answer.getLast());
    assertThat(votes(node)).isFalse();
    assertThat(node.replica().mayInstallSnapshotOf(1)).isFalse();

    node.hears(2, isVerdictFirst ? answer.getLast() : answer.getFirst());
    assertThat(votes(node)).isTrue();
    assertThat(node.replica().mayInstallSnapshotOf(1)).isTrue();
  }

  @Test
  void aPeerThatWasGivenUpSuppliesNoSnapshotBeforeItsVerdict() {
    Solo node = restarted(group(3));
    answerWithNothingNew(node, 1);
    node.waits(20);
    assertThat(node.replica().mayInstallSnapshotOf(2)).isFalse();

    node.hears(2, verdict(node, 0));

    assertThat(node.replica().mayInstallSnapshotOf(2)).isTrue();
  }

  @Test
  void aMemberThatMayNotVoteNeitherConfirmsNorDeposesALeader() {
    Solo node = new Solo(group(3), 3);
    node.hears(2, new Prepare(OF_2, 0));
    node.restarts();

    assertThat(node.hears(1, new Trust(FIRST_BALLOT, 0, 0, 5))).isEmpty();
    assertThat(node.hears(2, new Trust(OF_2, 0, 0, 5))).containsExactly(new Ack(OF_2, 0, 0));
  }

  @Test
  void theStateOfAPeerWithAnotherLogIsNotMerged() {
    Solo node = new Solo(group(3), 3);
    node.learns(put(5));
    node.restarts();

    node.hears(2, state(node, OF_2, 1));
    node.hears(2, verdict(node, 0, new Vote(0, Records.NO_PROMISE, put(6))));

    assertThat(node.replica().promised()).isEqualTo(FIRST_BALLOT);
    assertThat(node.replica().trouble()).contains("its log differs");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void anAnswerIsNotCompletedOnceItsSenderHasShownAnotherLog(boolean isVerdictFirst) {
    Solo node = new Solo(group(3), 3);
    node.learns(put(5));
    node.restarts();
    List<Recovered> answer = List.of(verdict(node, 0), state(node, OF_2, 1));
    node.hears(2, isVerdictFirst ? answer.getFirst() : answer.getLast());

    node.hears(2, new Join(1, 1234, 1, OF_2, 0, 77));
    node.hears(2, isVerdictFirst ? answer.getLast() : answer.getFirst());

    assertThat(node.replica().promised()).isEqualTo(FIRST_BALLOT);
  }

  @Test
  void theVoteOfAPeerThatIsFarBehindIsNotAdopted() {
    Solo node = new Solo(group(3), 3);
    node.learns(put(1), put(2), put(3), put(4));
    node.hears(1, new Accept(FIRST_BALLOT, 4, put(5)));
    node.restarts();

    answers(node, 2, state(node, FIRST_BALLOT, 0, vote(0)));

    assertThat(node.replica().votedBallot(0)).isEqualTo(Ballot.NONE);
  }

  @Test
  void aMemberThatALateVerdictHasStoppedAnswersNobody() {
    Solo node = new Solo(group(3), 3);
    node.learns(put(1));
    node.restarts();
    answerWithNothingNew(node, 1);
    node.waits(20);
    assertThat(votes(node)).isTrue();

    node.hears(2, verdict(node, 2));

    assertThat(votes(node)).isFalse();
    assertThat(node.isAskedToOrder(put(1))).hasOnlyElementsOfType(Refusal.class).hasSize(1);
  }

  // ---------------------------------------------------------------- elections

  @Test
  void aMemberTakesNoPartInElectionsUntilItHasDeliveredWhatItsPeersHave() {
    Solo node = restarted(group(3));
    answerWithNothingNew(node, 1);
    answers(node, 2, state(node, FIRST_BALLOT, 1));

    assertThat(promises(node)).isEmpty();
    assertThat(node.hears(2, new Canvass(OF_2))).isEmpty();
    assertThat(node.hears(1, new Recover(0))).as("it would pass for complete").isEmpty();
    assertThat(node.hears(1, new Recover(1))).hasAtLeastOneElementOfType(Recovered.class);
    node.hears(1, new Trust(FIRST_BALLOT, 0, 0, 0));
    assertThat(node.hears(1, new HandOver(FIRST_BALLOT, 0))).isEmpty();
    assertThat(node.step(new Event.Link(1, false))).isEmpty();

    node.learns(put(1));
    assertThat(promises(node)).hasSize(1);
  }

  @Test
  void aPreVoteIsNotWonOnceALateAnswerShowsThatTheMemberIsBehind() {
    Solo node = restarted(group(3));
    answerWithNothingNew(node, 1);
    Ballot asked = node.canvasses();
    answers(node, 2, state(node, FIRST_BALLOT, 1));

    assertThat(node.hears(1, new Support(asked))).isEmpty();
  }

  @Test
  void aMemberThatNobodyAnswersStartsNoElection() {
    assertThat(restarted(group(3)).waits(200)).hasOnlyElementsOfType(Join.class);
  }

  @Test
  void aMemberThatIsAQuorumAloneDoesNotWaitForAnswersForever() {
    Solo node = restarted(group(3).quorums(1, 3));

    assertThat(node.waits(50)).hasAtLeastOneElementOfType(Trust.class);
  }

  @Test
  void whatLiesBelowTheWatermarkOfAPeerIsAwaitedEvenIfThatPeerIsGone() {
    Solo node = restarted(group(3));
    answers(
        node,
        1,
        new Recovered(node.echo(), FIRST_BALLOT, 0, List.of(), true, 1, 1, Incarnations.FIRST));
    node.waits(50);
    assertThat(promises(node)).isEmpty();

    node.learns(put(1));
    assertThat(promises(node)).hasSize(1);
  }

  @Test
  void aPromiseWaitsForAllPagesOfAPeerAndReportsTheirVotes() {
    Solo node = restarted(group(3));
    answerWithNothingNew(node, 1);
    node.hears(2, verdict(node, 0));

    assertThat(only(Recover.class, node.hears(2, page(node, 0, false))))
        .extracting(Recover::fromSlot)
        .containsExactly(1L);
    assertThat(promises(node)).isEmpty();

    node.hears(2, page(node, 1, true));
    assertThat(promises(node).getFirst().votes()).containsExactly(vote(0), vote(1));
  }

  @Test
  void pagesFromTwoStartsOfAPeerDoNotAddUp() {
    Solo node = restarted(group(3));
    answerWithNothingNew(node, 2);
    answers(node, 1, page(node, 0, false));

    node.hears(1, 2, page(node, 1, true));

    assertThat(promises(node)).isEmpty();
  }

  @Test
  void aPromiseWaitsUntilTheWindowHasRoomForAPeersVotes() {
    Solo node = restarted(group(3));
    answerWithNothingNew(node, 1);
    answers(node, 2, state(node, FIRST_BALLOT, 1, vote(4)));
    node.learns(put(1));
    assertThat(promises(node)).isEmpty();

    node.hears(1, new Trust(FIRST_BALLOT, 1, 1, 0));

    assertThat(promises(node).getFirst().votes()).containsExactly(vote(4));
  }

  @Test
  void aLeaderStepsDownWhenALateAnswerShowsAHigherPromise() {
    Solo node = restarted(group(3));
    answerWithNothingNew(node, 1);
    node.isElected();

    answers(node, 2, state(node, new Ballot(7, 2), 0));

    assertThat(node.replica().isLeader()).isFalse();
  }

  // ---------------------------------------------------------------- the first leader's first start

  private static boolean leadsAfter(Function<Solo, Recovered> stateOf2) {
    Solo node = new Solo(group(3), 1);
    node.startsAnew(Bootstrap.newGroup(node.replica().config(), 2));
    answers(node, 2, stateOf2.apply(node));
    if (stateOf2.apply(node).deliveredBelow() > 0) {
      node.hears(2, new Chosen(0, put(1)));
    }
    answerWithNothingNew(node, 3);
    return node.replica().isLeader();
  }

  /** Its store may be a copy from the day on which the group was created. */
  @Test
  void theFirstLeaderLeadsWithoutAnElectionOnlyIfNothingHasHappened() {
    assertThat(leadsAfter(node -> state(node, FIRST_BALLOT, 0))).isTrue();
    assertThat(leadsAfter(node -> state(node, OF_2, 0))).as("an election").isFalse();
    assertThat(leadsAfter(node -> state(node, FIRST_BALLOT, 0, vote(0)))).as("a vote").isFalse();
    assertThat(leadsAfter(node -> state(node, FIRST_BALLOT, 1))).as("a delivery").isFalse();
  }

  // ---------------------------------------------------------------- open groups

  private static Solo restartedInOpenGroup() {
    return restarted(group(4).beginners(3).hosted());
  }

  @Test
  void aMemberOfAnOpenGroupAlsoWaitsForTheNodesThatCatchingUpReveals() {
    Solo node = restartedInOpenGroup();
    answers(node, 1, state(node, FIRST_BALLOT, 1));
    assertThat(votes(node)).isFalse();
    answers(node, 2, state(node, FIRST_BALLOT, 1));

    node.learns(change(1, 1, 2, 3, 4));
    assertThat(votes(node)).isFalse();

    answerWithNothingNew(node, 4);
    assertThat(votes(node)).isTrue();
  }

  static Stream<Message> requestsForAQuorum() {
    Ballot ballot = new Ballot(1, 4);
    return Stream.of(new Canvass(ballot), new Prepare(ballot, 0), new Trust(ballot, 0, 0, 0));
  }

  @ParameterizedTest
  @MethodSource("requestsForAQuorum")
  void aMemberOfAnOpenGroupAlsoWaitsForAStrangerThatSeeksAQuorum(Message request) {
    Solo node = restartedInOpenGroup();

    assertThat(node.hears(4, request)).hasAtLeastOneElementOfType(Join.class);
    answerWithNothingNew(node, 1, 2);
    assertThat(node.hears(2, new Prepare(new Ballot(2, 2), 0))).isEmpty();

    node.waits(20);
    assertThat(node.hears(2, new Prepare(new Ballot(9, 2), 0))).isNotEmpty();
  }
}
