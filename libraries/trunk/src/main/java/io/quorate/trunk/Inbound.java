package io.quorate.trunk;

import io.quorate.trunk.config.PeerOptions;
import io.quorate.trunk.wire.FrameException;
import io.quorate.trunk.wire.FrameHeader;
import io.quorate.trunk.wire.MessageHeader;
import io.quorate.trunk.wire.TrunkFrame;
import java.nio.ByteBuffer;

/**
 * The receiving half of a session: checks frames and delivers their messages. Runs on the event
 * loop.
 */
final class Inbound {

  private final TrunkContext trunk;
  private final Greeting greeting;
  private final PeerCounters counters;
  private PeerOptions options;
  private long messages;
  private long refused;

  Inbound(TrunkContext trunk, Greeting greeting, PeerOptions options, PeerCounters counters) {
    this.trunk = trunk;
    this.greeting = greeting;
    this.options = options;
    this.counters = counters;
  }

  long messages() {
    return messages;
  }

  long refused() {
    return refused;
  }

  void setOptions(PeerOptions options) {
    this.options = options;
  }

  void check(FrameHeader header) {
    FrameHeader first = greeting.header();
    if (header.source() != first.source()
        || header.destination() != first.destination()
        || header.processId() != first.processId()) {
      throw FrameException.malformed(
          "a frame's source, destination or process id differs from the greeting's");
    }
    if (header.sequence() != FrameHeader.UNNUMBERED && header.sequence() != messages) {
      String fault = header.sequence() > messages ? "lost or reordered" : "repeated";
      throw new RefusalException(
          Refusal.OUT_OF_SEQUENCE,
          "messages were "
              + fault
              + ": expected number "
              + messages
              + ", got "
              + header.sequence());
    }
  }

  void deliver(TrunkFrame frame) {
    MessageHeader cursor = new MessageHeader(frame.header(), frame.body());
    TrunkMessage message = new MessageView(cursor, frame.body());
    int limit = trunk.config().limits().messageBytes();
    int count = 0;
    while (cursor.next()) {
      if (cursor.length() > limit) {
        throw FrameException.malformed("a message exceeds the limit of " + limit + " bytes");
      }
      count++;
      try {
        trunk.endpoints().deliver(message, options.autobind());
      } catch (Throwable e) {
        trunk.refusals().callbackFailed(e);
      }
    }
    messages += count;
    counters.received =
        counters.received.plusFrame(
            count, FrameHeader.BYTES + frame.body().limit(), frame.wireBytes());
  }

  /** The message at a cursor. */
  private final class MessageView implements TrunkMessage {

    private final MessageHeader cursor;
    private final ByteBuffer body;

    MessageView(MessageHeader cursor, ByteBuffer body) {
      this.cursor = cursor;
      this.body = body;
    }

    @Override
    public int peer() {
      return greeting.peer();
    }

    @Override
    public int source() {
      return cursor.source();
    }

    @Override
    public int destination() {
      return cursor.destination();
    }

    @Override
    public int kind() {
      return cursor.kind();
    }

    @Override
    public int processId() {
      return cursor.processId();
    }

    @Override
    public long timeMicros() {
      return cursor.timeMicros();
    }

    @Override
    public int applicationVersion() {
      return greeting.applicationVersion();
    }

    @Override
    public int length() {
      return cursor.length();
    }

    @Override
    public ByteBuffer payload() {
      return body.slice(cursor.payloadOffset(), length()).asReadOnlyBuffer();
    }

    @Override
    public void copyTo(byte[] target, int offset) {
      body.get(cursor.payloadOffset(), target, offset, length());
    }

    @Override
    public void refuse(String reason) {
      refused++;
      trunk
          .refusals()
          .add(
              Refusal.UNKNOWN_ENDPOINT,
              "peer " + peer() + " sent to endpoint " + destination() + ", but " + reason);
    }
  }
}
