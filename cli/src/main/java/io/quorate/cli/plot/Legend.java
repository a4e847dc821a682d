package io.quorate.cli.plot;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/** Names the curves, and explains each sign that the plot uses. */
final class Legend {
  private static final int KEY_WIDTH = 26;
  private static final int TEXT_OFFSET = KEY_WIDTH + 6;
  private static final int COLUMN_GAP = 12;
  private static final int WIDTH = Plot.WIDTH - 2 * Plot.MARGIN;

  /** A text, and how to draw its key around a place. */
  private record Entry(String text, BiConsumer<Sheet, Place> key) {}

  /** An entry, wrapped, with its upper left corner in pixels. */
  private record Cell(Entry entry, List<String> lines, int left, int top) {}

  private final Plot plot;
  private final List<Point> points;
  private final List<Cell> cells = new ArrayList<>();
  private int height;

  /** The points are those that the panel draws. */
  Legend(Plot plot, List<Point> points) {
    this.plot = plot;
    this.points = points;
    List<Entry> all = Stream.concat(curves().stream(), signs().stream()).toList();
    if (fitOneRow(all)) {
      arrange(all);
    } else {
      arrange(curves());
      arrange(signs());
    }
  }

  Block draw() {
    if (cells.isEmpty()) {
      return new Block("", 0);
    }
    Sheet sheet = new Sheet();
    StringBuilder texts = new StringBuilder();
    for (Cell cell : cells) {
      double x = (cell.left() + KEY_WIDTH / 2.0) / Plot.WIDTH;
      double y = 1 - (cell.top() + Font.LABEL.lineHeight() / 2.0) / sheetHeight();
      cell.entry().key().accept(sheet, new Place(x, y));
      texts.append(Font.LABEL.write(cell.lines(), cell.left() + TEXT_OFFSET, cell.top()));
    }
    return new Block(sheet.bare(sheetHeight()) + texts, height + 4);
  }

  private int sheetHeight() {
    return Math.max(height, Sheet.HEIGHT_MIN);
  }

  private List<Entry> curves() {
    List<Entry> entries = new ArrayList<>();
    for (String name : plot.names()) {
      List<Curve> curves = plot.curves().stream().filter(each -> each.name().equals(name)).toList();
      Curve curve =
          curves.stream()
              .filter(each -> each.stroke() == Stroke.MEASURED)
              .findFirst()
              .orElse(curves.getFirst());
      if (!name.isBlank() || plot.names().size() > 1) {
        entries.add(new Entry(name, (sheet, at) -> drawCurve(sheet, at, Pen.of(plot, curve))));
      }
    }
    return entries;
  }

  private List<Entry> signs() {
    List<Entry> entries = new ArrayList<>();
    Pen solid = Pen.neutral(Stroke.MEASURED);
    if (has(Stroke.PREDICTED)) {
      if (has(Stroke.MEASURED)) {
        entries.add(new Entry("measured", (sheet, at) -> solid.line(sheet, across(at), 0)));
      }
      Pen dashed = Pen.neutral(Stroke.PREDICTED);
      entries.add(new Entry("predicted", (sheet, at) -> dashed.line(sheet, across(at), 0)));
    }
    if (has(Mark.OVERLOADED)) {
      double size = solid.markerSize(0);
      entries.add(
          new Entry("overloaded", (sheet, at) -> solid.marker(sheet, at, Mark.OVERLOADED, size)));
    }
    if (has(Mark.FAILED)) {
      entries.add(new Entry("failed", Pen::cross));
    }
    if (points.stream().anyMatch(each -> each.x().hasSpread() || each.y().hasSpread())) {
      entries.add(new Entry("min to max", this::drawRange));
    }
    return entries;
  }

  private boolean has(Stroke stroke) {
    return plot.curves().stream().anyMatch(each -> each.stroke() == stroke);
  }

  private boolean has(Mark mark) {
    return points.stream().anyMatch(each -> each.mark() == mark);
  }

  private static void drawCurve(Sheet sheet, Place at, Pen pen) {
    pen.line(sheet, across(at), 0);
    if (!pen.isSeries()) {
      pen.marker(sheet, at, Mark.FINE, pen.markerSize(0));
    }
  }

  private void drawRange(Sheet sheet, Place at) {
    double up = 6.0 / sheetHeight();
    if (plot.curves().stream().anyMatch(Curve::isSeries)) {
      List<Place> outline = new ArrayList<>(across(at.plus(0, up)));
      outline.addAll(across(at.plus(0, -up)).reversed());
      sheet.area(outline, Pen.GREY);
    }
    if (!plot.curves().stream().allMatch(Curve::isSeries)) {
      Place cap = new Place(3.0 / Plot.WIDTH, 0);
      Pen.neutral(Stroke.MEASURED).bar(sheet, at.plus(0, -up), at.plus(0, up), cap);
    }
  }

  private static List<Place> across(Place middle) {
    double half = KEY_WIDTH / 2.0 / Plot.WIDTH;
    return List.of(middle.plus(-half, 0), middle.plus(half, 0));
  }

  /** Adds rows. Entries that need several rows stand in columns. */
  private void arrange(List<Entry> entries) {
    int column = fitOneRow(entries) ? 0 : entries.stream().mapToInt(Legend::width).max().orElse(0);
    int left = 0;
    int top = height;
    for (Entry entry : entries) {
      int width = Math.max(column, width(entry));
      if (left > 0 && left + width > WIDTH + COLUMN_GAP) {
        left = 0;
        top = height;
      }
      List<String> lines = Font.LABEL.wrap(entry.text(), WIDTH - TEXT_OFFSET);
      cells.add(new Cell(entry, lines, Plot.MARGIN + left, top));
      height = Math.max(height, top + Math.max(1, lines.size()) * Font.LABEL.lineHeight() + 3);
      left += width;
    }
  }

  private static boolean fitOneRow(List<Entry> entries) {
    return entries.stream().mapToInt(Legend::width).sum() <= WIDTH + COLUMN_GAP;
  }

  private static int width(Entry entry) {
    return TEXT_OFFSET + (int) Math.ceil(Font.LABEL.width(entry.text())) + COLUMN_GAP;
  }
}
