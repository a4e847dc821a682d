package io.quorate.store.rpc;

import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.Message;
import java.util.Collection;
import java.util.List;

/**
 * A response message. One of its repeated fields may be kept apart, so that a huge one can be sent
 * piece by piece as the client reads it.
 *
 * @param head the message without that field
 * @param field the field's number
 * @param items its values, which are iterated twice
 * @param bytes the length of the whole message
 * @param count of the items
 */
public record Reply(
    Message head, int field, Iterable<? extends Message> items, long bytes, long count) {

  /** Longer lists make their items only when they are asked for. */
  private static final int MADE_ITEMS_MAX = 2_000;

  public static Reply of(Message message) {
    return new Reply(message, 0, List.of(), message.getSerializedSize(), 0);
  }

  /** Goes through the items once, to measure them. */
  public static Reply of(Message head, int field, Iterable<? extends Message> items) {
    long bytes = head.getSerializedSize();
    long count = 0;
    for (Message item : items) {
      bytes += CodedOutputStream.computeMessageSize(field, item);
      count++;
    }
    return new Reply(head, field, items, bytes, count);
  }

  /** About what it takes of the heap while it waits, beside what it shares with the store. */
  long memoryBytes() {
    long made = items instanceof Collection ? Math.min(count, MADE_ITEMS_MAX) : 0;
    return MessageMemory.of(head) + made * MessageMemory.OBJECT_BYTES + count * Integer.BYTES;
  }
}
