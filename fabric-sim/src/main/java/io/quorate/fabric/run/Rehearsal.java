package io.quorate.fabric.run;

import io.quorate.check.verdict.Budget;
import io.quorate.fabric.app.OwnMachine;
import io.quorate.fabric.fault.Disturbances;
import io.quorate.fabric.fault.Fault;
import io.quorate.fabric.fault.FaultSchedule;
import io.quorate.fabric.fault.TimedFault;
import io.quorate.paxos.Replica;
import io.quorate.sim.SimulatedInstance;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Runs a scenario step by step, so that its caller can add faults in answer to what the members of
 * the first group do. The result is an ordinary scenario with those faults at fixed times, whose
 * run takes the same course. So the rehearsal has that run's checks, and can go on as that run.
 */
public final class Rehearsal {
  private final Scenario scenario;
  private final RunContext context;
  private final PaxosRun run;
  private final StepRecorder steps;
  private final List<TimedFault> added = new ArrayList<>();

  /** When an added fault last began or ended. No two share a time, which fixes their order. */
  private long changedNs;

  private long checkNs = PaxosRun.SLICE_NS;

  /** Starts the fabric, the clients and the scenario's own faults. */
  public Rehearsal(Scenario scenario) {
    this.scenario = Disturbed.without(scenario);
    this.context = new RunContext(Disturbed.of(expectingFaults(scenario)), Outputs.NONE);
    this.run = new PaxosRun(context);
    this.steps =
        new StepRecorder(
            scenario.fabric().group().members().size(), scenario.fabric().ownProtocol() != null);
    context.serviceRuns.getFirst().watch.steps = steps;
    RunLoop.reportingExceptions(context::start, context::violated);
  }

  /** A run without faults has plain switches and true clocks. This fault never comes. */
  private static Scenario expectingFaults(Scenario scenario) {
    List<TimedFault> faults = new ArrayList<>(scenario.faults().faults());
    Fault handOver = new Fault.HandOver(scenario.fabric().group().leader());
    faults.add(new TimedFault(scenario.durationNs() + 1, 0, handOver));
    return scenario.with(FaultSchedule.inOrder(faults));
  }

  /** True while a requested change of any group is neither in force nor refused. */
  public boolean isReconfiguring() {
    return context.fabric.operators().stream().anyMatch(each -> !each.pending().isEmpty());
  }

  /** True if this member of a Paxos group leads, and no other has promised a later ballot. */
  public boolean isLedBy(int node) {
    List<Replica> replicas =
        context.serviceRuns.getFirst().members().stream()
            .map(SimulatedInstance::replica)
            .filter(Objects::nonNull)
            .toList();
    long latest = replicas.stream().mapToLong(each -> each.promised().packed()).max().orElse(0);
    return replicas.stream()
        .filter(each -> each.config().self() == node)
        .anyMatch(each -> each.isLeader() && each.promised().packed() == latest);
  }

  public long nowNs() {
    return context.simulator.nowNs();
  }

  /** True after a violation, and at the end of the scenario's duration. */
  public boolean isOver() {
    return !context.violations.isEmpty() || nowNs() >= scenario.durationNs();
  }

  /** Runs until a member has taken a step; null if that time comes first, or the run is over. */
  public @Nullable MemberStep next(long untilNs) {
    if (!isOver()) {
      runUntil(steps::hasFinished, Math.min(untilNs, scenario.durationNs()));
    }
    return isOver() ? null : steps.take();
  }

  private void runUntil(BooleanSupplier condition, long untilNs) {
    BooleanSupplier stops = () -> condition.getAsBoolean() || run.isViolated();
    RunLoop.reportingExceptions(
        () -> {
          while (!context.simulator.runUntil(stops, Math.min(untilNs, checkNs))
              && checkNs < untilNs) {
            run.checkService();
            checkNs += PaxosRun.SLICE_NS;
          }
        },
        context::violated);
  }

