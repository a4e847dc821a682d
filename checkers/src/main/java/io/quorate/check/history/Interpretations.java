package io.quorate.check.history;

import io.quorate.check.guess.Ambiguities;
import io.quorate.check.guess.Sentinels;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Checks a history with ambiguous replies, keys or times under several interpretations. It is
 * invalid only if all of them fail, and valid only if all plausible ones pass. Otherwise the
 * verdict is unknown and names the first ambiguity.
 */
public final class Interpretations {
  private Interpretations() {}

  /**
   * How to check one interpretation.
   *
   * @param check checks an unambiguous history
   * @param validity whether a verdict is valid; null if it is unknown
   * @param unknown turns a verdict into an unknown one with the given remark
   */
  public record Judge<V>(
      Function<History, V> check,
      Function<V, @Nullable Boolean> validity,
      BiFunction<V, String, V> unknown) {}

  /** Returns the history and its variants for each unknown field that may be the key. */
  public static List<History> byKeys(History history) {
    List<History> all = new ArrayList<>(List.of(history));
    history.rekeyed().forEach(other -> all.add(other.history()));
    return all;
  }

  /** Treats all sentinels as non-values. Counterexamples refer to this interpretation. */
  public static History withoutSentinels(History history) {
    return Sentinels.without(history);
  }

  public static boolean isUnambiguous(History history) {
    for (Call call : history.calls()) {
      if (call.output() instanceof Ambiguous) {
        return false;
      }
    }
    return history.rekeyed().isEmpty() && !history.hasTimeTies();
  }

  /** Returns the verdict on which all plausible interpretations agree. */
  public static <V> V check(History history, Judge<V> judge) {
    return Ambiguities.check(history, judge);
  }
}
