package io.quorate.fabric.flow;

import io.quorate.fabric.packet.Bits128;
import io.quorate.fabric.packet.Ipv4;
import org.jspecify.annotations.Nullable;

/** A connection that was committed, and how far it has come. */
final class TrackedConnection {
  private static final long NS_PER_S = 1_000_000_000L;
  private static final int UNANSWERED_S = 60;
  private static final int ANSWERED_S = 30;

  /** The key of the original direction. */
  final ConnectionKey forward;

  /**
   * The key of the reply direction; not the reverse of the first where addresses are translated.
   */
  final ConnectionKey backward;

  final Translation.Kind translation;
  private final @Nullable TcpTracking tcp;
  long mark;
  Bits128 label = Bits128.ZERO;
  private boolean answered;
  private long expiryNs;

  /**
   * @param at offset of the transport header of its first packet
   */
  TrackedConnection(
      ConnectionKey forward,
      ConnectionKey backward,
      Translation.Kind translation,
      byte[] frame,
      int at,
      int end,
      long nowNs) {
    this.forward = forward;
    this.backward = backward;
    this.translation = translation;
    boolean isTcp = forward.protocol() == Ipv4.PROTOCOL_TCP;
    this.tcp = isTcp ? new TcpTracking(frame, at, end) : null;
    this.expiryNs = nowNs + (isTcp ? ANSWERED_S : UNANSWERED_S) * NS_PER_S;
  }

  boolean isOver(long nowNs) {
    return nowNs >= expiryNs;
  }

  /** Takes a further packet in. */
  TcpTracking.Outcome update(byte[] frame, int at, int end, boolean reply, long nowNs) {
    if (tcp != null) {
      TcpTracking.Outcome outcome = tcp.update(frame, at, end, reply);
      if (outcome != TcpTracking.Outcome.INVALID) {
        expiryNs = nowNs + tcp.timeoutS() * NS_PER_S;
      }
      return outcome;
    }
    answered |= reply;
    expiryNs = nowNs + (answered ? ANSWERED_S : UNANSWERED_S) * NS_PER_S;
    return answered ? TcpTracking.Outcome.VALID : TcpTracking.Outcome.OPENING;
  }
}
