package com.example.papers;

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
    REFUSAL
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
    return message.kind + " " + (message.kind == Kind.END ? message.end : message.slot);
  }
}
