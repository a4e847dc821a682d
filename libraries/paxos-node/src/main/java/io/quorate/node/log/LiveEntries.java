package io.quorate.node.log;

/** The locations of the entries that one group still needs: all from its base sequence on. */
final class LiveEntries {

  private final long baseSequence;
  private long bytes;

  /** The log from here on holds all of the entries. */
  private long firstOffset;

  /** The log from {@link #copyOffset} on holds copies of the entries from the base to this one. */
  private long copiedSequence;

  private long copyOffset;

  /** The group's last entry when the base was copied; later ones are after that copy anyway. */
  private long lastToCopy;

  LiveEntries(long baseSequence, long firstOffset, long bytes) {
    this.baseSequence = baseSequence;
    this.firstOffset = firstOffset;
    this.bytes = bytes;
  }

  long firstOffset() {
    return firstOffset;
  }

  long bytes() {
    return bytes;
  }

  void add(int length, long offset) {
    firstOffset = Math.min(firstOffset, offset);
    bytes += length;
  }

  /** True if the entry in the block at this offset may be the only copy of a needed one. */
  boolean contains(long sequence, long offset) {
    return sequence >= baseSequence && offset >= firstOffset;
  }

  /** Notes a copy. When all are copied, compaction need not search for this group any more. */
  void copied(long sequence, long toOffset, long lastSequence) {
    if (sequence == baseSequence) {
      copiedSequence = sequence;
      copyOffset = toOffset;
      lastToCopy = lastSequence;
    } else if (sequence == copiedSequence + 1) {
      copiedSequence = sequence;
    }
    if (copiedSequence == sequence && sequence == lastToCopy) {
      firstOffset = copyOffset;
    }
  }
}
