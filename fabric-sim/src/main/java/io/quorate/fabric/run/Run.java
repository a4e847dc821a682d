package io.quorate.fabric.run;

import io.quorate.check.verdict.Budget;
import io.quorate.fabric.app.OwnMachine;
import io.quorate.fabric.client.ClientProcesses;
import java.io.UncheckedIOException;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/**
 * One run of a scenario, in two phases. First clients send requests while faults are injected. Then
 * everything is healed, clients send nothing new, every pending request must be answered, and every
 * replica must catch up. Safety is checked throughout. Liveness is checked at the end, and before
 * that for the clients that a healthy quorum can serve.
 *
 * <p>A plain network is probed and checked against its {@code expect} instead, and a fabric with
 * both gets both. A state machine for nodes runs on the fabric's hosts, and the switches only
 * forward.
 *
 * <p>Runs on the calling thread; runs on several threads do not disturb each other.
 */
public final class Run {

  private static final long SLICE_NS = 20_000_000;

  /** The quiet period that ends a run. */
  private static final long CALM_NS = 200_000_000;

  /** How long members of a user's protocol may lag before the clients repeat a request. */
  private static final long REPEAT_NS = 500_000_000;

  private final RunContext context;
  private final Progress progress;
  private final long endNs;
  private final long patienceNs;
  private long drainedNs;
  private long caughtUpNs;
  private long repeatedNs;

  private Run(RunContext context, Progress progress, long endNs) {
    this.context = context;
    this.endNs = endNs;
    this.patienceNs = context.scenario.patienceNs();
    this.progress = progress;
  }

  /**
   * Runs the scenario to its end, or to its first violation, and checks it. An exception during the
   * run is a violation too, so that the run's records are kept.
   *
   * @param budget for the check of the history
   * @throws io.quorate.fabric.file.BadFile if a flow in the fabric file is wrong
   * @throws UncheckedIOException if an output cannot be written
   */
  public static RunResult execute(
      Scenario scenario, Outputs outputs, Progress progress, Budget budget) {
    return execute(scenario, outputs, progress, budget, Long.MAX_VALUE);
  }

  /** As above, but a Paxos run stops at a virtual time, without checking liveness beyond it. */
  public static RunResult execute(
      Scenario scenario, Outputs outputs, Progress progress, Budget budget, long endNs) {
    if (!scenario.fabric().hasPaxos()) {
      return new NetworkRun(scenario, outputs, progress).execute();
    }
    if (ProvidedController.isIn(scenario.fabric())) {
      return ProvidedController.of(scenario.fabric())
          .execute(scenario, outputs, progress, budget, endNs);
    }
    if (scenario.application() instanceof OwnMachine machine) {
      return new NodeRun(scenario, machine, null, outputs, progress, endNs).execute(budget);
    }
    Run run = new Run(new RunContext(scenario, outputs), progress, endNs);
    reportingExceptions(run::simulate, run.context::violated);
    return new RunEvaluator(run.context, run.drainedNs, run.caughtUpNs).judge(budget);
  }

  /** Reports what a simulation throws as a violation: the invariant, and what happened. */
  static void reportingExceptions(Runnable simulation, BiConsumer<String, String> violated) {
    try {
      simulation.run();
    } catch (UncheckedIOException unwritable) {
      throw unwritable;
    } catch (AssertionError | RuntimeException broken) {
      violated.accept("no assertion fails, nothing is thrown", whatAndWhere(broken));
    }
  }

  private static String whatAndWhere(Throwable broken) {
    StackTraceElement[] trace = broken.getStackTrace();
    return trace.length == 0 ? broken.toString() : broken + ", at " + trace[0];
  }

