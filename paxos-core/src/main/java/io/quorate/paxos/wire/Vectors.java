package io.quorate.paxos.wire;

import static io.quorate.paxos.wire.Layout.i32;
import static io.quorate.paxos.wire.Layout.put16;
import static io.quorate.paxos.wire.Layout.put32;
import static io.quorate.paxos.wire.Layout.u16;

import io.quorate.paxos.Incarnations;
import io.quorate.paxos.message.MessageSizes;
import org.jspecify.annotations.Nullable;

/**
 * Encodes incarnation vectors at the start of a frame's value. A flag marks their presence, so an
 * empty vector takes no space.
 */
final class Vectors {

  private Vectors() {}

  /** Writes the vector and sets its flag; returns where the rest of the value begins. */
  static int write(Incarnations known, byte[] bytes, int at) {
    int to = Layout.valueAt(bytes, at);
    if (known.size() == 0) {
      return to;
    }
    bytes[at + Layout.FLAGS] |= Layout.FLAG_INCARNATIONS;
    put16(bytes, to, known.size());
    to += Layout.KNOWN_COUNT_BYTES;
    for (int place = 0; place < known.size(); place++) {
      put16(bytes, to + Layout.KNOWN_NODE, known.node(place));
      put32(bytes, to + Layout.KNOWN_INCARNATION, known.incarnation(place));
      to += Layout.KNOWN_ENTRY_BYTES;
    }
    return to;
  }

  /**
   * Reads the vector.
   *
   * @return null if it is truncated, empty or not ascending, or contains an incarnation below 2
   */
  static @Nullable Incarnations read(byte[] bytes, int at) {
    if (!isThere(bytes, at)) {
      return Incarnations.FIRST;
    }
    int from = Layout.valueAt(bytes, at);
    int valueBytes = Layout.valueBytes(bytes, at);
    int count = valueBytes < Layout.KNOWN_COUNT_BYTES ? 0 : u16(bytes, from);
    if (count == 0 || valueBytes < MessageSizes.ofIncarnations(count)) {
      return null;
    }
    from += Layout.KNOWN_COUNT_BYTES;
    int[] nodes = new int[count];
    int[] incarnations = new int[count];
    for (int place = 0; place < count; place++) {
      nodes[place] = u16(bytes, from + Layout.KNOWN_NODE);
      incarnations[place] = i32(bytes, from + Layout.KNOWN_INCARNATION);
      boolean ascends = place == 0 || nodes[place] > nodes[place - 1];
      if (!ascends || !Incarnations.isLater(1, incarnations[place])) {
        return null;
      }
      from += Layout.KNOWN_ENTRY_BYTES;
    }
    return Incarnations.of(nodes, incarnations);
  }

  static boolean isThere(byte[] bytes, int at) {
    return (bytes[at + Layout.FLAGS] & Layout.FLAG_INCARNATIONS) != 0;
  }
}
