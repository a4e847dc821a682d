package io.quorate.paxos.wire;

import io.quorate.paxos.message.Envelope;
import io.quorate.paxos.message.Message.Vote;
import java.util.List;

/**
 * The cluster id in the header. No four bytes are free in every type, so its place depends on the
 * type. Without an id a frame is exactly what commit 8906a56 sends.
 */
final class ClusterField {

  private static final int ABSENT = -1;

  private ClusterField() {}

  private static int offset(EtherType type) {
    return switch (type) {
      case JOIN, ACCEPT, LEARN, CHOSEN, PROMISE, RECOVERED -> Layout.AUX;
      case TRUST, ACK, PREPARE, NACK, CANVASS, SUPPORT, HANDOVER, REPAIR, PIECE, FETCH, RECOVER ->
          Layout.SEQUENCE + Integer.BYTES;
      case CLIENT, READ, REPLY, REFUSAL, CUSTOM -> ABSENT;
    };
  }

  /** Writes the id, after all other fields of the header. */
  static void write(EtherType type, int clusterId, byte[] bytes, int at) {
    if (clusterId != Envelope.NO_CLUSTER_ID && offset(type) != ABSENT) {
      Layout.put32(bytes, at + offset(type), clusterId);
      if (type == EtherType.PROMISE) {
        bytes[at + Layout.FLAGS] |= Layout.FLAG_CLUSTER;
      }
    }
  }

  static int read(EtherType type, byte[] bytes, int at) {
    return offset(type) == ABSENT || (type == EtherType.PROMISE && !isFlagged(bytes, at))
        ? Envelope.NO_CLUSTER_ID
        : Layout.i32(bytes, at + offset(type));
  }

  static boolean isFlagged(byte[] bytes, int at) {
    return (Layout.u8(bytes, at + Layout.FLAGS) & Layout.FLAG_CLUSTER) != 0;
  }

  /**
   * The first slot of a PROMISE's next page. Where the id has displaced its upper half, it is the
   * first slot after the votes that has the right lower half: a window is far shorter than 2³².
   */
  static long nextPage(byte[] bytes, int at, List<Vote> votes) {
    long aux = Layout.i64(bytes, at + Layout.AUX);
    long least = votes.isEmpty() ? Layout.i64(bytes, at + Layout.SLOT) : votes.getLast().slot() + 1;
    return isFlagged(bytes, at) ? least + Integer.toUnsignedLong((int) (aux - least)) : aux;
  }
}
