package io.quorate.fabric.stream;

import java.util.ArrayList;
import java.util.List;

/** The buffers into which an edge reads its clients' input: one for each number of pieces. */
final class ReadBuffers {
  private final List<byte[]> byPieces = new ArrayList<>();

  /** The longest buffer has at most {@code bytesMax}, but at least one piece. */
  ReadBuffers(int pieceBytes, int bytesMax) {
    for (int bytes = pieceBytes; bytes <= Math.max(pieceBytes, bytesMax); bytes += pieceBytes) {
      byPieces.add(new byte[bytes]);
    }
  }

  /** The longest buffer with at most so many pieces. */
  byte[] upTo(int pieces) {
    return byPieces.get(Math.min(pieces, byPieces.size()) - 1);
  }
}
