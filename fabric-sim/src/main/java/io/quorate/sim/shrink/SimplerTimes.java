package io.quorate.sim.shrink;

import io.quorate.fabric.app.ListedRequest;
import io.quorate.fabric.fault.Fault;
import io.quorate.fabric.fault.FaultSchedule;
import io.quorate.fabric.fault.TimedFault;
import io.quorate.fabric.run.RunResult;
import io.quorate.fabric.run.Scenario;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;

/** Shortens a run and rounds its times. */
final class SimplerTimes {

  private static final long MS = 1_000_000;

  /** The first short run lasts the original duration divided by this. */
  private static final long FIRST_SHARE = 256;

  /** Leaves a group time to boot and order its first values. */
  private static final long EARLIEST_NS = 40 * MS;

  /** Coarser ones first. */
  private static final List<Long> GRAINS_NS = List.of(100 * MS, 10 * MS, MS, MS / 10);

  /** With another seed a violation may come about one election later. */
  private static final long MARGIN_NS = 150 * MS;

  private final ShrinkSearch search;

  SimplerTimes(ShrinkSearch search) {
    this.search = search;
  }

  /**
   * Tries doubling durations, since the time of a wrong answer is unknown, first without the
   * faults. Runs that break an invariant stop there anyway.
   */
  void tryShortRuns() {
    if (search.result().violations().isEmpty()) {
      Scenario faulty = search.best();
      var _ =
          search.acceptFirstFailing(beginnings(faulty.with(FaultSchedule.NONE)))
              || search.acceptFirstFailing(beginnings(faulty));
    }
  }

  private static List<Scenario> beginnings(Scenario whole) {
    long wholeNs = whole.durationNs();
    return LongStream.iterate(Math.max(MS, wholeNs / FIRST_SHARE), ns -> ns < wholeNs, ns -> 2 * ns)
        .mapToObj(ns -> lasting(whole, ns))
        .toList();
  }

  /** Heals soon after the violation. */
  void endWithTheFailure() {
    RunResult result = search.result();
    if (!result.violations().isEmpty()) {
      long endNs = result.violations().getFirst().timeNs() / MS * MS + MARGIN_NS;
      if (endNs < search.best().durationNs()) {
        search.acceptIfFailing(lasting(endNs));
      }
    }
  }

  /** Bisects the duration. */
  void shorter() {
    long leastNs = MS;
    while (search.best().durationNs() - leastNs >= Math.max(MS, leastNs / 8) && !search.isOver()) {
      long triedNs = (leastNs + search.best().durationNs()) / 2 / MS * MS;
      leastNs = search.acceptIfAsReliable(lasting(triedNs)) ? leastNs : triedNs + MS;
    }
  }

  /** Cuts the time before the first fault, which every later run would have to simulate. */
  void startEarlier() {
    List<TimedFault> events =
        faults().stream().filter(each -> !(each.fault() instanceof Fault.Servers)).toList();
    if (events.isEmpty() || !events.stream().allMatch(TimedFault::isTimed)) {
      return;
    }
    long firstNs = Math.min(events.getFirst().atNs(), search.best().durationNs());
    for (long startNs = EARLIEST_NS; startNs < firstNs / 2; startNs *= 4) {
      Scenario earlier = earlierBy(firstNs - startNs);
      if (search.acceptIfAnySeedFails(earlier)) {
        return;
      }
    }
  }

  private Scenario earlierBy(long cutNs) {
    List<TimedFault> moved =
        faults().stream().map(each -> each.at(Math.max(0, each.atNs() - cutNs))).toList();
    return lasting(search.best().durationNs() - cutNs).with(new FaultSchedule(moved));
  }

  private Scenario lasting(long durationNs) {
    return lasting(search.best(), durationNs);
  }

  static Scenario lasting(Scenario now, long durationNs) {
    return new Scenario(
        now.fabric(), now.workload(), now.faults(), now.seed(), durationNs, now.application());
  }

  /** Lets faults last until healing where possible, and rounds the other times. */
  void rounder() {
    for (int index = 0; index < faults().size(); index++) {
      if (faults().get(index).until() != null) {
        accepts(index, faults().get(index).lastingUntilHealed());
      }
      TimedFault now = faults().get(index);
      if (!now.fault().isInstant() && now.until() == null) {
        boolean healed =
            now.durationNs() == TimedFault.UNTIL_HEALED
                || accepts(index, now.lasting(TimedFault.UNTIL_HEALED));
        for (long grainNs : healed ? List.<Long>of() : GRAINS_NS) {
          if (accepts(
              index, now.lasting(Math.max(grainNs, now.durationNs() / grainNs * grainNs)))) {
            break;
          }
        }
      }
      for (long grainNs : GRAINS_NS) {
        TimedFault later = faults().get(index);
        if (later.isTimed() && accepts(index, later.at(later.atNs() / grainNs * grainNs))) {
          break;
        }
      }
    }
  }

  /** Rounds the times of listed requests down, and the duration up. */
  void roundRequests() {
    for (long grainNs : List.of(MS, MS / 10)) {
      List<ListedRequest> rounded =
          FewerRequests.of(search.best()).stream()
              .map(each -> each.moved(each.client(), each.atNs() / grainNs * grainNs))
              .toList();
      if (rounded.isEmpty()
          || search.acceptIfAsReliable(FewerRequests.with(search.best(), rounded))) {
        break;
      }
    }
    long wholeNs = Math.ceilDiv(search.best().durationNs(), MS) * MS;
    search.acceptIfAsReliable(lasting(Math.min(wholeNs, search.durationNsMax())));
  }

  private boolean accepts(int index, TimedFault other) {
    List<TimedFault> changed = new ArrayList<>(faults());
    changed.set(index, other);
    return search.acceptIfAsReliable(search.best().with(FaultSchedule.inOrder(changed)));
  }

  private List<TimedFault> faults() {
    return search.best().faults().faults();
  }
}
