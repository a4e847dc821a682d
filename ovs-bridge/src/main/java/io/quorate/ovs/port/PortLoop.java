package io.quorate.ovs.port;

import io.quorate.fabric.time.SpinPolicy;
import java.util.Comparator;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Stream;

/**
 * A thread that runs several event-driven tasks, each with a port of its own. A frame from one of
 * them to another still crosses the network, but wakes no thread, which is what costs most. With
 * {@link Reception#FRAME_RING} the loop also finds it without a system call.
 *
 * <p>Internal: may change in any version.
 */
public final class PortLoop implements AutoCloseable {

  /** A busy loop still asks the kernel this often, which alone knows of ports that went down. */
  private static final long POLL_NS = 1_000_000;

  /** About the time in which a host on the same machine answers. */
  private static final long SPIN_NS = 50_000;

  /** All of its methods run on the loop's thread, where the other tasks wait for them. */
  public interface Task extends FrameHandler {
    /**
     * Follows a batch of frames, a time-out, or the task's start.
     *
     * @return the {@link System#nanoTime} of the next time-out
     */
    long turn();

    /** True if another thread has left work, and then called {@link RawPort#wakeUp}. */
    default boolean hasWork() {
      return false;
    }

    /** Asked once, when the task is added. */
    default Source source() {
      return Source.NONE;
    }

    /**
     * Returns the TCP and UDP sockets that the event loop must watch for this task, in addition to
     * the task's raw Ethernet port. The loop calls this method once, when the task is added.
     */
    default Source sockets() {
      return Source.NONE;
    }

    /** Asked after each turn; true ends the task. */
    default boolean isDone() {
      return false;
    }
  }

  /** What brings a task work besides its port. */
  public interface Source {
    Source NONE = () -> false;

    /**
     * True if socket events are waiting to be handled. Must be quick, because the event loop calls
     * this method in every iteration.
     */
    boolean isReady();

    /** Readable while there is work; −1 for none. */
    default int descriptor() {
      return -1;
    }

    /** The loop begins or ends a wait for the descriptor. */
    default void setAsleep(boolean isAsleep) {}
  }

  private static final class Entry {
    final PolledPort port;
    final Task task;
    final Source source;
    final Source sockets;
    final CompletableFuture<Void> ended = new CompletableFuture<>();
    long dueNs = System.nanoTime();

    /** What the kernel has reported of the port since the last turn. */
    int events;

    Entry(PolledPort port, Task task) {
      this.port = port;
      this.task = task;
      this.source = task.source();
      this.sockets = task.sockets();
    }

    boolean hasInput() {
      return port.ready() || source.isReady();
    }

    boolean isReady(long nowNs) {
      return hasInput() || events != 0 || nowNs - dueNs >= 0 || task.hasWork() || sockets.isReady();
    }
  }

  private final PollSet waits = new PollSet();
  private final Queue<Entry> arrivals = new ConcurrentLinkedQueue<>();
  private final CompletableFuture<Void> crashed = new CompletableFuture<>();
  private final SpinPolicy spinPolicy = new SpinPolicy();

  /** Replaced, never changed. Sorted by interface, so that every start gives the same turns. */
  private List<Entry> entries = List.of();

  private long polledNs = System.nanoTime();
  private volatile boolean closed;

  private PortLoop() {}

  /** Starts a loop on a daemon thread with this name, which first runs {@code begin}. */
  public static PortLoop start(String name, Runnable begin) {
    PortLoop loop = new PortLoop();
    Thread.ofPlatform().daemon().name(name).start(() -> loop.run(begin));
    return loop;
  }

  /** Starts loops for so many tasks; they leave half of the processors to hosts and clients. */
  public static List<PortLoop> startFor(int tasks, String name, Runnable begin) {
    int loops = Math.clamp(Runtime.getRuntime().availableProcessors() / 2, 1, tasks);
    return Stream.generate(() -> start(name, begin)).limit(loops).toList();
  }

