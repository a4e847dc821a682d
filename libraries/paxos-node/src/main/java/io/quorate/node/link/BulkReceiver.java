package io.quorate.node.link;

import java.nio.ByteBuffer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Joins the pieces that arrive on one connection, and remembers what the peer has yet to send. */
final class BulkReceiver {

  private final int frameBytesMax;
  private @Nullable ByteBuffer frame;
  private long[] lanes = {};
  private long announcedNs;

  BulkReceiver(int frameBytesMax) {
    this.frameBytesMax = frameBytesMax;
  }

  /** Passes on the frame that a piece completes; false if the piece is malformed. */
  boolean onPiece(ByteBuffer piece, Consumer<byte[]> whole) {
    int length = piece.getInt();
    int offset = piece.getInt();
    if (length > frameBytesMax || offset < 0 || (long) offset + piece.remaining() > length) {
      return false;
    }
    ByteBuffer joined = offset == 0 ? ByteBuffer.allocate(length) : frame;
    frame = null;
    // After a gap, the frame is lost like any other that a full queue drops.
    if (joined != null && joined.position() == offset && joined.capacity() == length) {
      if (joined.put(piece).hasRemaining()) {
        frame = joined;
      } else {
        whole.accept(joined.array());
      }
    }
    return true;
  }

  void onProbe(ByteBuffer waitingLanes, long nowNs) {
    lanes = new long[Math.min(waitingLanes.remaining() / Long.BYTES, LinkFrames.LANES_MAX)];
    waitingLanes.asLongBuffer().get(lanes);
    announcedNs = nowNs;
  }

  /** True if the peer has said since this time that more data waits in the lane. */
  boolean expects(long lane, long sinceNs) {
    for (long each : lanes) {
      if (each == lane) {
        return announcedNs - sinceNs > 0;
      }
    }
    return false;
  }
}
