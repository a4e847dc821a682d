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

  /** What a report says about its flow. */
  enum State {
    /** The next report that looks alike is of the same flow. */
    ACTIVE,
    ENDED,
    UNKNOWN
  }

  private record Reported(long packets, long bytes, long end, State state) {}

  private static final Reported NOTHING = new Reported(0, 0, IpfixRecord.ABSENT, State.ACTIVE);

  private final ExporterMap<Flow, Reported> flows;
  private final Statistics statistics;

  RunningTotals(Statistics statistics) {
    this.statistics = statistics;
    flows =
        new ExporterMap<>(
            EACH_MAX,
            TOTAL_MAX,
            _ -> 1,
            each -> statistics.add(Statistic.FORGOTTEN, each.state == State.ENDED ? 0 : 1));
  }

  /**
   * Returns what the totals add to the flow's earlier reports.
   *
   * @param end the time of the flow's last packet, or {@link IpfixRecord#ABSENT}
   */
  Counts increase(String exporter, Flow flow, Counts totals, long end, State state) {
    boolean dated = flow.start > 0;
    Reported before = base(before(exporter, flow), dated, totals, end);
    Reported now =
        new Reported(
            Math.max(before.packets, totals.packets),
            Math.max(before.bytes, totals.bytes),
            Math.max(before.end, end),
            before.state == State.ENDED ? State.ENDED : state);
    if (state == State.ENDED && !dated) {
      flows.remove(exporter, flow);
    } else {
      flows.put(exporter, flow, now);
    }
    return new Counts(
        totals.packets < 0 ? totals.packets : now.packets - before.packets,
        totals.bytes < 0 ? totals.bytes : now.bytes - before.bytes);
  }

  /** What new totals count on from. Where that is a guess, it is counted. */
  private Reported base(Reported before, boolean dated, Counts totals, long end) {
    boolean smaller =
        Math.max(0, totals.packets) < before.packets || Math.max(0, totals.bytes) < before.bytes;
    if (!smaller) {
      boolean grewAfterEnd = before.state == State.ENDED && totals.bytes > before.bytes;
      boolean guessed = dated ? grewAfterEnd : before.state == State.UNKNOWN;
      statistics.add(Statistic.AMBIGUOUS_TOTALS, guessed ? 1 : 0);
      return before;
    }
    if (dated && end != IpfixRecord.ABSENT && end < before.end) {
      return before; // A later report has overtaken this one.
    }
    boolean wrapped = totals.packets > before.packets && before.bytes >>> (Integer.SIZE - 1) == 1;
    statistics.add(Statistic.AMBIGUOUS_TOTALS, dated || wrapped ? 1 : 0);
    if (wrapped) {
      return new Reported(before.packets, before.bytes - (1L << Integer.SIZE), end, before.state);
    }
    return dated && end <= before.end ? before : NOTHING;
  }

  /** Notes counts that a later total will include, even if that is smaller. */
  void add(String exporter, Flow flow, Counts counts) {
    Reported before = before(exporter, flow);
    flows.put(
        exporter,
        flow,
        new Reported(
            sum(before.packets, counts.packets),
            sum(before.bytes, counts.bytes),
            Long.MAX_VALUE,
            State.ACTIVE));
  }

  private static long sum(long total, long count) {
    return total + Math.clamp(count, 0, Long.MAX_VALUE - total);
  }

  private Reported before(String exporter, Flow flow) {
    Reported known = flows.get(exporter, flow);
    return known == null ? NOTHING : known;
  }
}
