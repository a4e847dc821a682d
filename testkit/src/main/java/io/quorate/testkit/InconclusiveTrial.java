package io.quorate.testkit;

import org.jspecify.annotations.Nullable;

/**
 * A trial has found no wrong reply, but has not checked what it was asked to check. jqwik shrinks a
 * failure only to errors of the same class, so an inconclusive trial cannot replace a real failure.
 */
public final class InconclusiveTrial extends AssertionError {
  private static final long serialVersionUID = 1L;

  InconclusiveTrial(String message, @Nullable Throwable cause) {
    super(message, cause);
  }

  static InconclusiveTrial of(String trial, String why) {
    return new InconclusiveTrial("The trial of " + trial + " is inconclusive: " + why, null);
  }
}
