package io.quorate.fabric.fault;

import io.quorate.fabric.Fabric;
import java.util.ArrayList;
import java.util.List;

/**
 * A fault schedule as the user wrote it, together with the faults that a run really injected.
 *
 * @param played the injected faults. Members' names replace roles such as {@code leader}, and each
 *     start time includes any wait until a member had the role
 */
public record PlayedFaults(FaultSchedule written, List<TimedFault> played) {

  public PlayedFaults {
    played = List.copyOf(played);
  }

  /** Derives the faults that were really injected from a simulated run's recorded events. */
  public static PlayedFaults of(FaultSchedule written, List<TimedMoment> moments) {
    List<TimedFault> played = new ArrayList<>(Disturbances.others(written));
    for (TimedMoment each : moments) {
      if (each.moment() instanceof Moment.Resolved(int place, TimedFault fault)) {
        played.set(place, fault);
      }
    }
    return new PlayedFaults(written, played);
  }

  /**
   * Returns the schedule with members' names in place of roles such as {@code leader}. In the
   * simulator, this schedule reproduces the run.
   */
  public FaultSchedule schedule() {
    return played.equals(Disturbances.others(written))
        ? written
        : Disturbances.asIn(written, FaultSchedule.keeping(FaultSchedule.inOrder(played).faults()));
  }

  /**
   * Returns summary lines that say which member was hit by each fault that targets a role such as
   * the leader. An example is {@code leader at 1s: crash S1}.
   */
  public List<String> describe(Fabric fabric) {
    List<String> lines = new ArrayList<>();
    List<TimedFault> faults = Disturbances.others(written);
    for (int place = 0; place < played.size(); place++) {
      TimedFault before = faults.get(place);
      TimedFault after = played.get(place);
      long waitedNs = after.atNs() - before.atNs();
      boolean hasHit = !after.fault().equals(before.fault());
      if (hasHit || waitedNs > 0) {
        String roles = String.join(", ", new RoleChoices(fabric, before.fault()).words());
        String late =
            waitedNs == 0
                ? ""
                : ", after waiting %s ms for the role".formatted(Math.ceilDiv(waitedNs, 1_000_000));
        String outcome =
            hasHit
                ? after.fault().describe() + late
                : "no member fitted, so the " + before.fault().kind() + " never began";
        lines.add(roles + (before.isTimed() ? " at " : " ") + before.begin() + ": " + outcome);
      }
    }
    return lines;
  }
}
