package io.quorate.base.file;

import java.text.Normalizer;
import java.util.Arrays;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Repairs YAML that was copied through web pages, chats or word processors. All syntax in these
 * files is ASCII, so look-alike characters can be replaced safely. Line numbers are preserved for
 * error messages.
 */
final class PasteCleanup {

  /** A Markdown code fence: three or more backticks or tildes and an optional language. */
  private static final Pattern FENCE = Pattern.compile("\\s*(?:`{3,}|~{3,})([^`~]*)");

  /** A line that starts a literal block. */
  private static final Pattern BLOCK = Pattern.compile(":\\s*\\|[-+0-9]*\\s*(?:#.*)?$");

  private static final Pattern INDENTATION = Pattern.compile("^[ \t]*\t[ \t]*", Pattern.MULTILINE);
  private static final Pattern STEP = Pattern.compile("^( +)[^ \t\n#]", Pattern.MULTILINE);
  private static final int STEP_DEFAULT = 2;

  private static final char REPLACEMENT = '\uFFFD';

  private PasteCleanup() {}

  static String clean(TextFile file) {
    String text = file.text();
    boolean isAscii = text.chars().allMatch(c -> c < 0x80);
    return layout(isAscii ? file : new TextFile(file.name(), plain(text)));
  }

  /** Repairs only Markdown fences and indentation by tabs. */
  static String layout(TextFile file) {
    String text = file.text();
    if (text.contains("```") || text.contains("~~~")) {
      text = unfenced(file.name(), text);
    }
    return text.contains("\t") ? indentedBySpaces(text) : text;
  }

  private static String plain(String text) {
    StringBuilder plain = new StringBuilder(text.length());
    text.codePoints().forEach(point -> append(plain, point));
    return plain.toString();
  }

  private static void append(StringBuilder plain, int point) {
    if (point < 0x80) {
      plain.append((char) point);
      return;
    }
    switch (point) {
      // Soft hyphen, zero-width space, marks of direction, word joiner, byte-order mark.
      case 0xAD, 0x200B, 0x200E, 0x200F, 0x2060, 0xFEFF -> {}
      case 0x201C, 0x201D, 0x201E, 0x201F, 0xAB, 0xBB -> plain.append('"');
      case 0x2018, 0x2019, 0x201A, 0x201B -> plain.append('\'');
      case 0x2010, 0x2011, 0x2012, 0x2013, 0x2014, 0x2212 -> plain.append('-');
      // Chinese and Japanese text has no space after these.
      case 0xFF1A -> plain.append(": ");
      case 0xFF0C, 0x3001 -> plain.append(", ");
      default -> {
        switch (Character.getType(point)) {
          case Character.SPACE_SEPARATOR -> plain.append(' ');
          // These result from a wrong code page, and YAML forbids them.
          case Character.CONTROL -> plain.append(REPLACEMENT);
          // Normalizing a superscript would turn 10^6 into 106.
          case Character.OTHER_NUMBER -> plain.appendCodePoint(point);
          default ->
              plain.append(Normalizer.normalize(Character.toString(point), Normalizer.Form.NFKC));
        }
      }
    }
  }

  /** Keeps the lines between two fences, or on the code side of a single fence. */
  private static String unfenced(String name, String text) {
    String[] lines = text.split("\n", -1);
    dropFencesInBlocks(lines);
    int[] fences =
        IntStream.range(0, lines.length).filter(i -> FENCE.matcher(lines[i]).matches()).toArray();
    if (fences.length == 0) {
      return String.join("\n", lines);
    }
    if (fences.length > 2) {
      throw BadFile.at(
          name, fences[2] + 1, 1, "found a second Markdown code block", "keep only one of them");
    }
    boolean opens = fences.length == 2 || opens(lines, fences[0]);
    if (opens) {
      Arrays.fill(lines, 0, fences[0] + 1, "");
    }
    if (fences.length == 2 || !opens) {
      Arrays.fill(lines, fences[fences.length - 1], lines.length, "");
    }
    return String.join("\n", lines);
  }

  /** Removes fences that were pasted into a literal block. */
  private static void dropFencesInBlocks(String[] lines) {
    int outside = -1;
    for (int i = 0; i < lines.length; i++) {
      String line = lines[i];
      int indentation = line.length() - line.stripLeading().length();
      if (outside >= 0 && !line.isBlank() && indentation <= outside) {
        outside = -1;
      }
      if (outside >= 0) {
        lines[i] = FENCE.matcher(line).matches() ? "" : line;
      } else if (BLOCK.matcher(line).find()) {
        outside = indentation;
      }
    }
  }

  /** A single fence opens a block if it names a language or only blank lines precede it. */
  private static boolean opens(String[] lines, int fence) {
    Matcher matcher = FENCE.matcher(lines[fence]);
    return (matcher.matches() && !matcher.group(1).isBlank())
        || Arrays.stream(lines, 0, fence).allMatch(String::isBlank);
  }

  /** Expands leading tabs, using the file's smallest space indentation as the tab width. */
  private static String indentedBySpaces(String text) {
    int step =
        STEP.matcher(text)
            .results()
            .mapToInt(each -> each.group(1).length())
            .min()
            .orElse(STEP_DEFAULT);
    return INDENTATION
        .matcher(text)
        .replaceAll(each -> Matcher.quoteReplacement(" ".repeat(width(each.group(), step))));
  }

  private static int width(String indentation, int step) {
    int width = 0;
    for (int at = 0; at < indentation.length(); at++) {
      width = indentation.charAt(at) == '\t' ? (width / step + 1) * step : width + 1;
    }
    return width;
  }
}
