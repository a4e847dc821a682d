package io.quorate.fabric.run;

import io.quorate.base.file.Units;
import io.quorate.base.random.SeededRandom;
import io.quorate.check.history.History;
import io.quorate.check.history.HistoryRecorder;
import io.quorate.check.model.Model;
import io.quorate.check.verdict.Budget;
import io.quorate.fabric.app.ListedRequest;
import io.quorate.fabric.app.OwnMachine;
import io.quorate.fabric.breach.Breach;
import io.quorate.fabric.breach.Invariant;
import io.quorate.fabric.fault.Moment;
import io.quorate.fabric.fault.RoleResolver;
import io.quorate.fabric.fault.TimedFault;
import io.quorate.fabric.measure.MeasureOptions;
import io.quorate.fabric.observe.Violation;
import io.quorate.fabric.trace.TraceEvent;
import io.quorate.fabric.trace.TraceLog;
import io.quorate.fabric.verdict.JudgedHistory;
import io.quorate.sim.FaultInjection;
import io.quorate.sim.FaultWatcher;
import io.quorate.sim.SimulatedLosses;
import io.quorate.sim.Simulator;
import io.quorate.sim.nodes.ClusterContext;
import io.quorate.sim.nodes.ClusterWatcher;
import io.quorate.sim.nodes.NodeCluster;
import io.quorate.sim.nodes.NodeNetwork;
import io.quorate.sim.nodes.NodeProgram;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * One run of a state machine in nodes on the fabric's hosts: load and faults until the scenario's
 * duration, then healing and the cluster's recovery.
 */
public final class NodeRun implements Simulation, ClusterWatcher, FaultWatcher {

  private final Scenario scenario;
  private final Outputs outputs;
  private final Simulator simulator = new Simulator();
  private final HistoryRecorder history = new HistoryRecorder();
  private final List<Violation> violations = new ArrayList<>();
  private final List<Long> leaderLossesNs = new ArrayList<>();
  private final NodeNetwork network;
  private final NetworkRecorder recorder;
  private final NodeCluster cluster;
  private final FaultInjection faults;
  private long elections;

  NodeRun(Scenario scenario, OwnMachine machine, @Nullable NodeProgram program, Outputs outputs) {
    this.scenario = scenario;
    this.outputs = outputs;
    SeededRandom random = new SeededRandom(scenario.seed());
    this.network = new NodeNetwork(simulator, random, scenario.fabric());
    this.recorder = new NetworkRecorder(simulator, network.fabric(), network.controller(), outputs);
    this.cluster =
        new NodeCluster(
            new ClusterContext(
                network,
                scenario.fabric(),
                scenario.workload(),
                machine,
                program,
                random,
                history,
                this));
    this.faults =
        new FaultInjection(
            simulator,
            network.fabric().cables(),
            cluster.faultTargets(),
            cluster::reconfigure,
            this);
    faults.resolveRolesBy(
        new RoleResolver(scenario.fabric(), scenario.seed(), _ -> cluster.roles()));
  }

  /** Runs a scenario of nodes whose clients call a program beside the state machine. */
  public static RunResult execute(Scenario scenario, NodeProgram program, Budget budget) {
    return execute(scenario, program, Outputs.NONE, Progress.NONE, budget, Long.MAX_VALUE);
  }

  /** As above, with the other arguments of {@link Run#execute}. */
  public static RunResult execute(
      Scenario scenario,
      NodeProgram program,
      Outputs outputs,
      Progress progress,
      Budget budget,
      long endNs) {
    OwnMachine machine = (OwnMachine) scenario.application();
    return new RunLoop(new NodeRun(scenario, machine, program, outputs), progress, endNs)
        .execute(scenario.durationNs(), budget);
  }

  @Override
  public RunResult result(Budget budget) {
    History recorded = history.history();
    JudgedHistory judged = JudgedHistory.of(recorded, cluster.model(), budget);
    Map<Figure, Long> figures = new TreeMap<>(figures(recorded));
    figures.put(Figure.HISTORIES_CHECKED, judged.hasCheckedReplies() ? 1L : 0L);
    int group = scenario.fabric().group().id();
    List<ServiceVerdict> services =
        List.of(
            new ServiceVerdict(
                group, judged.verdict(), judged.history(), cluster.answered(), cluster.commands()));
    return new RunResult(
        recorder.digest(),
        violations,
        services,
        figures,
        MeasuredRuns.latencies(scenario, services, figures),
        FailOvers.of(leaderLossesNs, recorded, scenario.fabric().group()),
        SimulatedLosses.of(network.fabric()).entries(),
        new FlowTallies(network.fabric()).counted(),
        List.of(),
        faults.moments(),
        List.of(),
        List.of(),
        MeasureOptions.DEFAULT);
  }

