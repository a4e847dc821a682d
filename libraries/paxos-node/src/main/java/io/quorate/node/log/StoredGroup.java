package io.quorate.node.log;

import java.util.Arrays;

/** Finds one group's live entries in two passes over a log, in any order and with duplicates. */
final class StoredGroup {

  private static final long MISSING = -1;

  private Descriptor descriptor = new Descriptor(0, "", new byte[0]);
  private long descriptorSequence;
  private long lastSequence;
  private long entriesSeen;
  private long liveBytes;
  private boolean dropped;

  /** For each entry from the base on, the offset of the block with its latest copy. */
  private long[] offsets = {};

  /** The first pass finds the range of live sequence numbers. */
  void survey(LogEntry entry) {
    entriesSeen++;
    lastSequence = Math.max(lastSequence, entry.sequence());
    switch (entry.kind()) {
      case LogEntry.DESCRIPTOR -> {
        if (entry.sequence() > descriptorSequence) {
          descriptorSequence = entry.sequence();
          descriptor = Descriptor.decode(entry.body());
        }
      }
      case LogEntry.DROP -> dropped = true;
      case LogEntry.RECORD -> {}
      default -> throw new IllegalArgumentException("an entry of unknown kind " + entry.kind());
    }
  }

  void finishSurvey() {
    long base = descriptor.baseSequence();
    requireComplete(base > 0 && base <= descriptorSequence && lastSequence - base < entriesSeen);
    offsets = new long[Math.toIntExact(lastSequence - base + 1)];
    Arrays.fill(offsets, MISSING);
  }

  /** The second pass, and compaction after it, tell in which block an entry is. */
  void locate(LogEntry entry, long offset) {
    if (entry.sequence() >= descriptor.baseSequence() && entry.sequence() <= lastSequence) {
      int index = index(entry.sequence());
      liveBytes += offsets[index] == MISSING ? entry.length() : 0;
      offsets[index] = offset;
    }
  }

  void finishLocating() {
    requireComplete(firstOffset() != MISSING);
  }

  private static void requireComplete(boolean complete) {
    if (!complete) {
      throw new IllegalArgumentException("entries of a group are missing");
    }
  }

  private int index(long sequence) {
    return (int) (sequence - descriptor.baseSequence());
  }

  private long firstOffset() {
    return Arrays.stream(offsets).min().orElseThrow();
  }

  long offsetOf(long sequence) {
    return offsets[index(sequence)];
  }

  boolean isDropped() {
    return dropped;
  }

  Descriptor descriptor() {
    return descriptor;
  }

  long lastSequence() {
    return lastSequence;
  }

  LiveEntries live() {
    return new LiveEntries(descriptor.baseSequence(), firstOffset(), liveBytes);
  }
}
