package io.quorate.fabric.fault;

import java.util.List;
import java.util.stream.Stream;

/**
 * The entry {@code disturb} of a schedule, with which a campaign asks the simulator for delays that
 * no file names. The entry is a setting of the run: it never begins, and counts as no fault.
 */
public final class Disturbances {
  private static final TimedFault ENTRY = new TimedFault(0, 0, new Fault.Disturb());

  private Disturbances() {}

  public static boolean areIn(FaultSchedule schedule) {
    return schedule.faults().contains(ENTRY);
  }

  /** The schedule with the entry in front. */
  public static FaultSchedule addTo(FaultSchedule schedule) {
    return new FaultSchedule(Stream.concat(Stream.of(ENTRY), others(schedule).stream()).toList());
  }

  /** The schedule without the entry. */
  public static FaultSchedule removeFrom(FaultSchedule schedule) {
    return areIn(schedule) ? new FaultSchedule(others(schedule)) : schedule;
  }

  /** The schedule, with the entry if {@code model} has it. */
  public static FaultSchedule asIn(FaultSchedule model, FaultSchedule schedule) {
    return areIn(model) ? addTo(schedule) : removeFrom(schedule);
  }

  /** All other entries. */
  public static List<TimedFault> others(FaultSchedule schedule) {
    return schedule.faults().stream().filter(each -> !each.equals(ENTRY)).toList();
  }
}
