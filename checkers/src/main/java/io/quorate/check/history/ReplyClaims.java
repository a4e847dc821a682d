package io.quorate.check.history;

import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What the reply to an update says about its key, beyond success or failure. A claim is the output
 * of its {@link Call}, even if the call failed. The models of registers check every claim.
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

  /** Tags the text of a reply that is wrong whatever value the key has. */
  public static final String IMPOSSIBLE = "impossible";

  private static final Set<String> TAGS = Set.of(OLD, NEW, EXISTED, MISMATCH, IMPOSSIBLE);

  private ReplyClaims() {}

  public static boolean isClaim(@Nullable Object output) {
    return output instanceof Tagged tagged && TAGS.contains(tagged.tag());
  }

  /**
   * Completes the pending operation as a failure that changed nothing. {@code claim} is what the
   * reply says about the key, or null.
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
