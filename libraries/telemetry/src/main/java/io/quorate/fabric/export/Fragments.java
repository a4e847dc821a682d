package io.quorate.fabric.export;

import io.quorate.fabric.packet.Bits128;
import java.util.Arrays;
import java.util.BitSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Joins the IP fragments of a capture, in any order and with duplicates (RFC 791; RFC 8200). */
final class Fragments {
  static final int EACH_MAX = 64;
  private static final int TOTAL_MAX = 512;
  private static final int DATAGRAM_BYTES_MAX = 0xffff;

  /** After this time an identification may belong to another datagram. */
  private static final long LIFETIME_NS = 60_000_000_000L;

  /** What the fragments of one datagram share, besides their source. */
  record Key(Bits128 destination, int identification) {}

  /** A complete datagram stays, so that a second copy of its fragments does not begin another. */
  private static final class Datagram {
    final long firstNs;
    final BitSet filled = new BitSet();
    byte[] bytes = new byte[0];
    int length = -1;

    Datagram(long firstNs) {
      this.firstNs = firstNs;
    }

    boolean isComplete() {
      return length >= 0 && filled.nextClearBit(0) >= length;
    }

    /** Whether a fragment fits the end that is known, and repeats all bytes that it overlaps. */
    boolean agrees(int offset, byte[] part, boolean last) {
      int end = offset + part.length;
      if (length >= 0 ? end > length || (last && end < length) : last && end < bytes.length) {
        return false;
      }
      for (int at = filled.nextSetBit(offset);
          at >= 0 && at < end;
          at = filled.nextSetBit(at + 1)) {
        if (bytes[at] != part[at - offset]) {
          return false;
        }
      }
      return true;
    }

    void add(int offset, byte[] part, boolean last) {
      int end = offset + part.length;
      bytes = end > bytes.length ? Arrays.copyOf(bytes, end) : bytes;
      System.arraycopy(part, 0, bytes, offset, part.length);
      filled.set(offset, end);
      length = last ? end : length;
    }
  }

  private final ExporterMap<Key, Datagram> datagrams =
      new ExporterMap<>(EACH_MAX, TOTAL_MAX, _ -> 1, this::abandon);
  private final Consumer<Cursor> incomplete;

  /** The consumer gets as much of the beginning of each incomplete datagram as has come. */
  Fragments(Consumer<Cursor> incomplete) {
    this.incomplete = incomplete;
  }

  /** Returns the IP payload if this fragment completes it. */
  @Nullable Cursor add(long timeNs, String source, Key key, int offset, byte[] part, boolean last) {
    if (offset + part.length > DATAGRAM_BYTES_MAX) {
      incomplete.accept(Cursor.empty());
      return null;
    }
    Datagram datagram = datagrams.get(source, key);
    if (datagram == null
        || timeNs - datagram.firstNs > LIFETIME_NS
        || !datagram.agrees(offset, part, last)) {
      if (datagram != null) {
        abandon(datagram);
      }
      datagram = new Datagram(timeNs);
      datagrams.put(source, key, datagram);
    } else if (datagram.isComplete()) {
      return null;
    }
    datagram.add(offset, part, last);
    return datagram.isComplete() ? new Cursor(datagram.bytes, 0, datagram.length) : null;
  }

  /** Gives up the datagrams that still wait. */
  void finish() {
    datagrams.values().forEach(this::abandon);
  }

  private void abandon(Datagram datagram) {
    if (!datagram.isComplete()) {
      incomplete.accept(new Cursor(datagram.bytes, 0, datagram.filled.nextClearBit(0)));
    }
  }
}
