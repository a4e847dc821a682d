package io.quorate.check.history;

import io.quorate.check.guess.TimeSort;
import org.jspecify.annotations.Nullable;

/**
 * A history reordered by timestamp. Small backward steps are normal, because events are stamped
 * before they are logged. Large ones mean concatenated logs or clock skew, so a verdict is reliable
 * only if both orders give it.
 *
 * @param stepBack the first event, from 0, that is stamped earlier than its predecessor
 */
public record TimeOrder(History history, int stepBack) {

  /**
   * Returns null if the events have indexes or are already in time order. Each client's events keep
   * their order, and an event without a time follows its predecessor.
   */
  public static @Nullable TimeOrder of(History given) {
    return given.isNumbered() || given.timesAscend() ? null : TimeSort.of(given);
  }
}
