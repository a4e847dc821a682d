package io.quorate.check.history;

import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Labels for what a key-value server's reply reveals about a key, such as the key's old value. The
 * history stores that information as the operation's output, even if the operation failed, and the
 * key-value and register models check it.
 */
public final class ReplyClaims {

  /** Tags a reply that reports the value that the key had before the update. */
  public static final String OLD = "old";

  /** Tags a reply that reports the key's value after the update, or the length of that value. */
  public static final String NEW = "new";

  /** Tags a reply that reports whether the key had a value before the update. */
  public static final String EXISTED = "existed";

  /**
   * Tags the reply of a compare-and-set that did not find the expected value. The tagged value is
   * true if the reply also shows that the key exists.
   */
  public static final String MISMATCH = "mismatch";

  /** Tags a key-value server's reply that cannot be correct, whatever value the key has. */
  public static final String IMPOSSIBLE = "impossible";

  private static final Set<String> TAGS = Set.of(OLD, NEW, EXISTED, MISMATCH, IMPOSSIBLE);

  private ReplyClaims() {}

  public static boolean isClaim(@Nullable Object output) {
    return output instanceof Tagged tagged && TAGS.contains(tagged.tag());
  }

  /**
   * Records in the history that a client's pending operation has failed and changed nothing. {@code
   * claim} is what the reply reveals about the key, such as its current value, or null.
   */
  public static void fail(
      HistoryRecorder history,
      int process,
      @Nullable Object claim,
      @Nullable Object error,
      long timeNs) {
    history.fail(process, isClaim(claim) ? claim : null, error, timeNs);
  }
}
