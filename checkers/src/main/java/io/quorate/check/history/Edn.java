package io.quorate.check.history;

import io.quorate.check.parse.Parsers;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Reads and prints single values as EDN. */
public final class Edn {
  private Edn() {}

  /** Prints the value as EDN, such as {@code [1 "x" nil]}; other objects use {@code toString}. */
  public static String print(@Nullable Object value) {
    StringBuilder text = new StringBuilder();
    print(value, text);
    return text.toString();
  }

  /** Parses exactly one EDN value, or throws {@link IllegalArgumentException}. */
  public static @Nullable Object parse(String text) {
    return Parsers.value(text);
  }

  static void print(@Nullable Object value, Appendable out) {
    try {
      write(value, out);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static void write(@Nullable Object value, Appendable out) throws IOException {
    switch (value) {
      case null -> out.append("nil");
      case String s -> string(s, out);
      case Double d -> out.append(number(d));
      case BigInteger n -> out.append(n.toString()).append('N');
      case BigDecimal n -> out.append(n.toString()).append('M');
      case Character c -> out.append(character(c));
      case List<?> list -> sequence("[", list, "]", out);
      case Set<?> set -> sequence("#{", set, "}", out);
      case Map<?, ?> map -> map(map, out);
      case Tagged t -> {
        out.append('#').append(t.tag()).append(' ');
        write(t.value(), out);
      }
      default -> out.append(value.toString());
    }
  }

  private static String number(double d) {
    if (Double.isNaN(d)) {
      return "##NaN";
    }
    if (Double.isInfinite(d)) {
      return d > 0 ? "##Inf" : "##-Inf";
    }
    return Double.toString(d);
  }

  private static void sequence(String open, Iterable<?> elements, String close, Appendable out)
      throws IOException {
    out.append(open);
    String separator = "";
    for (Object element : elements) {
      out.append(separator);
      write(element, out);
      separator = " ";
    }
    out.append(close);
  }

  private static void map(Map<?, ?> map, Appendable out) throws IOException {
    out.append('{');
    String separator = "";
    for (Map.Entry<?, ?> entry : map.entrySet()) {
      out.append(separator);
      write(entry.getKey(), out);
      out.append(' ');
      write(entry.getValue(), out);
      separator = ", ";
    }
    out.append('}');
  }

  private static void string(String s, Appendable out) throws IOException {
    out.append('"');
    for (int i = 0; i < s.length(); i++) {
      char c = s.charAt(i);
      switch (c) {
        case '"' -> out.append("\\\"");
        case '\\' -> out.append("\\\\");
        case '\n' -> out.append("\\n");
        case '\t' -> out.append("\\t");
        case '\r' -> out.append("\\r");
        default -> {
          if (Character.isISOControl(c) || (Character.isSurrogate(c) && !paired(s, i))) {
            out.append(String.format(Locale.ROOT, "\\u%04x", (int) c));
          } else {
            out.append(c);
          }
        }
      }
    }
    out.append('"');
  }

  /** Whether the surrogate at {@code i} is paired; a lone one has no UTF-8 encoding. */
  private static boolean paired(String s, int i) {
    return Character.isHighSurrogate(s.charAt(i))
        ? i + 1 < s.length() && Character.isLowSurrogate(s.charAt(i + 1))
        : i > 0 && Character.isHighSurrogate(s.charAt(i - 1));
  }

  private static String character(char c) {
    return switch (c) {
      case '\n' -> "\\newline";
      case ' ' -> "\\space";
      case '\t' -> "\\tab";
      case '\r' -> "\\return";
      default -> c > ' ' && c < 0x7f ? "\\" + c : String.format(Locale.ROOT, "\\u%04x", (int) c);
    };
  }
}
