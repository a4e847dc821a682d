package io.quorate.fabric.flow;

import io.quorate.fabric.packet.BigEndian;
import io.quorate.fabric.packet.Tcp;

/**
 * What is known of a TCP connection: how far each side has come, and which bytes it may send next
 * (Guido van Rooij, "Real stateful TCP packet filtering in IP Filter", 2001). A segment outside
 * that window belongs to no connection. As in Open vSwitch, one may be picked up in its middle.
 */
final class TcpTracking {
  /** What a segment means for its connection. */
  enum Outcome {
    /** It opens the connection, which has no reply yet. */
    OPENING,
    VALID,
    INVALID,
    /** It opens another one between the same ports, whose old one is over. */
    ANEW
  }

  private static final int FIN = 1;
  private static final int SYN = 2;
  private static final int RST = 4;
  private static final int PSH = 8;
  private static final int ACK = 16;
  private static final int URG = 32;

  private static final int SCALE_MAX = 14;
  private static final int SLACK = 0xffff + 1500;

  /** How far a side has come, in this order. */
  private enum Stage {
    SILENT,
    OPENED,
    ESTABLISHED,
    CLOSING,
    CLOSED,
    RESET
  }

  private static final class Side {
    Stage stage = Stage.SILENT;

    /** Behind the last byte that it sent. */
    int sent;

    /** Behind the last byte that it may send, as the other side's window has it. */
    int allowed = 1;

    int window = 1;

    /** Bits by which its window is shifted; -1 if it did not say. */
    int scale = -1;

    boolean isAt(Stage other) {
      return stage.compareTo(other) >= 0;
    }
  }

  private final Side first = new Side();
  private final Side second = new Side();

  /** True if the opening of the connection was not seen, and so its scales are unknown. */
  private final boolean pickedUp;

  /** Begins with a segment that {@link #mayBegin}. */
  TcpTracking(byte[] frame, int at, int end) {
    int flags = Tcp.flags(frame, at);
    pickedUp = (flags & SYN) == 0;
    first.stage = Stage.OPENED;
    first.sent = BigEndian.i32(frame, at + 4);
    first.allowed = first.sent + length(frame, at, end, flags) + 1;
    first.scale = pickedUp ? -1 : scale(frame, at);
    int shift = Math.max(first.scale, 0);
    first.window = Math.max(1, unscaled(BigEndian.u16(frame, at + 14), shift));
  }

  /** True for flags that make sense and are no answer. */
  static boolean mayBegin(byte[] frame, int at) {
    int flags = Tcp.flags(frame, at);
    return makeSense(flags) && (flags & (SYN | ACK)) != (SYN | ACK);
  }

  private static boolean makeSense(int flags) {
    if ((flags & SYN) != 0 && (flags & (RST | FIN)) != 0) {
      return false;
    }
    boolean answers = (flags & ACK) != 0;
    return answers || ((flags & (SYN | RST)) != 0 && (flags & (FIN | PSH | URG)) == 0);
  }

  /** Takes a further segment in. */
  Outcome update(byte[] frame, int at, int end, boolean reply) {
    int flags = Tcp.flags(frame, at);
    Side from = reply ? second : first;
    Side to = reply ? first : second;
    if (!makeSense(flags)) {
      return Outcome.INVALID;
    }
    if ((flags & (SYN | ACK)) == SYN) {
      if (from.isAt(Stage.CLOSED) && to.isAt(Stage.CLOSED)) {
        return Outcome.ANEW;
      }
      if (!from.isAt(Stage.ESTABLISHED)) {
        from.stage = Stage.OPENED;
        return Outcome.OPENING;
      }
    }
    return new Segment(frame, at, end, flags, from, to).enter() ? Outcome.VALID : Outcome.INVALID;
  }

  /** Seconds without a segment after which the connection is forgotten. */
  int timeoutS() {
    if (first.isAt(Stage.CLOSED) && second.isAt(Stage.CLOSED)) {
      return 30;
    }
    if (first.isAt(Stage.CLOSING) && second.isAt(Stage.CLOSING)) {
      return 45;
    }
    if (!first.isAt(Stage.ESTABLISHED) || !second.isAt(Stage.ESTABLISHED)) {
      return 30;
    }
    boolean closing = first.isAt(Stage.CLOSING) || second.isAt(Stage.CLOSING);
    return closing ? 15 * 60 : 24 * 60 * 60;
  }

  /** Bytes of sequence numbers that a segment takes: data, and one each for SYN and FIN. */
  private static int length(byte[] frame, int at, int end, int flags) {
    int header = (BigEndian.u8(frame, at + 12) >>> 4) * 4;
    return end - at - header + Integer.bitCount(flags & (SYN | FIN));
  }

