package io.quorate.hosts.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.hosts.log.RestartMark.Amendment;
import io.quorate.hosts.log.RestartMark.Plan;
import io.quorate.hosts.log.RestartMark.Progress;
import io.quorate.hosts.log.RestartMark.Stage;
import io.quorate.hosts.step.Step;
import java.util.Objects;
import org.junit.jupiter.api.Test;

class RestartTest {

  private static final LogEntry.Clock BEFORE = new LogEntry.Clock(5, new Step.Seed(1, 2), 2);
  private static final Plan PLAN = new Plan(1, 2, false, new Step.Seed(3, 4), 3);
  private static final int ENTRY_BYTES = 100;

  /** The clock after these marks, which were ordered from slot 1 on. */
  private static LogEntry.Clock after(RestartMark... marks) {
    LogEntry.Clock clock = BEFORE;
    long slot = 0;
    for (RestartMark each : marks) {
      slot++;
      RestartMark ordered = Objects.requireNonNull(RestartMark.decode(each.encode()));
      clock = Restart.apply(clock, ordered, slot * ENTRY_BYTES, slot);
    }
    return clock;
  }

  private static Progress at(int node, Stage stage) {
    return new Progress(1, node, stage);
  }

  @Test
  void theLogGoesOnFromTheFilesWithANewSeedAndRevision() {
    assertThat(after(PLAN, at(1, Stage.STORED), at(1, Stage.STARTED), at(3, Stage.STORED)))
        .isEqualTo(new LogEntry.Clock(5, PLAN.seed(), 3, ENTRY_BYTES, null));
  }

  @Test
  void aRepeatedReportIsNoSecondCopy() {
    assertThat(
            after(PLAN, at(1, Stage.STORED), at(1, Stage.STORED), at(1, Stage.STARTED)).restart())
        .isNotNull();
  }

  @Test
  void storedFilesAreNotEnoughUntilAServerHasStartedFromThem() {
    assertThat(after(PLAN, at(1, Stage.STORED), at(2, Stage.STORED)).base())
        .isEqualTo(BEFORE.base());
  }

  @Test
  void onlyTheFirstAmendmentOfAPlanCountsAndNeedsAnotherStart() {
    RestartMark first = new Amendment(PLAN.seed().low(), 1, new Step.Seed(5, 6), 2);
    RestartMark second = new Amendment(PLAN.seed().low(), 9, new Step.Seed(7, 8), 4);
    RestartMark started = at(1, Stage.STARTED);
    RestartMark one = at(1, Stage.STORED);
    RestartMark two = at(2, Stage.STORED);

    assertThat(after(PLAN, started, first, one, two).restart()).isNotNull();
    assertThat(after(PLAN, first, second, one, two, started))
        .isEqualTo(new LogEntry.Clock(1, new Step.Seed(5, 6), 2, ENTRY_BYTES, null));
    assertThat(after(PLAN, first, at(1, Stage.CANCELLED), second)).isEqualTo(BEFORE);
  }

  @Test
  void anEntryKeepsAnAmendedTime() {
    LogEntry.Clock clock = after(PLAN, new Amendment(PLAN.seed().low(), 1, new Step.Seed(5, 6), 2));
    LogEntry entry =
        new LogEntry(
            LogEntry.Position.FIRST, true, LogEntry.Kind.NOTHING, 1, 0, new byte[0], clock);

    assertThat(LogEntry.decode(entry.encode(), 0)).usingRecursiveComparison().isEqualTo(entry);
  }

  @Test
  void aCancelledRestartLeavesNoTrace() {
    assertThat(
            after(
                PLAN,
                at(1, Stage.STORED),
                at(2, Stage.STORED),
                at(3, Stage.CANCELLED),
                at(1, Stage.STARTED)))
        .isEqualTo(BEFORE);
  }

  @Test
  void lateReportsDoNotCountForTheNextRestart() {
    assertThat(
            after(PLAN, at(1, Stage.CANCELLED), PLAN, at(2, Stage.STORED), at(3, Stage.CANCELLED)))
        .isEqualTo(after(PLAN, at(1, Stage.CANCELLED), PLAN));
  }
}