  private void simulate() {
    NetworkChecks network = context.networkChecks;
    context.start();
    while (goesOn() && context.simulator.nowNs() < context.scenario.durationNs() && !isDone()) {
      runSlice(context.scenario.durationNs());
      if (goesOn()) {
        context.serviceRuns.forEach(each -> each.served.check());
      }
      if (network != null && network.roundDueNs() <= context.simulator.nowNs()) {
        network.startRound();
      }
    }
    heal();
    while (goesOn() && pending() > 0) {
      if (context.simulator.nowNs() >= context.scenario.durationNs() + patienceNs) {
        context.violated("liveness", "not answered after healing: " + firstPending());
      } else {
        runSlice(Long.MAX_VALUE);
      }
    }
    drainedNs = context.simulator.nowNs();
    clients().forEach(ClientProcesses::hush); // Stops retries that cannot succeed.
    awaitCalm();
    context.serviceRuns.forEach(ServiceRun::demandReports);
    context.serviceRuns.forEach(ServiceRun::demandWholeSnapshots);
    if (goesOn()) {
      context.serviceRuns.forEach(each -> each.hosts.demandEqualHosts());
    }
    if (network != null && goesOn()) {
      network.checkRecovery();
    }
  }

  /**
   * Waits until all replicas have caught up and frames in flight have arrived. The loss of a whole
   * group's state may show only at the liveness bound.
   */
  private void awaitCalm() {
    caughtUpNs = drainedNs;
    boolean calm = caughtUp();
    long before = slots();
    while (goesOn() && !(calm && context.simulator.nowNs() - caughtUpNs >= CALM_NS)) {
      long graceNs = calm ? CALM_NS : 0;
      if (context.simulator.nowNs() >= drainedNs + patienceNs + graceNs) {
        context.violated("convergence", "replicas have not caught up: " + positions());
        return;
      }
      if (!calm && context.scenario.application().protocol() != null) {
        repeatRequestsIfDue();
      }
      runSlice(Long.MAX_VALUE);
      boolean was = calm;
      calm = caughtUp();
      if (!was || !calm || slots() != before) {
        caughtUpNs = context.simulator.nowNs();
        before = slots();
      }
    }
  }

  /**
   * A new leader may need a request to learn what is decided, as in a Raft that appends no entry
   * when it wins.
   */
  private void repeatRequestsIfDue() {
    if (context.simulator.nowNs() >= Math.max(drainedNs, repeatedNs) + REPEAT_NS) {
      repeatedNs = context.simulator.nowNs();
      clients().forEach(ClientProcesses::repeat);
    }
  }

  /**
   * True if clients have finished and no fault is due. Faults whose trigger has not fired do not
   * count.
   */
  private boolean isDone() {
    return context.faults.active().isEmpty()
        && context.scenario.faults().faults().stream()
            .allMatch(each -> !each.isTimed() || each.atNs() < context.simulator.nowNs())
        && !context.faults.isAnyDue()
        && clients().allMatch(ClientProcesses::isDone);
  }

  private long slots() {
    return context.counted(each -> each.tally().slots());
  }

  private boolean goesOn() {
    return context.violations.isEmpty() && context.simulator.nowNs() < endNs;
  }

  private void runSlice(long untilNs) {
    context.simulator.runUntil(Math.min(untilNs, context.simulator.nowNs() + SLICE_NS));
    progress.show(
        new Progress.Status(
            context.simulator.nowNs(),
            context.scenario.durationNs(),
            context.counts().answered(),
            slots(),
            (int) context.counted(each -> each.leaders().elections()),
            context.faults.active().size()));
  }

  private void heal() {
    context.faults.healAll();
    clients().forEach(ClientProcesses::drain);
  }

  /** Requests that must be answered. */
  private int pending() {
    return context.serviceRuns.stream().mapToInt(ServiceRun::pending).sum();
  }

  private String firstPending() {
    return context.serviceRuns.stream()
        .flatMap(ServiceRun::pendingInWords)
        .findFirst()
        .orElse("nothing");
  }

  private Stream<ClientProcesses> clients() {
    return context.serviceRuns.stream().flatMap(each -> each.clients.stream());
  }

  private boolean caughtUp() {
    return context.serviceRuns.stream().allMatch(ServiceRun::hasCaughtUp);
  }

  private String positions() {
    StringBuilder text = new StringBuilder();
    context.serviceRuns.forEach(each -> text.append(each.positions()));
    return text.substring(0, text.length() - 2);
  }
}
