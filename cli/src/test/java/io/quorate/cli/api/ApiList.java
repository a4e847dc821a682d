package io.quorate.cli.api;

import java.util.Comparator;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * A sorted set of signatures, and its text: a type's name on a line of its own, then one indented
 * line for each of its signatures. It knows no modules, so a type may move between them.
 */
record ApiList(NavigableSet<ApiList.Line> lines) {

  private static final String INDENT = "  ";

  /** One thing that a program may rely on: a member of the type, a supertype, or its kind. */
  record Line(String type, String signature) implements Comparable<Line> {

    private static final Comparator<Line> ORDER =
        Comparator.comparing(Line::type).thenComparing(Line::signature);

    @Override
    public int compareTo(Line other) {
      return ORDER.compare(this, other);
    }

    @Override
    public String toString() {
      return type + ": " + signature;
    }
  }

  static ApiList of(Stream<Line> lines) {
    return new ApiList(new TreeSet<>(lines.toList()));
  }

  static ApiList parse(String text) {
    NavigableSet<Line> lines = new TreeSet<>();
    String type = "";
    for (String line : text.lines().toList()) {
      if (line.startsWith(INDENT)) {
        lines.add(new Line(type, line.strip()));
      } else if (!line.isBlank() && !line.startsWith("#")) {
        type = line;
      }
    }
    return new ApiList(lines);
  }

  String text() {
    StringBuilder text = new StringBuilder();
    String type = "";
    for (Line line : lines) {
      if (!line.type().equals(type)) {
        type = line.type();
        text.append('\n').append(type).append('\n');
      }
      text.append(INDENT).append(line.signature()).append('\n');
    }
    return text.toString();
  }

  boolean has(String type, String signature) {
    return lines.contains(new Line(type, signature));
  }

  boolean hasType(String type) {
    Line first = lines.ceiling(new Line(type, ""));
    return first != null && first.type().equals(type);
  }

  List<Line> without(ApiList other) {
    return lines.stream().filter(line -> !other.lines.contains(line)).toList();
  }
}
