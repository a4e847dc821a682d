package io.quorate.fabric.measure;

import io.quorate.fabric.Service;
import io.quorate.fabric.app.Workload;
import io.quorate.fabric.report.RunLines;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.stream.LongStream;

/** The time that is measured: from the end of the warm-up to the end of the load. */
record Window(long fromNs, long toNs) {

  /** The default warm-up is the first of so many parts of the load. */
  private static final int PARTS = 10;

  /** The first two round trips to a server take less in a data centre. */
  private static final long HOLD_NS_MAX = 20_000_000;

  static Window of(Load load, List<RequestTimes> services, MeasureOptions options) {
    LongSummaryStatistics planned = new LongSummaryStatistics();
    LongSummaryStatistics ended = new LongSummaryStatistics();
    for (RequestTimes service : services) {
      service.forEach(each -> {
        planned.accept(each.plannedNs());
        ended.accept(each.endedNs());
      });
    }
    long startNs = load.startNs();
    long endNs = Math.min(load.durationNs(), load.endNs());
    Workload workload = load.workload();
    if (planned.getCount() == 0) {
      return new Window(endNs, endNs);
    } else if (workload == null) {
      startNs = planned.getMin();
      endNs = Math.min(endNs, ended.getMax());
    } else if (planned.getCount() == RunLines.requests(workload, load.fabric())) {
      endNs = Math.min(endNs, load.isOpenLoop() ? planned.getMax() : ended.getMax());
    }
    Long givenNs = options.warmUpNs();
    long fromNs = startNs + (givenNs == null ? (endNs - startNs) / PARTS : givenNs);
    if (givenNs == null && workload != null) {
      fromNs = Math.max(fromNs, serversKnownNs(load, services, startNs, endNs));
    }
    // The default must not leave out the only requests.
    boolean hidesAll = givenNs == null && !load.isOpenLoop() && planned.getMax() < fromNs;
    return new Window(Math.min(hidesAll ? startNs : fromNs, endNs), endNs);
  }

  /**
   * After its server's first reply, a switch holds the next request back for some milliseconds, to
   * see where that reply ends. Returns when this is over, or 0 if that took so long that an outage
   * would be left out, or if no whole round trip follows.
   */
  private static long serversKnownNs(
      Load load, List<RequestTimes> services, long startNs, long endNs) {
    long knownNs = 0;
    for (int i = 0; i < services.size(); i++) {
      if (load.fabric().services().get(i).service().delivery() == Service.Delivery.PACKETS) {
        RequestTimes service = services.get(i);
        long secondNs = firstEndNs(service, firstEndNs(service, Long.MIN_VALUE));
        boolean isEarly =
            secondNs - startNs <= (endNs - startNs) / 2
                || (secondNs - startNs <= HOLD_NS_MAX && firstEndNs(service, secondNs) <= endNs);
        knownNs = Math.max(knownNs, isEarly ? secondNs : 0);
      }
    }
    return knownNs;
  }

  /** The earliest end of the requests that were sent from a time on. */
  private static long firstEndNs(RequestTimes service, long sentFromNs) {
    LongStream.Builder ends = LongStream.builder();
    service.forEach(
        each -> ends.add(each.sentNs() >= sentFromNs ? each.endedNs() : RequestTimes.NEVER));
    return ends.build().min().orElse(RequestTimes.NEVER);
  }

  /** The part of this window from a time on; not empty unless this window is. */
  Window from(long timeNs) {
    return new Window(Math.max(fromNs, Math.min(timeNs, toNs - 1)), toNs);
  }

  long ns() {
    return toNs - fromNs;
  }

  /** True if a request that was planned at this time is measured. */
  boolean hasRequest(long plannedNs) {
    return fromNs <= plannedNs && plannedNs <= toNs && ns() > 0;
  }

  /** True if an answer at this time counts for the rate. */
  boolean hasAnswer(long timeNs) {
    return fromNs < timeNs && timeNs <= toNs;
  }

  double perSecond(long count) {
    return count * 1e9 / ns();
  }
}
