package io.quorate.node.engine;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** A few threads that exist only while there is work. A pool that has ended drops new tasks. */
public final class WorkerPool implements Executor {

  private static final long IDLE_SECONDS = 10;
  private static final long WAIT_NS = 300_000_000;

  private final Queue<Thread> threads = new ConcurrentLinkedQueue<>();
  private final ThreadPoolExecutor pool;

  public WorkerPool(String name, int size) {
    pool =
        new ThreadPoolExecutor(
            size,
            size,
            IDLE_SECONDS,
            TimeUnit.SECONDS,
            new LinkedBlockingQueue<>(),
            task -> newThread(name, task),
            new ThreadPoolExecutor.DiscardPolicy());
    pool.allowCoreThreadTimeOut(true);
  }

  private Thread newThread(String name, Runnable task) {
    threads.removeIf(thread -> thread.getState() == Thread.State.TERMINATED);
    Thread thread = Thread.ofPlatform().name(name).daemon().unstarted(task);
    threads.add(thread);
    return thread;
  }

  @Override
  public void execute(Runnable task) {
    pool.execute(task);
  }

  /** Gives the queued tasks a moment to run, and then aborts. One of the tasks may call it. */
  void finish() {
    pool.shutdown();
    if (!threads.contains(Thread.currentThread())) {
      join();
      abort();
    }
  }

  /** Interrupts the running tasks, and waits a moment for their threads to end. */
  public void abort() {
    pool.shutdownNow();
    join();
  }

  private void join() {
    long deadlineNs = System.nanoTime() + WAIT_NS;
    try {
      for (Thread thread : threads) {
        TimeUnit.NANOSECONDS.timedJoin(thread, deadlineNs - System.nanoTime());
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }
}
