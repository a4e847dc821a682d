package io.quorate.fabric.pipeline;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.SequencedMap;

/**
 * A pipeline, drawn: apps in layers, those whose packets may end there with a double line below;
 * gotos are arrows, look-ups dashed ones. All is ASCII, and what users wrote stays text.
 */
public final class PipelinePicture {

  private static final int CHAR_WIDTH = 8;
  private static final int MARGIN = 20;
  private static final int BOX_HEIGHT = 44;
  private static final int LAYER_HEIGHT = 96;
  private static final int GAP = 28;
  private static final int PASS_WIDTH = 16;

  /** Look-ups begin and end beside gotos. */
  private static final int LOOKUP_ASIDE = 22;

  private PipelinePicture() {}

  /** For Graphviz and whatever else reads its language. */
  public static String dot(PipelineDesign design) {
    StringBuilder out = new StringBuilder("digraph pipeline {\n  node [shape=box];\n");
    for (App app : design.apps()) {
      out.append(
          "  %s [label=%s%s];\n"
              .formatted(
                  quoted(app.name()),
                  quoted(app.name() + "\n" + app.table()),
                  app.terminates() ? ", peripheries=2" : ""));
    }
    for (App app : design.apps()) {
      for (String to : app.gotos()) {
        out.append("  %s -> %s;\n".formatted(quoted(app.name()), quoted(to)));
      }
      for (String to : app.lookups()) {
        out.append(
            "  %s -> %s [style=dashed, constraint=false];\n"
                .formatted(quoted(app.name()), quoted(to)));
      }
    }
    return out.append("}\n").toString();
  }

  private static String quoted(String text) {
    return "\"" + text.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n") + "\"";
  }

  /** For browsers and documents. */
  public static String svg(PipelineDesign design) {
    PictureLayers layers = new PictureLayers(design);
    int width = layers.layers().stream().mapToInt(PipelinePicture::width).max().orElse(0);
    SequencedMap<PictureLayers.Place, Integer> middles = new LinkedHashMap<>();
    for (List<PictureLayers.Place> layer : layers.layers()) {
      int left = MARGIN + (width - width(layer)) / 2;
      for (PictureLayers.Place place : layer) {
        middles.put(place, left + width(place) / 2);
        left += width(place) + GAP;
      }
    }
    StringBuilder out = new StringBuilder();
    int height = layers.layers().size() * LAYER_HEIGHT - LAYER_HEIGHT + BOX_HEIGHT + 2 * MARGIN;
    out.append(
        """
        <svg xmlns="http://www.w3.org/2000/svg" width="%1$s" height="%2$s" viewBox="0 0 %1$s %2$s" font-family="monospace" font-size="13" text-anchor="middle">
        <defs><marker id="tip" viewBox="0 0 8 8" refX="8" refY="4" markerWidth="8" markerHeight="8" orient="auto-start-reverse"><path d="M0 0L8 4L0 8z"/></marker></defs>
        <rect width="100%%" height="100%%" fill="white"/>
        """
            .formatted(width + 2 * MARGIN, height));
    layers.lines().forEach(line -> out.append(line(line, middles)));
    middles.forEach((place, middle) -> out.append(box(place, middle)));
    return out.append("</svg>\n").toString();
  }

  private static int width(List<PictureLayers.Place> layer) {
    return layer.stream().mapToInt(place -> width(place) + GAP).sum() - GAP;
  }

  private static int width(PictureLayers.Place place) {
    return place.app == null
        ? PASS_WIDTH
        : Math.max(96, (place.app.name().length() + 2) * CHAR_WIDTH);
  }

  private static int top(PictureLayers.Place place) {
    return MARGIN + place.layer * LAYER_HEIGHT;
  }

  private static String line(
      PictureLayers.Line line, SequencedMap<PictureLayers.Place, Integer> middles) {
    StringBuilder path = new StringBuilder();
    int bend = (LAYER_HEIGHT - BOX_HEIGHT) / 2;
    int from = 0;
    for (PictureLayers.Place place : line.places()) {
      int x =
          middles.getOrDefault(place, 0) + (line.lookup() && place.app != null ? LOOKUP_ASIDE : 0);
      int top = top(place);
      if (path.isEmpty()) {
        path.append("M%s %s".formatted(x, top + BOX_HEIGHT));
      } else {
        path.append("C%s %s %s %s %s %s".formatted(from, top - bend, x, top - bend, x, top));
        if (place.app == null) {
          path.append("V%s".formatted(top + BOX_HEIGHT));
        }
      }
      from = x;
    }
    return "<path d=\"%s\" fill=\"none\" stroke=\"black\" %s/>\n"
        .formatted(
            path,
            line.lookup()
                ? "stroke-dasharray=\"5 4\" marker-start=\"url(#tip)\""
                : "marker-end=\"url(#tip)\"");
  }

  private static String box(PictureLayers.Place place, int middle) {
    App app = place.app;
    if (app == null) {
      return "";
    }
    int left = middle - width(place) / 2;
    int top = top(place);
    StringBuilder box = new StringBuilder();
    box.append(
        "<rect x=\"%s\" y=\"%s\" width=\"%s\" height=\"%s\" rx=\"4\" fill=\"#eef3fa\" stroke=\"black\"/>\n"
            .formatted(left, top, width(place), BOX_HEIGHT));
    if (app.terminates()) {
      box.append(
          "<path d=\"M%s %sh%s\" stroke=\"black\"/>\n"
              .formatted(left + 4, top + BOX_HEIGHT - 4, width(place) - 8));
    }
    box.append(
        "<text x=\"%s\" y=\"%s\" font-weight=\"bold\">%s</text>\n"
            .formatted(middle, top + 18, escaped(app.name())));
    box.append("<text x=\"%s\" y=\"%s\">%s</text>\n".formatted(middle, top + 34, app.table()));
    return box.toString();
  }

  private static String escaped(String text) {
    StringBuilder escaped = new StringBuilder();
    text.codePoints()
        .forEach(point ->
            escaped.append(
                point < ' ' || point > '~' || "&<>\"'".indexOf(point) >= 0
                    ? String.format(Locale.ROOT, "&#%s;", point)
                    : Character.toString(point)));
    return escaped.toString();
  }
}
