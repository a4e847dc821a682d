package io.quorate.sim.swarm;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.scenario.Spared;
import io.quorate.paxos.Lease;
import java.util.Comparator;

/**
 * Draws clock faults. With leases they stay within the stated drift, since the protocol promises
 * nothing beyond it. Otherwise only timeouts depend on clocks, so any rate is allowed.
 */
final class ClockFaults {

  private static final double PPM = 1_000_000;
  private static final int STEPS = 1_000;
  private static final int LONGEST_JUMP_SCALE = 11;

  private final FaultRandom random;
  private final Lease lease;

  ClockFaults(FaultRandom random, Lease lease) {
    this.random = random;
    this.lease = lease;
  }

  /** The lease with the smallest drift among all groups, if any. */
  static Lease strictest(Fabric fabric) {
    return fabric.services().stream()
        .map(each -> each.group().reads().lease())
        .filter(Lease::isOn)
        .min(Comparator.comparingInt(Lease::driftPpm))
        .orElse(Lease.NONE);
  }

  /** True if clocks must keep to a bound, so that two faults on one would go beyond it. */
  boolean areBound() {
    return Spared.CLOCKS_BEYOND_DRIFT.when(lease.isOn());
  }

  /** From a tenth of the right pace to ten times that, or anything within the bound. */
  double rate() {
    if (areBound()) {
      double drift = lease.driftPpm() / PPM;
      boolean extreme = random.oneIn(2);
      long step = extreme ? STEPS * random.below(2L) : random.below(STEPS + 1L);
      return rounded(1 - drift + 2 * drift * step / STEPS);
    }
    double factor = 1 + random.below(90) / 10.0;
    return random.oneIn(2) ? factor : rounded(1 / factor);
  }

  /** The slowest pace within the bound. */
  double slowest() {
    return rounded(1 - lease.driftPpm() / PPM);
  }

  /** The fastest pace within the bound. */
  double fastest() {
    return rounded(1 + lease.driftPpm() / PPM);
  }

  /** Ticks ahead or back, one to some thousands, each scale as likely as the next. */
  int jump() {
    int scale = 1 << random.below(LONGEST_JUMP_SCALE);
    int ticks = scale + random.below(scale);
    return random.oneIn(2) ? ticks : -ticks;
  }

  /** Rounds to a few digits, towards the inside of the bound. */
  private double rounded(double rate) {
    double digits = Math.rint(rate * PPM) / PPM;
    double drift = lease.driftPpm() / PPM;
    return areBound() ? Math.max(1 - drift, Math.min(1 + drift, digits)) : digits;
  }
}
