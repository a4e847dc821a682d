package io.quorate.sim.swarm;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.fault.Fault;
import io.quorate.fabric.fault.TimedFault;
import java.util.List;
import java.util.Optional;

/** Decides whether a run follows a script instead of random faults, and which one. */
final class ScriptedScenarios {

  private static final int SET_BACK_ONE_IN = 32;

  private final Fabric fabric;
  private final List<Targets> groups;
  private final FaultRandom draws;
  private final long startNs;
  private final long endNs;

  ScriptedScenarios(
      Fabric fabric, List<Targets> groups, FaultRandom draws, long startNs, long endNs) {
    this.fabric = fabric;
    this.groups = groups;
    this.draws = draws;
    this.startNs = startNs;
    this.endNs = endNs;
  }

  /**
   * The faults of a script; empty in most runs.
   *
   * @param canSpareOne whether every group tolerates the loss of any one member
   */
  Optional<List<TimedFault>> draw(
      ClockFaults clocks, CatchUpFaults catchUps, boolean canChange, boolean canSpareOne) {
    Targets targets = groups.getFirst();
    List<TimedFault> script = List.of();
    if (canChange) {
      script = new ReconfigurationScenario(fabric.group(), targets, draws, startNs, endNs).draw();
      if (script.isEmpty() && groups.stream().allMatch(Targets::canSpareOne)) {
        script = DiskDuringAChange.draw(fabric.group(), draws, catchUps.knownNs(startNs), endNs);
      }
    } else if (canSpareOne) {
      script = new StorageScenarios(fabric, targets, draws, startNs, endNs).draw();
    }
    if (script.isEmpty()) {
      script = new LeaderScenarios(fabric.group(), targets, clocks, draws, startNs, endNs).draw();
    }
    if (!script.isEmpty()) {
      return Optional.of(script);
    }
    draws.turnTo("whether a disk is set back");
    if (canSpareOne && draws.oneIn(SET_BACK_ONE_IN)) {
      return Optional.of(List.of(setBack()));
    }
    draws.turnTo("whether a catch-up crashes");
    return canSpareOne && catchUps.isDrawnAlone(startNs)
        ? Optional.of(catchUps.alone(targets.others(), startNs))
        : Optional.empty();
  }

  /**
   * Restores an old image of one member's disk. There are no other faults, because the other
   * members must be up to detect it.
   */
  private TimedFault setBack() {
    draws.turnTo("a disk that is set back");
    FaultTimes times = new FaultTimes(fabric.group().tickNs(), startNs, endNs);
    long atNs = times.anyTime(draws);
    long lengthNs = Math.max(1, Math.min(times.anyDuration(draws), endNs - atNs));
    return new TimedFault(
        atNs, lengthNs, new Fault.DiskSetBack(draws.pick(draws.pick(groups).members())));
  }
}