  /** A window advertised before scaling applies, in units of the scale. */
  private static int unscaled(int window, int shift) {
    return (window + (1 << shift) - 1) >> shift;
  }

  /** The window's scale that a SYN names (RFC 7323), or -1. */
  private static int scale(byte[] frame, int at) {
    int option = at + Tcp.HEADER_BYTES;
    int end = at + (BigEndian.u8(frame, at + 12) >>> 4) * 4;
    while (end - option >= 3 && frame[option] != 0) {
      if (frame[option] == 3) {
        return Math.min(BigEndian.u8(frame, option + 2), SCALE_MAX);
      }
      option += frame[option] == 1 ? 1 : Math.max(2, BigEndian.u8(frame, option + 1));
    }
    return -1;
  }

  /** One segment on its way from one side to the other. */
  private final class Segment {
    private final int flags;
    private final Side from;
    private final Side to;
    private final int number;
    private final int length;
    private final int acknowledged;
    private int window;
    private int fromShift;
    private int toShift;

    Segment(byte[] frame, int at, int end, int flags, Side from, Side to) {
      this.flags = flags;
      this.from = from;
      this.to = to;
      this.number = BigEndian.i32(frame, at + 4);
      this.length = length(frame, at, end, flags);
      int ack = BigEndian.i32(frame, at + 8);
      boolean tells = (flags & ACK) != 0 && !(ack == 0 && (flags & RST) != 0);
      this.acknowledged = tells ? ack : to.sent;
      this.window = BigEndian.u16(frame, at + 14);
      if ((flags & SYN) == 0) {
        boolean scaled = from.scale >= 0 && to.scale >= 0;
        this.fromShift = pickedUp ? SCALE_MAX : scaled ? from.scale : 0;
        this.toShift = pickedUp ? SCALE_MAX : scaled ? to.scale : 0;
      } else if (!from.isAt(Stage.OPENED) && to.scale >= 0) {
        agreeOnScales(frame, at);
      }
    }

    /** Scales hold only if both sides name one. */
    private void agreeOnScales(byte[] frame, int at) {
      from.scale = scale(frame, at);
      if (from.scale >= 0) {
        fromShift = from.scale;
        toShift = to.scale;
        window = unscaled(window, fromShift);
      } else {
        to.window <<= to.scale;
        to.scale = -1;
      }
    }

    /** Brings both sides up to date, if the segment lies where it may. */
    boolean enter() {
      boolean begins = !from.isAt(Stage.OPENED);
      boolean lenient = false;
      int last = number + length;
      if (begins) {
        from.sent = number;
        from.stage = Stage.OPENED;
        int reach = last + Math.max(1, to.window << toShift);
        if (from.allowed == 1 || reach - from.allowed >= 0) {
          from.allowed = reach;
          lenient = true;
        }
        from.window = Math.max(from.window, window);
      }
      int start = length == 0 ? from.sent : number;
      last = length == 0 ? from.sent : last;
      if (isInside(start, last, lenient)) {
        advance(last);
        step();
        return true;
      }
      boolean loose = !to.isAt(Stage.OPENED) || to.isAt(Stage.CLOSED) || from.isAt(Stage.CLOSED);
      if (loose && from.allowed + SLACK - last >= 0 && start - (from.sent - SLACK) >= 0) {
        advance(last);
        closeOrReset();
        return true;
      }
      return false;
    }

    private boolean isInside(int start, int last, boolean lenient) {
      int behind = lenient ? 0 : to.sent - acknowledged;
      int off = number - from.sent;
      return from.allowed - last >= 0
          && start - (from.sent - (to.window << toShift)) >= 0
          && behind >= -SLACK
          && behind <= SLACK << fromShift
          && ((flags & RST) == 0 || (off >= -1 && off <= 1));
    }

    private void advance(int last) {
      from.window = Math.max(from.window, window);
      if (last - from.sent > 0) {
        from.sent = last;
      }
      int reach = window << fromShift;
      if (acknowledged + reach - to.allowed >= 0) {
        to.allowed = acknowledged + Math.max(reach, 1);
      }
    }

    private void step() {
      if ((flags & FIN) != 0 && !from.isAt(Stage.CLOSING)) {
        from.stage = Stage.CLOSING;
      }
      if ((flags & ACK) != 0 && to.stage == Stage.OPENED) {
        to.stage = Stage.ESTABLISHED;
      } else if ((flags & ACK) != 0 && to.stage == Stage.CLOSING) {
        to.stage = Stage.CLOSED;
      }
      closeOrReset();
    }

    private void closeOrReset() {
      if ((flags & FIN) != 0 && !from.isAt(Stage.CLOSING)) {
        from.stage = Stage.CLOSING;
      }
      if ((flags & RST) != 0) {
        from.stage = Stage.RESET;
        to.stage = Stage.RESET;
      }
    }
  }
}
