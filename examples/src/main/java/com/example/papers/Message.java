package com.example.papers;

import io.quorate.spi.Traceable;
import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * What one member tells another.
 *
 * @param end the receiver is to have the slots below this one
 * @param request a client's; empty for none, and for a no-op
 */
@SuppressWarnings("ArrayRecordComponent") // Never compared.
record Message(Kind kind, int slot, int end, byte[] request) {

  static final byte[] NOTHING = {};

  enum Kind {
    /** The leader or the sequencer gives a request its slot. */
    PROPOSAL,
    VOTE,
    /** A heartbeat, by which a member notices that it has lost the last slots. */
    END,
    /** The sender lacks the slot. */
    ASK,
    /** The slot's final content. */
    ENTRY,
    /** The sender lacks the slot too, and will ignore a late proposal for it. */
    REFUSAL,
    /** A client's request, on its way to the head of a chain. */
    WRITE,
    /** The number of a read, on its way to the tail. */
    READ
  }

  static Message of(byte[] frame) {
    ByteBuffer in = ByteBuffer.wrap(frame);
    return new Message(
        Kind.values()[in.get()],
        in.getInt(),
        in.getInt(),
        Arrays.copyOfRange(frame, in.position(), frame.length));
  }

  @SuppressWarnings("EnumOrdinal") // All members have the same code.
  static byte[] frame(Kind kind, int slot, int end, byte[] request) {
    return ByteBuffer.allocate(1 + 2 * Integer.BYTES + request.length)
        .put((byte) kind.ordinal())
        .putInt(slot)
        .putInt(end)
        .put(request)
        .array();
  }

  static byte[] frame(Kind kind, int slot, byte[] request) {
    return frame(kind, slot, 0, request);
  }

  static String describe(byte[] frame) {
    Message message = of(frame);
    return switch (message.kind) {
      case WRITE, READ -> message.kind.name();
      default -> message.kind + " " + (message.kind == Kind.END ? message.end : message.slot);
    };
  }

  /** The slot that a frame is about. */
  static long slot(byte[] frame) {
    return switch (Kind.values()[frame[0]]) {
      case END, WRITE, READ -> Traceable.NO_SLOT;
      default -> ByteBuffer.wrap(frame).getInt(1);
    };
  }
}
