package io.quorate.cli.plot;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** A plot's curves as the layers and scales of Lets-Plot. */
final class Layers {
  private static final int NAME_CHARS = 52;
  private static final int LINE_CHARS_MAX = 30;

  /**
   * Okabe and Ito's palette for colour-blind readers, and grey. Neighbours also differ in
   * lightness.
   */
  private static final List<String> COLOURS =
      List.of(
          "#0072b2", "#e69f00", "#009e73", "#000000", "#cc79a7", "#56b4e9", "#d55e00", "#999999");

  /** Lets-Plot's codes of markers, by which twelve curves differ without colour. */
  private static final List<Integer> SHAPES = List.of(16, 15, 17, 18, 25, 1, 0, 2, 5, 6, 8, 3);

  /** Blanks that an invisible last character keeps from being trimmed. */
  private static final String GAP = "\u00a0\u00a0\u2060";

  private static final int COVERS_MAX = 3;
  private static final String UNLISTED = "show_legend";

  /** Points that one line joins, and how many later curves cover all of them. */
  private record Run(int number, int length, long covers) {}

  /** A point that is drawn. */
  private record Row(Curve curve, Run run, Point point, long covers) {}

  final Extent x;
  final Extent y;
  private final Plot plot;
  private final List<Row> rows = new ArrayList<>();

  Layers(Plot plot) {
    this.plot = plot;
    this.x = new Extent(plot.x(), plot.shown().map(Point::x).toList(), false);
    this.y = new Extent(plot.y(), plot.shown().map(Point::y).toList(), true);
    for (int index = 0; index < plot.curves().size(); index++) {
      List<Point> run = new ArrayList<>();
      for (Point point : plot.curves().get(index).points()) {
        if (plot.shows(point)) {
          run.add(point);
        } else {
          addRun(index, run);
        }
      }
      addRun(index, run);
    }
  }

  /** Moves these points of a curve into the rows. */
  private void addRun(int index, List<Point> run) {
    long covers = run.stream().mapToLong(each -> covers(index, each)).min().orElse(0);
    Run whole = new Run(rows.size(), run.size(), covers);
    for (Point point : run) {
      rows.add(new Row(plot.curves().get(index), whole, point, covers(index, point)));
    }
    run.clear();
  }

  /** How many later curves cover this point. Its marker grows by each, and so stays visible. */
  private long covers(int index, Point point) {
    Predicate<Point> coincides =
        other ->
            x.coincide(point.x().value(), other.x().value())
                && y.coincide(point.y().value(), other.y().value());
    return plot.curves().stream()
        .skip(index + 1)
        .filter(each -> each.stroke() == plot.curves().get(index).stroke())
        .filter(each -> each.points().stream().anyMatch(coincides))
        .limit(COVERS_MAX)
        .count();
  }

  List<Map<String, Object>> layers() {
    Predicate<Row> isSeries = row -> row.curve.isSeries() && row.run.length > 1;
    Predicate<Row> hasBars = isSeries.negate();
    Map<String, Object> band = Map.of("geom", "ribbon", "alpha", 0.2, "size", 0.0, UNLISTED, false);
    Map<String, Object> bar = Map.of("geom", "linerange", "size", 0.45, UNLISTED, false);
    Map<String, Object> marker = Map.of("geom", "point", "stroke", 0.6);
    Map<String, Object> ring =
        Map.of("geom", "point", "shape", 1.0, "size", 7.0, "stroke", 0.5, "color", "#000000");
    Map<String, Object> cross =
        Map.of("geom", "point", "shape", 4.0, "size", 6.0, "stroke", 0.8, "color", "#000000");
    return Stream.of(
            origin(),
            layer(band, isSeries, "x ymin ymax group fill"),
            layer(Map.of("geom", "path"), _ -> true, "x y group color linetype width"),
            layer(bar, hasBars.and(row -> row.point.y().hasSpread()), "x ymin ymax color"),
            layer(bar, hasBars.and(row -> row.point.x().hasSpread()), "y xmin xmax color"),
            layer(marker, hasBars.or(is(Mark.FINE).negate()), "x y color fill shape size"),
            layer(ring, is(Mark.OVERLOADED), "x y"),
            layer(cross, is(Mark.FAILED), "x y"))
        .filter(each -> !each.isEmpty())
        .toList();
  }

