package io.quorate.fabric.run;

import io.quorate.fabric.fault.Fault;
import io.quorate.fabric.fault.FaultSchedule;
import io.quorate.fabric.fault.TimedFault;
import io.quorate.fabric.sim.SimulatedInstance;
import io.quorate.paxos.Replica;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Runs a scenario step by step, so that its caller can add faults in answer to what the members of
 * the first group do. The result is an ordinary scenario with those faults at fixed times, whose
 * run takes the same course.
 */
public final class Rehearsal {
  private final Scenario scenario;
  private final RunContext context;
  private final StepRecorder steps;
  private final List<TimedFault> added = new ArrayList<>();

  /** When an added fault last began or ended. No two share a time, which fixes their order. */
  private long changedNs;

  /** Starts the fabric, the clients and the scenario's own faults. */
  public Rehearsal(Scenario scenario) {
    this.scenario = scenario;
    this.context = new RunContext(expectingHandOvers(scenario), Outputs.NONE);
    this.steps =
        new StepRecorder(
            scenario.fabric().group().members().size(), scenario.application().protocol() != null);
    context.serviceRuns.getFirst().watch.steps = steps;
    RunLoop.reportingExceptions(context::start, context::violated);
  }

  /** Observers learn from the schedule whether hand-overs are allowed; this one never comes. */
  private static Scenario expectingHandOvers(Scenario scenario) {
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
      RunLoop.reportingExceptions(
          () ->
              context.simulator.runUntil(
                  () -> steps.hasFinished() || !context.violations.isEmpty(),
                  Math.min(untilNs, scenario.durationNs())),
          context::violated);
    }
    return isOver() ? null : steps.take();
  }

  /** Begins a fault just after the present event. It lasts until {@link #end}, or healing. */
  public TimedFault begin(Fault fault) {
    TimedFault timed =
        new TimedFault(nextChangeNs(), fault.isInstant() ? 0 : TimedFault.UNTIL_HEALED, fault);
    add(timed);
    return timed;
  }

  /** Adds a fault that begins at a later time. */
  public void add(TimedFault timed) {
    if (!isOver()) {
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

  private long nextChangeNs() {
    changedNs = Math.max(changedNs, nowNs()) + 1;
    return changedNs;
  }

  /** The scenario with the added faults, which heals at the next millisecond. */
  public Scenario result() {
    long ms = 1_000_000;
    long endNs = Math.min(scenario.durationNs(), (nextChangeNs() / ms + 1) * ms);
    List<TimedFault> faults =
        Stream.concat(scenario.faults().faults().stream(), added.stream())
            .filter(each -> each.atNs() < endNs)
            .toList();
    return new Scenario(
        scenario.fabric(),
        scenario.workload(),
        FaultSchedule.inOrder(faults),
        scenario.seed(),
        endNs,
        scenario.application());
  }
}
