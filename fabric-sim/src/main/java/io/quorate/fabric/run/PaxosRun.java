package io.quorate.fabric.run;

import io.quorate.check.verdict.Budget;
import io.quorate.fabric.breach.Breach;
import io.quorate.fabric.breach.Invariant;
import io.quorate.fabric.client.ClientProcesses;
import io.quorate.fabric.switchprogram.ProtocolCode;
import io.quorate.sim.NodeWork;
import io.quorate.sim.ProtocolReaders;
import io.quorate.sim.Simulator;
import io.quorate.sim.hosts.ClockedHosts;
import io.quorate.sim.real.RealCopies;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * A run of Paxos in switches. After healing, clients send only listed requests that are overdue,
 * every request must be answered, and every replica must catch up.
 */
final class PaxosRun implements Simulation {

  static final long SLICE_NS = 20_000_000;

  /** The quiet period that ends a run. */
  private static final long CALM_NS = 200_000_000;

  /** How long members of a user's protocol may lag before the clients repeat a request. */
  private static final long REPEAT_NS = 500_000_000;

  /**
   * Members that repeat a transfer at the speed of the links would fill gigabytes of timeline
   * before the liveness bound. So a protocol with features may send only so many frames after
   * healing.
   */
  private static final long RECOVERY_FRAMES_MAX = 50_000;

  /** So many frames of a user's protocol are recorded after the healing. */
  private static final long RECORDED_FRAMES_MAX = 10_000;

  private final RunContext context;
  private final boolean hasFeatures;

  /** Until the last answer, and so without the heartbeats of the later checks. */
  private List<NodeWork> work = List.of();

  private long drainedNs;
  private long caughtUpNs;
  private long repeatedNs;
  private long framesMax = Long.MAX_VALUE;
  private boolean endsWithTheLastAnswer;

  PaxosRun(RunContext context) {
    this.context = context;
    this.hasFeatures = !ProtocolCode.features(context.scenario.fabric()).isEmpty();
  }

  void endWithTheLastAnswer() {
    endsWithTheLastAnswer = true;
  }

  @Override
  public Simulator simulator() {
    return context.simulator;
  }

  @Override
  public void start() {
    context.start();
  }

  @Override
  public long loadEndNs(long durationNs) {
    return context.clientsStart.loadEndNs();
  }

  @Override
  public boolean load(RunLoop loop, long untilNs) {
    if (isDone()) {
      return false;
    }
    loop.runUntil(Math.min(untilNs, loop.nowNs() + SLICE_NS));
    if (loop.goesOn()) {
      checkService();
    }
    NetworkChecks network = context.networkChecks;
    if (network != null && network.roundDueNs() <= context.simulator.nowNs()) {
      network.startRound();
    }
    return true;
  }

  /** Under load, this is due after each slice and before the healing. */
  void checkService() {
    context.serviceRuns.forEach(each -> each.served.check());
    context.serviceRuns.forEach(each -> each.hosts.saves.check());
    context.serviceRuns.forEach(ServiceRun::checkAnswers);
    clocked().forEach(each -> each.checkTimer(false));
  }

  /** True if the run so far is also the beginning of one with this shorter duration. */
  boolean fitsInto(long durationNs) {
    return !clients().allMatch(ClientProcesses::isDone)
        && context.serviceRuns.stream()
            .map(each -> each.hosts.clocked)
            .allMatch(each -> each == null || each.fitsInto(durationNs));
  }

