package io.quorate.sim.nodes;

import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * The payload of one UDP datagram between simulated nodes. Each end of a connection has a token; a
 * higher token begins a new connection.
 *
 * @param format the highest format that the sending node supports
 * @param peerToken the receiver's token as far as the sender knows it, or 0
 * @param sequence counts the packets with data in this direction, from 0
 * @param acknowledged the sequence of the first packet that the sender has not received
 */
@SuppressWarnings("ArrayRecordComponent") // Packets are never compared or printed.
record StreamPacket(
    int flags,
    int format,
    int from,
    int to,
    int token,
    int peerToken,
    int sequence,
    int acknowledged,
    byte[] data) {

  /** The sender has no connection yet, and wants an answer. */
  static final int OPEN = 1;

  /** The sender has closed the connection. */
  static final int RESET = 2;

  /** The sender's window is full until it gets an acknowledgment. */
  static final int URGENT = 4;

  static final int HEADER_BYTES = 2 + 6 * Integer.BYTES;
  static final byte[] NO_DATA = {};

  static StreamPacket decode(byte[] datagram) {
    ByteBuffer in = ByteBuffer.wrap(datagram);
    return new StreamPacket(
        in.get(),
        in.get(),
        in.getInt(),
        in.getInt(),
        in.getInt(),
        in.getInt(),
        in.getInt(),
        in.getInt(),
        Arrays.copyOfRange(datagram, HEADER_BYTES, datagram.length));
  }

  byte[] encode() {
    return ByteBuffer.allocate(HEADER_BYTES + data.length)
        .put((byte) flags)
        .put((byte) format)
        .putInt(from)
        .putInt(to)
        .putInt(token)
        .putInt(peerToken)
        .putInt(sequence)
        .putInt(acknowledged)
        .put(data)
        .array();
  }

  boolean has(int flag) {
    return (flags & flag) != 0;
  }
}
