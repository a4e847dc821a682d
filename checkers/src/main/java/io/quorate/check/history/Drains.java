package io.quorate.check.history;

/**
 * The reader expands Jepsen's {@code drain} into dequeues, the last of which finds the container
 * empty. If the drain overlaps other operations, every step spans the whole drain and a {@link
 * #TURN} argument records its order. A drain that returns a set imposes no order.
 */
public final class Drains {
  /** Tag of a step's argument, which is {@code [drain step]}; both count from 0. */
  public static final String TURN = "turn";

  /** The step number of a value in a set, which only has to precede the final step. */
  public static final long ANY_STEP = -1;

  private Drains() {}
}