  /** Begins a fault just after the present event. It lasts until {@link #end}, or healing. */
  public TimedFault begin(Fault fault) {
    TimedFault timed =
        new TimedFault(nextChangeNs(), fault.isInstant() ? 0 : TimedFault.UNTIL_HEALED, fault);
    add(timed);
    return timed;
  }

  /** Adds a fault that begins at a later time, or at the first free nanosecond after that time. */
  public void add(TimedFault wanted) {
    if (!isOver()) {
      TimedFault timed = wanted.at(freeNs(wanted.atNs()));
      added.add(timed);
      context.faults.schedule(new FaultSchedule(List.of(timed)));
    }
  }

  /** Ends what {@link #begin} returned, just after the present event, unless it has ended. */
  public void end(TimedFault timed) {
    int index = added.lastIndexOf(timed);
    if (index >= 0 && !isOver()) {
      long endNs = nextChangeNs();
      added.set(index, timed.lasting(endNs - timed.atNs()));
      context.faults.endAt(timed, endNs);
    }
  }

  /**
   * The first time from this one on at which no event is due. A fault would follow such an event in
   * the rehearsal, but precede it in the run, and the run would take another course.
   */
  private long freeNs(long fromNs) {
    long timeNs = Math.max(fromNs, nowNs() + 1);
    while (!context.faults.isFree(timeNs)) {
      timeNs++;
    }
    return timeNs;
  }

  private long nextChangeNs() {
    changedNs = freeNs(changedNs + 1);
    return changedNs;
  }

  /** The scenario with the added faults, which heals at the next millisecond. */
  public Scenario result() {
    long ms = 1_000_000;
    long nextNs = Math.max(changedNs, nowNs()) + 1;
    long endNs = Math.min(scenario.durationNs(), (nextNs / ms + 1) * ms);
    List<TimedFault> faults =
        Stream.concat(scenario.faults().faults().stream(), added.stream())
            .filter(each -> each.atNs() < endNs)
            .toList();
    return new Scenario(
        scenario.fabric(),
        scenario.workload(),
        Disturbances.addTo(FaultSchedule.inOrder(faults)),
        scenario.seed(),
        endNs,
        scenario.application());
  }

  /**
   * Ends the rehearsal, and gives what {@link Run#execute} gives for {@link #result}. Mostly only
   * the rest of that run has to be simulated. A failure is always run again from its scenario.
   *
   * @param budget for the check of the history
   */
  public RunResult finish(Budget budget) {
    Scenario whole = result();
    RunResult first;
    try (run) {
      first = canGoOn() ? goOn(budget) : null;
    }
    if (first != null && first.outcome() != RunResult.Outcome.VIOLATION) {
      return first;
    }
    RunResult again = Run.execute(whole, Outputs.NONE, Progress.NONE, budget);
    // A user's service that is not deterministic may fail only once.
    return first == null || again.outcome() == RunResult.Outcome.VIOLATION ? again : first;
  }

  /** Ends a rehearsal that will not be finished, with the processes of its real servers. */
  public void drop() {
    run.close();
  }

  /** True if all that has happened would happen in the run of {@link #result}, in this order. */
  boolean canGoOn() {
    Scenario whole = result();
    return !run.isViolated()
        && !(scenario.application() instanceof OwnMachine)
        && !scenario.fabric().hasNetwork()
        && !Disturbances.others(whole.faults()).isEmpty()
        && whole.faults().faults().stream().allMatch(TimedFault::isTimed)
        && run.fitsInto(whole.durationNs());
  }

  RunResult goOn(Budget budget) {
    Scenario whole = result();
    context.scenario = Disturbed.without(whole);
    context.faults.closeAt(whole.durationNs());
    context.serviceRuns.getFirst().watch.steps = null;
    runUntil(() -> false, whole.durationNs());
    RunLoop.reportingExceptions(
        () -> {
          run.checkService();
          run.recover(new RunLoop(run, Progress.NONE, Long.MAX_VALUE));
        },
        context::violated);
    return run.result(budget);
  }
}
