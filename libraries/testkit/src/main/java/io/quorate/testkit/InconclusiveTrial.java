package io.quorate.testkit;

import org.jspecify.annotations.Nullable;

/**
 * Thrown if a trial has found no wrong reply, but has tested too little to pass. It is a separate
 * class so that jqwik, which shrinks only to errors of the same class, cannot shrink a real failure
 * to this one.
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
