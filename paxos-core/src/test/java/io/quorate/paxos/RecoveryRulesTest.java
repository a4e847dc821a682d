package io.quorate.paxos;

import static io.quorate.paxos.cluster.Solo.FIRST_BALLOT;
import static io.quorate.paxos.cluster.Solo.change;
import static io.quorate.paxos.cluster.Solo.only;
import static io.quorate.paxos.cluster.Solo.put;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.paxos.cluster.Setup;
import io.quorate.paxos.cluster.Solo;
import io.quorate.paxos.message.Message.Accept;
import io.quorate.paxos.message.Message.Ack;
import io.quorate.paxos.message.Message.Prepare;
import io.quorate.paxos.message.Message.Promise;
import io.quorate.paxos.message.Message.Recover;
import io.quorate.paxos.message.Message.Recovered;
import io.quorate.paxos.message.Message.Refusal;
import io.quorate.paxos.message.Message.Trust;
import io.quorate.paxos.message.Message.Vote;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a volatile member counts after a restart, its own or another member's. */
final class RecoveryRulesTest {

  private static final Ballot OF_2 = new Ballot(1, 2);

  private static Setup group(int members) {
    return Setup.of(members).durability(Durability.VOLATILE).windowSlots(4).machine(true);
  }

  /** Node 3 in its second start. */
  private static Solo restarted(Setup setup) {
    Solo node = new Solo(setup, 3);
    node.restarts();
    return node;
  }

  private static Recovered answer(long deliveredBelow, Vote... votes) {
    return new Recovered(
        2, FIRST_BALLOT, 0, List.of(votes), true, 0, deliveredBelow, Incarnations.FIRST);
  }

  /** A page with the vote of one slot. */
  private static Recovered page(long slot, boolean isLast) {
    List<Vote> votes = List.of(new Vote(slot, FIRST_BALLOT, put(slot + 1)));
    return new Recovered(2, FIRST_BALLOT, slot, votes, isLast, 0, 0, Incarnations.FIRST);
  }

