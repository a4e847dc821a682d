package io.quorate.simulations.control;

import io.quorate.base.random.SeededRandom;
import io.quorate.check.verdict.Budget;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.app.OwnMachine;
import io.quorate.fabric.app.Workload;
import io.quorate.fabric.fault.FaultSchedule;
import io.quorate.fabric.measure.MeasureOptions;
import io.quorate.fabric.run.FailOvers;
import io.quorate.fabric.run.Figure;
import io.quorate.fabric.run.NodeRun;
import io.quorate.fabric.run.Outputs;
import io.quorate.fabric.run.Progress;
import io.quorate.fabric.run.ProvidedController;
import io.quorate.fabric.run.RunResult;
import io.quorate.fabric.run.Scenario;
import io.quorate.store.machine.StoreMachine;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Runs a fabric with {@code machine: controller}: a run of nodes, with a {@link ControlDeployment}.
 */
public final class ControllerSimulation implements ProvidedController {

  /**
   * The store's operator. Its timeout only makes the simulator wait for the {@link HealingCheck}.
   */
  private static final Workload OPERATOR =
      Workload.parse("kv:clients=1,reads=0,think=300ms,timeout-max=10s");

  private static final OwnMachine STORE =
      new OwnMachine(StoreMachine::new, StoreMember::anyRequest, null, null, false, _ -> {});

  @Override
  public FaultSchedule faults(Fabric fabric, SeededRandom random, long endNs) {
    return new ControlFaults(fabric, random).draw(endNs);
  }

  @Override
  public RunResult execute(
      Scenario scenario, Outputs outputs, Progress progress, Budget budget, long endNs) {
    MachineRoles roles = MachineRoles.of(scenario.fabric());
    ControlFaults.requireSupported(scenario.fabric(), scenario.faults(), roles);
    ControlDeployment deployment =
        new ControlDeployment(roles, scenario.faults(), scenario.durationNs());
    RunResult nodes =
        NodeRun.execute(
            scenario.with(OPERATOR).with(STORE), deployment, outputs, progress, budget, endNs);
    Map<Figure, Long> figures = new TreeMap<>(deployment.figures());
    Stream.of(Figure.COMMITS, Figure.ELECTIONS, Figure.FAULTS, Figure.EVENTS, Figure.END_NS)
        .forEach(figure -> figures.merge(figure, nodes.count(figure), Long::sum));
    return new RunResult(
        nodes.digest() ^ deployment.digest(),
        nodes.violations(),
        List.of(),
        figures,
        new RunResult.Latencies(0, 0, 0, 0, 0),
        FailOvers.NONE,
        nodes.drops(),
        nodes.flows(),
        List.of(),
        nodes.moments(),
        List.of(),
        List.of(),
        MeasureOptions.DEFAULT);
  }
}
