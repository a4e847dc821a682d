package io.quorate.fabric.measure;

import io.quorate.fabric.app.Workload;
import io.quorate.fabric.report.RunLines;
import java.util.List;
import java.util.LongSummaryStatistics;

/** The time that is measured: from the end of the warm-up to the end of the load. */
record Window(long fromNs, long toNs) {

  /** The default warm-up is the first of so many parts of the load. */
  private static final int PARTS = 10;

  static Window of(Load load, List<RequestTimes> services, MeasureOptions options) {
    LongSummaryStatistics planned = new LongSummaryStatistics();
    LongSummaryStatistics ended = new LongSummaryStatistics();
    for (RequestTimes service : services) {
      service.forEach(
          each -> {
            planned.accept(each.plannedNs());
            ended.accept(each.endedNs());
          });
    }
    long startNs = 0;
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
    // The default must not leave out the only requests.
    boolean hidesAll = givenNs == null && !load.isOpenLoop() && planned.getMax() < fromNs;
    return new Window(Math.min(hidesAll ? startNs : fromNs, endNs), endNs);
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
