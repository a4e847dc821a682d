package io.quorate.sim.swarm;

import io.quorate.fabric.fault.Fault;
import io.quorate.fabric.fault.TimedFault;
import java.util.ArrayList;
import java.util.List;

/** The time window of a schedule: draws times in it, and collects the faults of a script. */
final class FaultTimes {

  private static final int TENTHS = 10;
  private static final int SOON_TICKS = 64;
  private static final int DURATION_SCALES = 11;

  private final long tickNs;
  private final long startNs;
  private final long endNs;
  private final List<TimedFault> faults = new ArrayList<>();

  FaultTimes(long tickNs, long startNs, long endNs) {
    this.tickNs = tickNs;
    this.startNs = startNs;
    this.endNs = endNs;
  }

  /** Skips a fault that starts outside the window, and cuts one that would outlast it. */
  void add(long atNs, long lengthNs, Fault fault) {
    if (atNs >= startNs && atNs < endNs) {
      faults.add(new TimedFault(atNs, Math.min(lengthNs, endNs - atNs), fault));
    }
  }

  long anyTime(FaultRandom draws) {
    return Math.max(startNs, rounded(startNs + draws.below(endNs - startNs)));
  }

  /** Any time of the window, or soon after one of the faults; always before its end. */
  long someTime(FaultRandom draws, List<TimedFault> earlier) {
    if (!earlier.isEmpty() && draws.oneIn(2)) {
      long soonNs = draws.pick(earlier).atNs() + draws.below(SOON_TICKS * tickNs);
      return Math.max(startNs, rounded(Math.min(soonNs, endNs - 1)));
    }
    return anyTime(draws);
  }

  /** From one tick to some thousands, each scale as likely as the next. */
  long anyDuration(FaultRandom draws) {
    long scaleNs = tickNs << draws.below(DURATION_SCALES);
    return rounded(scaleNs + draws.below(scaleNs));
  }

  /** Down to a tenth of a tick, so that schedules read well. */
  long rounded(long ns) {
    long stepNs = tickNs / TENTHS;
    return stepNs == 0 ? ns : ns - ns % stepNs;
  }

  List<TimedFault> faults() {
    return List.copyOf(faults);
  }
}