  @Override
  public void recover(RunLoop loop) {
    long patienceNs = context.scenario.patienceNs();
    context.faults.healAll();
    context.recordedFramesMax = context.counted(RunWatch::framesSent) + RECORDED_FRAMES_MAX;
    limitFrames();
    context.serviceRuns.forEach(ServiceRun::drain);
    context.fabric.readers().forEach(ProtocolReaders::drain);
    long sinceNs = context.drainingSinceNs();
    long outageNs = 0;
    while (loop.goesOn() && isPending()) {
      if (!context.saturation.allowsAnswers()) {
        return;
      }
      if (context.progressNs() > sinceNs) {
        sinceNs = context.progressNs();
        limitFrames();
      }
      long dueNs = context.setbacks.after(sinceNs) + patienceNs;
      if (context.simulator.nowNs() >= dueNs && outageNs == 0) {
        outageNs = context.serviceRuns.stream().mapToLong(each -> each.hosts.outageNs()).sum();
      }
      boolean isOverdue = context.simulator.nowNs() >= dueNs + outageNs;
      if (isOverdue || isStorming()) {
        context.realServers().forEach(RealCopies::requireService);
        context.violated(unanswered());
      } else {
        loop.runUntil(loop.nowNs() + SLICE_NS);
      }
    }
    drainedNs = context.simulator.nowNs();
    work = context.fabric.work();
    if (endsWithTheLastAnswer) {
      return;
    }
    clients().forEach(ClientProcesses::hush); // Stops retries that cannot succeed.
    awaitClosing(loop, patienceNs);
    awaitTimers(loop);
    awaitCalm(loop, patienceNs + context.saturation.backlogNs());
    if (context.saturation.isEndless) {
      return;
    }
    watchIdle(loop);
    context.serviceRuns.forEach(ServiceRun::demandReports);
    context.serviceRuns.forEach(ServiceRun::demandWholeSnapshots);
    if (loop.goesOn()) {
      context.serviceRuns.forEach(each -> each.hosts.demandEqualHosts());
    }
    if (context.networkChecks != null && loop.goesOn()) {
      context.networkChecks.checkRecovery();
    }
    if (loop.goesOn()) {
      context.realServers().forEach(RealCopies::requireService);
    }
  }

  private List<ClockedHosts> clocked() {
    return context.serviceRuns.stream().map(ServiceRun::clocked).filter(Objects::nonNull).toList();
  }

  private void awaitClosing(RunLoop loop, long patienceNs) {
    for (ServiceRun each : context.serviceRuns) {
      while (loop.goesOn() && each.leftOver().isPresent()) {
        if (loop.nowNs() >= context.setbacks.after(drainedNs) + patienceNs) {
          each.leftOver()
              .orElseThrow()
              .broken(Invariant.CONNECTIONS_END, "is gone, but the servers still have it");
        } else {
          loop.runUntil(loop.nowNs() + SLICE_NS);
        }
      }
      if (loop.goesOn()) {
        each.checkAnswers();
      }
    }
  }

  private void awaitTimers(RunLoop loop) {
    while (loop.goesOn() && clocked().stream().anyMatch(ClockedHosts::hasTimer)) {
      clocked().forEach(each -> each.checkTimer(true));
      loop.runUntil(loop.nowNs() + SLICE_NS);
    }
  }

  private void watchIdle(RunLoop loop) {
    for (ClockedHosts each : clocked()) {
      long electionsBefore = elections();
      long ticks = countIdleTicks(loop, each);
      // The log should not grow while clients are idle. But a new leader proposes its predecessors'
      // undecided entries again, so if there was an election, measure the growth a second time.
      if (ticks > ClockedHosts.IDLE_TICKS_MAX && elections() > electionsBefore) {
        ticks = countIdleTicks(loop, each);
      }
      if (loop.goesOn()) {
        each.checkIdle(ticks);
      }
    }
  }

  /**
   * Continues the simulation without client requests. Returns how many needless ticks the servers
   * got meanwhile: log entries that advanced the time but fired no timer.
   */
  private static long countIdleTicks(RunLoop loop, ClockedHosts hosts) {
    long before = hosts.steps.idleTicks();
    if (loop.goesOn()) {
      loop.runUntil(loop.nowNs() + ClockedHosts.IDLE_NS);
    }
    return hosts.steps.idleTicks() - before;
  }

  private long elections() {
    return context.counted(each -> each.leaders().elections());
  }

