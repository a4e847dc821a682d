package io.quorate.cli.sweep;

import io.quorate.base.json.JsonObject;
import io.quorate.cli.plot.Period;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;

/** The faults of some runs, for their plot over time. */
final class FaultPeriods {

  /** More would cover the plot. */
  private static final int PERIODS_MAX = 8;

  /** The n-th fault with this text, which each run has at most once. */
  private record Fault(String text, int number) {}

  private record Span(long fromNs, long toNs) {}

  private final Map<Fault, List<Span>> spans = new LinkedHashMap<>();
  private final int runs;
  private final long intervalNs;
  private final long endNs;

  FaultPeriods(List<Sample> samples) {
    List<Sample> drawn = samples.stream().filter(each -> each.intervalNs() > 0).toList();
    this.runs = drawn.size();
    this.intervalNs = drawn.stream().mapToLong(Sample::intervalNs).max().orElse(0);
    this.endNs =
        intervalNs * drawn.stream().mapToLong(each -> each.overTime().size()).max().orElse(0);
    drawn.forEach(this::add);
  }

  private void add(Sample run) {
    Map<String, Integer> seen = new HashMap<>();
    for (JsonObject each : run.summary().object("over-time").objects("faults")) {
      String text = each.text("fault");
      long fromNs = each.number("from-ns");
      Span span = new Span(fromNs, each.has("to-ns") ? each.number("to-ns") : fromNs);
      if (fromNs < endNs) {
        spans
            .computeIfAbsent(
                new Fault(text, seen.merge(text, 1, Integer::sum)), _ -> new ArrayList<>())
            .add(span);
      }
    }
  }

  /** Each reaches from a fault's earliest start to its latest end. Empty if there are too many. */
  List<Period> periods() {
    return spans.size() > PERIODS_MAX
        ? List.of()
        : spans.entrySet().stream().map(each -> period(each.getKey(), each.getValue())).toList();
  }

  /** For the caption: empty, or a sentence after a space. */
  String omission() {
    return spans.size() > PERIODS_MAX
        ? " The runs have %s different faults, which are not marked.".formatted(spans.size())
        : "";
  }

  private Period period(Fault fault, List<Span> own) {
    LongSummaryStatistics starts = own.stream().mapToLong(Span::fromNs).summaryStatistics();
    long toNs = own.stream().mapToLong(Span::toNs).max().orElseThrow();
    String from = Captions.seconds(starts.getMin());
    String when;
    if (starts.getMax() - starts.getMin() > intervalNs) {
      when = "at different times between " + from + " and " + Captions.seconds(toNs);
    } else if (toNs > starts.getMax()) {
      when = "from " + from + " to " + Captions.seconds(toNs);
    } else {
      when = "at " + from;
    }
    String share = own.size() < runs ? ", in %s of %s runs".formatted(own.size(), runs) : "";
    return new Period(
        fault.text() + " " + when + share, starts.getMin() / 1e9, Math.min(toNs, endNs) / 1e9);
  }
}