  private static List<Vote> reportedVotes(Solo node) {
    return only(Promise.class, node.hears(1, new Prepare(new Ballot(9, 1), 0))).getFirst().votes();
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1})
  void anAnswerToAnotherStartDoesNotCount(int echo) {
    Solo node = restarted(group(3));
    node.hears(1, answer(0));

    node.hears(2, new Recovered(echo, FIRST_BALLOT, 0, List.of(), true, 0, 0, Incarnations.FIRST));
    assertThat(node.replica().isRecovering()).isTrue();

    node.hears(2, answer(0));
    assertThat(node.replica().isRecovering()).isFalse();
  }

  @Test
  void anAnswerIsVoidOnceAnotherShowsThatItsSenderHasRestarted() {
    Solo node = restarted(group(3));
    node.hears(1, answer(0));

    Incarnations known = Incarnations.FIRST.with(1, 2);
    node.hears(2, new Recovered(2, FIRST_BALLOT, 0, List.of(), true, 0, 0, known));

    assertThat(node.replica().isRecovering()).isTrue();
  }

  @Test
  void anAnswerCountsOnlyWithAllItsPages() {
    Solo node = restarted(group(3));
    node.hears(1, answer(0));
    node.hears(2, page(0, false));

    node.hears(2, page(2, true));
    assertThat(node.replica().isRecovering()).isTrue();
    assertThat(only(Recover.class, node.waits(8))).extracting(Recover::fromSlot).containsOnly(1L);

    node.hears(2, page(1, false));
    node.hears(2, page(2, true));
    assertThat(reportedVotes(node)).extracting(Vote::slot).containsExactly(0L, 1L, 2L);
  }

  /** The vote's sender had a watermark above slot 1, and may have forgotten what lies below. */
  @Test
  void aVoteBeyondTheWindowShowsHowFarTheMemberMustCatchUp() {
    Solo node = restarted(group(3));
    node.hears(1, answer(0));
    node.hears(2, answer(0, new Vote(5, FIRST_BALLOT, put(6))));

    node.learns(put(1));
    assertThat(node.replica().isRecovering()).isTrue();
    node.learns(put(2));
    assertThat(node.replica().isRecovering()).isFalse();
  }

  @ParameterizedTest
  @CsvSource({"1, 2, 4, 5", "4, 5, 1, 2"})
  void duringAChangeBothTheOldMembersAndTheNewMustAnswer(int a, int b, int c, int d) {
    Solo node = restarted(group(5).beginners(3));
    node.learns(change(1, 3, 4, 5));

    node.hears(a, answer(1));
    node.hears(b, answer(1));
    node.hears(c, answer(1));
    assertThat(node.replica().isRecovering()).isTrue();

    node.hears(d, answer(1));
    assertThat(node.replica().isRecovering()).isFalse();
  }

  @Test
  void ofOverheardProposalsAndReportedVotesTheHighestIsKept() {
    Solo node = restarted(group(3));
    node.hears(1, new Trust(FIRST_BALLOT, 0, 0, 0));
    node.hears(2, new Trust(OF_2, 0, 0, 0));
    node.hears(1, new Accept(FIRST_BALLOT, 0, put(1)));
    node.hears(2, new Accept(OF_2, 1, put(12)));
    node.hears(1, new Accept(FIRST_BALLOT, 2, put(3)));

    node.hears(1, answer(0, new Vote(0, FIRST_BALLOT, put(1)), new Vote(1, FIRST_BALLOT, put(2))));
    node.hears(2, answer(0));

    assertThat(reportedVotes(node))
        .containsExactly(new Vote(0, FIRST_BALLOT, put(1)), new Vote(1, OF_2, put(12)));
  }

  @Test
  void aRecoveringMemberKeepsNothingFromBeyondItsWindowOrFromAnImpostor() {
    Solo node = restarted(group(3));
    node.hears(1, new Trust(FIRST_BALLOT, 0, 0, 0));
    node.hears(1, new Accept(FIRST_BALLOT, 4, put(1)));
    node.hears(2, new Accept(FIRST_BALLOT, 0, put(2)));
    node.hears(2, new Trust(FIRST_BALLOT, 9, 9, 0));

    node.hears(1, answer(0));
    node.hears(2, answer(0));

    assertThat(reportedVotes(node)).isEmpty();
  }

  @Test
  void aRecoveringMemberAnswersNoClient() {
    Solo node = restarted(group(3));
    node.learns(put(1));

    assertThat(node.isAskedToOrder(put(1))).hasOnlyElementsOfType(Refusal.class).hasSize(1);
  }

  // ---------------------------------------------------------------- another member's restart

  /** Node 1, which leads five members and has delivered slot 0. */
  private static Solo leaderAtSlot1(Setup setup) {
    Solo leader = new Solo(setup, 1);
    leader.isAskedToOrder(put(1));
    leader.isFollowedBy(2, 3);
    return leader;
  }

  private static long nextWatermark(Solo leader) {
    return only(Trust.class, leader.waits(5)).getLast().watermark();
  }

  @Test
  void whatAMemberHadDeliveredBeforeItsRestartRaisesNoWatermark() {
    Solo leader = leaderAtSlot1(group(5));
    leader.hears(2, new Ack(FIRST_BALLOT, 1, 0));

    leader.hears(3, new Ack(FIRST_BALLOT, 1, 0, true, Incarnations.FIRST.with(2, 2)));
    assertThat(nextWatermark(leader)).isZero();

    leader.hears(4, new Ack(FIRST_BALLOT, 1, 0));
    assertThat(nextWatermark(leader)).isOne();
  }

  @Test
  void whatAMemberHadDeliveredOnALostDiskRaisesNoWatermark() {
    Solo leader = leaderAtSlot1(Setup.of(5));
    leader.hears(2, new Ack(FIRST_BALLOT, 1, 0));
    leader.hears(2, new Recover(0));

    leader.hears(3, new Ack(FIRST_BALLOT, 1, 0));

    assertThat(nextWatermark(leader)).isZero();
  }
}
