package io.quorate.ovs.run;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.app.Application;
import io.quorate.fabric.app.Workload;
import io.quorate.fabric.fault.FaultSchedule;
import io.quorate.fabric.scenario.LivenessBound;

/**
 * What a live run does: the counterpart of the simulator's {@code Scenario}, in real time.
 *
 * @param fabric the switches, hosts and links
 * @param workload what the clients ask for
 * @param faults what goes wrong, between 0 and {@code durationNs}
 * @param seed of the clients' and the faults' random choices
 * @param durationNs time after which everything is healed and clients ask nothing new
 * @param application what clients ask and what answers them
 */
public record LiveScenario(
    Fabric fabric,
    Workload workload,
    FaultSchedule faults,
    long seed,
    long durationNs,
    Application application) {

  /** Uses the built-in service that the workload names. */
  public LiveScenario(
      Fabric fabric, Workload workload, FaultSchedule faults, long seed, long durationNs) {
    this(fabric, workload, faults, seed, durationNs, workload.protocol());
  }

  /** See {@link LivenessBound}. */
  long patienceNs() {
    return new LivenessBound(fabric, workload, faults).ns();
  }
}
