package io.quorate.trunk;

import io.netty.channel.EventLoop;
import io.netty.channel.SingleThreadIoEventLoop;
import io.netty.channel.nio.NioIoHandler;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.netty.util.concurrent.RejectedExecutionHandlers;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** The threads of a trunk: its event loop, and one for each task that blocks. */
final class TrunkThreads {

  /** Netty's default lets a stream of tasks keep the loop from its sockets for a whole second. */
  private static final long TASK_QUANTUM_MILLIS = 1;

  private final Set<Thread> blocking = ConcurrentHashMap.newKeySet();
  private final LoopSelector selector = new LoopSelector();
  private final String name;
  private final EventLoop loop;
  private volatile @Nullable Thread loopThread;

  TrunkThreads(int id) {
    name = "quorate-trunk-" + id;
    Executor starter = this::startLoopThread;
    // A loop without a group: closing a group would start Netty's global executor thread.
    loop =
        new SingleThreadIoEventLoop(
            null,
            starter,
            NioIoHandler.newFactory(selector),
            Integer.MAX_VALUE,
            RejectedExecutionHandlers.reject(),
            TASK_QUANTUM_MILLIS);
  }

  private void startLoopThread(Runnable body) {
    Thread thread = new DefaultThreadFactory(name).newThread(body);
    loopThread = thread;
    thread.start();
  }

  EventLoop loop() {
    return loop;
  }

  /** Queues a task for the event loop, unless that has stopped. */
  void execute(Runnable task) {
    try {
      loop.execute(task);
    } catch (RejectedExecutionException _) {
      // Closing has already released whatever the task would have worked on.
    }
  }

  /** Starts a thread that is interrupted when the trunk closes. */
  void startBlocking(String purpose, Runnable task) {
    blocking.removeIf(thread -> !thread.isAlive());
    blocking.add(Thread.ofPlatform().name(name + "-" + purpose).daemon().start(task));
  }

  void shutDown() {
    blocking.forEach(Thread::interrupt);
    var _ = loop.shutdownGracefully(0, 0, TimeUnit.SECONDS);
  }

  /**
   * Waits for the threads to end, and closes the sockets of a loop that does not. An interrupt does
   * not shorten the wait, and stays set.
   */
  void join(Duration limit) {
    long deadline = System.nanoTime() + limit.toNanos();
    Thread thread = loopThread;
    if (thread != null) {
      joinUntil(thread, deadline);
      if (thread.isAlive()) {
        blocking.forEach(Thread::interrupt);
        selector.closeWithSockets();
      }
    }
    blocking.forEach(each -> joinUntil(each, deadline));
  }

  private static void joinUntil(Thread thread, long deadline) {
    boolean interrupted = false;
    while (thread.isAlive() && deadline - System.nanoTime() > 0) {
      try {
        thread.join(Duration.ofNanos(deadline - System.nanoTime()));
      } catch (InterruptedException e) {
        interrupted = true;
      }
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
  }
}
