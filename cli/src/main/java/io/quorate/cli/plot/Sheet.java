package io.quorate.cli.plot;

import io.quorate.base.text.Printable;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import kotlin.Unit;
import org.jetbrains.letsPlot.commons.geometry.DoubleVector;
import org.jetbrains.letsPlot.core.util.MonolithicCommon;
import org.jetbrains.letsPlot.datamodel.svg.util.SvgToString;

/** Has Lets-Plot lay out and draw a plot. The sheet grows with the lines of text. */
final class Sheet {
  private static final int WIDTH = 520;
  private static final int BARE_HEIGHT = 350;
  private static final int LINE_HEIGHT = 18;
  private static final int TITLE_CHARS = 44;
  private static final int NOTE_CHARS = 62;
  private static final int LEGEND_CHARS = 62;

  /** The room of a key in the legend. */
  private static final int KEY_CHARS = 6;

  /** Lets-Plot draws ids at random. Users' text cannot match, because it has no {@code <}. */
  private static final Pattern ID = Pattern.compile("<\\w+ id=\"(\\w+)\"");

  private Sheet() {}

  static String draw(Plot plot) {
    Layers layers = new Layers(plot);
    List<String> title = Texts.lines(plot.title(), TITLE_CHARS);
    List<String> notes =
        Stream.of(List.of(plot.caption()), Notes.of(plot), layers.x.notes(), layers.y.notes())
            .flatMap(List::stream)
            .flatMap(each -> Texts.lines(each, NOTE_CHARS).stream())
            .toList();
    List<String> names = layers.labels().stream().flatMap(String::lines).toList();
    int longest = names.stream().mapToInt(String::length).max().orElse(0);
    int columns = Math.clamp(LEGEND_CHARS / (longest + KEY_CHARS), 1, 4);
    Map<String, Object> legend = Map.of("name", "legend", "ncol", (double) columns);

    Map<String, Object> spec = new HashMap<>(Map.of("kind", "plot", "theme", theme(longest > 0)));
    spec.put("layers", layers.layers());
    spec.put("scales", layers.scales());
    spec.put("guides", Map.of("color", legend, "fill", legend, "shape", legend));
    spec.put("ggtitle", Map.of("text", String.join("\n", title)));
    spec.put("caption", Map.of("text", String.join("\n", notes)));
    int lines = title.size() + notes.size() + Math.ceilDiv(names.size(), columns);
    return svg(plot, spec, BARE_HEIGHT + lines * LINE_HEIGHT);
  }

  private static Map<String, Object> theme(boolean hasLegend) {
    Map<String, Object> theme = new HashMap<>(Map.of("name", "bw", "panel_grid_minor", "blank"));
    theme.put("legend_position", hasLegend ? "bottom" : "none");
    theme.put("plot_caption", Map.of("hjust", 0.0, "size", 12.0));
    theme.put("plot_margin", Map.of("r", 24.0, "l", 4.0));
    return theme;
  }

  /** The outer element lets a page scale the plot, and names it for a screen reader. */
  private static String svg(Plot plot, Map<String, Object> spec, int height) {
    SvgToString writer = new SvgToString((_, _, _) -> "", false); // There are no raster images.
    String drawn =
        MonolithicCommon.INSTANCE
            .buildSvgImagesFromRawSpecs(
                spec, new DoubleVector(WIDTH, height), writer, Sheet::refuse)
            .getFirst();
    String title = Printable.inHtml(Texts.printable(plot.description()));
    return """
    <svg xmlns="http://www.w3.org/2000/svg" width="%1$s" height="%2$s" viewBox="0 0 %1$s %2$s" role="img">
    <title>%3$s</title>
    %4$s
    </svg>
    """
        .formatted(WIDTH, height, title, withIdsOf(plot, drawn));
  }

  /** Equal plots get equal ids, and the plots of one page get different ones. */
  private static String withIdsOf(Plot plot, String svg) {
    String prefix = "p" + HexFormat.of().toHexDigits(plot.toString().hashCode()) + "-";
    List<String> ids = ID.matcher(svg).results().map(each -> each.group(1)).toList();
    for (int index = 0; index < ids.size(); index++) {
      svg = svg.replace(ids.get(index), prefix + index);
    }
    return svg;
  }

  /** Lets-Plot reports in this way that it has left something out. */
  private static Unit refuse(List<String> messages) {
    throw new IllegalStateException("the plot is incomplete: " + messages);
  }
}
