package io.quorate.cli.plot;

import static io.quorate.cli.plot.Samples.curve;
import static io.quorate.cli.plot.Samples.linear;
import static io.quorate.cli.plot.Samples.log;
import static io.quorate.cli.plot.Samples.plot;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.within;

import java.awt.geom.Point2D;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.w3c.dom.Element;

final class PlotTest {
  private static final boolean X = true;
  private static final boolean Y = false;

  /** The first curve's colour, as markers and as lines spell it. */
  private static final String MARKER = "#0072b2";

  private static final String LINE = "rgb(0,114,178)";

  static Stream<Named<Plot>> samples() {
    return Samples.all().entrySet().stream().map(each -> Named.of(each.getKey(), each.getValue()));
  }

  @ParameterizedTest
  @MethodSource("samples")
  void aPlotIsSelfContainedAndCannotDisturbAPage(Plot plot) {
    Picture picture = Picture.of(plot);

    assertThat(picture.root().getAttribute("viewBox"))
        .isEqualTo("0 0 520 " + picture.root().getAttribute("height"));
    assertThat(picture.all("title").getFirst().getTextContent()).isEqualTo(plot.title());
    assertThat(picture.all("*"))
        .noneMatch(each -> each.hasAttribute("href") || each.hasAttribute("xlink:href"))
        .extracting(Element::getTagName)
        .isSubsetOf("svg title style defs clipPath g rect line path circle text tspan".split(" "));
    assertThat(plot.svg()).isEqualTo(plot.svg());
  }

  @Test
  void thePlotsOfAPageShareNoId() {
    assertThat(Samples.all().values())
        .flatMap(each -> Picture.of(each).all("*"))
        .filteredOn(each -> each.hasAttribute("id"))
        .map(each -> each.getAttribute("id"))
        .isNotEmpty()
        .doesNotHaveDuplicates();
  }

  /** Without java.desktop there are no fonts and no display. */
  @Tag("real")
  @Test
  void aBareJavaInAnotherLocaleDrawsTheSameAndLogsNothing()
      throws IOException, InterruptedException {
    Process java =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin/java").toString(),
                "-XX:TieredStopAtLevel=1",
                "--limit-modules=java.base",
                "-Duser.language=ar",
                "-Duser.country=EG",
                "-Dstdout.encoding=UTF-8",
                "-cp",
                System.getProperty("java.class.path"),
                Samples.class.getName())
            .redirectErrorStream(true)
            .start();

