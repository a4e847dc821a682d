package io.quorate.cli.plot;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/** The axes of a plot, and the curves between them. */
final class Panel {
  /** The room between the axes, roughly: the labels decide the exact size. */
  static final int INNER_WIDTH = 420;

  private static final int INNER_HEIGHT = 260;
  private static final double PIXEL_X = 1.0 / INNER_WIDTH;
  private static final double PIXEL_Y = 1.0 / INNER_HEIGHT;
  private static final int COVERS_MAX = 3;

  private record Marker(Pen pen, Place place, Mark mark, double size) {}

  private final Plot plot;
  private final List<Point> points;
  private final Ruler x;
  private final Ruler y;
  private final CategoryLabels categories;

  Panel(Plot plot) {
    this.plot = plot;
    points = plot.curves().stream().flatMap(each -> shown(each).stream()).toList();
    x = Ruler.of(plot.x(), points.stream().map(Point::x).toList(), false);
    y = Ruler.of(plot.y(), points.stream().map(Point::y).toList(), true);
    categories = CategoryLabels.of(plot.x().categories());
  }

  /** The points that are drawn. */
  List<Point> points() {
    return points;
  }

  /** Sentences about what the picture cannot show. */
  List<String> notes() {
    List<String> notes = new ArrayList<>(categories.notes());
    if (plot.curves().isEmpty()) {
      notes.add("There are no points.");
    }
    for (Curve curve : plot.curves()) {
      String name = curve.name() + (curve.stroke() == Stroke.PREDICTED ? " (predicted)" : "");
      List<Point> hidden = curve.points().stream().filter(each -> !shows(each)).toList();
      if (curve.points().isEmpty()) {
        notes.add("There are no points of " + name + ".");
      } else if (!hidden.isEmpty()) {
        notes.add(
            "Not drawn, for lack of a value on the axes: %s of %s %s of %s%s%s."
                .formatted(
                    hidden.size(),
                    curve.points().size(),
                    curve.points().size() == 1 ? "point" : "points",
                    name,
                    counted(hidden, Mark.OVERLOADED, "overloaded"),
                    counted(hidden, Mark.FAILED, "failed")));
      }
    }
    return notes;
  }

  private static String counted(List<Point> points, Mark mark, String word) {
    long count = points.stream().filter(each -> each.mark() == mark).count();
    return count == 0 ? "" : "; " + count + " " + word;
  }

  Block draw() {
    Sheet sheet = new Sheet();
    drawMinorTicks(sheet);
    plot.curves().stream().filter(Curve::isSeries).forEach(each -> drawBand(sheet, each));
    plot.curves().forEach(each -> drawLine(sheet, each));
    plot.curves().forEach(each -> drawBars(sheet, each));
    List<Marker> markers = markers();
    markers.forEach(each -> each.pen().marker(sheet, each.place(), each.mark(), each.size()));
    markers.stream()
        .filter(each -> each.mark() == Mark.FAILED)
        .forEach(each -> Pen.cross(sheet, each.place()));

    List<String> xTitle = Font.AXIS.wrap(plot.x().title(), INNER_WIDTH - 40);
    List<String> yTitle = Font.AXIS.wrap(plot.y().title(), INNER_HEIGHT);
    List<Ruler.Tick> xTicks = categories.relabel(x.ticks(), sheet);
    int height = INNER_HEIGHT + 47 + xTitle.size() * Font.AXIS.size() + categories.height();
    return sheet.withAxes(
        new Sheet.Edge(xTitle, xTicks, categories.titleMargin()),
        new Sheet.Edge(yTitle, y.ticks(), 0),
        height);
  }

  private void drawMinorTicks(Sheet sheet) {
    for (double at : x.minorTicks()) {
      sheet.line(List.of(new Place(at, 0), new Place(at, 3 * PIXEL_Y)), Pen.GREY, 0.7, false);
    }
    for (double at : y.minorTicks()) {
      sheet.line(List.of(new Place(0, at), new Place(3 * PIXEL_X, at)), Pen.GREY, 0.7, false);
    }
    x.gaps().forEach(at -> drawGap(sheet, new Place(at, 0), 4 * PIXEL_X, 0));
    y.gaps().forEach(at -> drawGap(sheet, new Place(0, at), 0, 4 * PIXEL_Y));
  }

  /** Two slashes across an axis, the usual sign that it is interrupted. */
  private static void drawGap(Sheet sheet, Place middle, double right, double up) {
    double slantX = (right == 0 ? 5 : 2) * PIXEL_X;
    double slantY = (up == 0 ? 5 : 2) * PIXEL_Y;
    for (double side : new double[] {-0.5, 0.5}) {
      Place at = middle.plus(side * right, side * up);
      sheet.line(List.of(at.plus(-slantX, -slantY), at.plus(slantX, slantY)), "#000000", 1, false);
    }
  }

