package io.quorate.trunk.wire;

import java.nio.ByteBuffer;

/**
 * Shows that the sender is alive. With its frame's time and its arrival it gives the four
 * timestamps of an NTP exchange.
 *
 * @param originMicros the time in the last HELLO or HEARTBEAT that the sender received
 * @param receiveMicros the sender's clock when that frame arrived
 * @param refused the messages on this connection for which the sender had no endpoint
 */
public record Heartbeat(long originMicros, long receiveMicros, long refused) {

  private static final int BYTES = 24;

  public byte[] encode() {
    return ByteBuffer.allocate(BYTES)
        .putLong(originMicros)
        .putLong(receiveMicros)
        .putLong(refused)
        .array();
  }

  public static Heartbeat decode(ByteBuffer body) {
    if (body.remaining() < BYTES) {
      throw FrameException.malformed("a heartbeat is too short");
    }
    return new Heartbeat(body.getLong(), body.getLong(), body.getLong());
  }
}
