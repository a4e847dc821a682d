package io.quorate.paxos;

import static io.quorate.paxos.cluster.Solo.FIRST_BALLOT;
import static io.quorate.paxos.cluster.Solo.change;
import static io.quorate.paxos.cluster.Solo.only;
import static io.quorate.paxos.cluster.Solo.put;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.paxos.cluster.Setup;
import io.quorate.paxos.cluster.Solo;
import io.quorate.paxos.message.Envelope;
import io.quorate.paxos.message.Message;
import io.quorate.paxos.message.Message.Ack;
import io.quorate.paxos.message.Message.Chosen;
import io.quorate.paxos.message.Message.HandOver;
import io.quorate.paxos.message.Message.Learn;
import io.quorate.paxos.message.Message.Nack;
import io.quorate.paxos.message.Message.Prepare;
import io.quorate.paxos.message.Message.Promise;
import io.quorate.paxos.message.Message.Refusal;
import io.quorate.paxos.message.Message.Refusal.Reason;
import io.quorate.paxos.message.Message.Reply;
import io.quorate.paxos.message.Message.Support;
import io.quorate.paxos.message.Message.Vote;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * What one member does about a change of the members. Nodes 1 to 3 begin, and the window has four
 * slots. So a change that is chosen in slot 0 governs the slots from 5 on. {@link RangesTest} has
 * the rules of the range that fills the slots in between.
 */
@ParameterizedClass
@ValueSource(booleans = {true, false})
final class ChangeRulesTest {

  private static final Value TO_2_4_5 = change(1, 2, 4, 5);
  private static final Ballot OF_2 = new Ballot(1, 2);

  private boolean usesRanges;

  ChangeRulesTest(boolean usesRanges) {
    this.usesRanges = usesRanges;
  }

  private Solo node(int self) {
    Setup setup = Setup.of(5).beginners(3).windowSlots(4).machine(true);
    return new Solo(setup.ranges(usesRanges), self);
  }

  /** Node 2, which has found the change in slot 0 when it was elected. */
  private Solo leaderWithChangeUnderWay() {
    Solo leader = node(2);
    leader.isElected(new Vote(0, FIRST_BALLOT, TO_2_4_5));
    return leader;
  }

  /** The same once the change is chosen; the leader has asked the new acceptors to promise. */
  private Solo leaderInTransition() {
    Solo leader = leaderWithChangeUnderWay();
    assertThat(leader.hears(3, new Learn(OF_2, 0))).hasAtLeastOneElementOfType(Prepare.class);
    return leader;
  }

  private static Promise promise(Vote... votes) {
    return new Promise(OF_2, 5, List.of(votes), 9, true, 0, 0);
  }

  private static Vote vote(long slot, Value value) {
    return new Vote(slot, FIRST_BALLOT, value);
  }

  // ---------------------------------------------------------------- phase 1 of the new members

  @ParameterizedTest
  @ValueSource(ints = {0, 20})
  void whatTheNewMembersHaveVotedForIsProposedBeforeAnyRequest(int waitingRequests) {
    Solo leader = leaderInTransition();
    leader.hears(4, promise(vote(5, put(101)), vote(7, put(102)), vote(8, put(103))));
    for (int request = 1; request <= waitingRequests; request++) {
      leader.isAskedToOrder(put(request));
    }

    leader.leads(30, 3, 4);

    assertThat(leader.proposals())
        .containsAllEntriesOf(Map.of(5L, put(101), 6L, Value.NOOP, 7L, put(102), 8L, put(103)));
  }

  @Test
  void votesThatWereFoundBehindAFurtherChangeAreProposedToo() {
    Solo leader = leaderInTransition();
    leader.hears(4, promise(vote(5, change(2, 2)), vote(8, put(101))));

    leader.leads(40, 3, 4);
    leader.isAskedToOrder(put(102));

    assertThat(leader.proposals()).containsEntry(8L, put(101)).containsEntry(10L, put(102));
  }

  /** A found value may be chosen already, and a client may have seen it. */
  @Test
  void noReadIsTakenWhileFoundVotesWaitForTheWindow() {
    Solo leader = leaderInTransition();
    leader.hears(4, promise(vote(5, put(101))));
    for (long slot = 1; slot < 4; slot++) {
      leader.hears(3, new Learn(OF_2, slot));
    }
    leader.hears(3, new Ack(OF_2, 1, 0));
    leader.hears(4, new Ack(OF_2, 4, 0));
    leader.waits(5);
    assertThat(leader.proposals()).containsKey(usesRanges ? 1L : 4L).doesNotContainKey(5L);

    assertThat(leader.isAskedToRead(1)).containsExactly(new Refusal(8, 1, Reason.BUSY, 2));
  }

