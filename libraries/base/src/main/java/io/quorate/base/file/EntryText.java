package io.quorate.base.file;

import java.util.Locale;
import java.util.regex.Pattern;

/** Formats a YAML value as one line of ASCII that parses to the same value. */
final class EntryText {

  /** Limits recursion, because an alias can refer to the value that contains it. */
  private static final int DEPTH_MAX = 8;

  private static final Pattern PLAIN = Pattern.compile("[A-Za-z0-9][A-Za-z0-9_./%-]*");

  private final Entry whole;
  private final int charsMax;
  private final StringBuilder out = new StringBuilder();

  private EntryText(Entry whole, int charsMax) {
    this.whole = whole;
    this.charsMax = charsMax;
  }

  static String of(Entry entry, int charsMax) {
    EntryText text = new EntryText(entry, charsMax);
    text.value(entry, 0);
    return text.out.toString();
  }

  private void value(Entry entry, int depth) {
    if (depth > DEPTH_MAX) {
      throw entry.bad("nested deeper than " + DEPTH_MAX + " levels", "use fewer levels");
    }
    if (entry.isMissing()) {
      return;
    }
    if (entry.isText()) {
      text(entry.text("a value"));
    } else if (entry.isTable()) {
      table(entry, depth);
    } else {
      String comma = "[";
      for (Entry each : entry.list("a value")) {
        add(comma);
        // A flow sequence cannot hold an empty item.
        if (each.isMissing()) {
          throw each.bad("the item is empty", "write a value, or remove the dash");
        }
        value(each, depth + 1);
        comma = ", ";
      }
      add(comma.equals("[") ? "[]" : "]");
    }
  }

  private void table(Entry entry, int depth) {
    String comma = "{";
    for (Entry.Keyed each : entry.table("a table").values()) {
      add(comma);
      text(each.key().text("a key"));
      add(": ");
      value(each.value(), depth + 1);
      comma = ", ";
    }
    add(comma.equals("{") ? "{}" : "}");
  }

  private void text(String text) {
    add(scalar(text));
  }

  static String scalar(String text) {
    if (PLAIN.matcher(text).matches()) {
      return text;
    }
    StringBuilder quoted = new StringBuilder("\"");
    text.codePoints().forEach(point -> quoted.append(escaped(point)));
    return quoted.append('"').toString();
  }

  private static String escaped(int point) {
    if (point == '"' || point == '\\') {
      return "\\" + (char) point;
    }
    if (point >= ' ' && point <= '~') {
      return Character.toString(point);
    }
    return String.format(Locale.ROOT, point > 0xFFFF ? "\\U%08x" : "\\u%04x", point);
  }

  private void add(String text) {
    out.append(text);
    if (out.length() > charsMax) {
      throw whole.bad("more than " + charsMax + " characters", "shorten it");
    }
  }
}
