package io.quorate.ovs.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.base.random.SeededRandom;
import io.quorate.check.Checker;
import io.quorate.check.history.Event;
import io.quorate.check.history.History;
import io.quorate.check.history.HistoryRecorder;
import io.quorate.check.history.ReplyClaims;
import io.quorate.check.history.Tagged;
import io.quorate.check.model.Models;
import io.quorate.check.model.Reading;
import io.quorate.check.verdict.Budget;
import io.quorate.check.verdict.Verdict;
import io.quorate.fabric.machines.RemoteClock;
import io.quorate.fabric.verdict.DeclaredModels;
import java.time.Duration;
import java.util.List;
import java.util.function.LongUnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class WidenedHistoryTest {
  private static final long MS = 1_000_000;

  /** A machine whose clock is far off and runs too fast, behind a link that is slow in one way. */
  private static final class Skewed {
    final long offsetNs;
    final double rate;
    final RemoteClock clock = new RemoteClock();
    final HistoryRecorder recorder = new HistoryRecorder();

    Skewed(SeededRandom random) {
      offsetNs = random.nextLong(-1_000_000 * MS, 1_000_000 * MS);
      rate = 1 + random.nextDouble(-0.01, 0.01);
      long thereNs = random.nextLong(3 * MS);
      long backNs = random.nextLong(3 * MS);
      for (long atNs = -500 * MS; atNs <= 1_500 * MS; atNs += 500 * MS) {
        clock.exchanged(atNs - thereNs, shows(atNs), atNs + backNs);
      }
    }

    long shows(long realNs) {
      return offsetNs + (long) (realNs * rate);
    }

    void operate(int process, String f, long value, long realNs) {
      recorder.invoke(process, f, f.equals("read") ? null : value, shows(realNs));
      recorder.ok(process, value, shows(realNs + MS / 10));
    }
  }

  /**
   * One machine writes, and the other reads just after each write, what was written so long ago.
   */
  private static List<WidenedHistory.Recorded> record(long seed, int writesAgo) {
    SeededRandom random = new SeededRandom(seed);
    Skewed writer = new Skewed(random);
    Skewed reader = new Skewed(random);
    for (long value = 0; value < 30; value++) {
      writer.operate(0, "write", value, 5 * value * MS);
      reader.operate(1, "read", Math.max(0, value - writesAgo), 5 * value * MS + MS / 5);
    }
    return Stream.of(writer, reader)
        .map(each -> new WidenedHistory.Recorded(each.recorder.history(), each.clock))
        .toList();
  }

  private static Verdict check(List<Event> events) {
    return Checker.check(
        MergedHistory.ofEvents(events, List.of(), -1_000 * MS),
        Models.casRegister(0L, Reading.PORCUPINE),
        Budget.of(Duration.ofMinutes(5)));
  }

  @Test
  void skewCausesNoViolationWhereTheLikeliestTimesWould() {
    int misjudged = 0;
    for (int seed = 0; seed < 50; seed++) {
      List<WidenedHistory.Recorded> recorded = record(seed, 0);

      assertThat(check(WidenedHistory.widened(recorded, 2)))
          .as("seed %d", seed)
          .isInstanceOf(Verdict.Valid.class);
      misjudged += check(WidenedHistory.estimated(recorded)) instanceof Verdict.Invalid ? 1 : 0;
    }
    assertThat(misjudged).isGreaterThan(10);
  }

  @Test
  void oneSlowExchangeDoesNotWidenWhatLiesBesideIt() {
    RemoteClock clock = new RemoteClock();
    clock.exchanged(-MS, 0, MS);
    clock.exchanged(400 * MS, 500 * MS, 600 * MS);
    clock.exchanged(999 * MS, 1_000 * MS, 1_001 * MS);

    assertThat(clock.latestNs(500 * MS) - clock.earliestNs(500 * MS)).isEqualTo(3 * MS);
  }

  /** A twelfth is the fastest slew of chrony's default. It begins and ends between exchanges. */
  @ParameterizedTest
  @ValueSource(ints = {12, -12})
  void theBoundsHoldThroughAFastSlewInOneDirection(int nsPerSlewedNs) {
    LongUnaryOperator shows =
        realNs -> realNs + (Math.clamp(realNs, 700 * MS, 2_200 * MS) - 700 * MS) / nsPerSlewedNs;
    RemoteClock clock = new RemoteClock();
    for (long atNs = 0; atNs <= 3_000 * MS; atNs += 500 * MS) {
      clock.exchanged(atNs - MS / 10, shows.applyAsLong(atNs), atNs + MS / 10);
    }

    for (long atNs = 0; atNs <= 3_000 * MS; atNs += 10 * MS) {
      long remoteNs = shows.applyAsLong(atNs);
      assertThat(atNs).isBetween(clock.earliestNs(remoteNs), clock.latestNs(remoteNs));
    }
  }

  @Test
  void aReadThatIsStaleByMoreThanTheErrorIsStillFound() {
    for (int seed = 0; seed < 10; seed++) {
      assertThat(check(WidenedHistory.widened(record(seed, 12), 2)))
          .as("seed %d", seed)
          .isInstanceOf(Verdict.Invalid.class);
    }
  }

  @Test
  void claimsSurviveEveryWayOfMerging() {
    Skewed machine = new Skewed(new SeededRandom(1));
    Tagged claim = new Tagged(ReplyClaims.NEW, "ab");
    machine.recorder.invoke(0, "append", "k", "b", machine.shows(0));
    machine.recorder.ok(0, claim, machine.shows(MS));
    History history = DeclaredModels.declare(machine.recorder.history(), null);
    var all = List.of(new WidenedHistory.Recorded(history, machine.clock));

    assertThat(
            List.of(
                MergedHistory.of(List.of(history), List.of(), 0),
                MergedHistory.ofEvents(WidenedHistory.estimated(all), List.of(), 0),
                MergedHistory.ofEvents(WidenedHistory.widened(all, 2), List.of(), 0)))
        .map(merged -> merged.call(0).output())
        .containsOnly(claim);
  }
}
