package io.quorate.check.history;

import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What the reply to an update says about its key, beyond success or failure. A claim is the output
 * of its {@link Call}, even if the call failed. The models of registers check every claim.
 */
public final class ReplyClaims {

  /** The value before the call. */
  public static final String OLD = "old";

  /** The value after the call, or the length of that value. */
  public static final String NEW = "new";

  /** Whether the key had a value before the call. */
  public static final String EXISTED = "existed";

  /** A cas did not find the value that it expected. If true, the key had some other value. */
  public static final String MISMATCH = "mismatch";

  /** The text of a reply that the protocol does not allow in any state. */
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
