package io.quorate.cli.plot;

import java.util.List;
import java.util.stream.Stream;

/**
 * A figure for one column of a paper: title, curves, legend and caption.
 *
 * <p>All texts are shown literally, and wrapped. A note under the caption counts the points that
 * have no place on the axes, such as those without a value. Categories get bars in place of lines.
 *
 * @param title may be empty, as may the caption
 * @param y has no categories; if it is linear, it includes 0
 */
public record Plot(
    String title, String caption, Axis x, Axis y, List<Curve> curves, List<Period> periods) {

  public Plot {
    if (!y.categories().isEmpty()) {
      throw new IllegalArgumentException("only the x axis can have categories");
    }
    curves = List.copyOf(curves);
    periods = List.copyOf(periods);
  }

  /** A plot without shaded periods. */
  public Plot(String title, String caption, Axis x, Axis y, List<Curve> curves) {
    this(title, caption, x, y, curves, List.of());
  }

  /** The same plot for a paper, which has its own caption. */
  public Plot bare() {
    return new Plot("", "", x, y, curves, periods);
  }

  /** Returns one {@code svg} element, for a file or an HTML page. Equal plots give equal text. */
  public String svg() {
    return Sheet.draw(this);
  }

  boolean hasBars() {
    return !x.categories().isEmpty();
  }

  String description() {
    return title.isBlank() ? y.title() + " against " + x.title() : title;
  }

  /** The points that have a place on the axes. */
  Stream<Point> shown() {
    return curves.stream().flatMap(each -> each.points().stream()).filter(this::shows);
  }

  boolean shows(Point point) {
    return Extent.shows(x, point.x().value()) && Extent.shows(y, point.y().value());
  }

  /** The curves' names, each once. A name's index decides its colour and marker. */
  List<String> names() {
    return curves.stream().map(Curve::name).distinct().toList();
  }
}
