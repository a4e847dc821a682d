package io.quorate.fabric.fault;

import io.quorate.fabric.Fabric;
import java.util.ArrayList;
import java.util.List;

/**
 * A fault schedule as written, and as a run has played it.
 *
 * @param played each fault with members in place of roles such as {@code leader}, delayed by its
 *     wait for those members
 */
public record PlayedFaults(FaultSchedule written, List<TimedFault> played) {

  public PlayedFaults {
    played = List.copyOf(played);
  }

  /** Derives the played faults from the moments that a simulated run has recorded. */
  public static PlayedFaults of(FaultSchedule written, List<TimedMoment> moments) {
    List<TimedFault> played = new ArrayList<>(written.faults());
    for (TimedMoment each : moments) {
      if (each.moment() instanceof Moment.Resolved(int place, TimedFault fault)) {
        played.set(place, fault);
      }
    }
    return new PlayedFaults(written, played);
  }

  /** The schedule that names who was hit. In the simulator, it gives the same run again. */
  public FaultSchedule schedule() {
    return played.equals(written.faults())
        ? written
        : FaultSchedule.keeping(FaultSchedule.inOrder(played).faults());
  }

  /** A line for each fault with roles that was due, such as {@code leader at 1s: crash S1}. */
  public List<String> describe(Fabric fabric) {
    List<String> lines = new ArrayList<>();
    for (int place = 0; place < played.size(); place++) {
      TimedFault before = written.faults().get(place);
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
