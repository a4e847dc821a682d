package io.quorate.fabric.switchcontrol;

import io.quorate.fabric.packet.Ethernet;
import io.quorate.fabric.switchprogram.VlanTag;
import io.quorate.paxos.message.MessageSizes;
import io.quorate.paxos.wire.AuthField;
import io.quorate.paxos.wire.EtherType;
import java.util.Arrays;
import java.util.function.Consumer;
import java.util.function.ObjIntConsumer;

/**
 * Lets messages between switches share a frame, since a frame's way through the kernel costs far
 * more than a step of the replica. They share one if they leave in the same turn with the same
 * Ethernet header. So none waits for another, and flows treat each as they would treat it alone.
 *
 * <p>Each destination gets its messages in order. Say a leader sends ACCEPT 7, ACCEPT 8, TRUST and
 * ACCEPT 9 to both followers: each gets three frames, of which the first holds 7 and 8. The only
 * exception is that a proposal overtakes votes, because a durable leader sends them in turns:
 * ACCEPT 7, LEARN 7, ACCEPT 8 and LEARN 8 make two frames.
 *
 * <p>Answers share frames only after requests have. With one client there is thus a frame for each
 * message, even from a member that lags. Does no I/O; not thread-safe.
 */
public final class Coalescer {

  /** Frames that are gathered at most, which bounds the search for a destination. */
  private static final int FRAMES_MAX = 64;

  private final int mtuBytes;
  private final ObjIntConsumer<byte[]> port;
  private final byte[][] frames = new byte[FRAMES_MAX][];
  private final int[] lengths = new int[FRAMES_MAX];

  /** Nothing may follow padding, which an ACCEPT inherits from a client's frame. */
  private final boolean[] isPadded = new boolean[FRAMES_MAX];

  private int count;
  private long saved;
  private boolean requestsOverlap;

  /** {@code port} takes an array and the length of the frame in it; an MTU of 0 joins nothing. */
  public Coalescer(int mtuBytes, ObjIntConsumer<byte[]> port) {
    this.mtuBytes = mtuBytes;
    this.port = port;
  }

  /** Takes any frame, with or without a VLAN tag. It must not change before {@link #flush}. */
  public void send(byte[] frame) {
    int type = type(frame);
    boolean isRequest =
        type == EtherType.CLIENT.code()
            || type == EtherType.ACCEPT.code()
            || type == EtherType.CUSTOM.code();
    add(frame, isRequest || (requestsOverlap && type == EtherType.LEARN.code()));
  }

  /** The same for a frame of the host side, whose REPLY goes to a switch and not to a client. */
  void relay(byte[] frame) {
    add(frame, requestsOverlap && type(frame) == EtherType.REPLY.code());
  }

  private void add(byte[] frame, boolean mayJoin) {
    int last = mayJoin ? predecessor(frame) : -1;
    if (last >= 0 && !isPadded[last] && append(last, frame)) {
      isPadded[last] = isPadded(frame);
      requestsOverlap = true;
      saved++;
      return;
    }
    if (count == FRAMES_MAX) {
      flush();
    }
    frames[count] = frame;
    isPadded[count] = isPadded(frame);
    lengths[count++] = frame.length;
  }

  private static boolean isPadded(byte[] frame) {
    return AuthField.messageEnd(frame, headerBytes(frame), frame.length) != frame.length;
  }

  /** The last gathered frame that this one must not overtake, or −1. */
  private int predecessor(byte[] frame) {
    int index = count - 1;
    while (index >= 0 && mayOvertake(frame, frames[index])) {
      index--;
    }
    return index;
  }

  private static boolean mayOvertake(byte[] later, byte[] earlier) {
    return Ethernet.destination(later) != Ethernet.destination(earlier)
        || (type(later) == EtherType.ACCEPT.code() && type(earlier) == EtherType.LEARN.code());
  }

  private boolean append(int index, byte[] frame) {
    int header = headerBytes(frame);
    int length = lengths[index] + frame.length - header;
    if (length > header + mtuBytes || !Arrays.equals(frames[index], 0, header, frame, 0, header)) {
      return false;
    }
    if (frames[index].length < length) {
      frames[index] = Arrays.copyOf(frames[index], header + mtuBytes);
    }
    System.arraycopy(frame, header, frames[index], lengths[index], frame.length - header);
    lengths[index] = length;
    return true;
  }

  /** Gives the port all that was gathered. */
  public void flush() {
    for (int index = 0; index < count; index++) {
      port.accept(frames[index], lengths[index]);
    }
    count = 0;
  }

  /** As {@link #split}; a shared frame shows that requests overlap. */
  public void receive(byte[] frame, Consumer<byte[]> handler) {
    requestsOverlap |= isFollowed(frame, firstEnd(frame));
    split(frame, handler);
  }

  /**
   * Hands on each message of an untagged frame as a frame of its own. What is too short for a
   * message is padding, and stays with the last. The handler must check each, as it would a frame.
   */
  public static void split(byte[] frame, Consumer<byte[]> handler) {
    int from = Ethernet.HEADER_BYTES;
    int to = firstEnd(frame);
    while (isFollowed(frame, to)) {
      handler.accept(part(frame, from, to));
      from = to;
      to = AuthField.messageEnd(frame, from, frame.length);
    }
    handler.accept(from == Ethernet.HEADER_BYTES ? frame : part(frame, from, frame.length));
  }

  /** The number of messages in an untagged frame. */
  public static int messagesIn(byte[] frame) {
    int count = 1;
    for (int to = firstEnd(frame); isFollowed(frame, to); count++) {
      to = AuthField.messageEnd(frame, to, frame.length);
    }
    return count;
  }

  /** Where the frame's first message ends; −1 if it has none. */
  private static int firstEnd(byte[] frame) {
    boolean isPaxos = EtherType.of(Ethernet.type(frame)) != null;
    return isPaxos ? AuthField.messageEnd(frame, Ethernet.HEADER_BYTES, frame.length) : -1;
  }

  private static boolean isFollowed(byte[] frame, int messageEnd) {
    return messageEnd > 0 && frame.length - messageEnd >= MessageSizes.HEADER;
  }

  /** Messages that have left in another's frame. */
  long framesSaved() {
    return saved;
  }

  private static byte[] part(byte[] frame, int from, int to) {
    byte[] part = Arrays.copyOfRange(frame, from - Ethernet.HEADER_BYTES, to);
    System.arraycopy(frame, 0, part, 0, Ethernet.HEADER_BYTES);
    return part;
  }

  private static int headerBytes(byte[] frame) {
    return Ethernet.HEADER_BYTES + (VlanTag.tag(frame) < 0 ? 0 : Ethernet.TAG_BYTES);
  }

  private static int type(byte[] frame) {
    int end = headerBytes(frame);
    return (frame[end - 2] & 0xff) << 8 | (frame[end - 1] & 0xff);
  }
}
