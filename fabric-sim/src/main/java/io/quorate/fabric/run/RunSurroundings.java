package io.quorate.fabric.run;

import io.quorate.fabric.app.Application;
import io.quorate.fabric.app.Workload;
import io.quorate.fabric.fault.FaultSchedule;
import io.quorate.fabric.fault.ServerHabit;
import io.quorate.hosts.step.Step;
import io.quorate.sim.FaultInjection;
import io.quorate.sim.SimulatedFabric;
import io.quorate.sim.Simulator;
import io.quorate.sim.WallClocks;
import io.quorate.sim.hosts.Setbacks;
import io.quorate.sim.hosts.Surroundings;
import java.util.Set;
import java.util.function.Supplier;

/** Shows a run to its service hosts. It copies nothing, since a rehearsal changes its scenario. */
record RunSurroundings(RunContext run) implements Surroundings {
  @Override
  public long seed() {
    return run.scenario.seed();
  }

  @Override
  public Application application() {
    return run.scenario.application();
  }

  @Override
  public Workload workload() {
    return run.scenario.workload();
  }

  @Override
  public FaultSchedule schedule() {
    return run.scenario.faults();
  }

  @Override
  public Set<ServerHabit> habits() {
    return run.habits();
  }

  @Override
  public boolean hasShortLog() {
    return HostSettings.hasShortLog(run.scenario, habits());
  }

  @Override
  public long durationNs() {
    return run.scenario.durationNs();
  }

  @Override
  public long patienceNs() {
    return run.scenario.patienceNs();
  }

  @Override
  public boolean hasDisturbances() {
    return run.hasDisturbances;
  }

  @Override
  public Simulator simulator() {
    return run.simulator;
  }

  @Override
  public WallClocks clocks() {
    return run.clocks;
  }

  @Override
  public Setbacks setbacks() {
    return run.setbacks;
  }

  @Override
  public SimulatedFabric fabric() {
    return run.fabric;
  }

  @Override
  public FaultInjection faults() {
    return run.faults;
  }

  @Override
  public boolean hasHadNoFault() {
    return run.hasHadNoFault();
  }

  @Override
  public boolean isUndisturbed() {
    return run.isUndisturbed();
  }

  @Override
  public long loadEndNs() {
    return run.clientsStart.loadEndNs();
  }

  @Override
  public long drainingSinceNs() {
    return run.drainingSinceNs();
  }

  @Override
  public String requestIn(Step step) {
    return run.requests.of(step);
  }

  @Override
  public void connected(long session, Supplier<String> requestName) {
    run.requests.connected(session, requestName);
  }

  @Override
  public void answering(int serviceIndex, String request) {
    run.serviceRuns.get(serviceIndex).logOrder.answering(request);
  }
}
