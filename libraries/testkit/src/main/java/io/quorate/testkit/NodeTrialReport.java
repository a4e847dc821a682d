package io.quorate.testkit;

import java.util.Locale;

/**
 * The totals of a {@link NodeTrial} that passed.
 *
 * @param runs runs completed
 * @param answered requests answered
 * @param faults faults injected
 * @param restores snapshots restored
 * @param catchUps those of the restores that replaced the older state of a member that lagged
 */
public record NodeTrialReport(long runs, long answered, long faults, long restores, long catchUps) {

  @Override
  public String toString() {
    return String.format(
        Locale.ROOT,
        "%,d runs, %,d requests answered, %,d faults, %,d snapshots restored (%,d to catch up)",
        runs,
        answered,
        faults,
        restores,
        catchUps);
  }
}
