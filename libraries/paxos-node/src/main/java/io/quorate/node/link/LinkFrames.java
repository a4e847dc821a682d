package io.quorate.node.link;

import java.nio.ByteBuffer;
import java.util.Collection;

/**
 * The frames that the two ends of a link exchange among themselves. Their first byte is negative,
 * where a node's frames have their format.
 */
final class LinkFrames {

  /** A part of a long frame: that frame's length (4), the part's offset (4), and its bytes. */
  static final byte PIECE = -1;

  /** Asks for a receipt: a position (8), and the lanes in which more data waits (8 each). */
  static final byte PROBE = -2;

  /** The position of a probe (8). All that was sent before that probe has arrived. */
  static final byte RECEIPT = -3;

  static final int PIECE_HEADER_BYTES = 1 + 2 * Integer.BYTES;
  static final int POSITION_END = 1 + Long.BYTES;
  static final int LANES_MAX = 64;

  private LinkFrames() {}

  /** Writes a piece to the start of the target. */
  static void piece(byte[] frame, int offset, int count, byte[] target) {
    ByteBuffer.wrap(target)
        .put(PIECE)
        .putInt(frame.length)
        .putInt(offset)
        .put(frame, offset, count);
  }

  static byte[] probe(long position, Collection<Long> lanes) {
    int count = Math.min(lanes.size(), LANES_MAX);
    ByteBuffer probe = ByteBuffer.allocate(POSITION_END + count * Long.BYTES);
    probe.put(PROBE).putLong(position);
    lanes.stream().limit(count).forEach(probe::putLong);
    return probe.array();
  }

  static byte[] receipt(long position) {
    return ByteBuffer.allocate(POSITION_END).put(RECEIPT).putLong(position).array();
  }
}