  private void drawBand(Sheet sheet, Curve curve) {
    for (List<Point> run : runs(curve)) {
      if (run.stream().anyMatch(each -> each.y().hasSpread())) {
        List<Place> outline = new ArrayList<>();
        run.forEach(each -> outline.add(end(each, each.y().high())));
        run.reversed().forEach(each -> outline.add(end(each, each.y().low())));
        sheet.area(outline, Pen.of(plot, curve).colour());
      }
    }
  }

  private Place end(Point point, double bound) {
    return new Place(place(point).x(), y.place(point.y().hasSpread() ? bound : point.y().value()));
  }

  private void drawLine(Sheet sheet, Curve curve) {
    List<Point> own = shown(curve);
    long covers = later(curve).stream().filter(each -> coincide(own, shown(each))).count();
    for (List<Point> run : runs(curve)) {
      List<Place> places = run.stream().map(this::place).toList();
      Pen.of(plot, curve).line(sheet, places, (int) Math.min(covers, COVERS_MAX));
    }
  }

  private void drawBars(Sheet sheet, Curve curve) {
    Pen pen = Pen.of(plot, curve);
    for (List<Point> run : runs(curve)) {
      for (Point point : run) {
        if (point.x().hasSpread()) {
          double at = place(point).y();
          Place low = new Place(x.place(point.x().low()), at);
          pen.bar(sheet, low, new Place(x.place(point.x().high()), at), new Place(0, 3 * PIXEL_Y));
        }
        if (point.y().hasSpread() && (!curve.isSeries() || run.size() == 1)) {
          Place low = end(point, point.y().low());
          pen.bar(sheet, low, end(point, point.y().high()), new Place(3 * PIXEL_X, 0));
        }
      }
    }
  }

  /** Largest first, so that each stays visible. A series has markers only on unusual points. */
  private List<Marker> markers() {
    List<Marker> markers = new ArrayList<>();
    for (Curve curve : plot.curves()) {
      Pen pen = Pen.of(plot, curve);
      List<Curve> above = later(curve).stream().filter(each -> !each.isSeries()).toList();
      for (List<Point> run : runs(curve)) {
        for (Point point : run) {
          if (!curve.isSeries() || run.size() == 1 || point.mark() != Mark.FINE) {
            double size = pen.markerSize(covers(point, above));
            markers.add(new Marker(pen, place(point), point.mark(), size));
          }
        }
      }
    }
    markers.sort(Comparator.comparingDouble(Marker::size).reversed());
    return markers;
  }

  private int covers(Point point, List<Curve> curves) {
    return (int)
        curves.stream()
            .filter(curve -> shown(curve).stream().anyMatch(each -> coincide(point, each)))
            .limit(COVERS_MAX)
            .count();
  }

  /** The curves of the same stroke that are drawn over this one. */
  private List<Curve> later(Curve curve) {
    return plot.curves().subList(plot.curves().indexOf(curve) + 1, plot.curves().size()).stream()
        .filter(each -> each.stroke() == curve.stroke())
        .toList();
  }

  private boolean coincide(List<Point> one, List<Point> other) {
    return one.size() == other.size()
        && IntStream.range(0, one.size()).allMatch(at -> coincide(one.get(at), other.get(at)));
  }

  private boolean coincide(Point one, Point other) {
    return Math.abs(place(one).x() - place(other).x()) < 2 * PIXEL_X
        && Math.abs(place(one).y() - place(other).y()) < 2 * PIXEL_Y;
  }

  /** The stretches of a curve. A point that is not drawn interrupts the line. */
  private List<List<Point>> runs(Curve curve) {
    List<List<Point>> runs = new ArrayList<>();
    runs.add(new ArrayList<>());
    for (Point point : curve.points()) {
      if (shows(point)) {
        runs.getLast().add(point);
      } else {
        runs.add(new ArrayList<>());
      }
    }
    runs.removeIf(List::isEmpty);
    return runs;
  }

  private List<Point> shown(Curve curve) {
    return curve.points().stream().filter(this::shows).toList();
  }

  private boolean shows(Point point) {
    return Ruler.shows(plot.x(), point.x().value()) && Ruler.shows(plot.y(), point.y().value());
  }

  private Place place(Point point) {
    return new Place(x.place(point.x().value()), y.place(point.y().value()));
  }
}
