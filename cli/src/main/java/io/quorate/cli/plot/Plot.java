package io.quorate.cli.plot;

import java.util.List;

/**
 * A figure for one column of a paper: title, curves, legend and caption.
 *
 * <p>All texts are shown literally, and wrapped. A note under the caption counts the points that
 * have no place on the axes, such as those without a value.
 *
 * @param title may be empty, as may the caption
 * @param y has no categories; if it is linear, it includes 0
 */
public record Plot(String title, String caption, Axis x, Axis y, List<Curve> curves) {
  static final int WIDTH = 520;
  static final int MARGIN = 10;

  public Plot {
    if (!y.categories().isEmpty()) {
      throw new IllegalArgumentException("only the x axis can have categories");
    }
    curves = List.copyOf(curves);
  }

  /**
   * Returns one {@code svg} element, for a file or an HTML page. It has no ids, style sheets,
   * scripts or references. Equal plots give equal text.
   */
  public String svg() {
    Panel panel = new Panel(this);
    List<Block> blocks =
        List.of(
            Font.TITLE.paragraphs(List.of(title)),
            panel.draw(),
            new Legend(this, panel.points()).draw(),
            Font.CAPTION.paragraphs(List.of(caption)),
            Font.CAPTION.paragraphs(panel.notes()));
    StringBuilder body = new StringBuilder();
    int top = MARGIN;
    for (Block block : blocks) {
      if (block.height() > 0) {
        body.append("<g transform=\"translate(0 " + top + ")\">\n" + block.svg() + "</g>\n");
        top += block.height();
      }
    }
    return """
        <svg xmlns="http://www.w3.org/2000/svg" width="%1$s" height="%2$s" viewBox="0 0 %1$s %2$s" \
        role="img" font-family="%3$s" fill="#000000">
        <title>%4$s</title>
        <rect width="%1$s" height="%2$s" fill="#ffffff"/>
        %5$s</svg>
        """
        .formatted(WIDTH, top + MARGIN, Font.FAMILY, Font.escaped(description()), body);
  }

  private String description() {
    return title.isBlank() ? y.title() + " against " + x.title() : title;
  }

  /** The curves' names, each once. A name's index decides its colour and marker. */
  List<String> names() {
    return curves.stream().map(Curve::name).distinct().toList();
  }
}
