package io.quorate.fabric.client;

import io.quorate.check.history.HistoryRecorder;
import io.quorate.check.history.ReplyClaims;
import io.quorate.check.history.Tagged;
import io.quorate.fabric.app.Protocol;
import org.jspecify.annotations.Nullable;

/**
 * Records key-value replies in the history, with all that each reply says about its key. The
 * replies must be in the text protocol {@code kv}; memcached and Redis replies are translated
 * before they get here.
 */
public final class KeyValueReplies {

  /**
   * The reply that is recorded for a memcached compare-and-set if the key exists, but the client
   * did not know the key's version (its cas token).
   */
  static final String EXISTS = "exists";

  private final Protocol protocol;
  private final boolean padsValues;
  private final boolean isMemcached;

  /**
   * True once the server has answered a delete with {@code nil}, meaning "no such key". Until then,
   * {@code ok} does not prove that a key existed, since some servers answer every delete that way.
   */
  private boolean reportsAbsentKeys;

  KeyValueReplies(Protocol protocol, boolean padsValues) {
    this.protocol = protocol;
    this.padsValues = padsValues;
    this.isMemcached = protocol == Protocol.MEMCACHED || protocol == Protocol.MEMCACHED_RETRY;
    this.reportsAbsentKeys = protocol != Protocol.KEY_VALUE;
  }

  /**
   * True if the reply to the operation {@code f} gives only the length of the new value, as Redis's
   * APPEND does.
   */
  boolean isLength(String f) {
    return protocol == Protocol.REDIS && f.equals("append");
  }

  /**
   * Records the reply to a client's pending operation {@code f} in the history. Returns false if
   * the operation has failed.
   */
  boolean record(String f, String answer, HistoryRecorder history, int process, long nowNs) {
    boolean isNil = answer.equals("nil");
    if (f.equals("get") && (isNil || begins(answer, "ok"))) {
      history.ok(process, isNil ? null : valueIn(answer), nowNs);
    } else if (f.equals("delete") && isNil) {
      reportsAbsentKeys = true;
      history.ok(process, new Tagged(ReplyClaims.EXISTED, false), nowNs);
    } else if (begins(answer, "ok")) {
      Tagged claim = ofSuccess(f, valueIn(answer));
      if (claim == null) {
        history.ok(process, nowNs);
      } else {
        history.ok(process, claim, nowNs);
      }
    } else {
      ReplyClaims.fail(history, process, ofFailure(f, answer), answer, nowNs);
      return false;
    }
    return true;
  }

  private @Nullable Tagged ofSuccess(String f, String value) {
    if (value.isEmpty()) {
      boolean needsKey = f.equals("delete") ? reportsAbsentKeys : f.equals("append") && isMemcached;
      return needsKey ? new Tagged(ReplyClaims.EXISTED, true) : null;
    }
    if (isLength(f)) {
      return new Tagged(ReplyClaims.NEW, Long.valueOf(value));
    }
    return new Tagged(f.equals("delete") ? ReplyClaims.OLD : ReplyClaims.NEW, value);
  }

  private @Nullable Tagged ofFailure(String f, String answer) {
    if (begins(answer, "error")) {
      return null;
    }
    if (isMemcached && f.equals("append") && answer.equals("nil")) {
      // Memcached refuses an append with the same reply whether the key is absent or the value
      // would be too long. So if the clients send large values, the reply reveals nothing.
      return padsValues ? null : new Tagged(ReplyClaims.EXISTED, false);
    }
    if (isMemcached && (answer.equals(EXISTS) || answer.equals("fail"))) {
      return new Tagged(answer.equals(EXISTS) ? ReplyClaims.EXISTED : ReplyClaims.MISMATCH, true);
    }
    Tagged claim = f.equals("cas") ? ofFailedCas(answer) : null;
    return claim == null ? new Tagged(ReplyClaims.IMPOSSIBLE, answer) : claim;
  }

  /**
   * Returns what the reply to a failed compare-and-set says about the key: that it is absent, that
   * it did not match, or its value. Null for any other reply.
   */
  public static @Nullable Tagged ofFailedCas(String answer) {
    if (answer.equals("nil")) {
      return new Tagged(ReplyClaims.EXISTED, false);
    }
    if (answer.equals("fail")) {
      return new Tagged(ReplyClaims.MISMATCH, false);
    }
    return begins(answer, "fail") ? new Tagged(ReplyClaims.OLD, valueIn(answer)) : null;
  }

  private static boolean begins(String answer, String word) {
    return answer.startsWith(word)
        && (answer.length() == word.length() || answer.charAt(word.length()) == ' ');
  }

  /** The V of {@code ok V} or {@code fail V}; empty for other replies. */
  static String valueIn(String answer) {
    boolean shows = answer.startsWith("ok ") || answer.startsWith("fail ");
    return shows ? answer.substring(answer.indexOf(' ') + 1) : "";
  }
}