    assertThat(new String(java.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
        .isEqualTo(Samples.all().values().stream().map(Plot::svg).collect(Collectors.joining()));
    assertThat(java.waitFor()).isZero();
  }

  @Test
  void pointsLieAtTheirTicksAndAreJoinedInTheirOrder() {
    Picture picture = Picture.of(plot(linear("x"), log("y"), curve("a", 10, 0.1, 30, 1, 20, 100)));

    List<Point2D> line = Picture.corners(picture.inPanel("path", "stroke", LINE).getFirst());
    assertThat(line).hasSize(3);
    assertAt(picture, line.get(0), "10", "0.1");
    assertAt(picture, line.get(1), "30", "1");
    assertAt(picture, line.get(2), "20", "100");
    assertThat(picture.inPanel("circle", "fill", MARKER)).map(Picture::centre).isEqualTo(line);
    assertThat(picture.tick(Y, "0.1") - picture.tick(Y, "1"))
        .isCloseTo(picture.tick(Y, "10") - picture.tick(Y, "100"), within(0.05));
  }

  @Test
  void rangesAreBarsInBothDirections() {
    Point point = new Point(new Range(20, 10, 50), new Range(3, 2, 5), Mark.FINE);
    Picture picture =
        Picture.of(plot(linear("x"), linear("y"), new Curve("a", Stroke.MEASURED, List.of(point))));

    List<List<Point2D>> bars =
        picture.inPanel("line", "stroke", LINE).stream().map(Picture::ends).toList();
    assertThat(bars).hasSize(2);
    assertAt(picture, bars.getFirst().getFirst(), "20", "2");
    assertAt(picture, bars.getFirst().getLast(), "20", "5");
    assertAt(picture, bars.getLast().getFirst(), "10", "3");
    assertAt(picture, bars.getLast().getLast(), "50", "3");
  }

  @Test
  void zeroHasAPlaceOnALogarithmicAxis() {
    Point point = new Point(Range.of(10), new Range(1, 0, 100), Mark.FINE);
    Curve curve =
        new Curve(
            "a", Stroke.MEASURED, List.of(new Point(Range.of(0), Range.of(0), Mark.FINE), point));
    Picture picture = Picture.of(plot(log("x"), log("y"), curve));

    assertAt(
        picture, Picture.centre(picture.inPanel("circle", "fill", MARKER).getFirst()), "0", "0");
    assertThat(picture.inPanel("line", "stroke", LINE))
        .flatMap(Picture::ends)
        .anySatisfy(each -> assertAt(picture, each, "10", "0"));
  }

  private static void assertAt(Picture picture, Point2D point, String x, String y) {
    assertThat(point.distance(picture.tick(X, x), picture.tick(Y, y))).isLessThan(0.05);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          LINEAR | 3 5 7 9        | 3 5 7 9                       | 0 2 4 6 8
          LINEAR | 1 2            | 1 2                           | 0.0 0.5 1.0 1.5 2.0
          LINEAR | 821 821        | 821                           | 0 200 400 600 800
          LINEAR | 101 102        | 101 102                       | 0 20 40 60 80 100
          LINEAR | 913 39876      | 0 10,000 20,000 30,000 40,000 | 0 10,000 20,000 30,000 40,000
          LINEAR | 913 1987654    | 0 500,000 1,000,000 1,500,000 2,000,000 | 0 500,000 1,000,000 1,500,000 2,000,000
          LINEAR | 0.0123 0.3     | 0.00 0.05 0.10 0.15 0.20 0.25 0.30 | 0.00 0.05 0.10 0.15 0.20 0.25 0.30
          LOG    | 0.0123 9.87    | 0.01 0.1 1 10                 | 0.01 0.1 1 10
          LOG    | 0.125 0.25 0.5 | 0.1 0.2 0.5                   | 0.1 0.2 0.5
          LOG    | 1 4 32 256     | 1 4 32 256                    | 1 10 100 1000
          """)
  void ticksAreRoundNumbers(Scale scale, String values, String onX, String onY) {
    double[] numbers =
        Stream.of(values, values)
            .flatMap(each -> Stream.of(each.split(" ")))
            .mapToDouble(Double::parseDouble)
            .sorted()
            .toArray();
    Axis axis = new Axis("both", scale, List.of());
    Picture picture = Picture.of(plot(axis, axis, curve("a", numbers)));

    assertThat(String.join(" ", picture.labels(X))).isEqualTo(onX);
    assertThat(String.join(" ", picture.labels(Y))).isEqualTo(onY);
  }

  @Test
  void aPointWithoutAPlaceIsCountedAndInterruptsTheLine() {
    List<Point> points = new ArrayList<>(curve("", 1, 1, 2, 2, 4, 2, 5, 1, 6, -1).points());
    points.add(2, new Point(Range.of(3), Range.of(Double.NaN), Mark.FAILED));
    Picture picture =
        Picture.of(
            plot(linear("x"), log("y"), new Curve("a", Stroke.MEASURED, points), curve("b")));

    assertThat(picture.inPanel("path", "stroke", LINE)).hasSize(2);
    assertThat(String.join(" ", picture.texts()))
        .contains("2 of 6 points of a; 1 failed.", "no points of b.");
  }

  @Test
  void aPredictionIsDashedInTheColourOfItsMeasurement() {
    Curve predicted = new Curve("a", Stroke.PREDICTED, curve("", 1, 3, 2, 4).points());
    Picture picture =
        Picture.of(
            plot(
                linear("x"),
                linear("y"),
                curve("a", 1, 1, 2, 2),
                curve("b", 1, 5, 2, 6),
                predicted));

    assertThat(picture.inPanel("path", "stroke", LINE))
        .map(each -> each.hasAttribute("stroke-dasharray"))
        .containsExactly(false, true);
    assertThat(picture.texts()).containsOnlyOnce("a", "b", "Dashed: predicted.");
  }

  @Test
  void aNoteExplainsOnlyTheSignsThatAppear() {
    String[] signs = {"predicted", "overloaded", "failed", "min to max"};
    Picture picture = Picture.of(Samples.latency());

    assertThat(String.join(" ", picture.texts())).contains(signs);
    assertThat(picture.inPanel("circle", "stroke", "#000000")).as("overloaded").hasSize(4);
    assertThat(picture.inPanel("line", "stroke", "#000000")).as("two crosses").hasSize(4);
    assertThat(String.join(" ", Picture.of(Samples.members()).texts())).doesNotContain(signs);
  }

  @Test
  void aSeriesHasABandAndNoMarkers() {
    Picture picture = Picture.of(Samples.failOver());

    assertThat(picture.all("circle")).isEmpty();
    assertThat(picture.inPanel("path", "fill", LINE)).hasSize(1);
    assertThat(picture.inPanel("path", "stroke", LINE)).hasSize(1);
  }

  @Test
  void aCoveredCurveIsDrawnLarger() {
    Picture covered = Picture.of(Samples.members());
    Picture alone =
        Picture.of(plot(linear("x"), linear("y"), Samples.members().curves().getFirst()));

    double radius = Picture.number(alone.all("circle").getFirst(), "r");
    assertThat(covered.inPanel("circle", "fill", MARKER))
        .hasSize(4)
        .allMatch(each -> Picture.number(each, "r") > radius + 2);
    assertThat(Picture.number(covered.inPanel("path", "stroke", LINE).getFirst(), "stroke-width"))
        .isGreaterThan(
            Picture.number(alone.inPanel("path", "stroke", LINE).getFirst(), "stroke-width") + 1);
  }

  @Test
  void aCoveredSeriesIsDrawnWider() {
    Curve first = Samples.failOver().curves().getFirst();
    Curve copy = new Curve("copy", Stroke.MEASURED, first.points());
    List<Double> widths =
        Stream.of(
                plot(linear("x"), linear("y"), first), plot(linear("x"), linear("y"), first, copy))
            .map(each -> Picture.of(each).inPanel("path", "stroke", LINE).getFirst())
            .map(each -> Picture.number(each, "stroke-width"))
            .toList();

    assertThat(widths.getLast()).isGreaterThan(widths.getFirst() + 1);
  }

  @Test
  void aSeriesIsCoveredOnlyByPointsOfTheSameTime() {
    List<Curve> curves = new ArrayList<>();
    for (int phase = 0; phase < 2; phase++) {
      List<Point> points = new ArrayList<>();
      for (int at = 0; at < 400; at++) {
        points.add(new Point(Range.of(at), Range.of((at + phase) % 2), Mark.FINE));
      }
      curves.add(new Curve("phase " + phase, Stroke.MEASURED, points));
    }

    assertThat(firstWidth(curves)).isEqualTo(firstWidth(curves.subList(0, 1)));
  }

  private static double firstWidth(List<Curve> curves) {
    Picture picture = Picture.of(new Plot("", "", linear("x"), linear("y"), curves));
    return Picture.number(picture.inPanel("path", "stroke", LINE).getFirst(), "stroke-width");
  }

  @Test
  void aPeriodIsShadedBetweenItsTimes() {
    Picture picture = Picture.of(Samples.failOver());

    Element band = picture.inPanel("rect", "fill", "rgb(0,0,0)").getFirst();
    assertThat(Picture.number(band, "width"))
        .isCloseTo(picture.tick(true, "1.5") - picture.tick(true, "1.0"), within(0.5));
    assertThat(picture.texts()).contains("Grey: a crash.");
  }

  @Test
  void noTextIsLostAtALineSeparator() {
    assertThat(Texts.wrapped("abc\u2028def", 20)).contains("abc", "def");
  }

  @Test
  void twelveCurvesDifferWithoutColour() {
    Map<String, Object> shapes =
        new Layers(Samples.twelve())
            .scales().stream()
                .filter(each -> "shape".equals(each.get("aesthetic")))
                .findFirst()
                .orElseThrow();

    assertThat((List<?>) shapes.get("values")).hasSize(12).doesNotHaveDuplicates();
  }

  @Test
  void markupStaysText() {
    String shown = String.join("", Picture.of(Samples.markup()).texts()).replace(" ", "");

    // The title, the caption, two axes, a category and a curve.
    assertThat(shown.split(Pattern.quote(Samples.MARKUP.replace(" ", "")), -1)).hasSize(6 + 1);
  }

  @Test
  void whatXmlCannotHoldIsReplaced() {
    Plot plot = plot(linear("x"), linear("y"), curve("a\0\033\ud800 \ud83d\ude00", 1, 1));

    assertThat(Picture.of(plot).texts()).contains("a\ufffd\ufffd\ufffd \ud83d\ude00");
  }

  @Test
  void onlyXHasCategories() {
    Axis y = new Axis("y", Scale.LINEAR, List.of("a"));

    assertThatIllegalArgumentException().isThrownBy(() -> plot(linear("x"), y));
  }

  @Tag("slow")
  @Test
  void withAnyNumbersEveryPointIsDrawnOrCounted() {
    for (Plot plot : Samples.drawn()) {
      Picture picture = Picture.of(plot);

      List<Point> points = plot.curves().getFirst().points();
      assertThat(picture.labels(Y)).as("%s", points).hasSizeGreaterThan(1).doesNotHaveDuplicates();
      int missing = points.size() - picture.inPanel("circle", "fill", MARKER).size();
      assertThat(String.join(" ", picture.texts()).contains(missing + " of " + points.size()))
          .as("%s", points)
          .isEqualTo(missing > 0);
    }
  }
}
