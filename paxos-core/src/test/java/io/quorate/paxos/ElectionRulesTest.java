package io.quorate.paxos;

import static io.quorate.paxos.cluster.Solo.FIRST_BALLOT;
import static io.quorate.paxos.cluster.Solo.put;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.paxos.cluster.Setup;
import io.quorate.paxos.cluster.Solo;
import io.quorate.paxos.message.Message.Canvass;
import io.quorate.paxos.message.Message.Chosen;
import io.quorate.paxos.message.Message.HandOver;
import io.quorate.paxos.message.Message.Join;
import io.quorate.paxos.message.Message.Nack;
import io.quorate.paxos.message.Message.Prepare;
import io.quorate.paxos.message.Message.Promise;
import io.quorate.paxos.message.Message.Refusal;
import io.quorate.paxos.message.Message.Refusal.Reason;
import io.quorate.paxos.message.Message.Support;
import io.quorate.paxos.message.Message.Trust;
import io.quorate.paxos.message.Message.Vote;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** When one member of three may become a candidate, and when it must stop leading. */
final class ElectionRulesTest {

  private static final Ballot OF_2 = new Ballot(5, 2);
  private static final Lease LEASE = new Lease(16, 0);

  @Test
  void aLeaderStepsDownAtTheHeartbeatOfAHigherBallot() {
    Solo leader = new Solo(Setup.of(3), 1);

    leader.hears(2, new Trust(OF_2, 0, 0, 0));

    assertThat(leader.isAskedToOrder(put(1)))
        .containsExactly(new Refusal(7, 1, Reason.NOT_LEADER, 2));
  }

  @Test
  void aCandidateThatFollowsAHigherBallotIgnoresLatePromises() {
    Solo node = new Solo(Setup.of(3), 3);
    Ballot own = node.becomesCandidate();
    node.hears(2, new Trust(OF_2, 0, 0, 0));

    node.hears(1, new Promise(own, 0, List.of(), 0, true, 0, 0));

    assertThat(node.replica().isLeader()).isFalse();
  }

  @Test
  void aRefusalOfAnEarlierBallotDeposesNobody() {
    Solo node = new Solo(Setup.of(3), 3);
    Ballot own = node.becomesCandidate();
    node.hears(1, new Nack(own));
    node.hears(1, new Promise(own, 0, List.of(), 0, true, 0, 0));
    node.hears(2, new Nack(own));

    assertThat(node.replica().isLeader()).isTrue();
  }

  @Test
  void aPromiseOfAnEarlierCandidacyElectsNobody() {
    Solo node = new Solo(Setup.of(3), 3);
    Ballot earlier = node.becomesCandidate();
    node.becomesCandidate();

    node.hears(1, new Promise(earlier, 0, List.of(), 0, true, 0, 0));

    assertThat(node.replica().isLeader()).isFalse();
  }

  @Test
  void supportForAnotherBallotCountsForNothing() {
    Solo node = new Solo(Setup.of(3), 3);
    Ballot asked = node.canvasses();

    assertThat(node.hears(1, new Support(new Ballot(asked.round() + 1, 3)))).isEmpty();
  }

  @Test
  void aPreVoteIsSupportedOnlyForItsOwnerAndAboveThePromise() {
    Solo node = new Solo(Setup.of(3), 3);
    node.hears(2, new Prepare(OF_2, 0));
    node.canvasses();

    assertThat(node.hears(1, new Canvass(new Ballot(6, 2)))).isEmpty();
    assertThat(node.hears(2, new Canvass(OF_2))).containsExactly(new Nack(OF_2));
  }

  @Test
  void aNewLeaderProposesWhatItHasMeanwhileLearnedToBeChosen() {
    Solo node = new Solo(Setup.of(3), 3);
    Ballot own = node.becomesCandidate();
    node.hears(2, new Chosen(1, put(2)));

    List<Vote> votes = List.of(new Vote(1, FIRST_BALLOT, put(1)));
    node.hears(1, new Promise(own, 0, votes, 2, true, 0, 0));

    assertThat(node.proposals()).isEqualTo(Map.of(0L, Value.NOOP, 1L, put(2)));
  }