  /**
   * Waits until all replicas have caught up and frames in flight have arrived. The loss of a whole
   * group's state may show only at the liveness bound.
   */
  private void awaitCalm(RunLoop loop, long patienceNs) {
    long sinceNs = context.simulator.nowNs();
    caughtUpNs = sinceNs;
    boolean calm = caughtUp();
    long before = slotsThatEnd();
    while (loop.goesOn() && !(calm && context.simulator.nowNs() - caughtUpNs >= CALM_NS)) {
      if (!calm && !context.saturation.allowsCatchingUp()) {
        return;
      }
      long graceNs =
          (calm ? CALM_NS : 0)
              + context.serviceRuns.stream()
                  .mapToLong(each -> each.hosts.doubtNs())
                  .max()
                  .orElse(0);
      if (context.simulator.nowNs() >= context.setbacks.after(sinceNs) + patienceNs + graceNs
          || (!calm && isStorming())) {
        context.violated(lagging());
        return;
      }
      if (!calm && context.scenario.fabric().ownProtocol() != null) {
        repeatRequestsIfDue();
      }
      loop.runUntil(loop.nowNs() + SLICE_NS);
      boolean was = calm;
      calm = caughtUp();
      if (!was || !calm || slotsThatEnd() != before) {
        caughtUpNs = context.simulator.nowNs();
        before = slotsThatEnd();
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

  private void limitFrames() {
    if (hasFeatures) {
      framesMax = context.counted(RunWatch::framesSent) + RECOVERY_FRAMES_MAX;
    }
  }

  private boolean isStorming() {
    return context.counted(RunWatch::framesSent) > framesMax;
  }

  private String storm() {
    return isStorming()
        ? String.format(Locale.ROOT, "; members sent %,d frames after healing", RECOVERY_FRAMES_MAX)
        : "";
  }

  private long slotsThatEnd() {
    return context.serviceRuns.stream()
        .filter(each -> !each.isRetryingForEver())
        .mapToLong(each -> each.watch.tally().slots())
        .sum();
  }

  private long slots() {
    return context.counted(each -> each.tally().slots());
  }

  @Override
  public boolean isViolated() {
    return !context.violations.isEmpty();
  }

  @Override
  public void violated(Breach breach) {
    context.violated(breach);
  }

  @Override
  public Progress.Status status() {
    return new Progress.Status(
        context.simulator.nowNs(),
        context.clientsStart.loadEndNs(),
        context.counts().answered(),
        slots(),
        (int) elections(),
        context.faults.active().size());
  }

  @Override
  public RunResult result(Budget budget) {
    context.realServers().forEach(RealCopies::requireStarted);
    context.deliverWrongReply();
    return new RunEvaluator(context, drainedNs, caughtUpNs).judge(budget, work);
  }

  @Override
  public void close() {
    context.realServers().forEach(RealCopies::close);
  }

  private boolean isPending() {
    return context.serviceRuns.stream().anyMatch(ServiceRun::isPending) || !areReadsAnswered();
  }

  private boolean areReadsAnswered() {
    return context.fabric.readers().stream().allMatch(ProtocolReaders::isDone);
  }

  private Breach unanswered() {
    String first = clients().flatMap(each -> each.pendingNames().stream()).findFirst().orElse("");
    return Invariant.LIVENESS
        .broken("not answered after healing: " + firstPending() + storm())
        .aboutRequest(first);
  }

  private Breach lagging() {
    Breach breach =
        Invariant.CONVERGENCE.broken("replicas have not caught up: " + positions() + storm());
    context.serviceRuns.stream()
        .filter(each -> !each.hasCaughtUp())
        .findFirst()
        .orElse(context.serviceRuns.getFirst())
        .addPositionsTo(breach);
    return breach;
  }

  private String firstPending() {
    return context.serviceRuns.stream()
        .flatMap(ServiceRun::pendingInWords)
        .findFirst()
        .orElse(areReadsAnswered() ? "nothing" : "any read, at any member");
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
