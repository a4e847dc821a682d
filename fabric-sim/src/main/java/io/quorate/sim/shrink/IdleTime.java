package io.quorate.sim.shrink;

import io.quorate.fabric.app.ListedRequest;
import io.quorate.fabric.fault.FaultSchedule;
import io.quorate.fabric.fault.TimedFault;
import io.quorate.fabric.run.Scenario;
import java.util.List;
import java.util.TreeSet;
import java.util.function.LongUnaryOperator;

/** Shortens the gaps between listed requests, the starts and ends of faults, and healing. */
final class IdleTime {

  private static final long MS = 1_000_000;

  private IdleTime() {}

  /** Tries a millisecond for each gap, last first, and otherwise halves it while that works. */
  static void close(ShrinkSearch search) {
    List<Long> times = times(search.best());
    for (int i = times.size() - 1; i > 0 && !search.isOver(); i--) {
      long fromNs = times.get(i - 1);
      long gapNs = times.get(i) - fromNs;
      if (gapNs < 2 * MS || search.acceptIfFailing(cut(search.best(), fromNs, gapNs - MS))) {
        continue;
      }
      while (gapNs >= 4 * MS) {
        long halfNs = gapNs / 2 / MS * MS;
        if (!search.acceptIfFailing(cut(search.best(), fromNs, gapNs - halfNs))) {
          break;
        }
        gapNs = halfNs;
      }
    }
  }

  private static List<Long> times(Scenario scenario) {
    TreeSet<Long> times = new TreeSet<>(List.of(0L, scenario.durationNs()));
    FewerRequests.of(scenario).forEach(each -> times.add(each.atNs()));
    scenario.faults().faults().stream()
        .filter(TimedFault::isTimed)
        .forEach(each -> times.addAll(List.of(each.atNs(), each.endNs())));
    return List.copyOf(times.headSet(TimedFault.UNTIL_HEALED));
  }

  /** Moves everything after {@code fromNs} forward. */
  private static Scenario cut(Scenario scenario, long fromNs, long cutNs) {
    LongUnaryOperator moved = ns -> ns > fromNs ? ns - cutNs : ns;
    List<ListedRequest> requests =
        FewerRequests.of(scenario).stream()
            .map(each -> each.moved(each.client(), moved.applyAsLong(each.atNs())))
            .toList();
    List<TimedFault> faults =
        scenario.faults().faults().stream().map(each -> moved(each, moved)).toList();
    return SimplerTimes.lasting(
        scenario.with(scenario.workload().listing(requests)).with(FaultSchedule.inOrder(faults)),
        moved.applyAsLong(scenario.durationNs()));
  }

  private static TimedFault moved(TimedFault timed, LongUnaryOperator moved) {
    if (!timed.isTimed()) {
      return timed;
    }
    TimedFault begun = timed.at(moved.applyAsLong(timed.atNs()));
    return timed.endNs() == TimedFault.UNTIL_HEALED
        ? begun
        : begun.lasting(moved.applyAsLong(timed.endNs()) - begun.atNs());
  }
}
