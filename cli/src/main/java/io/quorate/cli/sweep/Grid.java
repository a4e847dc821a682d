package io.quorate.cli.sweep;

import io.quorate.base.file.BadFile;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SequencedMap;
import java.util.stream.Collectors;

/**
 * The points of a sweep: every combination of its variables' values.
 *
 * @param variables the last one is on the x axis, and each combination of the others is a curve
 */
public record Grid(List<Variable> variables) {

  public static final int POINTS_MAX = 500;

  /** The most runs of all points and seeds together. */
  public static final int RUNS_MAX = 2_000;

  /**
   * One combination.
   *
   * @param values by the names of the variables, in their order
   */
  public record Point(SequencedMap<String, String> values) {
    @Override
    public String toString() {
      return values.entrySet().stream().map(Map.Entry::toString).collect(Collectors.joining(" "));
    }
  }

  public Grid {
    variables = List.copyOf(variables);
  }

  /**
   * Puts the first variable other than the baseline on the x axis. The first curves are one of each
   * baseline, so these have the same colours in every sweep.
   *
   * @throws BadFile if there are too many points or runs
   */
  public static Grid of(List<Variable> given, long seeds) {
    double points =
        given.stream().mapToDouble(each -> each.values().size()).reduce(1, (a, b) -> a * b);
    if (points > POINTS_MAX) {
      throw BadFile.whole(
          "--vary",
          String.format(Locale.ROOT, "%.0f points are too many", points),
          "a sweep has at most " + POINTS_MAX);
    }
    if (points * seeds > RUNS_MAX) {
      throw BadFile.whole(
          "sweep",
          String.format(
              Locale.ROOT, "%.0f points with %s seeds each are too many runs", points, seeds),
          "a sweep has at most " + RUNS_MAX);
    }
    List<Variable> others = given.stream().filter(each -> !each.isBaseline()).toList();
    List<Variable> ordered = new ArrayList<>(others.stream().skip(1).toList());
    ordered.addAll(given.stream().filter(Variable::isBaseline).toList());
    ordered.addAll(others.stream().limit(1).toList());
    return new Grid(ordered);
  }

  /** Curve by curve. */
  public List<Point> points() {
    List<Point> points = List.of(new Point(new LinkedHashMap<>()));
    for (Variable variable : variables) {
      List<Point> longer = new ArrayList<>();
      for (Point point : points) {
        for (String value : variable.values()) {
          SequencedMap<String, String> values = new LinkedHashMap<>(point.values());
          values.put(variable.name(), value);
          longer.add(new Point(values));
        }
      }
      points = longer;
    }
    return points;
  }

  Variable x() {
    return variables.getLast();
  }

  /** The position of a point's value among those of a variable. */
  static int index(Variable variable, Point point) {
    return variable.values().indexOf(point.values().get(variable.name()));
  }

  /** The name of a point's curve. */
  String curve(Point point) {
    return label(variables.subList(0, variables.size() - 1), point);
  }

  /** The name of a point that is a curve of its own. */
  String label(Point point) {
    return label(variables, point);
  }

  private static String label(List<Variable> variables, Point point) {
    return variables.stream()
        .filter(each -> each.isBaseline() || each.values().size() > 1)
        .sorted(Comparator.comparing(each -> !each.isBaseline()))
        .map(each -> each.label(each.values().get(index(each, point))))
        .collect(Collectors.joining(", "));
  }
}
