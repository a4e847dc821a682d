package io.quorate.fabric;

import io.quorate.base.file.Entry;
import io.quorate.base.file.Nearest;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The key {@code paths: fewest-links}. With it, frames take the path with the fewest links, and
 * requests go to the nearest member. Every release can route like that. So a fabric on several
 * machines does, because its machines run different releases during a rolling upgrade.
 */
public final class FixedRouting {

  static final String KEY = "paths";

  /** As {@link FabricFile#write} has the key. */
  public static final String LINE = KEY + ": fewest-links";

  private FixedRouting() {}

  /** A copy with the key. */
  public static Fabric of(Fabric fabric) {
    return fabric.with(fabric.costs(), true);
  }

  /** True if a file has the key, or implies it. */
  static boolean read(@Nullable Entry given, boolean spansMachines) {
    if (given == null) {
      return spansMachines;
    }
    String word = given.word("quickest or fewest-links").replace(' ', '-');
    List<String> words = List.of("quickest", "fewest-links");
    if (!words.contains(word)) {
      throw given.bad(
          "unknown paths " + Entry.quoted(word), Nearest.advice(word, words, "the choices are"));
    }
    if (spansMachines && word.equals("quickest")) {
      throw given.bad(
          "a fabric on several machines takes the paths with the fewest links",
          "remove \"paths\", or \"machines\"");
    }
    return word.equals("fewest-links");
  }
}
