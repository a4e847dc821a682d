package io.quorate.sim.invariant;

import io.quorate.fabric.TestFabrics;
import io.quorate.paxos.Ballot;
import io.quorate.paxos.Effect;
import io.quorate.paxos.Incarnations;
import io.quorate.paxos.Value;
import io.quorate.paxos.machine.Execution;
import io.quorate.paxos.message.Message;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ConfirmedReadsTest {
  private static final int LEASE_TICKS = 3;
  private static final Ballot BALLOT = new Ballot(0, 1);
  private static final Value READ = Value.of(6, 1, new byte[] {'r'});

  private final Reports reports = new Reports();
  private final ConfirmedReads reads =
      new ConfirmedReads(
          3,
          LEASE_TICKS,
          new ConfigurationLog(
              TestFabrics.shipped("wan-three").group().initial(), 8, reports::report),
          reports::report);

  private void beginRound(long round) {
    reads.sent(1, 0, new Message.Trust(BALLOT, 0, 0, round));
  }

  private void answerRound(long round, boolean grantsLease) {
    Message ack = new Message.Ack(BALLOT, 0, round, grantsLease, Incarnations.FIRST);
    reads.sent(2, 1, ack);
    reads.received(1, 2, ack);
  }

  private void arrive() {
    reads.received(1, 0, new Message.Read(READ));
  }

  private void answer() {
    reads.sent(1, 0, new Message.Reply(READ));
  }

  @ParameterizedTest
  @CsvSource({"1, false", "2, true"})
  void onlyALaterRoundConfirmsARead(long answered, boolean isFine) {
    beginRound(1);
    arrive();
    beginRound(2);
    answerRound(answered, false);
    answer();

    expect(isFine);
  }

  @ParameterizedTest
  @CsvSource({"2, true", "3, false"})
  void aLeaseConfirmsAReadWhileItRunsOnTheFollowersClock(int ticks, boolean isFine) {
    beginRound(1);
    answerRound(1, true);
    IntStream.range(0, ticks).forEach(_ -> reads.ticked(2));
    arrive();
    answer();

    expect(isFine);
  }

  @ParameterizedTest
  @CsvSource({"1, true", "2, false"})
  void anAnswerShowsWhatAnyMemberHadDelivered(int deliveredAt, boolean isFine) {
    answerRound(1, true);
    reads.delivered(
        deliveredAt,
        new Effect.Deliver(0, Value.of(5, 1, new byte[] {'w'}), Execution.Outcome.EXECUTED, 0));
    arrive();
    answer();

    expect(isFine);
  }

  private void expect(boolean isFine) {
    if (isFine) {
      reports.assertSilent();
    } else {
      reports.assertReported("confirmed reads");
    }
  }
}