  /**
   * Lends a port to the loop until its task is done or throws, which ends no other task. Any thread
   * may call.
   */
  public CompletableFuture<Void> add(RawPort port, Task task) {
    Entry entry = new Entry((PolledPort) port, task);
    arrivals.add(entry);
    waits.signal();
    return entry.ended.runAfterEither(crashed, () -> {});
  }

  private void run(Runnable begin) {
    try (waits) {
      begin.run();
      while (!closed) {
        long nowNs = System.nanoTime();
        if (!serveReady(nowNs) && !spin(nowNs)) {
          poll(dueInNs(System.nanoTime()));
        } else if (nowNs - polledNs >= POLL_NS) {
          poll(0);
        }
      }
    } catch (RuntimeException | Error failure) {
      crashed.completeExceptionally(failure);
    }
  }

  /**
   * Gives each task that is ready a turn; false if none is. An answer to the task before is handled
   * at once: a leader then commits by its first follower's vote, while the second has yet to run.
   */
  private boolean serveReady(long nowNs) {
    Entry before = null;
    for (Entry entry : entries) {
      if (entry.isReady(nowNs)) {
        serve(entry);
        if (before != null && !before.ended.isDone() && before.hasInput()) {
          serve(before);
        }
        before = entry;
      }
    }
    return before != null;
  }

  /** True if a task has become ready. */
  private boolean spin(long idleNs) {
    if (!spinPolicy.shouldSpin()) {
      return false;
    }
    for (long nowNs = idleNs; nowNs - idleNs < SPIN_NS; nowNs = System.nanoTime()) {
      for (Entry entry : entries) {
        if (entry.isReady(nowNs)) {
          spinPolicy.spun(true);
          return true;
        }
      }
      Thread.onSpinWait();
    }
    spinPolicy.spun(false);
    return false;
  }

  private void serve(Entry entry) {
    try {
      entry.port.afterWait(entry.events | PollSet.READABLE, entry.task);
      entry.events = 0;
      entry.dueNs = entry.task.turn();
      if (entry.task.isDone()) {
        remove(entry).complete(null);
      } else if (entry.port.descriptor() < 0) {
        waits.forget(entries.indexOf(entry));
      }
    } catch (RuntimeException | Error failure) {
      remove(entry).completeExceptionally(failure);
    }
  }

  private CompletableFuture<Void> remove(Entry entry) {
    entry.port.joins(null);
    watch(entries.stream().filter(other -> other != entry));
    return entry.ended;
  }

  private long dueInNs(long nowNs) {
    long waitNs = Long.MAX_VALUE;
    for (Entry entry : entries) {
      waitNs = Math.min(waitNs, entry.dueNs - nowNs);
    }
    return waitNs;
  }

  private void poll(long waitNs) {
    boolean isReady = false;
    for (Entry entry : entries) {
      entry.source.setAsleep(waitNs > 0);
      isReady |= entry.source.isReady(); // It may not have heard of the sleep.
    }
    waits.await(isReady ? 0 : waitNs);
    polledNs = System.nanoTime();
    for (int i = 0; i < entries.size(); i++) {
      entries.get(i).source.setAsleep(false);
      entries.get(i).events =
          waits.events(i) | (waits.events(entries.size() + i) & PollSet.READABLE);
    }
    for (Entry entry = arrivals.poll(); entry != null; entry = arrivals.poll()) {
      entry.port.joins(waits);
      watch(Stream.concat(entries.stream(), Stream.of(entry)));
    }
  }

  private void watch(Stream<Entry> all) {
    entries = all.sorted(Comparator.comparing(entry -> entry.port.interfaceName())).toList();
    waits.watch(
        Stream.of(
                entries.stream().mapToInt(entry -> entry.port.descriptor()),
                entries.stream().mapToInt(entry -> entry.source.descriptor()),
                entries.stream().mapToInt(entry -> entry.sockets.descriptor()))
            .flatMapToInt(each -> each)
            .toArray());
  }

  /** Ends the thread. Call it when all tasks have ended. */
  @Override
  public void close() {
    closed = true;
    waits.signal();
  }
}
