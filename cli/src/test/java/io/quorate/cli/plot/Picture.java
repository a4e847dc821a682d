package io.quorate.cli.plot;

import java.awt.geom.AffineTransform;
import java.awt.geom.Point2D;
import java.awt.geom.Rectangle2D;
import java.io.IOException;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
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

  List<String> texts() {
    return all("text").stream().map(Element::getTextContent).toList();
  }

  List<Element> ticks(boolean ofX) {
    return all("text").stream()
        .filter(each -> each.getAttribute("dy").equals(ofX ? "0.7em" : "0.35em"))
        .toList();
  }

  List<String> labels(boolean ofX) {
    return ticks(ofX).stream().map(Element::getTextContent).toList();
  }

  /** The place of the tick with this label, along its axis. */
  double tick(boolean ofX, String label) {
    Point2D at =
        transform(ticks(ofX).get(labels(ofX).indexOf(label))).transform(new Point2D.Double(), null);
    return ofX ? at.getX() : at.getY();
  }

  /** The elements of this colour between the axes, and so not in the legend. */
  List<Element> inPanel(String tag, String attribute, String colour) {
    Node panel = all("rect").get(1).getParentNode();
    return all(tag).stream()
        .filter(each -> each.getAttribute(attribute).equals(colour))
        .filter(
            each ->
                (panel.compareDocumentPosition(each) & Node.DOCUMENT_POSITION_CONTAINED_BY) != 0)
        .toList();
  }

  Rectangle2D page() {
    return new Rectangle2D.Double(0, 0, number(root, "width"), number(root, "height"));
  }

  static Point2D centre(Element circle) {
    return transform(circle)
        .transform(new Point2D.Double(number(circle, "cx"), number(circle, "cy")), null);
  }

  static List<Point2D> corners(Element path) {
    return CORNER
        .matcher(path.getAttribute("d"))
        .results()
        .map(
            each ->
                new Point2D.Double(
                    Double.parseDouble(each.group(1)), Double.parseDouble(each.group(2))))
        .map(each -> transform(path).transform(each, null))
        .distinct()
        .toList();
  }

  /** The box of each line of text, by the estimated widths. */
  List<Rectangle2D> textBoxes() {
    List<Rectangle2D> boxes = new ArrayList<>();
    for (Element text : all("text")) {
      Font font = new Font((int) number(text, "font-size"), text.hasAttribute("font-weight"));
      double baseline = number(text, "y") + number(text, "dy") * font.size();
      for (Node line = text.getFirstChild(); line != null; line = line.getNextSibling()) {
        double width = font.width(line.getTextContent());
        double left =
            number(text, "x")
                - switch (text.getAttribute("text-anchor")) {
                  case "middle" -> width / 2;
                  case "end" -> width;
                  default -> 0;
                };
        Rectangle2D box =
            new Rectangle2D.Double(left, baseline - 0.75 * font.size(), width, 0.95 * font.size());
        boxes.add(transform(text).createTransformedShape(box).getBounds2D());
        baseline += font.lineHeight();
      }
    }
    return boxes;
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
