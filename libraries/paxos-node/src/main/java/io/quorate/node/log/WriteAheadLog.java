package io.quorate.node.log;

import io.quorate.base.file.BadFile;
import io.quorate.base.program.LogDisk;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The log of one member on real files: a folder of segments that are filled with zeros before they
 * are used, appended to at the end and deleted at the beginning.
 *
 * <p>All methods but {@link #figures} are for one thread, the owner's. {@link #append} only copies
 * into memory. {@link #sync} hands the appended bytes to the log's own thread, which writes it with
 * one call (one for each file and for each MiB), syncs it ({@code fdatasync}), and has the owner's
 * executor run the callback. {@link #read} and {@link #cut} wait for the disk; they are meant for
 * startup. A log can be resumed in the same process: {@code Journal.crash}, then {@code
 * Journal.read}.
 *
 * <p><b>Full disk.</b> Space is allocated in whole segments, one in advance. If the next one cannot
 * be created, or the capacity is used up, {@code append} returns false and has added nothing; when
 * there is room again ({@link #hasRoom}) the member can restart.
 *
 * <p><b>Failure.</b> A write or sync that fails is never retried: nothing is acknowledged from then
 * on, {@code append} returns false, {@code hasRoom} is false, and the executor runs {@code failed}
 * with one line. The member has to stop. The same holds if its files are deleted or replaced.
 *
 * <p><b>After a crash.</b> {@code read} returns all that may have reached the disk, and {@code
 * LogReader} decides which part is torn or damaged. {@link #start} may then be an earlier {@code
 * trim} than the last: the beginning of the log is moved durably only when a file can be deleted. A
 * log that was closed cleanly and has lost bytes since then refuses to be opened or cut.
 */
public final class WriteAheadLog implements LogDisk, AutoCloseable {

  private final LogFolder folder;
  private final LogMark mark;
  private final Segments segments;
  private final LogWriter writer;
  private final Executor owner;
  private final LogCounts counts = new LogCounts();
  private final LogBuffer buffer;
  private final SegmentAllocator allocator;
  private long start;

  /** Below this nothing may be cut off: it was there when the log was closed. */
  private long closedAt;

  /** False until a torn end is cut off. */
  private boolean sound;

  /** The size of the last append that was refused for lack of space. */
  private long refusedBytes;

  private boolean writerAllocates;
  private boolean closed;

  private WriteAheadLog(
      LogFolder folder,
      LogMark mark,
      Segments segments,
      long capacityBytes,
      Executor owner,
      Consumer<String> failed)
      throws IOException {
    this.folder = folder;
    this.mark = mark;
    this.segments = segments;
    this.owner = owner;
    Segments.End found = segments.findEnd(mark.start());
    this.start = mark.start();
    this.buffer = new LogBuffer(found.offset());
    this.sound = found.whole();
    this.closedAt = mark.closedAt();
    mark.check(folder, found);
    this.writer =
        new LogWriter(folder, mark, segments, line -> owner.execute(() -> failed.accept(line)));
    this.allocator = new SegmentAllocator(folder, segments, writer, counts, capacityBytes);
  }

  /**
   * Opens a log, or creates one if the folder is empty or missing.
   *
   * @param owner runs the callbacks of syncs on the owner's thread, never within a call to this
   *     object
   * @param failed called once, with one line, when the log fails permanently; run by {@code owner}
   * @throws BadFile if the folder is another member's, already open, damaged or unusable
   */
  public static WriteAheadLog open(
      Path folder,
      LogIdentity identity,
      LogOptions options,
      Executor owner,
      Consumer<String> failed) {
    return open(folder, identity, options, owner, failed, FileChannel::open);
  }

  static WriteAheadLog open(
      Path folder,
      LogIdentity identity,
      LogOptions options,
      Executor owner,
      Consumer<String> failed,
      Opening opening) {
    Layout layout =
        new Layout(folder, identity.text(), options.segmentBytes(), options.capacityBytes());
    return open(layout, owner, failed, opening);
  }

  /** Where a log is, the lines that name its owner, and its sizes. */
  record Layout(Path folder, String identity, int segmentBytes, long capacityBytes) {}

  static WriteAheadLog open(
      Layout layout, Executor owner, Consumer<String> failed, Opening opening) {
    Path folder = layout.folder();
    LogFolder taken = null;
    try {
      taken = LogFolder.take(folder, layout.identity(), layout.segmentBytes(), opening);
      LogMark mark = taken.mark();
      Segments segments = taken.segments(mark.start());
      WriteAheadLog log =
          new WriteAheadLog(taken, mark, segments, layout.capacityBytes(), owner, failed);
      taken = null;
      return log;
    } catch (IOException e) {
      throw BadFile.whole(
          folder.toString(),
          "the log cannot be opened: " + e,
          "give it a writable folder of its own on a disk with free space");
    } finally {
      release(taken);
    }
  }

  private static void release(@Nullable LogFolder folder) {
    if (folder != null) {
      try {
        folder.release();
      } catch (IOException e) {
        // Nothing was written, and the original error is being reported.
      }
    }
  }

  @Override
  public long salt() {
    return folder.logNumber();
  }

  @Override
  public long start() {
    return start;
  }

  public long end() {
    return buffer.end();
  }

  @Override
  public long durable() {
    return mark.durable();
  }

  /**
   * @throws IllegalStateException if the log has failed
   */
  @Override
  public byte[] read() {
    flush();
    byte[][] read = {{}};
    writer.await(() -> read[0] = segments.read(start, buffer.end()));
    return read[0];
  }

  /** Reads a range. If it is durable, this does not wait for a running sync. */
  byte[] read(long from, long to) {
    if (to > durable()) {
      flush();
    }
    try {
      return segments.read(from, to);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  LogFolder folder() {
    return folder;
  }

  private void flush() {
    if (buffer.isEmpty()) {
      writer.await(() -> {});
    } else {
      LogBuffer.Group group = buffer.take();
      writer.writeNow(roomFor(group), group);
      buffer.giveBack(group);
    }
  }

  /**
   * Discards the bytes from this offset on, and makes the others durable.
   *
   * @throws BadFile if those bytes existed when the log was closed
   * @throws IllegalStateException if the log has failed
   */
  @Override
  public void cut(long at) {
    if (at < start || at > end()) {
      throw new IllegalArgumentException(
          "cannot cut at " + at + ", outside " + start + ".." + end());
    }
    if (at < closedAt) {
      throw Segment.damaged(
          Path.of(folder.toString()),
          "it was intact up to byte "
              + closedAt
              + " when it was closed, but is damaged after byte "
              + at);
    }
    flush();
    long written = end();
    writer.await(() -> {
      mark.opened();
      segments.rewrite(Math.max(start, mark.durable()), at);
      segments.endAt(at, Math.min(written + Segments.TRAILER_BYTES, segments.end()));
      mark.synced(at);
    });
    closedAt = LogMark.OPEN;
    sound = true;
    buffer.goOnAt(at);
  }

  /**
   * @throws IllegalArgumentException if that is not within the log
   */
  @Override
  public void trim(long below) {
    if (below < start || below > buffer.writtenTo()) {
      throw new IllegalArgumentException(
          "cannot trim below " + below + ", outside " + start + ".." + buffer.writtenTo());
    }
    start = below;
    List<Segment> gone = segments.takeBelow(below);
    if (!gone.isEmpty()) {
      writer.trim(below, gone, () -> counts.segmentsDeleted(gone.size()));
    }
  }

  /**
   * @throws IllegalStateException if a crash has torn the log and nothing was cut off yet
   */
  @Override
  public boolean append(byte[] more) {
    return append(more, more.length);
  }

  boolean append(byte[] more, int length) {
    requireSound();
    if (closed || writer.failure() != null || !allocator.isMadeUpTo(end() + length)) {
      counts.refused();
      refusedBytes = length;
      return false;
    }
    refusedBytes = 0;
    buffer.add(more, length);
    counts.appended(length);
    return true;
  }

  /**
   * Appends without waiting for a segment, which a hung disk would never deliver. The writing
   * thread waits instead, and a lack of room fails the log. A log uses either this or {@link
   * #append(byte[])}.
   */
  boolean appendAhead(byte[] more, int length) {
    requireSound();
    if (!closed) {
      writerAllocates = true;
      buffer.add(more, length);
      counts.appended(length);
    }
    return !closed;
  }

  private void requireSound() {
    if (!sound) {
      throw new IllegalStateException("a torn log must be read and cut before it is appended to");
    }
  }

  private LogWriter.Work roomFor(LogBuffer.Group group) {
    return writerAllocates ? () -> allocator.makeUpTo(group.offset() + group.count()) : () -> {};
  }

  @Override
  public void sync(Runnable done) {
    if (!closed) {
      LogBuffer.Group group = buffer.take();
      writer.sync(roomFor(group), group, () -> owner.execute(() -> synced(group, done)));
    }
  }

  private void synced(LogBuffer.Group group, Runnable done) {
    buffer.giveBack(group);
    if (!closed) {
      done.run();
    }
  }

  /** There is none while what was refused last would be refused again. */
  @Override
  public boolean hasRoom(long more) {
    return !closed
        && writer.failure() == null
        && allocator.isThere(end(), Math.max(more, refusedBytes));
  }

  // ---------------------------------------------------------------- faults

  /** Starts or ends a simulated full disk. */
  public void fill(boolean on) {
    allocator.bar(on);
  }

  /** Multiplies the duration of every sync, including the current one; 1 is normal speed. */
  public void slow(long times) {
    writer.slow(times);
  }

  // ---------------------------------------------------------------- figures, end

  /** What the log has done since it was opened; for any thread. */
  public LogFigures figures() {
    return counts.figures(folder.segmentBytes(), writer.syncNs().copy());
  }

  long syncsWithin(long durationNs) {
    return writer.syncNs().getCountBetweenValues(0, durationNs);
  }

  long totalSyncNs() {
    return writer.totalSyncNs();
  }

  /**
   * Makes all appended bytes durable, marks the log as closed cleanly, and releases the folder.
   * Pending callbacks are not called. A second call does nothing. A log that a crash has torn, or
   * that ends before what was durable, is left unchanged, so that the next process to open it finds
   * the damage too.
   */
  @Override
  public void close() {
    if (closed) {
      return;
    }
    if (writer.failure() == null) {
      finish();
    }
    abandon();
  }

  private void finish() {
    try {
      flush();
      long last = end();
      if (sound && last >= mark.durable()) {
        writer.await(() -> {
          segments.force();
          mark.synced(last);
          mark.closed(last);
        });
      }
    } catch (IllegalStateException failure) {
      // Already reported; the log stays marked as open.
    }
  }

  /** Releases the folder and leaves everything as a killed process would. */
  void abandon() {
    closed = true;
    writer.close();
    allocator.take(false);
    try {

      folder.release();
    } catch (IOException e) {
      // Everything has been written.
    }
  }
}
