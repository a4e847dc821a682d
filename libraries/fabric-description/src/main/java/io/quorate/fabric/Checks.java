package io.quorate.fabric;

import io.quorate.base.file.Entry;
import java.util.Collection;

/** Argument checks for the records of this package. */
final class Checks {

  private Checks() {}

  /** A whole number must lie within bounds, both included. */
  static void within(String what, long value, long min, long max) {
    if (value < min || value > max) {
      throw new IllegalArgumentException(
          "%s: %s is not in %s..%s".formatted(what, value, min, max));
    }
  }

  static void known(String what, String name, Collection<String> names) {
    if (!names.contains(name)) {
      throw new IllegalArgumentException(
          "%s: %s is not one of %s".formatted(what, Entry.quoted(name), String.join(", ", names)));
    }
  }
}