  /** Runs the scenario only to learn its requests. */
  List<ListedRequest> requests() {
    new RunLoop(this, Progress.NONE, Long.MAX_VALUE).run(scenario.durationNs());
    return cluster.requests();
  }

  /**
   * Rebuilds the model for checking the history by running the scenario again. The model needs each
   * command's timestamp and random seed, which the history lacks.
   */
  Model<?> model() {
    new RunLoop(this, Progress.NONE, Long.MAX_VALUE).run(scenario.durationNs());
    return cluster.model();
  }

  @Override
  public Simulator simulator() {
    return simulator;
  }

  @Override
  public void start() {
    network.fabric().powerOn();
    faults.schedule(scenario.faults());
    cluster.start();
  }

  @Override
  public boolean load(RunLoop loop, long untilNs) {
    runOneTick(loop, untilNs);
    return true;
  }

  private void runOneTick(RunLoop loop, long limitNs) {
    loop.runUntil(Math.min(limitNs, nowNs() + scenario.fabric().group().tickNs()));
  }

  @Override
  public void recover(RunLoop loop) {
    if (loop.goesOn()) {
      faults.healAll();
      outputs.timeline().log(TraceEvent.at(nowNs(), "", TraceEvent.Kind.FAULT, "healed"));
      cluster.requireRecovery((condition, otherwise) -> await(loop, condition, otherwise));
    }
  }

  private boolean await(RunLoop loop, BooleanSupplier condition, Supplier<String> otherwise) {
    long patienceNs = scenario.patienceNs();
    long limitNs = nowNs() + patienceNs;
    while (loop.goesOn() && nowNs() < limitNs && !condition.getAsBoolean()) {
      runOneTick(loop, limitNs);
    }
    if (loop.goesOn() && !condition.getAsBoolean()) {
      violated(
          Invariant.LIVENESS.broken(
              "%s, within %s:%s"
                  .formatted(otherwise.get(), Units.time(patienceNs), cluster.describe())));
    }
    return loop.goesOn();
  }

  @Override
  public Progress.Status status() {
    return new Progress.Status(
        nowNs(),
        scenario.durationNs(),
        cluster.answered(),
        cluster.commands(),
        (int) elections,
        faults.active().size());
  }

  @Override
  public boolean isViolated() {
    return !violations.isEmpty();
  }

  private long nowNs() {
    return simulator.nowNs();
  }

  private Map<Figure, Long> figures(History recorded) {
    long operations = recorded.size();
    long pending =
        IntStream.range(0, scenario.workload().processesPerClient())
            .filter(history::isPending)
            .count();
    Map<Figure, Long> figures = new TreeMap<>();
    figures.put(Figure.OPERATIONS, operations);
    figures.put(Figure.ANSWERED, cluster.answered());
    figures.put(Figure.GIVEN_UP, operations - cluster.answered() - pending);
    figures.put(Figure.RETRIES, cluster.retries());
    figures.put(Figure.SENT, operations + cluster.retries());
    figures.put(Figure.ELECTIONS, elections);
    figures.put(Figure.SNAPSHOTS, cluster.catchUps());
    figures.put(Figure.RESTORES, cluster.restores());
    figures.put(Figure.FAULTS, faults.begunCount() - faults.missedCount());
    figures.put(Figure.SLOTS, cluster.commands());
    figures.put(Figure.EVENTS, simulator.eventCount());
    figures.put(Figure.END_NS, nowNs());
    figures.put(Figure.DRAIN_NS, Math.max(0, nowNs() - scenario.durationNs()));
    return figures;
  }

  @Override
  public TraceLog timeline() {
    return outputs.timeline();
  }

  /** Whoever leads before the configured leader has taken over does not count. */
  @Override
  public void led(String member) {
    if (elections > 0
        || faults.begunCount() > 0
        || member.equals(scenario.fabric().group().leader())) {
      elections++;
      faults.led(Moment.FIRST_GROUP, member);
    }
  }

  @Override
  public void leaderLost() {
    leaderLossesNs.add(nowNs());
  }

  /** A node hides its slots, so commands count as slots. */
  @Override
  public void applied(long position, byte[] command) {
    recorder.applied(position, command);
    faults.decided(Moment.FIRST_GROUP, position);
  }

  /** Keeps only the first violation, since later ones follow from it. */
  @Override
  public void violated(Breach breach) {
    if (violations.isEmpty()) {
      violations.add(new Violation(breach.invariant().name(), nowNs(), breach.what()));
      recorder.violated(nowNs(), breach);
      simulator.stop();
    }
  }

  @Override
  public void began(TimedFault fault) {
    recorder.began(fault);
    cluster.faultBegan();
    history.fault("start", fault.fault().describe(), nowNs());
  }

  @Override
  public void ended(TimedFault fault) {
    recorder.ended(fault);
    history.fault("stop", fault.fault().describe(), nowNs());
  }
}
