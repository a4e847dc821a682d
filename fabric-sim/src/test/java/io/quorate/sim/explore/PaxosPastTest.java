package io.quorate.sim.explore;

import static io.quorate.sim.explore.ClientValues.write;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fabric.switchprogram.BrokenRule;
import io.quorate.paxos.Ballot;
import io.quorate.paxos.Configuration;
import io.quorate.paxos.Effect;
import io.quorate.paxos.Incarnations;
import io.quorate.paxos.Quorums;
import io.quorate.paxos.Value;
import io.quorate.paxos.machine.Execution.Outcome;
import io.quorate.sim.explore.PaxosPast.Answered;
import io.quorate.sim.explore.PaxosPast.Asked;
import io.quorate.sim.explore.PaxosPast.Cast;
import io.quorate.sim.explore.PaxosPast.Delivered;
import io.quorate.sim.explore.PaxosPast.Elected;
import io.quorate.sim.explore.PaxosPast.Holds;
import io.quorate.sim.explore.PaxosPast.Learned;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What the explorer's checks accept and refuse, in a group of three with a window of one slot. */
final class PaxosPastTest {
  private static final String FINE = "fine";
  private static final Ballot BALLOT = new Ballot(0, 1);
  private static final Configuration FIRST =
      Configuration.of(List.of(1, 2, 3), Quorums.majority(3));

  private Past past = new PaxosPast(FIRST, 1);

  private void vote(long slot, Value value, int... nodes) {
    for (int node : nodes) {
      past = past.after(new Cast(node, BALLOT, slot, value));
    }
  }

  private String verdictOn(Past.Fact fact) {
    try {
      var _ = past.after(fact);
      return FINE;
    } catch (BrokenRule broken) {
      return broken.breach().invariant().name();
    }
  }

  private static Answered answer(Value request, byte... writes) {
    return new Answered(1, Value.of(request.session(), request.sequence(), writes));
  }

  private static Delivered delivery(long slot, int index, Value value, Outcome outcome) {
    return new Delivered(1, new Effect.Deliver(slot, index, true, value, outcome, 0));
  }

  @Test
  void aReadHasWhatWasChosenBeforeItBeganAndNothingThatIsNotChosen() {
    vote(0, write(1), 1, 2);
    past = past.after(new Asked(1));
    vote(1, write(2), 1, 2);
    vote(2, write(3), 1);
    Value read = ClientValues.read(1);

    assertThat(verdictOn(answer(read))).isEqualTo("fresh reads");
    assertThat(verdictOn(answer(read, (byte) 1))).isEqualTo(FINE);
    assertThat(verdictOn(answer(read, new byte[] {1, 2}))).isEqualTo(FINE);
    assertThat(verdictOn(answer(read, new byte[] {1, 2, 3}))).isEqualTo("equal state");
  }

  @Test
  void aWriteIsExecutedWhereItComesFirstAndNowhereElse() {
    vote(0, write(1), 1, 2);
    vote(1, Value.batch(List.of(write(2), write(1))), 2, 3);

    assertThat(verdictOn(delivery(0, 0, write(1), Outcome.REPEATED))).isEqualTo("equal execution");
    assertThat(verdictOn(delivery(1, 1, write(1), Outcome.EXECUTED))).isEqualTo("exactly once");
    assertThat(verdictOn(delivery(1, 1, write(1), Outcome.REPEATED))).isEqualTo(FINE);
    assertThat(verdictOn(new Holds(1, 2, List.of(1, 2)))).isEqualTo(FINE);
    assertThat(verdictOn(new Holds(1, 2, List.of(1, 2, 1)))).isEqualTo("equal state");
    assertThat(verdictOn(answer(write(1), (byte) 1))).isEqualTo(FINE);
    assertThat(verdictOn(answer(write(1), new byte[] {1, 2}))).isEqualTo("equal state");
  }

  @Test
  void aNewLeaderKnowsOfEverySlotThatALowerBallotHasChosen() {
    vote(0, write(1), 1, 2);

    assertThat(verdictOn(new Elected(new Ballot(1, 3), 0))).isEqualTo("chosen stays chosen");
    assertThat(verdictOn(new Elected(new Ballot(1, 3), 1))).isEqualTo(FINE);
  }

  @Test
  void aBatchDoesNotEndEarly() {
    vote(0, Value.batch(List.of(write(1), write(2))), 1, 2);

    assertThat(verdictOn(delivery(0, 0, write(1), Outcome.EXECUTED))).isEqualTo("agreement");
  }

  @Test
  void aNewMemberCountsMoreThanAWindowAboveItsChange() {
    vote(0, ClientValues.change(FIRST.replacing(3, 4)), 1, 2);
    vote(1, write(1), 1, 4);
    vote(2, write(2), 1, 4);
    vote(3, write(3), 1, 3);

    assertThat(verdictOn(new Learned(1, 1, write(1)))).isEqualTo("delivered when chosen");
    assertThat(verdictOn(new Learned(1, 2, write(2)))).isEqualTo(FINE);
    assertThat(verdictOn(new Learned(1, 3, write(3)))).isEqualTo("delivered when chosen");
  }

  @Test
  void aVoteDoesNotCountWithOneThatKnowsOfItsVotersRestart() {
    Incarnations restarted = Incarnations.FIRST.with(1, 2);
    vote(0, write(1), 1);
    past = past.after(new Cast(2, BALLOT, 0, write(1), restarted));
    assertThat(verdictOn(new Learned(2, 0, write(1)))).isEqualTo("delivered when chosen");

    past = past.after(new Cast(1, BALLOT, 0, write(1), restarted));
    assertThat(verdictOn(new Learned(2, 0, write(1)))).isEqualTo(FINE);
  }
}