  @Test
  void aPromiseOfANewMemberMayComeInPages() {
    Solo leader = leaderInTransition();

    List<Message> sent =
        leader.hears(4, new Promise(OF_2, 5, List.of(vote(5, put(1))), 6, false, 0, 0));
    assertThat(only(Prepare.class, sent)).extracting(Prepare::fromSlot).containsExactly(6L);
    leader.hears(4, new Promise(OF_2, 6, List.of(vote(6, put(2))), 7, true, 0, 0));

    leader.leads(30, 3, 4);
    assertThat(leader.proposals()).containsAllEntriesOf(Map.of(5L, put(1), 6L, put(2)));
  }

  @Test
  void aLeaderStepsDownIfTheNewMembersHaveGoneOnWithoutIt() {
    Solo leader = leaderInTransition();

    leader.hears(4, new Promise(OF_2, 5, List.of(), 9, true, 0, 6));

    assertThat(leader.replica().isLeader()).isFalse();
  }

  @Test
  void aDeposedLeaderProposesNothingAtALatePromise() {
    Solo leader = leaderInTransition();
    leader.leads(10, 3, 4);
    leader.hears(3, new Nack(new Ballot(2, 3)));

    assertThat(leader.hears(4, promise(vote(5, put(1))))).isEmpty();
  }

  @Test
  void withoutRangesTheGapBeforeTheChangeIsFilledWithWhatIsKnownToBeChosen() {
    usesRanges = false;
    Solo leader = leaderWithChangeUnderWay();
    leader.hears(3, new Chosen(2, put(1)));

    leader.hears(3, new Learn(OF_2, 0));

    assertThat(leader.proposals()).containsAllEntriesOf(Map.of(1L, Value.NOOP, 2L, put(1)));
  }

  @Test
  void noRangeEndsTheOldMembersSlotsUntilTheNewOnesHaveCaughtUp() {
    usesRanges = true;
    Solo leader = leaderInTransition();
    leader.hears(4, promise());

    leader.leads(10, 3);
    assertThat(leader.proposals()).containsOnlyKeys(0L);

    leader.leads(10, 3, 4);
    assertThat(leader.proposals()).containsEntry(1L, Value.noop(4));
  }

  @Test
  void withoutRangesNoRequestGetsTheOldMembersLastSlotUntilTheNewOnesHaveCaughtUp() {
    usesRanges = false;
    Solo leader = leaderInTransition();
    leader.isAskedToOrder(put(1));
    leader.hears(4, new Ack(OF_2, 3, 0));

    leader.leads(10, 3);
    assertThat(leader.proposals()).containsKey(3L).doesNotContainKey(4L);

    leader.leads(10, 3, 4);
    assertThat(leader.proposals()).containsKey(4L);
  }

  @Test
  void aCandidateDoesNotLeadMembersThatItHasNotAsked() {
    Solo node = node(2);
    Ballot own = node.becomesCandidate();
    node.hears(3, new Chosen(0, TO_2_4_5));
    for (long slot = 1; slot < 4; slot++) {
      node.hears(3, new Chosen(slot, Value.NOOP));
    }
    List<Vote> votes = List.of(vote(0, TO_2_4_5));
    node.hears(1, new Promise(own, 0, votes, 1, false, 4, 0));
    node.hears(3, new Chosen(4, Value.NOOP));
    node.hears(4, new Chosen(5, put(1)));
    assertThat(node.replica().nextSlot()).isEqualTo(6);

    node.hears(1, new Promise(own, 1, List.of(), 1, true, 4, 0));

    assertThat(node.replica().isLeader()).isFalse();
  }

  @Test
  void aCandidateThatKnowsOfAChangeNeedsAQuorumOfTheOldMembersAndOfTheNew() {
    for (int[] order : new int[][] {{3, 4}, {4, 3}}) {
      Solo node = node(2);
      node.learns(TO_2_4_5, Value.NOOP);
      Ballot own = node.canvasses();
      assertThat(node.hears(order[0], new Support(own))).isEmpty();
      assertThat(node.hears(order[1], new Support(own))).hasAtLeastOneElementOfType(Prepare.class);

      node.hears(order[0], new Promise(own, 2, List.of(), 2, true, 0, 0));
      assertThat(node.replica().isLeader()).isFalse();
      node.hears(order[1], new Promise(own, 2, List.of(), 2, true, 0, 0));
      assertThat(node.replica().isLeader()).isTrue();
    }
  }

  @Test
  void aReadThatOnlyRemovedMembersCouldConfirmIsRefused() {
    Solo leader = leaderInTransition();
    leader.hears(4, promise());
    leader.isAskedToRead(1);

    assertThat(leader.leads(30, 3, 4)).contains(new Refusal(8, 1, Reason.READ_ABANDONED, 2));
  }

  @ParameterizedTest
  @ValueSource(ints = {3, 4})
  void duringAChangeOnlyAnAcceptorOfBothConfigurationsMayTakeOver(int successor) {
    Solo leader = leaderInTransition();

    leader.step(new Event.HandOver(successor));

    assertThat(leader.replica().isHandingOver()).isFalse();
  }

