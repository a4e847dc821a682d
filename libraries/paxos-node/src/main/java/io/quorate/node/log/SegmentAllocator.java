package io.quorate.node.log;

import io.quorate.base.disk.FileErrors;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;

/** Creates segments in the background, one in advance. For one thread at a time. */
final class SegmentAllocator {

  /** Left to others on the file system. */
  private static final long SPARE_BYTES = 1 << 20;

  private final LogFolder folder;
  private final Segments segments;
  private final LogWriter writer;
  private final LogCounts counts;
  private final int payloadBytes;
  private final long segmentsMax;

  /** The segment that is being created, if any. */
  private @Nullable CompletableFuture<Segment> coming;

  /** Why the last segment could not be created; null if it could. */
  private @Nullable Throwable failure;

  /** A disk-full fault is active. */
  private boolean barred;

  SegmentAllocator(
      LogFolder folder, Segments segments, LogWriter writer, LogCounts counts, long capacityBytes) {
    this.folder = folder;
    this.segments = segments;
    this.writer = writer;
    this.counts = counts;
    this.payloadBytes = folder.segmentBytes() - Segment.HEADER_BYTES;
    this.segmentsMax = Math.max(3, capacityBytes / folder.segmentBytes());
  }

  /** Starts or ends a disk-full fault. */
  void bar(boolean on) {
    barred = on;
  }

  /** Ensures that files exist up to this offset, and preallocates the next. */
  boolean isMadeUpTo(long offset) {
    if (barred) {
      return false;
    }
    take(false);
    long need = offset + Segments.TRAILER_BYTES;
    while (segments.end() < need) {
      if (!makeNext() || !take(true)) {
        return false;
      }
    }
    if (failure == null && segments.end() - need < payloadBytes / 2) {
      makeNext();
    }
    return true;
  }

  /** As {@link #isMadeUpTo}, but a failure is thrown with its cause. */
  void makeUpTo(long offset) throws IOException {
    if (isMadeUpTo(offset)) {
      return;
    }
    String cause =
        failure instanceof IOException e
            ? FileErrors.of(folder.path(), e)
            : String.valueOf(failure);
    throw new IOException(
        isFull()
            ? SharedLog.NO_ROOM
            : "cannot create a segment: " + cause + "; fix that and restart the node",
        failure);
  }

  private boolean isFull() {
    try {
      return folder.usableBytes() < folder.segmentBytes() + SPARE_BYTES;
    } catch (IOException _) {
      return false;
    }
  }

  /** True if a segment is on its way. */
  private boolean makeNext() {
    if (coming == null && segments.count() < segmentsMax) {
      coming = writer.makeSegment(segments.end());
    }
    return coming != null;
  }

  /** Takes the segment that was on its way, if it is made or must be waited for. */
  boolean take(boolean wait) {
    CompletableFuture<Segment> next = coming;
    if (next == null || (!wait && !next.isDone())) {
      return false;
    }
    coming = null;
    try {
      segments.add(next.join());
      counts.segmentMade();
      failure = null;
      return true;
    } catch (CompletionException e) {
      failure = e.getCause();
      return false;
    }
  }

  /** True if this many bytes fit behind the given end. */
  boolean isThere(long end, long more) {
    if (barred) {
      return false;
    }
    long left = segments.end() - end - Segments.TRAILER_BYTES;
    if (more <= left) {
      return true;
    }
    long needed = (more - left + payloadBytes - 1) / payloadBytes;
    try {
      return segments.count() + needed <= segmentsMax
          && folder.usableBytes() >= needed * folder.segmentBytes() + SPARE_BYTES;
    } catch (IOException e) {
      return false;
    }
  }
}
