package io.quorate.sim.invariant;

import io.quorate.paxos.Ballot;
import io.quorate.paxos.Configuration;
import io.quorate.paxos.Incarnations;
import io.quorate.paxos.Quorums;
import io.quorate.paxos.message.Message;
import io.quorate.paxos.message.Message.Recovered;
import io.quorate.paxos.store.StoreRecord;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Node 2 of three finds an empty disk and asks node 1. */
final class LostDisksTest {

  private static final Ballot LEADER = new Ballot(0, 1);
  private static final Message VOTE = new Message.Learn(LEADER, 9);
  private static final Configuration INITIAL =
      new Configuration(0, List.of(1, 2, 3), List.of(1, 2, 3), Quorums.majority(3));

  private final Reports reports = new Reports();
  private final LostDisks disks =
      new LostDisks(new ConfigurationLog(INITIAL, 4, reports::report), reports::report);

  private void told(int incarnation, long deliveredBelow, Incarnations known) {
    Recovered page =
        new Recovered(incarnation, LEADER, 0, List.of(), true, 0, deliveredBelow, known);
    disks.received(2, 1, page);
  }

  @Test
  void whoIsRememberedDoesNotVote() {
    disks.diskExchanged(2, 0);
    told(1, 9, Incarnations.FIRST.with(2, 2));
    disks.sent(2, 0, new Message.Repair(0, 9));
    reports.assertSilent();

    disks.sent(2, 0, VOTE);

    reports.assertReported("no vote after a lost disk");
  }

  @Test
  void whoIsNewVotes() {
    disks.diskExchanged(2, 0);
    told(1, 9, Incarnations.FIRST);
    disks.sent(2, 0, VOTE);

    reports.assertSilent();
  }

  @Test
  void anAnswerToAnEarlierLifeTellsNothing() {
    disks.diskExchanged(2, 0);
    disks.durable(2, List.of(new StoreRecord.Started(5)));
    told(1, 9, Incarnations.FIRST.with(2, 2));
    disks.sent(2, 0, VOTE);

    reports.assertSilent();
  }

  @Test
  void whoIsRememberedDoesNotVoteThoughNothingWasOrdered() {
    disks.diskExchanged(2, 0);
    told(1, 0, Incarnations.FIRST.with(2, 2));

    disks.sent(2, 0, VOTE);

    reports.assertReported("no vote after a lost disk");
  }
}
