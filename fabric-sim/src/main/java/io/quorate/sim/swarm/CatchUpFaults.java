package io.quorate.sim.swarm;

import io.quorate.fabric.PaxosGroup;
import io.quorate.fabric.fault.Fault;
import io.quorate.fabric.fault.TimedFault;
import java.util.List;

/**
 * A member loses its disk, and crashes a few times while it fetches the log again, which begins
 * about one retransmission interval after each start. Its disk is slow, so that a crash tends to
 * fall between a record and the delivery that waits for it.
 */
final class CatchUpFaults {

  private static final int ALONE_ONE_IN = 12;
  private static final int CRASHES = 3;
  private static final int SLOW_LEAST = 16;
  private static final int SLOW_SCALES = 3;

  /** Fetching lasts about this long on such a disk. */
  private static final int FETCH_TICKS = 15;

  private final PaxosGroup group;
  private final FaultRandom draws;
  private final long endNs;

  CatchUpFaults(PaxosGroup group, FaultRandom draws, long endNs) {
    this.group = group;
    this.draws = draws;
    this.endNs = endNs;
  }

  /** When the others know a member well enough to tell its empty disk from a new one. */
  long knownNs(long bootNs) {
    return bootNs + 2L * group.electionTicksMax() * group.tickNs();
  }

  /** True in some of the runs that last long enough. */
  boolean isDrawnAlone(long bootNs) {
    return knownNs(bootNs) < endNs && draws.oneIn(ALONE_ONE_IN);
  }

  /** A whole schedule, since among other faults the member seldom gets to fetch anything. */
  List<TimedFault> alone(List<String> followers, long bootNs) {
    return interrupted(draws.pick(followers), knownNs(bootNs));
  }

  /** The faults of a member that loses its disk at this time. */
  List<TimedFault> interrupted(String node, long startNs) {
    long tickNs = group.tickNs();
    FaultTimes faults = new FaultTimes(tickNs, startNs, endNs);
    faults.add(startNs, 0, new Fault.DiskLost(node));
    long atNs = startNs;
    for (int crash = 0; crash < CRASHES; crash++) {
      atNs += group.retransmitTicks() * tickNs + faults.rounded(draws.below(FETCH_TICKS * tickNs));
      faults.add(atNs, tickNs, new Fault.Crash(node));
      atNs += tickNs;
    }
    int times = SLOW_LEAST << draws.below(SLOW_SCALES);
    faults.add(startNs, atNs - startNs, new Fault.SlowDisk(node, times));
    return faults.faults();
  }
}
