package io.quorate.cli.plot;

import java.util.ArrayList;
import java.util.List;

/**
 * Measures, wraps and writes text. The viewer chooses the typeface, so widths are estimates. They
 * fit DejaVu Sans, the widest of the usual substitutes.
 */
record Font(int size, boolean isBold) {
  static final String FAMILY = "Helvetica, Arial, 'Liberation Sans', sans-serif";
  static final Font TITLE = new Font(15, true);
  static final Font AXIS = new Font(14, false);
  static final Font LABEL = new Font(13, false);
  static final Font CAPTION = new Font(12, false);

  int lineHeight() {
    return size + 4;
  }

  double width(String text) {
    return text.codePoints().mapToDouble(Font::ems).sum() * size * (isBold ? 1.16 : 1);
  }

  private static double ems(int letter) {
    if ("iljI.,:;' ".indexOf(letter) >= 0) {
      return 0.33;
    } else if ("ftr()[]-/\\|!".indexOf(letter) >= 0) {
      return 0.42;
    } else if (letter > 0x24f || "mwMW@%".indexOf(letter) >= 0) {
      return 1.05;
    }
    return Character.isLowerCase(letter) || Character.isDigit(letter) ? 0.64 : 0.84;
  }

  /** Breaks at spaces and line ends, and inside a word only if the word alone is too wide. */
  List<String> wrap(String text, double widthMax) {
    List<String> lines = new ArrayList<>();
    for (String paragraph : text.lines().toList()) {
      String line = "";
      for (String word : paragraph.strip().split("\\s+", -1)) {
        if (!line.isEmpty() && width(line + " " + word) <= widthMax) {
          line += " " + word;
          continue;
        }
        lines.add(line);
        line = "";
        for (String letter : word.codePoints().mapToObj(Character::toString).toList()) {
          if (width(line + letter) > widthMax) {
            lines.add(line);
            line = "";
          }
          line += letter;
        }
      }
      lines.add(line);
    }
    lines.removeIf(String::isEmpty);
    return lines;
  }

  Block paragraphs(List<String> texts) {
    List<String> lines = wrap(String.join("\n", texts), Plot.WIDTH - 2 * Plot.MARGIN);
    return new Block(
        write(lines, Plot.MARGIN, 2), lines.isEmpty() ? 0 : lines.size() * lineHeight() + 2);
  }

  String write(List<String> lines, int left, int top) {
    StringBuilder svg = new StringBuilder();
    for (int line = 0; line < lines.size(); line++) {
      int baseline = top + size + line * lineHeight();
      svg.append("<text x=\"" + left + "\" y=\"" + baseline + "\" " + attributes() + ">")
          .append(escaped(lines.get(line)))
          .append("</text>\n");
    }
    return svg.toString();
  }

  String attributes() {
    return "font-size=\"" + size + "\"" + (isBold ? " font-weight=\"bold\"" : "");
  }

  /** For an element's content. What XML cannot hold becomes the replacement character. */
  static String escaped(String text) {
    return text.replaceAll("\\s", " ")
        .replaceAll("[\\p{Cc}\\p{Cs}\\x{FFFE}\\x{FFFF}]", "\uFFFD")
        .replace("&", "&amp;")
        .replace("<", "&lt;")
        .replace(">", "&gt;");
  }
}