  @Test
  void aLeaderStepsDownWhenASlotIsChosenThatItHasNotGivenOut() {
    Solo leader = new Solo(Setup.of(3), 1);

    leader.hears(2, new Chosen(0, put(1)));

    assertThat(leader.replica().isLeader()).isFalse();
  }

  @Test
  void aLearnerNeverBecomesACandidate() {
    Solo node = new Solo(Setup.of(4).beginners(3), 4);
    node.hears(1, new Trust(FIRST_BALLOT, 0, 0, 0));

    assertThat(node.hears(1, new HandOver(FIRST_BALLOT, 0))).isEmpty();
    assertThat(node.step(new Event.Link(1, false))).isEmpty();
    assertThat(node.waits(100)).isEmpty();
  }

  @Test
  void onlyTheTrustedLeaderHandsOverAndOnlyItsPresentBallot() {
    Solo node = new Solo(Setup.of(3), 3);
    node.hears(2, new Trust(OF_2, 0, 0, 0));

    assertThat(node.hears(2, new HandOver(new Ballot(4, 2), 0))).as("an earlier one").isEmpty();
    node.canvasses();
    assertThat(node.hears(2, new HandOver(OF_2, 0))).as("no longer trusted").isEmpty();
    node.hears(2, new Trust(OF_2, 0, 0, 0));
    node.hears(1, new Prepare(new Ballot(6, 1), 0));
    assertThat(node.hears(2, new HandOver(new Ballot(6, 1), 0))).as("another's").isEmpty();
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 4, 9})
  void aLeaderHandsOverOnlyToAnotherAcceptor(int successor) {
    Solo leader = new Solo(Setup.of(4).beginners(3), 1);

    leader.step(new Event.HandOver(successor));

    assertThat(leader.replica().isHandingOver()).isFalse();
  }

  // ---------------------------------------------------------------- leases

  /** Node 3, which has just granted a lease to node 1. */
  private static Solo boundToFirstLeader() {
    Solo node = new Solo(Setup.of(3).lease(LEASE), 3);
    node.waits(LEASE.ticks());
    node.hears(1, new Trust(FIRST_BALLOT, 0, 0, 1));
    return node;
  }

  @Test
  void theHandOverOfAnotherBallotReleasesNoLease() {
    Solo node = boundToFirstLeader();

    assertThat(node.hears(2, new Prepare(OF_2, 0, new Ballot(4, 1)))).isEmpty();
    assertThat(node.hears(2, new Prepare(OF_2, 0, FIRST_BALLOT)))
        .hasOnlyElementsOfType(Promise.class)
        .hasSize(1);
  }

  @Test
  void aSuccessorThatIsBoundToAnEarlierLeaderDoesNotTakeOver() {
    Solo node = boundToFirstLeader();
    node.hears(2, new Trust(OF_2, 0, 0, 1));

    assertThat(node.hears(2, new HandOver(OF_2, 0))).isEmpty();
  }

  @Test
  void aPreVoteThatIsWonAfterALeaseWasGrantedMakesNoCandidate() {
    Solo node = boundToFirstLeader();
    Ballot asked = node.canvasses();
    node.hears(1, new Trust(FIRST_BALLOT, 0, 0, 2));
    node.hears(1, 2, new Join(0));

    node.hears(2, new Support(asked));

    assertThat(node.replica().isCandidate()).isFalse();
  }

  @Test
  void aLeaderThatHasLostItsQuorumLetsAnotherBeElectedFirst() {
    Solo leader = new Solo(Setup.of(3).lease(LEASE), 1);
    leader.waits(20);
    assertThat(leader.replica().isLeader()).isFalse();

    assertThat(leader.waits(LEASE.endedAfter() + 19)).isEmpty();
    assertThat(leader.waits(20)).hasAtLeastOneElementOfType(Canvass.class);
  }
}