  private static Predicate<Row> is(Mark mark) {
    return row -> row.point.mark() == mark;
  }

  /** An invisible line, by which the axes include their anchors, also without a curve. */
  private Map<String, Object> origin() {
    return new HashMap<>(
        Map.of(
            "geom",
            "path",
            "linetype",
            "blank",
            "tooltips",
            "none",
            "data",
            Map.of("x", List.of(x.anchor()), "y", List.of(y.anchor())),
            "mapping",
            Map.of("x", "x", "y", "y")));
  }

  /** Empty if it has no row. */
  private Map<String, Object> layer(
      Map<String, Object> style, Predicate<Row> which, String aesthetics) {
    List<Row> own = rows.stream().filter(which).toList();
    Map<String, Object> data = new LinkedHashMap<>();
    Map<String, Object> mapping = new LinkedHashMap<>();
    for (String aesthetic : aesthetics.split(" ", -1)) {
      data.put(aesthetic, own.stream().map(column(aesthetic)).toList());
      mapping.put(aesthetic.equals("width") ? "size" : aesthetic, aesthetic);
    }
    Map<String, Object> layer = new HashMap<>(style);
    layer.putAll(Map.of("data", data, "mapping", mapping, "sampling", "none", "tooltips", "none"));
    return own.isEmpty() ? Map.of() : layer;
  }

  private Function<Row, Object> column(String aesthetic) {
    return row ->
        switch (aesthetic) {
          case "x" -> x.place(row.point.x().value());
          case "xmin" -> x.place(row.point.x().lower());
          case "xmax" -> x.place(row.point.x().upper());
          case "y" -> y.place(row.point.y().value());
          case "ymin" -> y.place(row.point.y().lower());
          case "ymax" -> y.place(row.point.y().upper());
          case "group" -> (double) row.run.number;
          case "width" -> width(row.curve) + 0.9 * row.run.covers;
          case "size" -> (row.curve.stroke() == Stroke.PREDICTED ? 2.3 : 3.4) + 2.2 * row.covers;
          case "linetype" -> row.curve.stroke() == Stroke.PREDICTED ? "dashed" : "solid";
          default -> row.curve.name();
        };
  }

  /** Series have no markers, so in grey print their widths tell them apart. */
  private double width(Curve curve) {
    return curve.isSeries() ? 1.2 - 0.35 * (plot.names().indexOf(curve.name()) % 3) : 0.7;
  }

  List<Map<String, Object>> scales() {
    return List.of(
        x.scale("x", 44),
        y.scale("y", 28),
        byName("color", COLOURS),
        byName("fill", COLOURS),
        byName("shape", SHAPES.stream().map(Double::valueOf).toList()),
        asGiven("size"),
        asGiven("linetype"));
  }

  /** The names in the legend. Lets-Plot leaves too little room after each for a wide typeface. */
  List<String> labels() {
    return plot.names().stream()
        .map(each -> each.isBlank() ? "" : label(Texts.wrapped(each, NAME_CHARS)))
        .toList();
  }

  /** Lets-Plot breaks a single line that is too long anywhere, but leaves several lines alone. */
  private static String label(String name) {
    boolean isTooLong = !name.contains("\n") && name.length() + GAP.length() > LINE_CHARS_MAX;
    return name + (isTooLong ? "\n" : "") + GAP;
  }

  private static Map<String, Object> asGiven(String aesthetic) {
    return new HashMap<>(
        Map.of("aesthetic", aesthetic, "scale_mapper_kind", "identity", "guide", "none"));
  }

  private Map<String, Object> byName(String aesthetic, List<?> values) {
    Map<String, Object> scale =
        new HashMap<>(Map.of("aesthetic", aesthetic, "name", "", "values", values));
    scale.putAll(Map.of("limits", plot.names(), "breaks", plot.names(), "labels", labels()));
    return scale;
  }
}
