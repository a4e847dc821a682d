package io.quorate.fabric.run;

import io.quorate.base.random.SeededRandom;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.app.Application;
import io.quorate.fabric.app.Workload;
import io.quorate.fabric.client.OfferedRate;
import io.quorate.fabric.fault.FaultSchedule;
import io.quorate.fabric.scenario.LivenessBound;
import io.quorate.sim.swarm.Swarm;

/**
 * Everything that decides a run. The same scenario gives the same run, to the last bit, on every
 * machine.
 *
 * @param fabric the switches, hosts and links
 * @param workload what the clients request
 * @param faults what goes wrong, between 0 and {@code durationNs}
 * @param seed of every random choice in the run
 * @param durationNs virtual time after which everything is healed and clients send nothing new
 * @param application what clients request and what answers them
 */
public record Scenario(
    Fabric fabric,
    Workload workload,
    FaultSchedule faults,
    long seed,
    long durationNs,
    Application application) {

  /** The timeouts in a fabric file are those of Paxos; a user's protocol may have longer ones. */
  private static final long UNKNOWN_TIMEOUTS_NS = 10_000_000_000L;

  /**
   * @throws io.quorate.base.file.BadFile if the workload has a rate that cannot be offered
   */
  public Scenario {
    OfferedRate.requirePossible(workload, fabric.services().size(), application, durationNs);
  }

  /** Uses the service that the fabric or the workload names. */
  public Scenario(
      Fabric fabric, Workload workload, FaultSchedule faults, long seed, long durationNs) {
    this(fabric, workload, faults, seed, durationNs, Application.of(fabric, workload));
  }

  public Scenario with(Application other) {
    return new Scenario(fabric, workload, faults, seed, durationNs, other);
  }

  public Scenario with(Fabric other) {
    return new Scenario(other, workload, faults, seed, durationNs, application);
  }

  public Scenario with(Workload other) {
    return new Scenario(fabric, other, faults, seed, durationNs, application);
  }

  public Scenario with(FaultSchedule others) {
    return new Scenario(fabric, workload, others, seed, durationNs, application);
  }

  /**
   * The liveness bound: virtual time after healing within which every request must be answered, and
   * again within which every replica must catch up.
   */
  public long patienceNs() {
    return new LivenessBound(fabric, workload, faults).ns()
        + (fabric.ownProtocol() == null ? 0 : UNKNOWN_TIMEOUTS_NS);
  }

  /** A scenario whose faults are drawn from its seed too, from boot until everything is healed. */
  public static Scenario drawn(Fabric fabric, Workload workload, long seed, long durationNs) {
    return drawn(fabric, workload, seed, durationNs, Application.of(fabric, workload));
  }

  /** As above, with any application. */
  public static Scenario drawn(
      Fabric fabric, Workload workload, long seed, long durationNs, Application application) {
    SeededRandom random = new SeededRandom(seed).split("faults");
    FaultSchedule faults =
        ProvidedController.isIn(fabric)
            ? ProvidedController.of(fabric).faults(fabric, random, durationNs)
            : Swarm.drawFor(fabric, random, durationNs);
    return Disturbed.of(new Scenario(fabric, workload, faults, seed, durationNs, application));
  }
}