  @Test
  void aRemovedLeaderStepsDownEvenIfNobodyTakesOver() {
    Solo leader = node(2);
    leader.isElected(new Vote(0, FIRST_BALLOT, change(1, 3, 4, 5)));
    leader.isFollowedBy(3, 4);
    leader.hears(3, promise());
    leader.hears(4, promise());

    assertThat(leader.leads(30, 3, 4)).hasAtLeastOneElementOfType(HandOver.class);
    leader.leads(30, 3, 4);

    assertThat(leader.replica().isLeader()).isFalse();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aRemovedLeaderHearsTheVotesForItsLastProposals(boolean isLean) {
    Solo follower = node(2);
    follower.learns(TO_2_4_5, Value.NOOP, Value.NOOP, Value.NOOP, Value.NOOP);
    follower.hears(1, new Message.Trust(FIRST_BALLOT, 5, 5, 0));
    assertThat(follower.replica().audience()).doesNotContain(1);
    Message accept = new Message.Accept(FIRST_BALLOT, 5, put(1), isLean);

    List<Effect> effects =
        follower.replica().step(new Event.Received(new Envelope(1, 1, 1, accept)));

    assertThat(effects).anyMatch(each -> each instanceof Effect.Send(int to, Learn _) && to == 1);
  }

  // ---------------------------------------------------------------- what is proposed and applied

  @Test
  void aSecondChangeIsRefusedWhileTheFirstIsUnderWay() {
    Value other = Value.change(9, 1, change(1, 1, 2).bytes());

    assertThat(leaderWithChangeUnderWay().isAskedToOrder(other))
        .containsExactly(new Refusal(9, 1, Reason.CHANGING, 2));
  }

  @Test
  void aChangeThatIsNoConfigurationIsRefused() {
    assertThat(node(1).isAskedToOrder(Value.change(9, 1, new byte[] {1})))
        .containsExactly(new Refusal(9, 1, Reason.UNFIT, 1));
  }

  @Test
  void aChosenChangeThatDoesNotFollowTheNewestHasNoEffect() {
    Solo node = node(3);

    node.learns(change(2, 1, 2), Value.change(9, 1, new byte[] {1}));

    assertThat(node.replica().nextSlot()).isEqualTo(2);
    assertThat(node.replica().newestConfiguration().version()).isZero();
  }

  @Test
  void aChangeThatIsChosenTwiceKeepsItsFirstResult() {
    Solo node = node(3);

    node.learns(TO_2_4_5, TO_2_4_5);

    assertThat(only(Reply.class, node.isAskedToOrder(TO_2_4_5)))
        .extracting(reply -> new String(reply.result().bytes(), UTF_8))
        .containsExactly("version 1 from slot 5");
  }

  @Test
  void aChangeWaitsForRoomInTheWindow() {
    Solo leader = node(1);
    for (int request = 1; request <= 4; request++) {
      leader.isAskedToOrder(put(request));
    }

    leader.isAskedToOrder(change(1, 1, 2, 3));

    assertThat(leader.proposals()).doesNotContainKey(4L);
  }

  @Test
  void aChangeIsRefusedIfTooFewAnswerItsRound() {
    Solo leader = node(1);
    leader.isAskedToOrder(change(1, 1, 2));

    assertThat(only(Refusal.class, leader.leads(25, 2, 3)))
        .extracting(Refusal::reason)
        .containsExactly(Reason.BUSY);
  }

  @Test
  void aWaitingChangeIsRefusedWhenItsLeaderStepsDown() {
    Solo leader = node(1);
    leader.isAskedToOrder(change(1, 1, 2));

    assertThat(only(Refusal.class, leader.hears(2, new Nack(OF_2))))
        .extracting(Refusal::reason)
        .containsExactly(Reason.NOT_LEADER);
  }

  @Test
  void aChangeIsRefusedIfThoseWhoFollowCouldElectButNotChoose() {
    Solo leader = node(1);
    leader.leads(25, 2);
    Configuration unanimous = leader.replica().configuration().resized(1, 3);

    assertThat(leader.isAskedToOrder(Value.change(9, 1, ConfigurationFormat.of(unanimous))))
        .containsExactly(new Refusal(9, 1, Reason.BUSY, 1));
  }

  @Test
  void aWaitingChangeWhoseRetryIsRefusedWaitsNoLonger() {
    Solo leader = node(1);
    leader.isAskedToOrder(change(1, 1, 2, 3, 4));
    assertThat(leader.replica().isNeeded(4)).isTrue();
    leader.step(new Event.HandOver(2));

    assertThat(only(Refusal.class, leader.isAskedToOrder(change(1, 1, 2, 3, 4))))
        .extracting(Refusal::reason)
        .containsExactly(Reason.BUSY);
    assertThat(leader.replica().isNeeded(4)).isFalse();
  }
}
