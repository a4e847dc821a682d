package io.quorate.node.log;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.HdrHistogram.SynchronizedHistogram;
import org.jspecify.annotations.Nullable;

/**
 * The two I/O threads of a log: one writes and syncs, the other creates, deletes and checks files.
 * The first failed write or sync is final, because a second sync could report success for lost
 * pages (Rebello et al., "Can Applications Recover from fsync Failures?", ATC 2020).
 */
final class LogWriter {

  /** Upper bound of the histogram. */
  private static final long SYNC_NS_MAX = 3_600_000_000_000L;

  private static final int STAGING_BYTES = 1 << 20;
  private static final long CHECK_INTERVAL_MS = 250;

  private final LogFolder folder;
  private final LogMark mark;
  private final Segments segments;
  private final Consumer<String> failed;
  private final ExecutorService syncs = Executors.newSingleThreadExecutor(thread("log sync"));
  private final ScheduledExecutorService files =
      Executors.newSingleThreadScheduledExecutor(thread("log files"));
  private final SynchronizedHistogram syncNs = new SynchronizedHistogram(SYNC_NS_MAX, 3);
  private final AtomicLong totalSyncNs = new AtomicLong();
  private final AtomicBoolean hasFailed = new AtomicBoolean();
  private final ByteBuffer staging = ByteBuffer.allocateDirect(STAGING_BYTES);
  private final Slowness slowness = new Slowness();
  private volatile @Nullable String failure;

  /** {@code failed} is called once, on an I/O thread. */
  LogWriter(LogFolder folder, LogMark mark, Segments segments, Consumer<String> failed) {
    this.folder = folder;
    this.mark = mark;
    this.segments = segments;
    this.failed = failed;
    var _ =
        files.scheduleWithFixedDelay(
            this::checkFolder, CHECK_INTERVAL_MS, CHECK_INTERVAL_MS, TimeUnit.MILLISECONDS);
  }

  private void checkFolder() {
    try {
      folder.check();
    } catch (IOException | RuntimeException e) {
      fail(e, new CompletableFuture<>());
    }
  }

  private static ThreadFactory thread(String name) {
    return Thread.ofPlatform().daemon().name(name).factory();
  }

  /** Why the log has failed; null if it has not. */
  @Nullable String failure() {
    return failure;
  }

  SynchronizedHistogram syncNs() {
    return syncNs;
  }

  long totalSyncNs() {
    return totalSyncNs.get();
  }

  @FunctionalInterface
  interface Work {
    void run() throws IOException;
  }

  /** Multiplies the duration of every sync. */
  void slow(long times) {
    slowness.set(times);
  }

  /** Makes room, writes and syncs; {@code done} runs on the I/O thread, and only on success. */
  void sync(Work makeRoom, LogBuffer.Group group, Runnable done) {
    onSyncThread(
        () -> {
          makeRoom.run();
          long from = System.nanoTime();
          write(group);
          segments.force();
          slowness.delay(from);
          mark.synced(group.offset() + group.count());
          long tookNs = System.nanoTime() - from;
          totalSyncNs.addAndGet(tookNs);
          syncNs.recordValue(Math.min(tookNs, SYNC_NS_MAX));
          done.run();
        },
        new CompletableFuture<>());
  }

  /** Writes without syncing. Blocks. */
  void writeNow(Work makeRoom, LogBuffer.Group group) {
    await(() -> {
      makeRoom.run();
      write(group);
    });
  }

  /** Runs a task on the writing thread, after all earlier ones. Blocks. */
  void await(Work work) {
    try {
      CompletableFuture<Void> finished = new CompletableFuture<>();
      onSyncThread(work, finished);
      finished.join();
    } catch (CompletionException e) {
      throw new IllegalStateException(failure, e);
    }
  }

  private void onSyncThread(Work work, CompletableFuture<Void> finished) {
    on(
        syncs,
        () -> {
          if (failure != null) {
            throw new IOException(failure);
          }
          work.run();
        },
        finished);
  }

  private void on(ExecutorService thread, Work work, CompletableFuture<Void> finished) {
    try {
      thread.execute(() -> {
        try {
          work.run();
          finished.complete(null);
        } catch (IOException | RuntimeException | Error e) {
          fail(e, finished);
        }
      });
    } catch (RejectedExecutionException closed) {
      finished.completeExceptionally(closed);
    }
  }

  private void fail(Throwable e, CompletableFuture<Void> work) {
    boolean first = hasFailed.compareAndSet(false, true);
    String line = folder + ": the log can no longer be written: " + e.getMessage();
    if (first) {
      failure = line;
    }
    work.completeExceptionally(e);
    if (first) {
      failed.accept(line);
    }
  }

  /** Writes through the staging buffer; the last piece ends with the trailer. */
  private void write(LogBuffer.Group group) throws IOException {
    if (group.count() == 0) {
      return;
    }
    mark.opened();
    int at = 0;
    while (at < group.count()) {
      int piece = Math.min(group.count() - at, STAGING_BYTES - Segments.TRAILER_BYTES);
      staging.clear().put(group.bytes(), at, piece);
      staging.put(segments.trailer(group.offset() + at + piece)).flip();
      segments.write(staging, group.offset() + at);
      at += piece;
    }
  }

  // ---------------------------------------------------------------- files

  /** Creates a segment on the file thread. An error fails the result, but not the log. */
  CompletableFuture<Segment> makeSegment(long base) {
    CompletableFuture<Segment> made = new CompletableFuture<>();
    files.execute(() -> {
      try {
        made.complete(folder.makeSegment(base));
      } catch (IOException | RuntimeException | Error e) {
        made.completeExceptionally(e);
      }
    });
    return made;
  }

  /** Moves the start of the log durably, and then deletes the earlier segments. */
  void trim(long below, List<Segment> gone, Runnable done) {
    on(
        files,
        () -> {
          mark.trim(below);
          folder.delete(gone);
          done.run();
        },
        new CompletableFuture<>());
  }

  /** Stops both threads after their pending tasks. */
  void close() {
    slowness.set(1);
    syncs.close();
    files.close();
  }
}
