package io.quorate.fabric.fault;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * What goes wrong in a run: first, ascending, what begins at a time, then what waits for a moment
 * of the run. Faults may overlap, also several of one kind on one target: they compose, and the end
 * of one never undoes another.
 *
 * @param faults in order of {@code atNs}; of two at the same time the earlier in the list begins
 *     first
 */
public record FaultSchedule(List<TimedFault> faults) {

  public static final FaultSchedule NONE = new FaultSchedule(List.of());

  private static final Comparator<TimedFault> BY_TIME =
      Comparator.comparingLong(timed -> timed.isTimed() ? timed.atNs() : Long.MAX_VALUE);

  /**
   * A schedule of faults that are in order.
   *
   * @throws IllegalArgumentException if they are not
   */
  public FaultSchedule {
    faults = List.copyOf(faults);
    for (int i = 1; i < faults.size(); i++) {
      if (BY_TIME.compare(faults.get(i - 1), faults.get(i)) > 0) {
        throw new IllegalArgumentException(
            faults.get(i).describe() + " is listed after " + faults.get(i - 1).describe());
      }
    }
  }

  /** A schedule of faults in any order; those of one time keep theirs. */
  public static FaultSchedule inOrder(List<TimedFault> faults) {
    List<TimedFault> sorted = new ArrayList<>(faults);
    sorted.sort(BY_TIME);
    return new FaultSchedule(sorted);
  }

  /**
   * A schedule of a subset of faults. A fault whose start trigger is gone is dropped; one whose end
   * trigger is gone lasts until healing.
   */
  public static FaultSchedule keeping(List<TimedFault> some) {
    List<TimedFault> kept = new ArrayList<>(some);
    while (kept.removeIf(each -> each.after() != null && !isPossible(each.after(), kept))) {
      // Others may have waited for what was just removed.
    }
    return new FaultSchedule(
        kept.stream()
            .map(each ->
                each.until() == null || isPossible(each.until(), kept)
                    ? each
                    : each.lastingUntilHealed())
            .toList());
  }

  /**
   * Returns the duration of a run that has all faults with fixed times in full. It is at least
   * {@code usualNs}, and goes on for that long after a fault that begins later.
   */
  public long covering(long usualNs) {
    long durationNs = usualNs;
    for (TimedFault each : faults) {
      if (each.isTimed() && each.atNs() >= usualNs) {
        durationNs = Math.max(durationNs, each.atNs() + usualNs);
      }
      if (each.endNs() != TimedFault.UNTIL_HEALED) {
        durationNs = Math.max(durationNs, each.endNs());
      }
    }
    return durationNs;
  }

  /** False for a moment of faults that are not among these. */
  public static boolean isPossible(Moment moment, List<TimedFault> faults) {
    return switch (moment) {
      case Moment.Leads _, Moment.Decided _ -> true;
      case Moment.Resolved _ -> false;
      case Moment.Begins(String words, int times) ->
          faults.stream().filter(each -> Moment.isOf(words, each.fault())).count() >= times;
      case Moment.Ends(String words, int times) ->
          faults.stream()
                  .filter(each -> !each.fault().isInstant())
                  .filter(each -> Moment.isOf(words, each.fault()))
                  .count()
              >= times;
    };
  }
}
