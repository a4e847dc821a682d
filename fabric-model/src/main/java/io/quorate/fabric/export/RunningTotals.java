package io.quorate.fabric.export;

/** Turns the totals that an exporter reports again and again for a long flow into increases. */
final class RunningTotals {
  static final int EACH_MAX = 131_072;
  private static final int TOTAL_MAX = 262_144;

  /**
   * One direction of one flow of an exporter.
   *
   * @param start when it began, or {@link IpfixRecord#ABSENT}
   * @param others a hash of further fields by which exporters tell flows apart
   */
  record Flow(Sample.Key key, long start, long others) {}

  /** Either count may be {@link IpfixRecord#ABSENT}. */
  record Counts(long packets, long bytes) {}

  private record Reported(long packets, long bytes, boolean ended) {}

  private static final Reported NOTHING = new Reported(0, 0, false);

  private final ExporterMap<Flow, Reported> flows;

  RunningTotals(Statistics statistics) {
    flows =
        new ExporterMap<>(
            EACH_MAX,
            TOTAL_MAX,
            _ -> 1,
            each -> statistics.add(Statistic.FORGOTTEN, each.ended ? 0 : 1));
  }

  /**
   * Returns what the totals add to the flow's earlier reports. Smaller totals are a late report if
   * the flow has a start time, and otherwise a new flow.
   */
  Counts increase(String exporter, Flow flow, Counts totals, boolean ended) {
    Reported before = before(exporter, flow);
    boolean dated = flow.start > 0;
    boolean smaller =
        Math.max(0, totals.packets) < before.packets || Math.max(0, totals.bytes) < before.bytes;
    if (smaller && !dated) {
      before = NOTHING;
    }
    Reported now =
        new Reported(
            Math.max(before.packets, totals.packets),
            Math.max(before.bytes, totals.bytes),
            ended || before.ended);
    if (ended && !dated) {
      flows.remove(exporter, flow);
    } else {
      flows.put(exporter, flow, now);
    }
    return new Counts(
        totals.packets < 0 ? totals.packets : now.packets - before.packets,
        totals.bytes < 0 ? totals.bytes : now.bytes - before.bytes);
  }

  /** Notes counts that a later total will include. */
  void add(String exporter, Flow flow, Counts counts) {
    Reported before = before(exporter, flow);
    flows.put(
        exporter,
        flow,
        new Reported(sum(before.packets, counts.packets), sum(before.bytes, counts.bytes), false));
  }

  private static long sum(long total, long count) {
    return total + Math.clamp(count, 0, Long.MAX_VALUE - total);
  }

  private Reported before(String exporter, Flow flow) {
    Reported known = flows.get(exporter, flow);
    return known == null ? NOTHING : known;
  }
}
