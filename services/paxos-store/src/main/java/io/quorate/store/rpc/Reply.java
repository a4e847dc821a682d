package io.quorate.store.rpc;

import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.Message;
import java.util.List;

/**
 * A response message. One of its repeated fields may be kept apart, so that a huge one can be sent
 * piece by piece as the client reads it.
 *
 * @param head the message without that field
 * @param field the field's number
 * @param items its values, which are iterated twice
 * @param bytes the length of the whole message
 */
public record Reply(Message head, int field, Iterable<? extends Message> items, long bytes) {

  public static Reply of(Message message) {
    return new Reply(message, 0, List.of(), message.getSerializedSize());
  }

  /** Goes through the items once, to measure them. */
  public static Reply of(Message head, int field, Iterable<? extends Message> items) {
    long bytes = head.getSerializedSize();
    for (Message item : items) {
      bytes += CodedOutputStream.computeMessageSize(field, item);
    }
    return new Reply(head, field, items, bytes);
  }
}
