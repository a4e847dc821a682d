package io.quorate.sim.invariant;

import io.quorate.paxos.Ballot;
import io.quorate.paxos.Incarnations;
import io.quorate.paxos.message.Message;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Node 2 has answered node 1, which leads with leases of three ticks. */
final class LeaseRulesTest {

  private static final int LEASE = 3;
  private static final Ballot LEADER = new Ballot(0, 1);
  private static final Ballot OTHER = new Ballot(1, 3);

  private final Reports reports = new Reports();
  private final LeaseRules pledges = new LeaseRules(3, LEASE, reports::report);

  @BeforeEach
  void pledge() {
    answer(LEADER, 7);
  }

  private void answer(Ballot ballot, long round) {
    pledges.received(2, ballot.node(), new Message.Trust(ballot, 0, 0, round));
    pledges.sent(2, ballot.node(), new Message.Ack(ballot, 0, round));
  }

  private void tick(int times) {
    for (int i = 0; i < times; i++) {
      pledges.ticked(2);
    }
  }

  @Test
  void helpsNobodyElseInTime() {
    tick(LEASE - 1);
    pledges.sent(2, 3, new Message.Support(OTHER));

    reports.assertReported("pledge");
  }

  @Test
  void isFreeWhenTheLeaseIsOver() {
    tick(LEASE);
    pledges.sent(2, 3, new Message.Support(OTHER));

    reports.assertSilent();
  }

  @Test
  void countsFromWhenTheHeartbeatCameAndNotFromWhenTheAnswerLeft() {
    tick(LEASE);
    pledges.received(2, 1, new Message.Trust(LEADER, 0, 0, 8));
    tick(LEASE);
    pledges.sent(2, 1, new Message.Ack(LEADER, 0, 8));
    pledges.sent(2, 3, new Message.Support(OTHER));

    reports.assertSilent();
  }

  @Test
  void doesNotStandInTime() {
    pledges.sent(2, 0, new Message.Prepare(new Ballot(1, 2), 0, null));

    reports.assertReported("pledge");
  }

  @Test
  void isNotPledgedToTwo() {
    answer(OTHER, 9);

    reports.assertReported("pledge");
  }

  @Test
  void mayFollowAnotherMeanwhile() {
    pledges.received(2, 3, new Message.Trust(OTHER, 0, 0, 9));
    pledges.sent(2, 3, new Message.Ack(OTHER, 0, 9, false, Incarnations.FIRST));

    reports.assertSilent();
  }

  /** Whoever was paused hears of the former ballots late. */
  @Test
  void owesNothingInABallotThatIsHandedOverNorInOneBefore() {
    pledges.sent(1, 3, new Message.HandOver(LEADER, 0));
    pledges.sent(1, 3, new Message.HandOver(new Ballot(2, 1), 0));
    answer(OTHER, 9);

    reports.assertSilent();
  }
}
