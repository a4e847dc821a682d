package io.quorate.cli.plot;

import java.util.List;

/** How one curve looks, in the panel and in the legend. Sizes are in pixels. */
record Pen(String colour, int index, Stroke stroke, boolean isSeries) {
  static final String GREY = "#555555";
  private static final String WHITE = "#ffffff";
  private static final String CLEAR = "rgba(0,0,0,0)";

  /** Okabe and Ito's palette for colour-blind readers. Neighbours also differ in lightness. */
  private static final List<String> COLOURS =
      List.of("#0072b2", "#e69f00", "#009e73", "#000000", "#cc79a7", "#56b4e9", "#d55e00");

  private static final List<Sheet.Shape> SHAPES =
      List.of(
          Sheet.Shape.CIRCLE,
          Sheet.Shape.SQUARE,
          Sheet.Shape.TRIANGLE,
          Sheet.Shape.DIAMOND,
          Sheet.Shape.WEDGE);

  /** Series have no markers, so in grey print their widths tell them apart. */
  private static final List<Double> SERIES_WIDTHS = List.of(2.6, 1.8, 1.0);

  static Pen of(Plot plot, Curve curve) {
    int index = plot.names().indexOf(curve.name());
    return new Pen(COLOURS.get(index % COLOURS.size()), index, curve.stroke(), curve.isSeries());
  }

  /** For the legend's keys that apply to all curves. */
  static Pen neutral(Stroke stroke) {
    return new Pen(GREY, 0, stroke, false);
  }

  /** The line is wider for each curve that covers it. */
  void line(Sheet sheet, List<Place> places, int covers) {
    double width = isSeries ? SERIES_WIDTHS.get(index % SERIES_WIDTHS.size()) : 1.5;
    sheet.line(places, colour, width + 2 * covers, stroke == Stroke.PREDICTED);
  }

  /** The marker is larger for each marker that covers it. */
  double markerSize(int covers) {
    return (stroke == Stroke.PREDICTED ? 5.2 : 7.5) + 5 * covers;
  }

  void marker(Sheet sheet, Place place, Mark mark, double size) {
    int round = index / SHAPES.size();
    if (round > 0) { // When the shapes are used up, they return inside a frame.
      sheet.marker(place, SHAPES.get((round - 1) % SHAPES.size()), size + 7, colour, CLEAR, 0.8);
    }
    String fill = mark == Mark.OVERLOADED ? WHITE : colour;
    sheet.marker(place, SHAPES.get(index % SHAPES.size()), size, colour, fill, 1.3);
  }

  /** The white edge keeps the cross visible on a dark marker. */
  static void cross(Sheet sheet, Place place) {
    sheet.marker(place, Sheet.Shape.CROSS, 14, WHITE, WHITE, 3.2);
    sheet.marker(place, Sheet.Shape.CROSS, 15, "#000000", WHITE, 1.6);
  }

  /** An error bar. Its caps reach as far to each side as {@code cap} is from the origin. */
  void bar(Sheet sheet, Place low, Place high, Place cap) {
    boolean isDashed = stroke == Stroke.PREDICTED;
    sheet.line(List.of(low, high), colour, 0.9, isDashed);
    for (Place end : List.of(low, high)) {
      List<Place> across = List.of(end.plus(-cap.x(), -cap.y()), end.plus(cap.x(), cap.y()));
      sheet.line(across, colour, 0.9, false);
    }
  }
}
