package io.quorate.testkit;

import java.util.Locale;

/**
 * The totals of a trial that passed.
 *
 * @param runs runs completed
 * @param answered requests answered
 * @param faults faults injected
 */
public record TrialReport(long runs, long answered, long faults) {

  @Override
  public String toString() {
    return String.format(
        Locale.ROOT, "%,d runs, %,d requests answered, %,d faults", runs, answered, faults);
  }
}
