package io.quorate.node.log;

import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.Map;

/**
 * Moves the start of a shared log forward. It skips what groups have released. When the log is
 * longer than twice its live entries plus some slack, it also copies the oldest live entries to the
 * end, a step with each sync. This is the cleaning of Rosenblum and Ousterhout, "The Design and
 * Implementation of a Log-Structured File System" (1992), in first-in, first-out order.
 */
final class Compactor {

  /** Bytes examined for each byte that groups append, so that compaction outruns them. */
  private static final int SPEED = 4;

  private static final int STEPS_PER_SLACK = 256;

  private final Disk disk;
  private final BlockWriter writer;
  private final Map<Integer, GroupLog> groups;
  private final long slackBytes;
  private long start;
  private long endAtLastStep;
  private boolean stepRequested;

  /** The end of what groups have appended. A second pass over mere copies would gain nothing. */
  private long passEnd;

  Compactor(Disk disk, BlockWriter writer, Map<Integer, GroupLog> groups, long slackBytes) {
    this.disk = disk;
    this.writer = writer;
    this.groups = groups;
    this.slackBytes = slackBytes;
    this.start = disk.start();
    this.endAtLastStep = disk.end();
  }

  /** Makes a step due although little was appended. */
  void requestStep() {
    stepRequested = true;
  }

  /** True if a step was requested, or the log was too long at the last one. */
  boolean isBehind() {
    return stepRequested;
  }

  /**
   * Takes a step if one is due. No sync may be running.
   *
   * @return where the log may start once all that was appended is durable
   * @throws UncheckedIOException if a block cannot be read
   */
  long step() {
    long appended = writer.end() - endAtLastStep;
    long stepBytes = slackBytes / STEPS_PER_SLACK;
    if (stepRequested || appended >= stepBytes) {
      passEnd = appended > 0 ? writer.end() : passEnd;
      stepRequested = skipReleased() && start < passEnd;
      if (stepRequested) {
        copy(Math.max(stepBytes, SPEED * appended));
      }
      endAtLastStep = writer.end();
    }
    return start;
  }

  /** Returns true if the log is still too long. */
  private boolean skipReleased() {
    long needed = writer.offset();
    long liveBytes = 0;
    for (GroupLog group : groups.values()) {
      needed = Math.min(needed, group.live().firstOffset());
      liveBytes += group.live().bytes();
    }
    start = Math.max(start, needed);
    return writer.end() - start > 2 * liveBytes + slackBytes;
  }

  /** Copies the live entries among the oldest bytes. */
  private void copy(long bytes) {
    long from = start;
    BlockReader reader = new BlockReader(disk, disk.durable());
    while (start < Math.min(from + bytes, disk.durable())) {
      ByteBuffer block = reader.readIntact(start);
      while (block.hasRemaining()) {
        copyIfLive(LogEntry.next(block));
      }
      start += block.limit();
    }
  }

  private void copyIfLive(LogEntry entry) {
    GroupLog group = groups.get(entry.group());
    if (group != null && group.live().contains(entry.sequence(), start)) {
      writer.reserve(entry.length()).put(entry.bytes());
      group.copied(entry, writer.offset());
    }
  }
}
