package io.quorate.fabric.run;

import io.quorate.check.history.Event;
import io.quorate.check.history.History;
import io.quorate.check.verdict.Budget;
import io.quorate.fabric.PaxosGroup;
import io.quorate.fabric.Service;
import io.quorate.fabric.client.ClientCounts;
import io.quorate.fabric.fastpath.FastPathCounts;
import io.quorate.fabric.measure.MeasureOptions;
import io.quorate.fabric.switchprogram.Journal;
import io.quorate.fabric.verdict.JudgedHistory;
import io.quorate.paxos.Counters;
import io.quorate.sim.NodeWork;
import io.quorate.sim.ProtocolReaders;
import io.quorate.sim.SimulatedInstance;
import io.quorate.sim.SimulatedLosses;
import io.quorate.sim.SwitchNode;
import io.quorate.sim.invariant.LogOrder;
import io.quorate.sim.invariant.RecoverySilence;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.ToLongFunction;

/** Judges a run that is over: checks the history that it recorded, and counts what happened. */
final class RunEvaluator {

  private final RunContext context;
  private final long drainedNs;
  private final long caughtUpNs;

  /**
   * @param drainedNs when the last request was answered, virtual time
   * @param caughtUpNs when all replicas and services had caught up after that
   */
  RunEvaluator(RunContext context, long drainedNs, long caughtUpNs) {
    this.context = context;
    this.drainedNs = drainedNs;
    this.caughtUpNs = caughtUpNs;
  }

  /**
   * The result of the run.
   *
   * @param budget for the check of the history
   */
  RunResult judge(Budget budget, List<NodeWork> work) {
    List<ServiceVerdict> verdicts =
        context.serviceRuns.stream().map(each -> judge(each, budget)).toList();
    Map<Figure, Long> figures = figures(verdicts);
    return new RunResult(
        context.digest.value(),
        context.violations,
        verdicts,
        figures,
        MeasuredRuns.latencies(context.scenario, verdicts, figures),
        failOvers(verdicts),
        drops(),
        context.tallies.counted(),
        troubles(),
        context.faults.moments(),
        context.sampling == null ? List.of() : context.sampling.finish(),
        work,
        MeasureOptions.DEFAULT);
  }

  private List<String> troubles() {
    List<String> all =
        new ArrayList<>(context.serviceRuns.stream().flatMap(ServiceRun::troubles).toList());
    context.serviceRuns.stream().flatMap(each -> each.hosts.findings()).forEach(all::add);
    context.realServers().forEach(each -> all.addAll(each.findings()));
    if (context.networkChecks != null) {
      all.addAll(context.networkChecks.warnings());
    }
    return all;
  }

  private FailOvers failOvers(List<ServiceVerdict> verdicts) {
    List<Long> timesNs = new ArrayList<>();
    for (int serviceIndex = 0; serviceIndex < verdicts.size(); serviceIndex++) {
      List<Long> lossesNs = context.serviceRuns.get(serviceIndex).watch.leaders().lossesNs();
      PaxosGroup group = context.serviceRuns.get(serviceIndex).serviceFabric.group();
      History history = verdicts.get(serviceIndex).history();
      timesNs.addAll(FailOvers.of(lossesNs, history, group).timesNs());
    }
    return new FailOvers(timesNs.stream().sorted().toList());
  }

  private ServiceVerdict judge(ServiceRun serviceRun, Budget budget) {
    JudgedHistory judged =
        JudgedHistory.of(inLogOrder(serviceRun), context.scenario.application(), budget);
    long answered = serviceRun.counts().answered();
    return new ServiceVerdict(
        serviceRun.group(),
        judged.verdict(),
        judged.history(),
        answered,
        serviceRun.watch.tally().slots());
  }

  /** The history with each operation's place; a process's n-th operation is its n-th request. */
  private static History inLogOrder(ServiceRun serviceRun) {
    History recorded = serviceRun.history.history();
    Map<Integer, Integer> requests = new LinkedHashMap<>();
    long[] slots = new long[recorded.size()];
    for (int operation = 0; operation < slots.length; operation++) {
      int process = recorded.processOf(operation);
      long slot = serviceRun.logOrder.placeOf(process, requests.merge(process, 1, Integer::sum));
      slots[operation] = slot == LogOrder.NOWHERE ? Event.NO_POSITION : slot;
    }
    return recorded.withPositions(slots);
  }

