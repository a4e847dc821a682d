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
import java.util.stream.Stream;

/** Chooses the plots of a sweep. */
final class Figures {

  /** More curves cannot be told apart, and so get a further plot. */
  private static final int CURVES_MAX = 8;

  /** Latencies that differ by more get a logarithmic axis. */
  private static final double LINEAR_SPAN_MAX = 30;

  /** More client hosts are only in the table. */
  private static final int HOSTS_MAX = 12;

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
    figures.againstX(
        "throughput", "Throughput", THROUGHPUT, point -> point.range(Metric.THROUGHPUT));
    figures.latencyAgainstX("latency", "Median", Metric.P50);
    figures.latencyAgainstX("p99", "p99", Metric.P99);
    figures.distribution();
    figures.clientHosts();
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
    return nameWithVerdict(placed(results.grid.label(point.point()), point), point);
  }

  /** For a curve without markers. */
  private String nameWithVerdict(String name, PointResult point) {
    return name + (mark(point) == Mark.FAILED ? " (failed)" : "");
  }

  /** The baseline {@code switches} runs the file as it is, whose members may be hosts. */
  private static String placed(String name, PointResult point) {
    boolean hasHosts = point.samples().stream().anyMatch(Sample::hasMemberHosts);
    return hasHosts && point.point().values().containsKey(Variable.BASELINE)
        ? name.replace(Variable.IN_SWITCHES, "")
        : name;
  }

  private void againstThroughput(String file, String name, Metric metric) {
    LatencyUnit unit = unit(metric);
    add(
        file,
        name + " latency against throughput",
        THROUGHPUT,
        unit.axis(name, isWide()),
        point -> point.range(Metric.THROUGHPUT),
        point -> point.range(metric).map(unit::of));
  }

  private void latencyAgainstX(String file, String name, Metric metric) {
    LatencyUnit unit = unit(metric);
    againstX(
        file,
        name + " latency",
        unit.axis(name, isWide()),
        point -> point.range(metric).map(unit::of));
  }

  private LatencyUnit unit(Metric metric) {
    return LatencyUnit.of(results.points().stream().flatMap(each -> each.range(metric).stream()));
  }

  /** The points at the last value of the x axis, each of which becomes a curve. */
  private List<PointResult> lastPoints() {
    return results.points().stream()
        .filter(each -> x.isBaseline() || Grid.index(x, each.point()) == x.values().size() - 1)
        .toList();
  }

  private String atLastPoints(String title) {
    return x.isBaseline() ? title : title + ", " + x.label(x.values().getLast());
  }

  private void distribution() {
    List<Range> all = lastPoints().stream().flatMap(e -> e.percentilesMs().stream()).toList();
    LatencyUnit unit = LatencyUnit.of(all.stream());
    List<Curve> curves = new ArrayList<>();
    for (PointResult point : lastPoints()) {
      List<Point> line = new ArrayList<>();
      for (Range each : point.percentilesMs()) {
        line.add(new Point(Range.of(unit.of(each).value()), Range.of(line.size()), Mark.FINE));
      }
      curves.add(new Curve(nameWithVerdict(name(point), point), stroke(point), line));
    }
    if (!all.isEmpty()) {
      Axis across = unit.axis("", isWide(all.stream()));
      Axis up = linear("share of the requests (%)");
      String title = atLastPoints("Distribution of latency");
      add("distribution", curves, some -> new Plot(title, fullCaption(), across, up, some));
    }
  }

  private void clientHosts() {
    List<String> hosts = lastPoints().stream().flatMap(e -> e.hosts().stream()).distinct().toList();
    if (hosts.size() < 2 || hosts.size() > HOSTS_MAX) {
      return;
    }
    LatencyUnit unit =
        LatencyUnit.of(
            lastPoints().stream()
                .flatMap(point -> hosts.stream().flatMap(e -> point.latencyMs(e, "p50").stream())));
    List<Curve> curves = new ArrayList<>();
    for (PointResult point : lastPoints()) {
      List<Point> bars = new ArrayList<>();
      for (String host : hosts) {
        Optional<Range> place = Optional.of(Range.of(bars.size()));
        bars.add(drawn(point, place, point.latencyMs(host, "p50").map(unit::of)));
      }
      curves.add(new Curve(name(point), stroke(point), bars));
    }
    Axis across = new Axis("client host", Scale.LINEAR, hosts);
    String title = atLastPoints("Median latency of each client host");
    add(
        "client-hosts",
        curves,
        some -> new Plot(title, fullCaption(), across, unit.axis("Median", false), some));
  }

  private void againstX(
      String file, String name, Axis y, Function<PointResult, Optional<Range>> yOf) {
    Axis axis =
        quantities
            .map(each ->
                new Axis(
                    x.title() + (each.unit().isEmpty() ? "" : " (" + each.unit() + ")"),
                    each.spanMagnitudes() ? Scale.LOG : Scale.LINEAR,
                    List.of()))
            .orElseGet(() -> new Axis(x.title(), Scale.LINEAR, categories()));
    add(file, name, axis, y, point -> Optional.of(Range.of(position(point))), yOf);
  }

  private List<String> categories() {
    return x.isBaseline() ? x.values().stream().map(x::label).toList() : x.values();
  }

  private double position(PointResult point) {
    int index = Grid.index(x, point.point());
    return quantities.map(each -> each.numbers().get(index)).orElse((double) index);
  }

  private boolean isWide() {
    return quantities.isPresent()
        && Stream.of(Metric.P50, Metric.P99)
            .anyMatch(metric ->
                isWide(results.points().stream().flatMap(each -> each.range(metric).stream())));
  }

  private static boolean isWide(Stream<Range> latencies) {
    var seen = latencies.mapToDouble(Range::value).summaryStatistics();
    return seen.getMin() > 0 && seen.getMax() > LINEAR_SPAN_MAX * seen.getMin();
  }

  private void add(
      String file,
      String title,
      Axis across,
      Axis up,
      Function<PointResult, Optional<Range>> xOf,
      Function<PointResult, Optional<Range>> yOf) {
    SequencedMap<List<Object>, List<PointResult>> groups = new LinkedHashMap<>();
    for (PointResult each : results.points()) {
      groups.computeIfAbsent(List.of(name(each), each.driver()), _ -> new ArrayList<>()).add(each);
    }
    List<Curve> curves = new ArrayList<>();
    for (List<PointResult> group : groups.values()) {
      List<Point> line =
          group.stream()
              .sorted(Comparator.comparingDouble(this::position))
              .map(each -> drawn(each, xOf.apply(each), yOf.apply(each)))
              .toList();
      curves.add(new Curve(name(group.getFirst()), stroke(group.getFirst()), line));
    }
    add(file, curves, some -> new Plot(title, fullCaption(), across, up, some));
  }

  private String fullCaption() {
    return caption + Captions.warmUp(results.samples()) + Captions.costs(results);
  }

  /** The plot says how many points lack a figure. */
  private Point drawn(PointResult point, Optional<Range> x, Optional<Range> y) {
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
    Grid grid = results.grid;
    return placed(x.isBaseline() ? grid.label(point.point()) : grid.curve(point.point()), point);
  }

  private Stroke stroke(PointResult point) {
    return point.driver() == results.driver ? Stroke.MEASURED : Stroke.PREDICTED;
  }

  private Mark mark(PointResult point) {
    if (point.worst().verdict() != Sample.Verdict.FINE) {
      return Mark.FAILED;
    }
    if (point.isOverloaded()) {
      return Mark.OVERLOADED;
    }
    return point.driver() == results.driver && results.isFitted(point) ? Mark.FITTED : Mark.FINE;
  }

  private static Axis linear(String title) {
    return new Axis(title, Scale.LINEAR, List.of());
  }
}
