package io.quorate.cli.plot;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import kotlin.Unit;
import org.jetbrains.letsPlot.commons.geometry.DoubleVector;
import org.jetbrains.letsPlot.core.util.MonolithicCommon;
import org.jetbrains.letsPlot.datamodel.svg.util.SvgToString;

/**
 * Collects lines, areas and markers, and has Lets-Plot draw them. Sizes are in pixels. Things of
 * equal style share a layer, and layers lie in the order of their first use.
 */
final class Sheet {
  /** Lets-Plot's code of each marker, and a factor by which all look equally large. */
  enum Shape {
    CIRCLE(21, 1),
    SQUARE(22, 0.9),
    DIAMOND(23, 1.15),
    TRIANGLE(24, 1.1),
    WEDGE(25, 1.1),
    CROSS(4, 1);

    private final double code;
    private final double factor;

    Shape(double code, double factor) {
      this.code = code;
      this.factor = factor;
    }
  }

  /** An axis: the lines of its title, its ticks, and further room between them. */
  record Edge(List<String> title, List<Ruler.Tick> ticks, int margin) {}

  /** Lets-Plot draws no lower panel. */
  static final int HEIGHT_MIN = 50;

  /** The room that Lets-Plot keeps around a panel. */
  private static final int BORDER = 10;

  /** Pixels in one of Lets-Plot's units of size. */
  private static final double UNIT = 2.2;

  /** Ids are random, and style sheets would apply to a whole page. The rest has no effect. */
  private static final Pattern UNWANTED =
      Pattern.compile(
          "(?s)</?svg[^>]*>|<style.*?</style>|<defs>.*?</defs>"
              + "| (id|clip-path|clip-bounds-jfx)=\"[^\"]*\"| (fill|stroke)-opacity=\"1.0\""
              + "| transform=\"\"|<path>\\s*</path>");

  private static final Pattern TAG = Pattern.compile("<[^>]*>");
  private static final Pattern NUMBER = Pattern.compile("-?\\d+\\.\\d+(E-?\\d+)?");
  private static final Pattern STAND_IN = Pattern.compile("(?<=>)n\\d+n0*(?=<)");

  private final Map<Map<String, Object>, List<List<Place>>> layers = new LinkedHashMap<>();
  private final List<List<String>> texts = new ArrayList<>();

  void line(List<Place> places, String colour, double width, boolean isDashed) {
    String type = isDashed ? "dashed" : "solid";
    add(places, Map.of("geom", "path", "color", colour, "size", width / UNIT, "linetype", type));
  }

  /** A translucent area. */
  void area(List<Place> outline, String colour) {
    add(outline, Map.of("geom", "polygon", "fill", colour, "alpha", 0.2, "size", 0.0));
  }

  void marker(Place place, Shape shape, double size, String colour, String fill, double edge) {
    add(
        List.of(place),
        Map.ofEntries(
            Map.entry("geom", "point"),
            Map.entry("shape", shape.code),
            Map.entry("size", (size * shape.factor - edge) / UNIT),
            Map.entry("color", colour),
            Map.entry("fill", fill),
            Map.entry("stroke", edge / UNIT)));
  }

  private void add(List<Place> places, Map<String, Object> style) {
    layers.computeIfAbsent(style, _ -> new ArrayList<>()).add(places);
  }

  /** A harmless label of about this width, which the drawing replaces by these lines. */
  String standIn(List<String> lines, double width) {
    texts.add(lines);
    String label = "n" + (texts.size() - 1) + "n";
    double missing = width - Font.LABEL.width(label);
    return label + "0".repeat((int) Math.max(0, Math.ceil(missing / Font.LABEL.width("0"))));
  }

  /** Draws the sheet inside a frame with axes and a grid. */
  Block withAxes(Edge x, Edge y, int height) {
    Map<String, Object> theme = new HashMap<>(Map.of("name", "bw", "legend_position", "none"));
    theme.put("panel_grid_minor", "blank");
    theme.put("panel_grid_major", Map.of("color", "#e4e4e4", "size", 0.7));
    theme.put("axis_text", Map.of("size", (double) Font.LABEL.size()));
    theme.put("axis_text_x", Map.of("margin", Map.of("t", 6.0)));
    theme.put("axis_title_x", title("t", 7 + x.margin()));
    theme.put("axis_title_y", title("r", 9 + y.margin()));
    theme.put("plot_margin", Map.of("r", 22.0, "l", 4.0));
    DoubleVector size = new DoubleVector(Plot.WIDTH + BORDER, height);
    return new Block(draw(List.of(scale("x", x), scale("y", y)), theme, size), height + 4);
  }

