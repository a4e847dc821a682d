package io.quorate.cli.sweep;

import io.quorate.fabric.Costs;
import io.quorate.fabric.Fabric;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The runs of a sweep, by point. On a real network, the simulator's runs are predictions. */
public final class Results {

  final Grid grid;
  final Driver driver;
  private final List<PointResult> points;

  /** Null if the sweep has no fabric file. */
  final @Nullable Fabric fabric;

  /** The number of runs that have not finished. */
  final int missing;

  final Fit fit;

  Results(Grid grid, Driver driver, List<Sample> samples) {
    this(grid, driver, samples, null, 0, Fit.NONE);
  }

  public Results(
      Grid grid,
      Driver driver,
      List<Sample> samples,
      @Nullable Fabric fabric,
      int missing,
      Fit fit) {
    this.fit = fit;
    this.missing = missing;
    this.fabric = fabric;
    this.grid = grid;
    this.driver = driver;
    List<Grid.Point> order = grid.points();
    Map<List<Object>, List<Sample>> groups =
        samples.stream()
            .sorted(
                Comparator.comparing((Sample each) -> each.driver() != driver)
                    .thenComparingInt(each -> order.indexOf(each.point()))
                    .thenComparingLong(Sample::seed))
            .collect(
                Collectors.groupingBy(
                    each -> List.of(each.point(), each.driver()),
                    LinkedHashMap::new,
                    Collectors.toList()));
    this.points = groups.values().stream().map(PointResult::new).toList();
  }

  /** The measured points in the order of the grid, and then the predictions. */
  List<PointResult> points() {
    return points;
  }

  List<PointResult> measured() {
    return points.stream().filter(each -> each.driver() == driver).toList();
  }

  List<Sample> samples() {
    return points.stream().flatMap(each -> each.samples().stream()).toList();
  }

  boolean hasPredictions() {
    return driver != Driver.SIMULATOR;
  }

  Optional<PointResult> prediction(PointResult measured) {
    return points.stream()
        .filter(each -> each.driver() != measured.driver() && each.point().equals(measured.point()))
        .findFirst();
  }

  /** The costs of the predictions, as a line for a fabric file; empty without a fit. */
  String costLine() {
    return fit.line(fabric == null ? Costs.NONE : fabric.costs());
  }

  boolean isFitted(PointResult point) {
    return fit.points().contains(point.point());
  }

  /** By how many per cent the predicted p50 is above the measured one. */
  OptionalDouble predictionError(PointResult measured) {
    return prediction(measured).flatMap(each -> each.range(Metric.P50)).stream()
        .flatMap(
            p -> measured.range(Metric.P50).map(m -> 100 * (p.value() / m.value() - 1)).stream())
        .mapToDouble(Double::doubleValue)
        .findFirst();
  }

  /** The worst of all runs, predictions included. A missing run is unknown. */
  public Sample.Verdict verdict() {
    Sample.Verdict least = missing == 0 ? Sample.Verdict.FINE : Sample.Verdict.UNKNOWN;
    return samples().stream()
        .map(Sample::verdict)
        .reduce(least, BinaryOperator.maxBy(Comparator.naturalOrder()));
  }

  String verdictText() {
    long failed = samples().stream().filter(each -> each.verdict() != Sample.Verdict.FINE).count();
    if (failed == 0) {
      return missing == 0
          ? "every run passed its checks"
          : "unfinished: " + progress() + ", and none failed";
    }
    return "%s: %s of %s runs did not pass%s"
        .formatted(
            verdict().word(), failed, samples().size(), missing == 0 ? "" : "; " + progress());
  }

  public String progress() {
    return "%s of %s runs have ended".formatted(samples().size(), samples().size() + missing);
  }

  /** The worst run of each point that is not fine. */
  List<Sample> failures() {
    return points.stream()
        .map(PointResult::worst)
        .filter(each -> each.verdict() != Sample.Verdict.FINE)
        .toList();
  }
}
