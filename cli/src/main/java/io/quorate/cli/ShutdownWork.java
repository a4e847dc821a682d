package io.quorate.cli;

import java.util.concurrent.Semaphore;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;

/**
 * Cleanup that runs in a shutdown hook if the process gets SIGINT or SIGTERM while this is open.
 * The exit code is then 128 plus the signal number.
 */
final class ShutdownWork implements AutoCloseable {

  /** Fair, so that a loop of protected actions cannot starve the hook. */
  private final ReentrantLock turn = new ReentrantLock(true);

  private final Thread hook;

  /**
   * Registers the hook.
   *
   * @param last done at the end, at most once; must be quick
   */
  ShutdownWork(Runnable last) {
    this.hook =
        new Thread(
            () -> {
              // Never released, so that no protected action starts after the cleanup.
              turn.lock();
              last.run();
            },
            "interruption");
    try {
      Runtime.getRuntime().addShutdownHook(hook);
    } catch (IllegalStateException ending) {
      // Nothing is to begin any more.
      new Semaphore(0).acquireUninterruptibly();
    }
  }

  /** True once the process is ending. */
  static boolean hasBegun() {
    try {
      Runtime.getRuntime().removeShutdownHook(Thread.currentThread());
      return false;
    } catch (IllegalStateException ending) {
      return true;
    }
  }

  <T> T notDuring(Supplier<T> work) {
    turn.lock();
    try {
      return work.get();
    } finally {
      turn.unlock();
    }
  }

  /** Runs an action entirely before the cleanup, or not at all. */
  void notDuring(Runnable work) {
    turn.lock();
    try {
      work.run();
    } finally {
      turn.unlock();
    }
  }

  /** For the cleanup: true if this thread has come to a protected action, and so does no more. */
  boolean holdsUp(Thread thread) {
    return turn.hasQueuedThread(thread);
  }

  /** Cancels the cleanup; blocks forever if it has begun. */
  void pass() {
    if (!removed()) {
      new Semaphore(0).acquireUninterruptibly();
    }
  }

  @Override
  public void close() {
    // If not, the process ends, and the hook has begun.
    var _ = removed();
  }

  private boolean removed() {
    try {
      Runtime.getRuntime().removeShutdownHook(hook);
      return true;
    } catch (IllegalStateException ending) {
      return false;
    }
  }
}
