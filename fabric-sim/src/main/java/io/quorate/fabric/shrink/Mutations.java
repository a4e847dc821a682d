package io.quorate.fabric.shrink;

import io.quorate.fabric.app.Workload;
import io.quorate.fabric.fault.FaultSchedule;
import io.quorate.fabric.fault.TimedFault;
import io.quorate.fabric.random.SeededRandom;
import io.quorate.fabric.run.Scenario;
import java.util.List;

/**
 * Draws neighbours of a scenario that fails by a race. Most have constant latencies and no think
 * times, so little is left to the seed: a neighbour whose faults hit the race once tends to hit it
 * always. Reaching one takes several changes at once, which {@link Amplifier} does not try.
 */
final class Mutations {

  private static final long GRAIN_NS = 50_000;

  /** The widest shift of a time is 2 to this power, in grains: about 100 ms. */
  private static final int SHIFT_BITS_MAX = 11;

  private static final int CLIENTS_MAX = 6;
  private static final long LONGER_NS = 150_000_000;

  private final SeededRandom random;

  Mutations(long seed) {
    this.random = new SeededRandom(seed).split("mutations");
  }

  Scenario near(Scenario scenario) {
    List<TimedFault> faults = scenario.faults().faults().stream().map(this::shifted).toList();
    return new Scenario(
        SteadyFabric.steady(scenario.fabric()),
        varied(scenario.workload()),
        FaultSchedule.inOrder(faults),
        random.nextInt(Integer.MAX_VALUE),
        scenario.durationNs() + (random.nextInt(3) == 0 ? LONGER_NS : 0),
        scenario.application());
  }

  private Workload varied(Workload workload) {
    Workload varied = random.nextInt(4) == 0 ? workload : SmallerWorkload.withoutPauses(workload);
    if (random.nextBoolean()) {
      varied = SmallerWorkload.with(varied, "clients", 1 + random.nextInt(CLIENTS_MAX));
    }
    return SmallerWorkload.with(
        varied, "requests", (long) workload.requests() << random.nextInt(3));
  }

  private TimedFault shifted(TimedFault timed) {
    TimedFault moved = timed.at(shifted(timed.atNs()));
    boolean hasEnd = !timed.fault().isInstant() && timed.durationNs() != TimedFault.UNTIL_HEALED;
    return hasEnd ? moved.lasting(Math.max(GRAIN_NS, shifted(timed.durationNs()))) : moved;
  }

  /** Half of the times stay. Shifts of every order of magnitude are equally likely. */
  private long shifted(long ns) {
    int grains = random.nextBoolean() ? 0 : 1 << random.nextInt(SHIFT_BITS_MAX + 1);
    return Math.abs(ns + (random.nextInt(2 * grains + 1) - grains) * GRAIN_NS);
  }
}
