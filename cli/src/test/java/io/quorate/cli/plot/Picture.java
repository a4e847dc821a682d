package io.quorate.cli.plot;

import java.awt.geom.AffineTransform;
import java.awt.geom.Point2D;
import java.io.IOException;
import java.io.StringReader;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.w3c.dom.Element;
import org.w3c.dom.Node;
import org.w3c.dom.NodeList;
import org.xml.sax.InputSource;
import org.xml.sax.SAXException;

/** A plot's SVG as a reader sees it: its elements, and where they lie. */
record Picture(Element root) {
  private static final Pattern TRANSFORM = Pattern.compile("(translate|rotate)\\(([^)]*)\\)");
  private static final Pattern CORNER = Pattern.compile("[ML](\\S+) (\\S+)");

  static Picture of(Plot plot) {
    try {
      InputSource source = new InputSource(new StringReader(plot.svg()));
      return new Picture(
          DocumentBuilderFactory.newInstance()
              .newDocumentBuilder()
              .parse(source)
              .getDocumentElement());
    } catch (IOException | ParserConfigurationException | SAXException e) {
      throw new AssertionError("the plot is not well-formed XML", e);
    }
  }

  List<Element> all(String tag) {
    NodeList nodes = root.getElementsByTagName(tag);
    return IntStream.range(0, nodes.getLength()).mapToObj(at -> (Element) nodes.item(at)).toList();
  }

  /** As a reader sees them. */
  List<String> texts() {
    return all("text").stream()
        .map(each -> each.getTextContent().replaceAll("[\u00a0\u2060]", "").strip())
        .toList();
  }

  List<Element> ticks(boolean ofX) {
    String style = ofX ? "axis-text-x" : "axis-text-y";
    return all("text").stream().filter(each -> each.getAttribute("class").equals(style)).toList();
  }

  List<String> labels(boolean ofX) {
    return ticks(ofX).stream().map(each -> each.getTextContent().strip()).toList();
  }

  /** The place of the tick with this label, along its axis. */
  double tick(boolean ofX, String label) {
    Point2D at =
        transform(ticks(ofX).get(labels(ofX).indexOf(label))).transform(new Point2D.Double(), null);
    return ofX ? at.getX() : at.getY();
  }

  /** The elements of this colour between the axes, and so not in the legend. */
  List<Element> inPanel(String tag, String attribute, String colour) {
    return all(tag).stream()
        .filter(each -> each.getAttribute(attribute).equals(colour) && isClipped(each))
        .toList();
  }

  private static boolean isClipped(Node node) {
    return node instanceof Element element
        && (element.hasAttribute("clip-path") || isClipped(element.getParentNode()));
  }

  static Point2D centre(Element circle) {
    return transform(circle)
        .transform(new Point2D.Double(number(circle, "cx"), number(circle, "cy")), null);
  }

  static List<Point2D> ends(Element line) {
    return Stream.of("1", "2")
        .map(end -> new Point2D.Double(number(line, "x" + end), number(line, "y" + end)))
        .map(each -> transform(line).transform(each, null))
        .toList();
  }

  static List<Point2D> corners(Element path) {
    return CORNER
        .matcher(path.getAttribute("d"))
        .results()
        .map(each ->
            new Point2D.Double(
                Double.parseDouble(each.group(1)), Double.parseDouble(each.group(2))))
        .map(each -> transform(path).transform(each, null))
        .distinct()
        .toList();
  }

  static double number(Element element, String attribute) {
    String text = element.getAttribute(attribute).replace("em", "");
    return text.isEmpty() ? 0 : Double.parseDouble(text);
  }

  private static AffineTransform transform(Element element) {
    AffineTransform all =
        element.getParentNode() instanceof Element parent
            ? transform(parent)
            : new AffineTransform();
    for (Matcher step = TRANSFORM.matcher(element.getAttribute("transform")); step.find(); ) {
      String[] numbers = step.group(2).strip().split(" ", -1);
      if (step.group(1).equals("rotate")) {
        all.rotate(Math.toRadians(Double.parseDouble(numbers[0])));
      } else {
        all.translate(Double.parseDouble(numbers[0]), Double.parseDouble(numbers[1]));
      }
    }
    return all;
  }
}
