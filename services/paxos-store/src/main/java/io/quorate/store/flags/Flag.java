package io.quorate.store.flags;

import io.quorate.base.text.Printable;
import io.quorate.base.unit.TimeUnits;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The value of one of etcd's flags. Every mistake is an IllegalArgumentException that names it.
 *
 * @param origin how it was given: the flag, the variable, or the file with its line
 */
record Flag(String origin, String text) {

  boolean isVariable() {
    return origin.matches(EtcdFlags.VARIABLE + "\\w+");
  }

  IllegalArgumentException error(String problem) {
    return new IllegalArgumentException(Printable.line(origin + ": " + problem));
  }

  <T> T check(Supplier<T> conversion) {
    try {
      return conversion.get();
    } catch (IllegalArgumentException e) {
      String problem = String.valueOf(e.getMessage());
      throw problem.startsWith(origin + ": ") ? e : error(problem);
    }
  }

  IllegalArgumentException expected(String wanted) {
    return error("expected " + wanted + ", but found " + Printable.quoted(text));
  }

  boolean bool() {
    return switch (text.toLowerCase(Locale.ROOT)) {
      case "true", "t", "1" -> true;
      case "false", "f", "0" -> false;
      default -> throw expected("true or false");
    };
  }

  boolean isNumber() {
    return text.matches("-?\\d{1,18}");
  }

  long number(long min) {
    if (!isNumber() || Long.parseLong(text) < min) {
      throw expected("a whole number of at least " + min);
    }
    return Long.parseLong(text);
  }

  /** A number of at least 1, of which a larger one means no more than the largest int. */
  int limit() {
    return (int) Math.min(number(1), Integer.MAX_VALUE);
  }

  Duration duration() {
    return text.equals("0") ? Duration.ZERO : check(() -> Duration.ofNanos(TimeUnits.ns(text)));
  }

  Path path() {
    return check(() -> Path.of(text));
  }

  /** The items between its commas; at least one. */
  List<String> list() {
    List<String> items =
        Stream.of(text.split(",", -1)).map(String::strip).filter(each -> !each.isEmpty()).toList();
    if (items.isEmpty()) {
      throw expected("a list");
    }
    return items;
  }
}
