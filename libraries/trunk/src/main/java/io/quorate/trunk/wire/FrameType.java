package io.quorate.trunk.wire;

/** What the body of a frame holds. */
public enum FrameType {
  /** A {@link Hello}: the first frame in each direction. */
  HELLO(1),
  /** One or more messages, each after its {@link MessageHeader}. */
  DATA(2),
  /** A {@link Heartbeat}. */
  HEARTBEAT(3),
  /** Why the sender closes the connection in good order, in UTF-8. */
  GOODBYE(4),
  /** Why the sender refuses the connection, in UTF-8. */
  REFUSAL(5),
  /** A question from a process that is no peer, in place of its {@link Hello}. */
  INQUIRY(6),
  /** The answer to that, after which the connection ends. */
  ANSWER(7);

  private static final FrameType[] ALL = values();

  final byte code;

  FrameType(int code) {
    this.code = (byte) code;
  }

  static FrameType of(byte code) {
    for (FrameType type : ALL) {
      if (type.code == code) {
        return type;
      }
    }
    throw FrameException.malformed("unknown frame type " + code);
  }
}
