package io.quorate.node.spi;

import java.util.concurrent.Executor;

/** The thread that runs a node, and its clock. Any thread may call these methods. */
public interface EventLoop extends Executor {

  /** Runs the task after those submitted before, never within this call. A closed loop drops it. */
  @Override
  void execute(Runnable task);

  /** Runs the task once, after at least this delay. A closed loop drops it. */
  void schedule(Runnable task, long delayNs);

  /** A monotonic clock with an arbitrary origin. */
  long nanoTime();

  /** True if the loop cannot make progress while the calling thread waits. */
  boolean inEventLoop();

  /** On the loop: lets other threads run for some microseconds; false if there are no others. */
  default boolean pauseBriefly() {
    return false;
  }

  /** Interrupts the user's code that blocks the loop of a closing node. */
  default void interrupt() {}
}
