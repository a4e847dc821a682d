package io.quorate.sim.hosts;

import io.quorate.fabric.app.Application;
import io.quorate.fabric.app.Workload;
import io.quorate.fabric.fault.FaultSchedule;
import io.quorate.fabric.fault.ServerHabit;
import io.quorate.hosts.step.Step;
import io.quorate.sim.FaultInjection;
import io.quorate.sim.SimulatedFabric;
import io.quorate.sim.Simulator;
import io.quorate.sim.WallClocks;
import java.util.Set;
import java.util.function.Supplier;

/** What the service hosts need of their run. */
public interface Surroundings {
  long seed();

  Application application();

  Workload workload();

  FaultSchedule schedule();

  Set<ServerHabit> habits();

  boolean hasShortLog();

  long durationNs();

  long patienceNs();

  /** True if the schedule asks for delays that no file names. */
  boolean hasDisturbances();

  Simulator simulator();

  WallClocks clocks();

  Setbacks setbacks();

  /** This and the faults exist only after the hosts' classes were constructed. */
  SimulatedFabric fabric();

  FaultInjection faults();

  /** True if nothing can have lost a frame or harmed a server yet. */
  boolean isUndisturbed();

  /** True if no fault has begun and no link has lost a frame; habits do not count. */
  boolean hasHadNoFault();

  long loadEndNs();

  /** When the liveness bound begins. */
  long drainingSinceNs();

  /** The name of the request that a real server gets in a step; empty for none. */
  String requestIn(Step step);

  void connected(long session, Supplier<String> requestName);

  /** A real server is about to answer this request. */
  void answering(int serviceIndex, String request);
}
