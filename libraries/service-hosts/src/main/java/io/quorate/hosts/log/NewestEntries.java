package io.quorate.hosts.log;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** The newest entries of a packet log, so that hosts which keep up cause no reads. */
final class NewestEntries {

  private static final int SIZE = 128;

  private final long[] offsets = new long[SIZE];
  private final @Nullable LogEntry[] entries = new LogEntry[SIZE];
  private int newest;

  /** The offset must be higher than all since the last {@link #clear}. */
  void add(long offset, LogEntry entry) {
    newest = (newest + 1) % SIZE;
    offsets[newest] = offset;
    entries[newest] = entry;
  }

  /** The entry that begins at this offset; null if it is not among the newest. */
  @Nullable LogEntry at(long offset) {
    int oldest = (newest + 1) % SIZE;
    if (entries[oldest] != null && offset < offsets[oldest]) {
      return null;
    }
    int at = newest;
    while (entries[at] != null && offsets[at] > offset) {
      at = (at + SIZE - 1) % SIZE;
    }
    return offsets[at] == offset ? entries[at] : null;
  }

  void clear() {
    Arrays.fill(entries, null);
  }
}
