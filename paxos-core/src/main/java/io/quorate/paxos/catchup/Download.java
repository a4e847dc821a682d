package io.quorate.paxos.catchup;

import io.quorate.paxos.machine.SnapshotBytes;
import io.quorate.paxos.message.Message.Fetch;
import io.quorate.paxos.message.Message.Piece;
import io.quorate.paxos.message.SnapshotName;
import java.util.Arrays;
import java.util.BitSet;
import org.jspecify.annotations.Nullable;

/**
 * A snapshot being downloaded. Pieces may arrive in any order and more than once. Only missing
 * pieces are requested again, and any replica with the same snapshot can supply them.
 */
final class Download {

  /** Pieces side by side in one array. */
  private static final int PART_PIECES = 64;

  private final SnapshotName name;
  private final int pieceBytes;

  /** Each part is allocated when its first piece arrives, so no step allocates the whole. */
  private final byte[][] parts;

  private final int pieces;
  private final BitSet present = new BitSet();
  private final FlowControl flowControl;

  /**
   * @param pieceBytes bytes in every piece but the last
   */
  Download(SnapshotName name, int pieceBytes) {
    this.name = name;
    this.pieceBytes = pieceBytes;
    this.parts =
        new byte[Math.toIntExact(Math.ceilDiv((long) name.totalBytes(), partBytes(pieceBytes)))][];
    this.pieces = Math.ceilDiv(name.totalBytes(), pieceBytes);
    this.flowControl = new FlowControl(Math.max(FlowControl.BATCH, pieces), this::lacking);
    flowControl.begin(0);
    flowControl.next(0, pieces); // The sender offers the first pieces without a request.
  }

  private static long partBytes(int pieceBytes) {
    return (long) pieceBytes * PART_PIECES;
  }

  SnapshotName name() {
    return name;
  }

  /** Adds a piece, unless it has the wrong size or alignment. */
  void take(Piece piece) {
    assert piece.snapshot().equals(name) : piece + " is not of " + name;
    int offset = piece.offset();
    boolean whole = piece.bytes().length == Math.min(pieceBytes, name.totalBytes() - offset);
    if (offset % pieceBytes == 0 && whole) {
      int index = offset / pieceBytes;
      int at = index % PART_PIECES * pieceBytes;
      System.arraycopy(piece.bytes(), 0, part(index / PART_PIECES), at, piece.bytes().length);
      present.set(index);
      flowControl.overtakes(index, missing());
    }
  }

  /** Pieces that are missing of the batch that begins there. */
  private int lacking(long begin) {
    int end = (int) Math.min(pieces, begin + FlowControl.BATCH);
    int lacking = 0;
    for (int each = present.nextClearBit((int) begin); each < end; lacking++) {
      each = present.nextClearBit(each + 1);
    }
    return lacking;
  }

  private byte[] part(int index) {
    if (parts[index] == null) {
      long begin = index * partBytes(pieceBytes);
      parts[index] = new byte[(int) Math.min(partBytes(pieceBytes), name.totalBytes() - begin)];
    }
    return parts[index];
  }

  boolean isComplete() {
    return missing() >= pieces;
  }

  /** The next request; null if enough is in flight. */
  @Nullable Fetch ask() {
    flowControl.came(missing());
    long from = flowControl.next(missing(), pieces);
    return from < 0 ? null : new Fetch(name, (int) from * pieceBytes);
  }

  /** After a timeout, marks the missing pieces to be requested again. */
  void askAgain() {
    flowControl.slower(missing());
  }

  private int missing() {
    return present.nextClearBit(0);
  }

  /** All bytes, once complete. */
  SnapshotBytes bytes() {
    return SnapshotBytes.of(Arrays.asList(parts));
  }
}
