package io.quorate.cli.sweep;

import io.quorate.cli.plot.Axis;
import io.quorate.cli.plot.Curve;
import io.quorate.cli.plot.Mark;
import io.quorate.cli.plot.Plot;
import io.quorate.cli.plot.Point;
import io.quorate.cli.plot.Range;
import io.quorate.cli.plot.Scale;
import io.quorate.cli.plot.Stroke;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.Function;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;

/** Chooses the plots of a sweep. */
final class Figures {

  /** More curves cannot be told apart, and so get a further plot. */
  private static final int CURVES_MAX = 8;

  /** Latencies that differ by more get a logarithmic axis. */
  private static final double LINEAR_SPAN_MAX = 30;

  private static final Axis THROUGHPUT = linear("throughput (answers/s)");

  private final Results results;
  private final String caption;
  private final Variable x;
  private final Optional<Quantities> quantities;
  private final SequencedMap<String, Plot> plots = new LinkedHashMap<>();

  private Figures(Results results, String caption) {
    this.results = results;
    this.caption = caption;
    this.x = results.grid.x();
    this.quantities = Quantities.of(x);
  }

  /** The plots by the names of their files, the most telling one first. */
  static SequencedMap<String, Plot> of(Results results, String caption) {
    Figures figures = new Figures(results, caption);
    figures.overTime();
    if (figures.x.isLoad()) {
      figures.againstThroughput("latency-throughput", "Median", Metric.P50);
      figures.againstThroughput("p99-throughput", "p99", Metric.P99);
    }
    figures.againstX("throughput", "Throughput", Metric.THROUGHPUT, THROUGHPUT);
    figures.againstX("latency", "Median latency", Metric.P50, figures.latency("Median"));
    figures.againstX("p99", "p99 latency", Metric.P99, figures.latency("p99"));
    return figures.plots;
  }

  /** It shows the whole runs, and so also their warm-ups. */
  private void overTime() {
    List<Curve> all = results.points().stream().map(this::overTime).toList();
    if (all.stream().allMatch(each -> each.points().isEmpty())) {
      return;
    }
    add(
        "over-time",
        all,
        curves -> {
          List<String> names = curves.stream().map(Curve::name).toList();
          FaultPeriods faults =
              new FaultPeriods(
                  results.measured().stream()
                      .filter(each -> names.contains(nameOverTime(each)))
                      .flatMap(each -> each.samples().stream())
                      .toList());
          return new Plot(
              "Throughput over time",
              caption + Captions.costs(results) + faults.omission(),
              linear("time (s)"),
              THROUGHPUT,
              curves,
              faults.periods());
        });
  }

  private Curve overTime(PointResult point) {
    List<Range> rates = point.overTime();
    double intervalS = point.intervalNs() / 1e9;
    List<Point> line =
        IntStream.range(0, rates.size())
            .mapToObj(at -> new Point(Range.of((at + 0.5) * intervalS), rates.get(at), Mark.FINE))
            .toList();
    return new Curve(nameOverTime(point), stroke(point), line);
  }

  private String nameOverTime(PointResult point) {
    return results.grid.label(point.point()) + (mark(point) == Mark.FAILED ? " (failed)" : "");
  }

  private void againstThroughput(String file, String name, Metric metric) {
    add(
        file,
        name + " latency against throughput",
        THROUGHPUT,
        latency(name),
        point -> point.range(Metric.THROUGHPUT),
        metric);
  }

  private void againstX(String file, String name, Metric metric, Axis y) {
    Axis axis =
        quantities
            .map(each ->
                new Axis(
                    x.title() + (each.unit().isEmpty() ? "" : " (" + each.unit() + ")"),
                    each.spanMagnitudes() ? Scale.LOG : Scale.LINEAR,
                    List.of()))
            .orElseGet(() -> new Axis(x.title(), Scale.LINEAR, categories()));
    add(file, name, axis, y, point -> Optional.of(Range.of(position(point))), metric);
  }

  private List<String> categories() {
    return x.isBaseline() ? x.values().stream().map(x::label).toList() : x.values();
  }

  private double position(PointResult point) {
    int index = Grid.index(x, point.point());
    return quantities.map(each -> each.numbers().get(index)).orElse((double) index);
  }

  private Axis latency(String name) {
    boolean isWide = quantities.isPresent() && (isWide(Metric.P50) || isWide(Metric.P99));
    String title = (name.equals("Median") ? "median" : name) + " latency (ms)";
    return new Axis(title, isWide ? Scale.LOG : Scale.LINEAR, List.of());
  }

  private boolean isWide(Metric metric) {
    var seen =
        results.points().stream()
            .flatMap(each -> each.range(metric).stream())
            .mapToDouble(Range::value)
            .summaryStatistics();
    return seen.getMin() > 0 && seen.getMax() > LINEAR_SPAN_MAX * seen.getMin();
  }

  private void add(
      String file,
      String title,
      Axis across,
      Axis up,
      Function<PointResult, Optional<Range>> xOf,
      Metric metric) {
    SequencedMap<List<Object>, List<PointResult>> groups = new LinkedHashMap<>();
    for (PointResult each : results.points()) {
      groups.computeIfAbsent(List.of(name(each), each.driver()), _ -> new ArrayList<>()).add(each);
    }
    List<Curve> curves = new ArrayList<>();
    for (List<PointResult> group : groups.values()) {
      List<Point> line =
          group.stream()
              .sorted(Comparator.comparingDouble(this::position))
              .map(each -> drawn(each, xOf.apply(each), each.range(metric)))
              .toList();
      curves.add(new Curve(name(group.getFirst()), stroke(group.getFirst()), line));
    }
    String text = caption + Captions.warmUp(results) + Captions.costs(results);
    add(file, curves, some -> new Plot(title, text, across, up, some));
  }

  /** The plot says how many points lack a figure. */
  private static Point drawn(PointResult point, Optional<Range> x, Optional<Range> y) {
    return new Point(x.orElse(Range.of(Double.NaN)), y.orElse(Range.of(Double.NaN)), mark(point));
  }

  private void add(String file, List<Curve> all, Function<List<Curve>, Plot> plot) {
    List<List<String>> parts =
        all.stream().map(Curve::name).distinct().gather(Gatherers.windowFixed(CURVES_MAX)).toList();
    for (int at = 0; at < parts.size(); at++) {
      List<String> names = parts.get(at);
      List<Curve> curves = all.stream().filter(each -> names.contains(each.name())).toList();
      plots.put(file + (at == 0 ? "" : "-" + (at + 1)) + ".svg", plot.apply(curves));
    }
  }

  private String name(PointResult point) {
    return x.isBaseline() ? results.grid.label(point.point()) : results.grid.curve(point.point());
  }

  private Stroke stroke(PointResult point) {
    return point.driver() == results.driver ? Stroke.MEASURED : Stroke.PREDICTED;
  }

  private static Mark mark(PointResult point) {
    if (point.worst().verdict() != Sample.Verdict.FINE) {
      return Mark.FAILED;
    }
    return point.isOverloaded() ? Mark.OVERLOADED : Mark.FINE;
  }

  private static Axis linear(String title) {
    return new Axis(title, Scale.LINEAR, List.of());
  }
}
