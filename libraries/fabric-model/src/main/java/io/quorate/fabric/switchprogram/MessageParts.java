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
 * Cuts a protocol's messages into frames, and joins them at the receiver. Each frame is an ACCEPT:
 * its slot counts the sender's frames, its value's session is the number of parts, and its sequence
 * is the part's number, from 1.
 */
public final class MessageParts {
  static final int MESSAGE_BYTES_MAX = 1 << 20;

  /** Messages that may lack parts at one receiver; beyond that, the oldest is given up. */
  private static final int UNFINISHED_MAX = 64;

  /** Names a message by its sender and the count of its first frame. */
  public record Id(int sender, long first) {
    public static Id of(Message.Accept part) {
      return new Id(part.ballot().node(), part.slot() - number(part) + 1);
    }
  }

  private final SequencedMap<Id, SortedMap<Long, byte[]>> unfinished = new LinkedHashMap<>();
  private final Runnable givenUp;

  /** {@code givenUp} is told of each message whose parts are dropped. */
  MessageParts(Runnable givenUp) {
    this.givenUp = givenUp;
  }

  /** The number of parts of the frame's message. */
  public static long count(Message.Accept part) {
    return part.value().session();
  }

  /** Which part a frame is, from 1. */
  public static long number(Message.Accept part) {
    return part.value().sequence();
  }

  static List<Value> cut(byte[] message, int frameBytesMax) {
    int count = Math.max(1, Math.ceilDiv(message.length, frameBytesMax));
    List<Value> parts = new ArrayList<>(count);
    for (int i = 0; i < count; i++) {
      int end = Math.min(message.length, (i + 1) * frameBytesMax);
      parts.add(Value.of(count, i + 1, Arrays.copyOfRange(message, i * frameBytesMax, end)));
    }
    return parts;
  }

  /** The message that this part completes, or null. If all parts come twice, so may the message. */
  byte @Nullable [] join(Message.Accept part) {
    if (count(part) == 1) {
      return part.value().bytes().clone();
    }
    Id id = Id.of(part);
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
