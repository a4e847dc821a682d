package io.quorate.sim.shrink;

import io.quorate.fabric.fault.FaultSchedule;
import io.quorate.fabric.fault.Moment;
import io.quorate.fabric.fault.PlayedFaults;
import io.quorate.fabric.fault.RoleChoices;
import io.quorate.fabric.fault.TimedFault;
import io.quorate.fabric.fault.TimedMoment;
import io.quorate.fabric.run.Scenario;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Removes faults from a schedule, including those that only trigger other faults. */
final class FewerFaults {

  private FewerFaults() {}

  static DeltaDebugging<TimedFault> removal(ShrinkSearch search) {
    return new DeltaDebugging<>(
        scenario -> scenario.faults().faults(),
        (scenario, kept) -> scenario.with(keeping(kept, search.result().moments())));
  }

  /**
   * Prepares a failed run for shrinking: replaces each fault target such as {@code leader} by the
   * member that was hit. Removing one fault then cannot change the targets of the other faults.
   */
  static void nameMembers(ShrinkSearch search) {
    Scenario written = search.best();
    List<TimedFault> named =
        PlayedFaults.of(written.faults(), search.result().moments()).schedule().faults().stream()
            .filter(each -> new RoleChoices(written.fabric(), each.fault()).words().isEmpty())
            .toList();
    if (!named.equals(written.faults().faults())) {
      search.acceptIfFailing(written.with(FaultSchedule.keeping(named)));
    }
  }

  /** Replaces triggers by the times at which they fired: slots move when requests are removed. */
  static FaultSchedule atFixedTimes(FaultSchedule schedule, List<TimedMoment> moments) {
    return FaultSchedule.inOrder(
        schedule.faults().stream()
            .map(each -> untilItsTime(atItsTime(each, moments), moments))
            .toList());
  }

  private static TimedFault untilItsTime(TimedFault timed, List<TimedMoment> moments) {
    return moments.stream()
        .filter(each -> timed.isTimed() && each.moment().equals(timed.until()))
        .findFirst()
        .map(trigger -> Math.max(0, trigger.timeNs() + timed.durationNs() - timed.atNs()))
        .map(durationNs -> new TimedFault(timed.atNs(), durationNs, timed.fault()))
        .orElse(timed);
  }

  /**
   * The schedule of the kept faults. One that waited for a removed fault starts at the time at
   * which it did.
   *
   * @param moments of the run that had all faults
   */
  static FaultSchedule keeping(List<TimedFault> kept, List<TimedMoment> moments) {
    List<TimedFault> anchored =
        kept.stream()
            .map(each -> isRemoved(each.after(), kept) ? atItsTime(each, moments) : each)
            .toList();
    return FaultSchedule.keeping(FaultSchedule.inOrder(anchored).faults());
  }

  private static boolean isRemoved(@Nullable Moment trigger, List<TimedFault> kept) {
    return trigger != null && !FaultSchedule.isPossible(trigger, kept);
  }

  private static TimedFault atItsTime(TimedFault timed, List<TimedMoment> moments) {
    return moments.stream()
        .filter(each -> each.moment().equals(timed.after()))
        .findFirst()
        .map(trigger ->
            new TimedFault(
                trigger.timeNs() + timed.atNs(),
                timed.durationNs(),
                timed.fault(),
                null,
                timed.until()))
        .orElse(timed);
  }
}