  private Map<Figure, Long> figures(List<ServiceVerdict> verdicts) {
    ClientCounts counts = context.counts();
    Map<Figure, Long> figures = new TreeMap<>();
    figures.put(Figure.OPERATIONS, counts.requests());
    figures.put(Figure.ANSWERED, counts.answered());
    figures.put(
        Figure.HISTORIES_CHECKED,
        verdicts.stream().filter(ServiceVerdict::hasCheckedReplies).count());
    figures.put(Figure.RETRIES, counts.retries());
    figures.put(Figure.SENT, counts.datagrams());
    context.serviceRuns.stream()
        .filter(each -> each.serviceFabric.service().delivery() == Service.Delivery.PACKETS)
        .forEach(each -> ofPackets(each, figures));
    if (context.saturation.isEndless) {
      figures.put(Figure.SATURATED, 1L);
    }
    figures.put(Figure.EXPIRED, counts.expired());
    figures.put(Figure.GIVEN_UP, counts.givenUp());
    figures.put(Figure.ELECTIONS, context.counted(each -> each.leaders().elections()));
    figures.put(Figure.CANDIDACIES, counted(Counters::candidacies));
    long rivals = context.serviceRuns.stream().mapToLong(ServiceRun::rivals).max().orElse(0);
    if (rivals > 1) {
      figures.put(Figure.LEADERS_WITHOUT_TERM, rivals);
    }
    figures.put(Figure.HAND_OVERS, counted(Counters::handOversTaken));
    figures.put(Figure.HAND_OVERS_GIVEN_UP, counted(Counters::handOversGivenUp));
    figures.put(Figure.LINK_POLLS, counted(Counters::pollsAtHints));
    figures.put(Figure.VOTES_FOUND, context.counted(RunWatch::votesFound));
    figures.put(Figure.ACCEPTS_REPEATED, counted(Counters::acceptsRepeated));
    figures.put(Figure.REPAIRS, counted(Counters::repairsAsked));
    long protocolReads =
        context.fabric.readers().stream().mapToLong(ProtocolReaders::answeredCount).sum();
    figures.put(Figure.READS, counted(Counters::readsAnswered) + protocolReads);
    figures.put(Figure.READS_BY_LEASE, counted(Counters::readsByLease));
    figures.put(Figure.READ_ROUNDS, counted(Counters::readRounds));
    figures.put(Figure.READS_ABANDONED, counted(Counters::readsAbandoned));
    figures.put(Figure.HELD_BY_PLEDGE, counted(Counters::heldByPledge));
    figures.put(Figure.SNAPSHOTS, context.counted(RunWatch::snapshots));
    figures.put(Figure.SYNCS, journalled(Journal::syncs));
    figures.put(Figure.RECORDS_STORED, journalled(Journal::records));
    figures.put(Figure.CHECKPOINTS, journalled(Journal::checkpoints));
    figures.put(Figure.TORN_BYTES, journalled(Journal::tornBytes));
    figures.put(Figure.REBOOTS, context.recovery(RecoverySilence::started));
    figures.put(Figure.RECOVERIES, context.recovery(RecoverySilence::recovered));
    figures.put(Figure.MEMORY_LOST, context.recovery(each -> each.isLost() ? 1 : 0));
    figures.put(Figure.CHANGES_ASKED, changes(ChangeWatch::asked));
    figures.put(Figure.CHANGES_REFUSED, changes(ChangeWatch::refused));
    figures.put(Figure.CHANGES_CHOSEN, changes(ChangeWatch::chosen));
    figures.put(Figure.CHANGES_ACTIVE, changes(ChangeWatch::active));
    figures.put(Figure.CHANGES_UNDER_WAY, changes(ChangeWatch::leadersLost));
    figures.put(Figure.CHANGE_VOTES_FOUND, counted(Counters::changeVotesFound));
    figures.put(
        Figure.FAULTS,
        context.serviceRuns.getFirst().watch.faultsBegun() - context.faults.missedCount());
    figures.put(Figure.SLOTS, context.counted(each -> each.tally().slots()));
    figures.put(Figure.NOOPS, context.counted(each -> each.tally().noops()));
    figures.put(Figure.REPEATED, context.counted(each -> each.tally().repeated()));
    figures.put(Figure.BATCHED, context.counted(each -> each.tally().batched()));
    figures.put(Figure.FULL_BATCHES, counted(Counters::fullBatches));
    context.serviceRuns.forEach(each -> new HostFigures(figures).add(each.hosts, context.habits()));
    addFastPath(figures);
    RealServerRuns.addFigures(context, verdicts, figures);
    figures.put(Figure.EVENTS, context.simulator.eventCount());
    figures.put(Figure.END_NS, context.simulator.nowNs());
    context.clientsStart.addFigures(figures);
    for (int index = 0; index < verdicts.size(); index++) {
      List<Long> lossesNs = context.serviceRuns.get(index).watch.leaders().lossesNs();
      if (FailOvers.neverEnds(lossesNs, verdicts.get(index).history())) {
        figures.merge(Figure.NEVER_BACK, 1L, Long::sum);
      }
    }
    long lastNs = verdicts.stream().mapToLong(each -> lastAnswerNs(each.history())).max().orElse(0);
    figures.put(Figure.DRAIN_NS, Math.max(0, lastNs - context.drainingSinceNs()));
    figures.put(Figure.CATCH_UP_NS, Math.max(0, caughtUpNs - drainedNs));
    if (context.networkChecks != null) {
      context.networkChecks.addFigures(figures);
    }
    return figures;
  }

