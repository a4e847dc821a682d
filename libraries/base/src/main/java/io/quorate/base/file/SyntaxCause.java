package io.quorate.base.file;

import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Diagnoses common YAML mistakes. The parser only reports where it stopped, which is often not
 * where the mistake is.
 */
final class SyntaxCause {

  /** Line prefixes left by email quotes, diffs and numbered listings. */
  private static final List<Pattern> LINE_PREFIXES =
      List.of(
          Pattern.compile(">.*"),
          Pattern.compile("\\+.*"),
          Pattern.compile("\\|.*"),
          Pattern.compile("\\s*\\d+(\\s.*|[:.)|].*)?"));

  private static final Pattern IGNORABLE = Pattern.compile("\\s*(#.*|---.*|%.*)?");
  private static final Pattern BEGINNING =
      Pattern.compile("\\s*(-\\s.*|[\\[{\"'&?!].*|.*:(\\s.*)?)");
  private static final Pattern NO_BLANK = Pattern.compile("\\s*(-\\s+)?[\\w-]+:[^\\s:].*");
  private static final Pattern EQUALS = Pattern.compile("\\s*(-\\s+)?[\\w-]+\\s*=.*");

  private static final Pattern ITEM = Pattern.compile("-(\\s.*)?");
  private static final Pattern KEY = Pattern.compile("[^\\s#&*!|>'\"%@`{\\[,?-][^:]*:(\\s.*)?");

  /** A key with a plain scalar value on the same line. */
  private static final Pattern WITH_VALUE =
      Pattern.compile("[\\w-]+:\\s+[^\\s#&*!|>'\"%@`{\\[][^\"'{\\[]*");

  private static final Pattern AFTER_TAB = Pattern.compile(" *\t\\s*[^\\s#].*");
  private static final Pattern AFTER_SPACES = Pattern.compile(" +[^\\s#].*");

  private SyntaxCause() {}

  /**
   * Blames a tab if the parser stopped at a line that is indented by tabs and follows one with
   * spaces, or the other way round: {@link PasteCleanup} had to guess how wide the tab is.
   *
   * @param given the file as it was read
   */
  static @Nullable BadFile mixedIndentation(TextFile given, int lineNumber) {
    List<String> lines = given.text().lines().limit(lineNumber).toList();
    int last = lines.size() - 1;
    int before = last - 1;
    while (before >= 0 && IGNORABLE.matcher(lines.get(before)).matches()) {
      before--;
    }
    if (before < 0) {
      return null;
    }
    int tabbed = AFTER_TAB.matcher(lines.get(last)).matches() ? last : before;
    int other = tabbed == last ? before : last;
    return AFTER_TAB.matcher(lines.get(tabbed)).matches()
            && AFTER_SPACES.matcher(lines.get(other)).matches()
        ? BadFile.at(
            given.name(),
            tabbed + 1,
            1,
            "this line is indented by a tab, and line " + (other + 1) + " by spaces",
            "use spaces in both")
        : null;
  }

