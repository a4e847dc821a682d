package io.quorate.fabric.switchprogram;

import io.quorate.paxos.Value;
import io.quorate.paxos.message.Message;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Cuts a protocol's messages into frames, and joins them at the receiver. Each frame is a CUSTOM,
 * whose value's session is the number of parts, and whose sequence is the part's number, from 1.
 */
public final class MessageParts {
  static final int MESSAGE_BYTES_MAX = 1 << 20;

  /** Messages that may lack parts at one receiver; beyond that, the oldest is given up. */
  private static final int UNFINISHED_MAX = 64;

  /** Names a message by its sender and the count of its first frame. */
  public record Id(int sender, long first) {
    public static Id of(int sender, Message.Custom part) {
      return new Id(sender, part.number() - number(part) + 1);
    }
  }

  private final SequencedMap<Id, SortedMap<Long, byte[]>> unfinished = new LinkedHashMap<>();
  private final Runnable givenUp;

  /** {@code givenUp} is told of each message whose parts are dropped. */
  MessageParts(Runnable givenUp) {
    this.givenUp = givenUp;
  }

  /** The number of parts of the frame's message. */
  public static long count(Message.Custom part) {
    return part.value().session();
  }

  /** Which part a frame is, from 1. */
  public static long number(Message.Custom part) {
    return part.value().sequence();
  }

  /**
   * A frame without parts, which the protocol does not see. It tells the member that has a client's
   * read to answer it from the slots below this one, or takes the reply to the client's switch.
   */
  static Message.Custom aboutRead(long read, long slot, byte[] reply) {
    return new Message.Custom(slot, 0, Value.of(0, read, reply));
  }

  static boolean isAboutRead(Message.Custom frame) {
    return count(frame) == 0;
  }

  static List<Message.Custom> cut(byte[] message, long slot, long first, int frameBytesMax) {
    int count = Math.max(1, Math.ceilDiv(message.length, frameBytesMax));
    List<Message.Custom> parts = new ArrayList<>(count);
    for (int i = 0; i < count; i++) {
      int end = Math.min(message.length, (i + 1) * frameBytesMax);
      byte[] part = Arrays.copyOfRange(message, i * frameBytesMax, end);
      parts.add(new Message.Custom(slot, first + i, Value.of(count, i + 1, part)));
    }
    return parts;
  }

  /** The message that this part completes, or null. If all parts come twice, so may the message. */
  byte @Nullable [] join(int sender, Message.Custom part) {
    if (count(part) == 1) {
      return part.value().bytes().clone();
    }
    Id id = Id.of(sender, part);
    SortedMap<Long, byte[]> parts = unfinished.computeIfAbsent(id, _ -> new TreeMap<>());
    parts.put(number(part), part.value().bytes());
    if (parts.size() < count(part)) {
      if (unfinished.size() > UNFINISHED_MAX) {
        unfinished.pollFirstEntry();
        givenUp.run();
      }
      return null;
    }
    unfinished.remove(id);
    ByteArrayOutputStream whole = new ByteArrayOutputStream();
    parts.values().forEach(whole::writeBytes);
    return whole.toByteArray();
  }
}
