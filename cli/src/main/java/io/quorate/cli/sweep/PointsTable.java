package io.quorate.cli.sweep;

import io.quorate.cli.plot.Range;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** The medians of a sweep's measured points, for people to read. */
final class PointsTable {

  private static final String NONE = "-";

  private PointsTable() {}

  /** The heading, and then a row for each point. */
  static List<List<String>> of(Results results) {
    List<String> heading = new ArrayList<>();
    results.grid.variables().forEach(each -> heading.add(each.name()));
    heading.addAll(List.of("answers/s", "p50 ms", "p99 ms"));
    if (hasFaults(results)) {
      heading.add("longest wait ms");
    }
    if (results.hasPredictions()) {
      heading.addAll(List.of("predicted p50", "off by"));
    }
    if (hasCosts(results)) {
      heading.addAll(List.of("messages", "busiest"));
    }
    unserved(results).forEach(each -> heading.add(each.name().toLowerCase(Locale.ROOT)));
    heading.addAll(List.of("frames lost", "verdict"));
    List<List<String>> rows = new ArrayList<>(List.of(heading));
    results.measured().forEach(each -> rows.add(row(results, each)));
    return rows;
  }

  private static boolean hasCosts(Results results) {
    return results.measured().stream().anyMatch(each -> each.total(Metric.BUSY) > 0);
  }

  /** Percentiles hide a fail-over, since few requests meet it. */
  private static boolean hasFaults(Results results) {
    return results.samples().stream().anyMatch(Sample::hasFaults);
  }

  private static List<String> row(Results results, PointResult point) {
    List<String> row = new ArrayList<>(point.point().values().values());
    row.add(median("%,.0f", point.range(Metric.THROUGHPUT)));
    row.add(median("%.3f", point.range(Metric.P50)));
    row.add(median("%.3f", point.range(Metric.P99)));
    if (hasFaults(results)) {
      row.add(median("%.3f", point.range(Metric.LONGEST_WAIT)));
    }
    if (results.hasPredictions()) {
      row.add(median("%.3f", results.prediction(point).flatMap(each -> each.range(Metric.P50))));
      row.add(
          results.predictionError(point).stream()
              .mapToObj(each -> String.format(Locale.ROOT, "%+.0f%%", each))
              .map(each -> results.isFitted(point) ? "fitted, " + each : each)
              .findFirst()
              .orElse(NONE));
    }
    if (hasCosts(results)) {
      row.add(median("%.1f", point.range(Metric.MESSAGES)));
      row.add((point.worst().busiest() + " " + median("%.0f%%", point.range(Metric.BUSY))).strip());
    }
    unserved(results).forEach(each -> row.add(share(point, each)));
    row.add(median("%,.0f", point.range(Metric.FRAMES_LOST)));
    row.add(point.worst().verdict().word() + (point.isOverloaded() ? ", overloaded" : ""));
    return row;
  }

  /** The columns that only a sweep with such requests has. */
  private static List<Metric> unserved(Results results) {
    return Stream.of(Metric.UNANSWERED, Metric.REFUSED)
        .filter(metric -> results.measured().stream().anyMatch(each -> each.total(metric) > 0))
        .toList();
  }

  /** Of all runs together, since a median would hide a single run. */
  private static String share(PointResult point, Metric metric) {
    double percent = 100 * point.total(metric) / point.total(Metric.REQUESTS);
    if (Double.isNaN(percent)) {
      return NONE;
    }
    return percent > 0 && percent < 0.1 ? "<0.1%" : String.format(Locale.ROOT, "%.1f%%", percent);
  }

  private static String median(String format, Optional<Range> range) {
    return range.map(each -> String.format(Locale.ROOT, format, each.value())).orElse(NONE);
  }
}
