package io.quorate.cli.sweep;

import io.quorate.cli.plot.Range;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A sweep's tables, quoted as in RFC 4180. A figure that was not measured has an empty cell. */
public final class Csv {

  public static final String RUNS = "runs.csv";
  public static final String POINTS = "points.csv";
  public static final String OVER_TIME = "over-time.csv";

  static final String DISTRIBUTION = "distribution.csv";
  static final String CLIENT_HOSTS = "client-hosts.csv";

  private static final MathContext DIGITS = new MathContext(10);

  private final Grid grid;
  private final List<Optional<Quantities>> quantities;

  public Csv(Grid grid) {
    this.grid = grid;
    this.quantities = grid.variables().stream().map(Quantities::of).toList();
  }

  /** The first line of the table that has a row for each run. */
  public String runsHeader() {
    List<String> cells = header("seed", "verdict", "overloaded");
    Stream.of(Metric.values()).forEach(each -> cells.add(each.column));
    cells.addAll(List.of("busiest", "reason", "command"));
    return line(cells);
  }

  public String row(Sample run) {
    List<String> cells = cells(run.point(), run.driver());
    cells.add(Long.toString(run.seed()));
    cells.addAll(List.of(run.verdict().word(), Boolean.toString(run.isOverloaded())));
    for (Metric metric : Metric.values()) {
      cells.add(run.figure(metric).stream().mapToObj(Csv::number).findFirst().orElse(""));
    }
    cells.addAll(List.of(text(run.busiest()), text(run.reason()), text(run.command())));
    return line(cells);
  }

  /** A row for each point, with the median, least and greatest of each figure. */
  String points(Results results) {
    List<String> header = header("runs", "verdict", "overloaded");
    Stream.of(Metric.values()).forEach(each -> header.addAll(rangeHeader(each.column)));
    header.addAll(List.of("busiest", "fitted", "reason", "command"));
    StringBuilder table = new StringBuilder(line(header));
    for (PointResult point : results.points()) {
      List<String> cells = cells(point.point(), point.driver());
      cells.add(Integer.toString(point.samples().size()));
      cells.addAll(List.of(point.worst().verdict().word(), Boolean.toString(point.isOverloaded())));
      for (Metric metric : Metric.values()) {
        cells.addAll(point.range(metric).map(Csv::cells).orElse(List.of("", "", "")));
      }
      cells.addAll(
          List.of(text(point.worst().busiest()), Boolean.toString(results.isFitted(point))));
      cells.addAll(List.of(text(point.worst().reason()), text(point.worst().command())));
      table.append(line(cells));
    }
    return table.toString();
  }

  /** A row for each point and interval. */
  String overTime(Results results) {
    List<String> header = header("from-s", "to-s");
    header.addAll(rangeHeader(Metric.THROUGHPUT.column));
    StringBuilder table = new StringBuilder(line(header));
    for (PointResult point : results.points()) {
      List<Range> rates = point.overTime();
      for (int at = 0; at < rates.size(); at++) {
        List<String> cells = cells(point.point(), point.driver());
        cells.add(number(at * point.intervalNs() / 1e9));
        cells.add(number((at + 1) * point.intervalNs() / 1e9));
        cells.addAll(cells(rates.get(at)));
        table.append(line(cells));
      }
    }
    return table.toString();
  }

  /** A row for each point and whole percentile. */
  String distribution(Results results) {
    List<String> header = header("percentile");
    header.addAll(rangeHeader("latency-ms"));
    StringBuilder table = new StringBuilder(line(header));
    for (PointResult point : results.points()) {
      List<Range> latencies = point.percentilesMs();
      for (int percent = 0; percent < latencies.size(); percent++) {
        List<String> cells = cells(point.point(), point.driver());
        cells.add(Integer.toString(percent));
        cells.addAll(cells(latencies.get(percent)));
        table.append(line(cells));
      }
    }
    return table.toString();
  }

  /** A row for each point and client host. */
  String clientHosts(Results results) {
    List<String> header = header("host");
    Sample.OF_HOST.forEach(each -> header.addAll(rangeHeader(each + "-ms")));
    StringBuilder table = new StringBuilder(line(header));
    for (PointResult point : results.points()) {
      for (String host : point.hosts()) {
        List<String> cells = cells(point.point(), point.driver());
        cells.add(text(host));
        Sample.OF_HOST.forEach(
            each -> cells.addAll(cells(point.latencyMs(host, each).orElseThrow())));
        table.append(line(cells));
      }
    }
    return table.toString();
  }

  private List<String> header(String... more) {
    List<String> cells = new ArrayList<>();
    for (int at = 0; at < quantities.size(); at++) {
      String unit = quantities.get(at).map(Quantities::suffix).orElse("");
      cells.add(text(grid.variables().get(at).name() + unit));
    }
    cells.add("driver");
    cells.addAll(List.of(more));
    return cells;
  }

  private static List<String> rangeHeader(String column) {
    return List.of(column, column + "-least", column + "-greatest");
  }

  private List<String> cells(Grid.Point point, Driver driver) {
    List<String> cells = new ArrayList<>();
    for (int at = 0; at < quantities.size(); at++) {
      Variable variable = grid.variables().get(at);
      int index = Grid.index(variable, point);
      cells.add(
          quantities
              .get(at)
              .map(each -> number(each.numbers().get(index)))
              .orElseGet(() -> text(variable.values().get(index))));
    }
    cells.add(driver.word());
    return cells;
  }

  private static List<String> cells(Range range) {
    return Stream.of(range.value(), range.low(), range.high()).map(Csv::number).toList();
  }

  private static String number(double value) {
    return new BigDecimal(value, DIGITS).stripTrailingZeros().toPlainString();
  }

  /** A spreadsheet would run a cell that begins like a formula. */
  private static String text(String text) {
    String inert = text.matches("(?s)[=+\\-@\t\r].*") ? "'" + text : text;
    return inert.matches("[^\",\r\n]*") ? inert : '"' + inert.replace("\"", "\"\"") + '"';
  }

  private static String line(List<String> cells) {
    return cells.stream().collect(Collectors.joining(",", "", "\n"));
  }
}
