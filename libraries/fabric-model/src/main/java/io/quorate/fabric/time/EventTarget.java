package io.quorate.fabric.time;

import org.jspecify.annotations.Nullable;

/**
 * Handles scheduled events, which it distinguishes by code. To cancel events, give each a new code
 * and ignore the old codes.
 */
@FunctionalInterface
public interface EventTarget {

  /**
   * Handles an event, with the code and payload it was scheduled with. Virtual time has already
   * advanced to the event's time.
   */
  void act(long code, @Nullable Object payload);
}