  /**
   * Draws the sheet over the plot's whole width, without axes, and {@link #HEIGHT_MIN} or higher.
   */
  String bare(int height) {
    Map<String, Object> theme = new HashMap<>(Map.of("name", "none", "legend_position", "none"));
    List.of("axis", "panel_grid", "panel_background").forEach(each -> theme.put(each, "blank"));
    Edge none = new Edge(List.of(), List.of(), 0);
    DoubleVector size = new DoubleVector(Plot.WIDTH + 2 * BORDER, height + 2 * BORDER);
    String svg = draw(List.of(scale("x", none), scale("y", none)), theme, size);
    return "<g transform=\"translate(%1$s %1$s)\">\n%2$s</g>\n".formatted(-BORDER, svg);
  }

  private static Map<String, Object> title(String side, double margin) {
    return Map.of("size", (double) Font.AXIS.size(), "margin", Map.of(side, margin));
  }

  private Map<String, Object> scale(String aesthetic, Edge edge) {
    String title =
        edge.title().stream()
            .map(each -> standIn(List.of(each), 0))
            .collect(Collectors.joining("\n"));
    return Map.ofEntries(
        Map.entry("aesthetic", aesthetic),
        Map.entry("name", title),
        Map.entry("expand", List.of(0.0, 0.0)),
        Map.entry("breaks", edge.ticks().stream().map(Ruler.Tick::place).toList()),
        Map.entry("labels", edge.ticks().stream().map(Ruler.Tick::label).toList()));
  }

  private String draw(
      List<Map<String, Object>> scales, Map<String, Object> theme, DoubleVector size) {
    List<Map<String, Object>> drawn = new ArrayList<>();
    // An invisible line spans the axes, also when there is nothing else to draw.
    List<Place> diagonal = List.of(new Place(0, 0), new Place(1, 1));
    drawn.add(layer(Map.of("geom", "path", "linetype", "blank", "size", 0.0), List.of(diagonal)));
    layers.forEach((style, groups) -> drawn.add(layer(style, groups)));
    theme.put("plot_background", "blank");
    List<Double> whole = List.of(0.0, 1.0);
    Map<String, Object> plot =
        new HashMap<>(Map.of("kind", "plot", "layers", drawn, "scales", scales, "theme", theme));
    plot.put("coord", Map.of("name", "cartesian", "xlim", whole, "ylim", whole));
    SvgToString writer = new SvgToString((_, _, _) -> "", false); // There are no raster images.
    return tidied(
        MonolithicCommon.INSTANCE
            .buildSvgImagesFromRawSpecs(plot, size, writer, Sheet::refuse)
            .getFirst());
  }

  /** Lets-Plot reports in this way that it has left something out. */
  private static Unit refuse(List<String> messages) {
    throw new IllegalStateException("the plot is incomplete: " + messages);
  }

  private static Map<String, Object> layer(Map<String, Object> style, List<List<Place>> groups) {
    List<Double> x = new ArrayList<>();
    List<Double> y = new ArrayList<>();
    List<Double> group = new ArrayList<>();
    for (int index = 0; index < groups.size(); index++) {
      for (Place place : groups.get(index)) {
        x.add(place.x());
        y.add(place.y());
        group.add((double) index);
      }
    }
    Map<String, Object> layer = new HashMap<>(style);
    layer.put("data", Map.of("x", x, "y", y, "group", group));
    layer.put("mapping", Map.of("x", "x", "y", "y", "group", "group"));
    layer.put("sampling", "none");
    layer.put("tooltips", "none");
    return layer;
  }

  /** Users' text comes in last, so that no other replacement touches it. */
  private String tidied(String svg) {
    String plain =
        UNWANTED
            .matcher(svg)
            .replaceAll("")
            .replaceAll("class=\"axis-title-.\"", Font.AXIS.attributes())
            .replaceAll("class=\"axis-text-.\"", Font.LABEL.attributes())
            .replaceAll(">\\s+([^<\\s][^<]*?)\\s+<", ">$1<")
            .replaceAll("\n\\s+", "\n");
    String rounded = replace(TAG, plain, tag -> replace(NUMBER, tag, Sheet::rounded));
    return replace(STAND_IN, rounded, this::text).strip() + "\n";
  }

  private String text(String standIn) {
    List<String> lines =
        texts.get(Integer.parseInt(standIn, 1, standIn.lastIndexOf('n'), 10)).stream()
            .map(Font::escaped)
            .toList();
    String next = "<tspan x=\"0\" dy=\"" + Font.LABEL.lineHeight() + "\">";
    return lines.stream().limit(1).collect(Collectors.joining())
        + lines.stream()
            .skip(1)
            .map(each -> next + each + "</tspan>")
            .collect(Collectors.joining());
  }

  private static String rounded(String number) {
    BigDecimal rounded = new BigDecimal(number).setScale(2, RoundingMode.HALF_UP);
    return rounded.stripTrailingZeros().toPlainString();
  }

  private static String replace(Pattern pattern, String text, UnaryOperator<String> change) {
    return pattern
        .matcher(text)
        .replaceAll(each -> Matcher.quoteReplacement(change.apply(each.group())));
  }
}
