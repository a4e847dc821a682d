package io.quorate.sim.swarm;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.fault.Fault;
import io.quorate.fabric.fault.TimedFault;
import io.quorate.fabric.scenario.DiskTolerance;
import java.util.ArrayList;
import java.util.List;

/**
 * Adds empty disks and older copies of disks to a schedule. Such a member has lost its promises, so
 * the other faults decide which members may be struck, and when.
 */
final class DiskLosses {

  private static final int LOST_ONE_IN = 6;
  private static final int LOSSES_MAX = 2;
  private static final int SET_BACK_ONE_IN = 12;

  private DiskLosses() {}

  /** The schedule with further losses in some runs. */
  static List<TimedFault> addTo(
      List<TimedFault> others, Fabric fabric, FaultRandom draws, long startNs, long endNs) {
    FaultTimes times = new FaultTimes(fabric.group().tickNs(), startNs, endNs);
    List<TimedFault> all = new ArrayList<>(others);
    draws.turnTo("further lost disks");
    for (int left = draws.oneIn(LOST_ONE_IN) ? 1 + draws.below(LOSSES_MAX) : 0;
        left > 0 && !DiskTolerance.dispensable(fabric, all).isEmpty();
        left--) {
      long earlyNs = Math.min(endNs - 1, startNs + draws.below(times.anyDuration(draws)) / 100);
      long atNs = draws.oneIn(3) ? earlyNs : times.someTime(draws, all);
      all.add(
          new TimedFault(
              atNs, 0, new Fault.DiskLost(draws.pick(DiskTolerance.dispensable(fabric, all)))));
    }
    draws.turnTo("an old copy among other faults");
    if (draws.oneIn(SET_BACK_ONE_IN) && !DiskTolerance.dispensable(fabric, all).isEmpty()) {
      long atNs = times.anyTime(draws);
      Fault old = new Fault.DiskSetBack(draws.pick(DiskTolerance.dispensable(fabric, all)));
      TimedFault setBack = new TimedFault(atNs, 1 + draws.below(endNs - atNs), old);
      all.removeIf(each -> DiskTolerance.mayHide(fabric, setBack, each));
      all.add(setBack);
    }
    return all;
  }
}
