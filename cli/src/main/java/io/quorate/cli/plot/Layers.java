package io.quorate.cli.plot;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.LongStream;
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

  private static final double BARS_WIDTH = 0.8;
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
    Stream<Range> periods =
        plot.periods().stream().map(each -> new Range(each.from(), each.from(), each.to()));
    this.x =
        new Extent(plot.x(), Stream.concat(plot.shown().map(Point::x), periods).toList(), false);
    this.y = new Extent(plot.y(), plot.shown().map(Point::y).toList(), true);
    for (int index = 0; index < plot.curves().size(); index++) {
      List<Point> points = plot.curves().get(index).points();
      List<Integer> run = new ArrayList<>();
      for (int at = 0; at < points.size(); at++) {
        if (plot.shows(points.get(at))) {
          run.add(at);
        } else {
          addRun(index, run);
        }
      }
      addRun(index, run);
    }
  }

  /** Moves the points at these places of a curve into the rows. */
  private void addRun(int index, List<Integer> run) {
    Curve curve = plot.curves().get(index);
    long[] covers = run.stream().mapToLong(at -> covers(index, at)).toArray();
    Run whole = new Run(rows.size(), run.size(), LongStream.of(covers).min().orElse(0));
    for (int i = 0; i < covers.length; i++) {
      rows.add(new Row(curve, whole, curve.points().get(run.get(i)), covers[i]));
    }
    run.clear();
  }

  /**
   * How many later curves cover a point. Its marker grows by each, and so stays visible. Series
   * share their x values, so the point of a series meets only those at its own place.
   */
  private long covers(int index, int at) {
    Curve curve = plot.curves().get(index);
    Point point = curve.points().get(at);
    Predicate<Point> coincides =
        other ->
            x.coincide(point.x().value(), other.x().value())
                && y.coincide(point.y().value(), other.y().value());
    return plot.curves().stream()
        .skip(index + 1)
        .filter(each -> each.stroke() == curve.stroke() && !plot.hasBars())
        .map(Curve::points)
        .filter(others ->
            curve.isSeries()
                ? at < others.size() && coincides.test(others.get(at))
                : others.stream().anyMatch(coincides))
        .limit(COVERS_MAX)
        .count();
  }

  List<Map<String, Object>> layers() {
    Predicate<Row> isSeries = row -> row.curve.isSeries() && row.run.length > 1;
    Predicate<Row> hasMarkers = isSeries.negate();
    Map<String, Object> band = Map.of("geom", "ribbon", "alpha", 0.2, "size", 0.0, UNLISTED, false);
    Map<String, Object> bar = Map.of("geom", "linerange", "size", 0.45, UNLISTED, false);
    Map<String, Object> marker = Map.of("geom", "point", "stroke", 0.6);
    Map<String, Object> ring =
        Map.of("geom", "point", "shape", 1.0, "size", 7.0, "stroke", 0.5, "color", "#000000");
    Map<String, Object> box =
        Map.of("geom", "point", "shape", 0.0, "size", 7.0, "stroke", 0.5, "color", "#000000");
    Map<String, Object> cross =
        Map.of("geom", "point", "shape", 4.0, "size", 6.0, "stroke", 0.8, "color", "#000000");
    return Stream.of(
            origin(),
            periods(
                Map.of("geom", "rect", "fill", "#000000", "alpha", 0.08, "size", 0.0),
                "xmin xmax ymin ymax"),
            periods(Map.of("geom", "vline", "color", "#777777", "size", 0.4), "xintercept"),
            layer(band, isSeries, "x ymin ymax group fill"),
            columns(Stroke.MEASURED, 0.55),
            columns(Stroke.PREDICTED, 0.2),
            layer(Map.of("geom", "path"), _ -> !plot.hasBars(), "x y group color linetype width"),
            layer(bar, hasMarkers.and(row -> row.point.y().hasSpread()), "x ymin ymax color"),
            layer(bar, hasMarkers.and(row -> row.point.x().hasSpread()), "y xmin xmax color"),
            layer(marker, hasMarkers.or(is(Mark.FINE).negate()), "x y color fill shape size"),
            layer(box, is(Mark.FITTED), "x y"),
            layer(ring, is(Mark.OVERLOADED), "x y"),
            layer(cross, is(Mark.FAILED), "x y"))
        .filter(each -> !each.isEmpty())
        .toList();
  }

  /** Empty unless the x axis has categories. */
  private Map<String, Object> columns(Stroke stroke, double alpha) {
    return layer(
        Map.of("geom", "rect", "alpha", alpha, "size", 0.0, UNLISTED, false),
        rows.stream().filter(row -> plot.hasBars() && row.curve.stroke() == stroke).toList(),
        "xmin xmax ymin ymax fill",
        aesthetic ->
            row ->
                switch (aesthetic) {
                  case "xmin" -> across(row, 0);
                  case "xmax" -> across(row, 1);
                  case "ymin" -> y.anchor();
                  case "ymax" -> y.place(row.point.y().value());
                  default -> row.curve.name();
                });
  }

  /** The place of a point or, from 0 to 1, one across its bar. A category's bars stand in a row. */
  private double across(Row row, double part) {
    double place = x.place(row.point.x().value());
    if (!plot.hasBars()) {
      return place;
    }
    List<Row> beside =
        rows.stream().filter(each -> each.point.x().value() == row.point.x().value()).toList();
    return place + BARS_WIDTH * ((beside.indexOf(row) + part) / beside.size() - 0.5);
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

  /** Empty if the plot has none. */
  private Map<String, Object> periods(Map<String, Object> style, String aesthetics) {
    return layer(
        style,
        plot.periods(),
        aesthetics,
        aesthetic ->
            period ->
                switch (aesthetic) {
                  case "ymin" -> y.anchor();
                  case "ymax" -> y.place(Double.POSITIVE_INFINITY);
                  case "xmax" -> period.to();
                  default -> period.from();
                });
  }

  /** Empty if it has no row. */
  private Map<String, Object> layer(
      Map<String, Object> style, Predicate<Row> which, String aesthetics) {
    return layer(style, rows.stream().filter(which).toList(), aesthetics, this::column);
  }

  private static <T> Map<String, Object> layer(
      Map<String, Object> style,
      List<T> own,
      String aesthetics,
      Function<String, Function<T, Object>> column) {
    Map<String, Object> data = new LinkedHashMap<>();
    Map<String, Object> mapping = new LinkedHashMap<>();
    for (String aesthetic : aesthetics.split(" ", -1)) {
      data.put(aesthetic, own.stream().map(column.apply(aesthetic)).toList());
      mapping.put(aesthetic.equals("width") ? "size" : aesthetic, aesthetic);
    }
    Map<String, Object> layer = new HashMap<>(style);
    layer.putAll(Map.of("data", data, "mapping", mapping, "sampling", "none", "tooltips", "none"));
    return own.isEmpty() ? Map.of() : layer;
  }

  private Function<Row, Object> column(String aesthetic) {
    return row ->
        switch (aesthetic) {
          case "x" -> across(row, 0.5);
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
