package io.quorate.fabric.run;

import io.quorate.base.random.SeededRandom;
import io.quorate.check.verdict.Budget;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.Sampling;
import io.quorate.fabric.breach.Breach;
import io.quorate.fabric.controller.Controller;
import io.quorate.fabric.controller.Store;
import io.quorate.fabric.fault.Fault;
import io.quorate.fabric.fault.TimedFault;
import io.quorate.fabric.measure.MeasureOptions;
import io.quorate.fabric.observe.Violation;
import io.quorate.sim.ControllerListener.Message;
import io.quorate.sim.FaultInjection;
import io.quorate.sim.SimulatedLosses;
import io.quorate.sim.SimulatedSampling;
import io.quorate.sim.Simulator;
import io.quorate.sim.network.Network;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** One run of a plain network: faults, healing, and the {@link NetworkChecks} around them. */
final class NetworkRun implements Simulation {
  private final Scenario scenario;
  private final Network network;
  private final NetworkRecorder recorder;
  private final FaultInjection faults;
  private final @Nullable SimulatedSampling sampling;
  private final NetworkChecks checks;

  NetworkRun(Scenario scenario, Outputs outputs) {
    this.scenario = scenario;
    this.network = new Network(scenario.fabric(), scenario.seed());
    this.recorder =
        new NetworkRecorder(network.simulator(), network.fabric(), network.channels(), outputs);
    this.faults =
        new FaultInjection(
            network.simulator(), network.fabric().cables(), network.fabric().switches(), recorder);
    this.checks = new NetworkChecks(network, faults, NetworkChecks.ROUND_NS);
    faults.onReload(network.fabric(), checks::reload);
    for (TimedFault timed : scenario.faults().faults()) {
      if (timed.fault() instanceof Fault.Reload(Fabric changed)) {
        var _ = new Controller(changed, Store.inMemory(), 0); // Refuses a wrong pipeline up front.
      }
    }
    Sampling settings = scenario.fabric().sampling();
    this.sampling =
        settings == null
            ? null
            : new SimulatedSampling(
                network.simulator(),
                new SeededRandom(scenario.seed()),
                network.fabric(),
                settings,
                outputs.samples());
  }

  @Override
  public Simulator simulator() {
    return network.simulator();
  }

  @Override
  public void start() {
    network.powerOn();
    faults.schedule(scenario.faults());
  }

  @Override
  public boolean load(RunLoop loop, long untilNs) {
    loop.runUntil(Math.min(untilNs, checks.roundDueNs()));
    if (checks.roundDueNs() < untilNs) {
      checks.startRound();
    }
    return true;
  }

  @Override
  public void recover(RunLoop loop) {
    if (loop.goesOn()) {
      faults.healAll();
      checks.checkRecovery();
    }
  }

  @Override
  public boolean isViolated() {
    return !network.violations().isEmpty();
  }

  @Override
  public void violated(Breach breach) {
    network.violated(breach);
  }

  @Override
  public Progress.Status status() {
    return new Progress.Status(
        nowNs(), scenario.durationNs(), checks.answered(), 0, 0, faults.active().size());
  }

  @Override
  public RunResult result(Budget budget) {
    List<Violation> violations =
        network.violations().stream().limit(RunResult.VIOLATIONS_MAX).toList();
    for (int i = 0; i < violations.size(); i++) {
      recorder.violated(violations.get(i).timeNs(), network.breaches().get(i));
    }
    return new RunResult(
        recorder.digest(),
        violations,
        List.of(),
        figures(),
        new RunResult.Latencies(0, 0, 0, 0, 0),
        FailOvers.NONE,
        SimulatedLosses.of(network.fabric()).entries(),
        new FlowTallies(network.fabric()).counted(),
        checks.warnings(),
        faults.moments(),
        sampling == null ? List.of() : sampling.finish(),
        List.of(),
        MeasureOptions.DEFAULT);
  }

  private Map<Figure, Long> figures() {

    Map<Figure, Long> figures = new TreeMap<>();
    checks.addFigures(figures);
    figures.put(Figure.PACKET_INS, recorder.count(Message.PACKET_IN));
    figures.put(Figure.PACKET_OUTS, recorder.count(Message.PACKET_OUT));
    figures.put(Figure.BUNDLES, recorder.count(Message.BUNDLE));
    figures.put(Figure.RECONNECTS, recorder.count(Message.CONNECT));
    figures.put(Figure.FAULTS, faults.begunCount() - faults.missedCount());
    figures.put(Figure.EVENTS, network.simulator().eventCount());
    figures.put(Figure.END_NS, nowNs());
    return figures;
  }

  private long nowNs() {
    return network.simulator().nowNs();
  }
}