  private static void ofPackets(ServiceRun serviceRun, Map<Figure, Long> figures) {
    if (serviceRun.streams != null) {
      new HostFigures(figures).add(serviceRun.streams, serviceRun.clients);
      return; // A request is no packet.
    }
    long lost = Math.max(0, serviceRun.counts().datagrams() - serviceRun.hosts.ordered());
    figures.merge(Figure.LOST, lost, Long::sum);
    figures.merge(Figure.ANSWERED_TWICE, serviceRun.invariants.answeredTooOften(), Long::sum);
  }

  /** When the last answer came; 0 if none ever did. */
  private static long lastAnswerNs(History recorded) {
    long[] last = new long[1];
    recorded.forEachEvent(
        event -> {
          switch (event.type()) {
            case OK, FAIL -> last[0] = Math.max(last[0], event.timeNs());
            case INVOKE, INFO -> {}
          }
        },
        fault -> {});
    return last[0];
  }

  private long changes(ToLongFunction<ChangeWatch> figure) {
    return context.counted(each -> figure.applyAsLong(each.changes()));
  }

  private long counted(ToLongFunction<Counters> count) {
    return context.serviceRuns.stream()
        .flatMap(each -> each.members().stream())
        .mapToLong(each -> each.counted(count))
        .sum();
  }

  private long journalled(ToLongFunction<Journal> count) {
    return context.serviceRuns.stream()
        .flatMap(each -> each.members().stream())
        .map(SimulatedInstance::journal)
        .filter(Objects::nonNull)
        .mapToLong(count)
        .sum();
  }

  private Map<String, Long> drops() {
    Map<String, Long> drops = SimulatedLosses.of(context.fabric).entries();
    for (SwitchNode each : context.fabric.switches().values()) {
      for (SimulatedInstance instance : each.instances()) {
        instance
            .counters()
            .nonZero()
            .forEach((reason, count) -> drops.merge(reason.meaning(), count, Long::sum));
      }
      if (each.framesRefused() > 0) {
        drops.merge(
            "frames without the right authentication code", each.framesRefused(), Long::sum);
      }
      if (each.messagesOverflowed() > 0) {
        drops.merge(
            "messages that found a member's queue full", each.messagesOverflowed(), Long::sum);
      }
      if (each.framesLostWhileDown() > 0) {
        drops.merge(
            "frames that reached a switch that was down", each.framesLostWhileDown(), Long::sum);
      }
    }
    return drops;
  }

  private void addFastPath(Map<Figure, Long> figures) {
    FastPathCounts counts = context.fabric.fastPathCounts();
    if (counts.frames() > 0) {
      figures.put(Figure.KERNEL_ORDERED, counts.ordered());
      figures.put(Figure.KERNEL_ANSWERED, counts.answered());
    }
  }
}
