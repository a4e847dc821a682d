package io.quorate.store.keys;

import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The changes from the compacted revision on, in the order in which they were made. Each is a new
 * version and the one that it replaced, so a key's older versions are found here too.
 *
 * <p>What a history shows never changes. A longer one writes into the same arrays, beyond the end
 * of all that are shown to readers; so only the newest history that is in use may be extended.
 */
final class ChangeLog {

  private static final int CHUNK_CHANGES = 1024;

  static final ChangeLog EMPTY = new ChangeLog(new KeyVersion[0][], 0, 0);

  /** Two entries a change. The first chunk is the one that has {@link #start}. */
  private final @Nullable KeyVersion[][] chunks;

  private final long start;
  private final long end;

  private ChangeLog(@Nullable KeyVersion[][] chunks, long start, long end) {
    this.chunks = chunks;
    this.start = start;
    this.end = end;
  }

  /** The position of the first change. */
  long start() {
    return start;
  }

  /** The position of the next change. */
  long end() {
    return end;
  }

  private int chunk(long position) {
    return (int) (position / CHUNK_CHANGES - start / CHUNK_CHANGES);
  }

  private static int offset(long position) {
    return 2 * (int) (position % CHUNK_CHANGES);
  }

  KeyVersion version(long position) {
    assert position >= start && position < end;
    return Objects.requireNonNull(chunks[chunk(position)][offset(position)]);
  }

  /** Null if the key was new, or if the version that was replaced has been compacted. */
  @Nullable KeyVersion replaced(long position) {
    assert position >= start && position < end;
    return chunks[chunk(position)][offset(position) + 1];
  }

  /** The position of the first change at or after a revision. */
  long positionOf(long revision) {
    long low = start;
    long high = end;
    while (low < high) {
      long middle = (low + high) >>> 1;
      if (version(middle).revision() < revision) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low;
  }

  /** A history with room for more changes, which the caller must {@link #set} before it is read. */
  ChangeLog extended(int changes) {
    int needed = chunk(end + changes - 1) + 1;
    @Nullable KeyVersion[][] grown =
        needed <= chunks.length ? chunks : Arrays.copyOf(chunks, 2 * needed);
    for (int i = chunk(end + CHUNK_CHANGES - 1); i < needed; i++) {
      grown[i] = new KeyVersion[2 * CHUNK_CHANGES];
    }
    return new ChangeLog(grown, start, end + changes);
  }

  void set(KeyVersion version, @Nullable KeyVersion replaced) {
    long position = version.position();
    assert position >= start && position < end;
    chunks[chunk(position)][offset(position)] = version;
    chunks[chunk(position)][offset(position) + 1] = replaced;
  }

  /** Without the changes before a revision, and without the older versions that it replaced. */
  ChangeLog from(long revision) {
    long first = positionOf(revision);
    long after = positionOf(revision + 1);
    int used = chunk(end + CHUNK_CHANGES - 1);
    ChangeLog rest = new ChangeLog(Arrays.copyOfRange(chunks, chunk(first), used), first, end);
    for (int i = 0; i < rest.chunks.length && i <= rest.chunk(after); i++) {
      rest.chunks[i] = rest.chunks[i].clone();
    }
    if (rest.chunks.length > 0) {
      Arrays.fill(rest.chunks[0], 0, offset(first), null);
    }
    for (long position = first; position < after; position++) {
      KeyVersion replaced = replaced(position);
      if (replaced != null && replaced.revision() < revision) {
        rest.set(version(position), null);
      }
    }
    return rest;
  }
}
