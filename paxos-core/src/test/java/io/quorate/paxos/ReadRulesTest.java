package io.quorate.paxos;

import static io.quorate.paxos.cluster.Solo.FIRST_BALLOT;
import static io.quorate.paxos.cluster.Solo.only;
import static io.quorate.paxos.cluster.Solo.put;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.paxos.cluster.Setup;
import io.quorate.paxos.cluster.Solo;
import io.quorate.paxos.message.Message;
import io.quorate.paxos.message.Message.Ack;
import io.quorate.paxos.message.Message.HandOver;
import io.quorate.paxos.message.Message.Prepare;
import io.quorate.paxos.message.Message.Refusal;
import io.quorate.paxos.message.Message.Refusal.Reason;
import io.quorate.paxos.message.Message.Reply;
import io.quorate.paxos.message.Message.Trust;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Whose word confirms a read, and what becomes of a read that nobody confirms. */
final class ReadRulesTest {

  private static Setup three() {
    return Setup.of(3).machine(true);
  }

  private static long round(List<Message> sent) {
    return only(Trust.class, sent).getLast().round();
  }

  @Test
  void anAcknowledgementOfAnEarlierBallotConfirmsNoRead() {
    Solo leader = new Solo(three(), 1);
    Ack old = new Ack(FIRST_BALLOT, 0, round(leader.isAskedToRead(1)));
    leader.hears(2, new Prepare(new Ballot(1, 2), 0));
    Ballot present = leader.isElected();
    assertThat(round(leader.isAskedToRead(2))).as("rounds begin anew").isEqualTo(old.round());

    assertThat(leader.hears(3, old)).isEmpty();
    assertThat(leader.hears(3, new Ack(present, 0, old.round())))
        .hasAtLeastOneElementOfType(Reply.class);
  }

  /** The member may also have forgotten the promise that deposed this leader. */
  @Test
  void aMemberConfirmsNoLeaderThatIsBehindItsForgottenVotes() {
    Solo node = new Solo(three(), 3);
    node.learns(put(1), put(2));
    node.restarts();
    node.waits(20);

    assertThat(node.hears(1, new Trust(FIRST_BALLOT, 1, 0, 5)))
        .endsWith(new Ack(FIRST_BALLOT, 2, 0));
    assertThat(node.hears(1, new Trust(FIRST_BALLOT, 2, 0, 5)))
        .endsWith(new Ack(FIRST_BALLOT, 2, 5));
  }

  @Test
  void aLeaderThatHasOfferedToHandOverNoLongerReadsByItsLease() {
    Solo leader = new Solo(three().lease(new Lease(16, 0)), 1);
    leader.hears(2, new Ack(FIRST_BALLOT, 0, round(leader.waits(5))));
    assertThat(leader.isAskedToRead(1)).hasAtLeastOneElementOfType(Reply.class);

    assertThat(leader.step(new Event.HandOver(2))).hasAtLeastOneElementOfType(HandOver.class);

    assertThat(only(Reply.class, leader.isAskedToRead(2))).isEmpty();
  }

  @Test
  void onlySoManyReadsWait() {
    Solo leader = new Solo(three().readsMax(2), 1);
    leader.isAskedToRead(1);

    assertThat(leader.isAskedToRead(2)).isEmpty();
    assertThat(leader.isAskedToRead(3)).containsExactly(new Refusal(8, 3, Reason.BUSY, 1));
  }

  @Test
  void aGroupWithoutAMachineTakesNoReads() {
    assertThat(new Solo(Setup.of(3), 1).isAskedToRead(1)).isEmpty();
  }

  @Test
  void freeingMemoryDropsNoWaitingReadOrRequest() {
    Solo leader = new Solo(three().pipeline(1, 1), 1);
    long round = round(leader.isAskedToRead(1));
    leader.isAskedToOrder(put(1));
    leader.isAskedToOrder(put(2));

    leader.replica().trim();

    assertThat(only(Reply.class, leader.hears(2, new Ack(FIRST_BALLOT, 0, round)))).hasSize(1);
    assertThat(only(Reply.class, leader.isFollowedBy(2))).hasSize(2);
  }
}
