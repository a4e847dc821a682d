package io.quorate.hosts.stream;

import java.util.ArrayList;
import java.util.List;

/**
 * The buffers into which a switch reads its TCP clients' input. Their sizes are one, two, three and
 * more pieces, where a piece is the input that fits one Ethernet frame.
 */
final class ReadBuffers {
  private final List<byte[]> byPieces = new ArrayList<>();

  /**
   * Allocates a buffer for each multiple of {@code pieceBytes} up to {@code bytesMax}, and at least
   * one buffer.
   */
  ReadBuffers(int pieceBytes, int bytesMax) {
    for (int bytes = pieceBytes; bytes <= Math.max(pieceBytes, bytesMax); bytes += pieceBytes) {
      byPieces.add(new byte[bytes]);
    }
  }

  /** Returns the largest read buffer whose content fits into {@code pieces} Ethernet frames. */
  byte[] upTo(int pieces) {
    return byPieces.get(Math.min(pieces, byPieces.size()) - 1);
  }
}