  /**
   * Returns an error that names the cause, or null if none is recognised.
   *
   * @param lineNumber the line where the parser stopped, from 1
   * @param column the column where it stopped, from 1
   * @param amongKeys true if it was reading a block mapping
   */
  static @Nullable BadFile of(TextFile file, int lineNumber, int column, boolean amongKeys) {
    List<String> lines = file.text().lines().toList();
    for (Pattern prefix : LINE_PREFIXES) {
      if (lines.stream().allMatch(line -> line.isBlank() || prefix.matcher(line).matches())) {
        return BadFile.at(
            file.name(),
            1,
            1,
            "every line has a prefix from copying",
            "remove it, so that the first key starts its line");
      }
    }
    int first = 0;
    while (first < lines.size() && IGNORABLE.matcher(lines.get(first)).matches()) {
      first++;
    }
    if (first < lines.size() && !BEGINNING.matcher(lines.get(first)).matches()) {
      return BadFile.at(
          file.name(),
          first + 1,
          1,
          Entry.quoted(lines.get(first).strip()) + " is not \"key: value\"",
          "write # before a title");
    }
    for (int at = Math.max(1, lineNumber - 1); at <= Math.min(lineNumber, lines.size()); at++) {
      String line = lines.get(at - 1);
      if (NO_BLANK.matcher(line).matches() || EQUALS.matcher(line).matches()) {
        return BadFile.at(
            file.name(),
            at,
            1,
            Entry.quoted(line.strip()) + " is not \"key: value\"",
            "write a colon and a space after the key");
      }
      if (line.matches("\\s+\\.\\.\\.\\s*")) {
        return BadFile.at(
            file.name(),
            at,
            indentation(line) + 1,
            "\"...\" is a placeholder",
            "replace it with a value, or remove it");
      }
    }
    if (lineNumber > 1 && lineNumber <= lines.size() && isDeeperThanValue(lines, lineNumber)) {
      return BadFile.at(
          file.name(),
          lineNumber,
          indentation(lines.get(lineNumber - 1)) + 1,
          "%s is indented deeper than %s, which already has a value"
              .formatted(key(lines, lineNumber), keyOnLine(lines, lineNumber - 1)),
          "give both the same indentation");
    }
    boolean atBeginning =
        amongKeys
            && lineNumber >= 1
            && lineNumber <= lines.size()
            && column == indentation(lines.get(lineNumber - 1)) + 1;
    return atBeginning ? misplaced(file.name(), lines, lineNumber, column) : null;
  }

  private static boolean isDeeperThanValue(List<String> lines, int lineNumber) {
    String line = lines.get(lineNumber - 1);
    String above = lines.get(lineNumber - 2);
    return KEY.matcher(line.strip()).matches()
        && WITH_VALUE.matcher(above.strip()).matches()
        && indentation(line) > indentation(above);
  }

  /** Diagnoses a list item among keys, or a wrongly indented key. */
  private static @Nullable BadFile misplaced(
      String name, List<String> lines, int lineNumber, int column) {
    String line = lines.get(lineNumber - 1).strip();
    if (ITEM.matcher(line).matches()) {
      return line.equals("-")
          ? BadFile.at(
              name,
              lineNumber,
              column,
              "\"-\" is a placeholder",
              "write \"key: value\", or remove it")
          : BadFile.at(
              name,
              lineNumber,
              column,
              Entry.quoted(line) + " is a list item among \"key: value\" lines",
              "write it as \"key: value\", or indent it under the key of its list");
    }
    return KEY.matcher(line).matches() ? betweenLevels(name, lines, lineNumber) : null;
  }

  /** Diagnoses a key whose indentation matches no enclosing level. */
  private static @Nullable BadFile betweenLevels(String name, List<String> lines, int lineNumber) {
    int own = indentation(lines.get(lineNumber - 1));
    int inner = 0;
    int level = Integer.MAX_VALUE;
    for (int at = lineNumber - 1; at > 0 && level > own; at--) {
      String line = lines.get(at - 1);
      if (IGNORABLE.matcher(line).matches() || indentation(line) >= level) {
        continue;
      }
      if (!KEY.matcher(line.strip()).matches() || indentation(line) == own) {
        return null;
      }
      level = indentation(line);
      if (level > own) {
        inner = at;
      } else if (inner > 0) {
        return BadFile.at(
            name,
            lineNumber,
            own + 1,
            "%s is indented by %s, and belongs neither to %s nor to %s"
                .formatted(
                    key(lines, lineNumber),
                    spaces(own),
                    keyOnLine(lines, at),
                    keyOnLine(lines, inner)),
            "indent it by %s, like the latter, or by %s"
                .formatted(indentation(lines.get(inner - 1)), level));
      }
    }
    return null;
  }

  private static String spaces(int count) {
    return count == 1 ? "1 space" : count + " spaces";
  }

  private static String keyOnLine(List<String> lines, int lineNumber) {
    return key(lines, lineNumber) + " on line " + lineNumber;
  }

  private static String key(List<String> lines, int lineNumber) {
    return Entry.quoted(lines.get(lineNumber - 1).strip().replaceFirst(":(\\s.*)?$", ""));
  }

  private static int indentation(String line) {
    return line.length() - line.stripLeading().length();
  }
}
