package io.quorate.store.rpc;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;

/**
 * Encodes a reply a piece at a time. It takes apart whatever is longer than a piece, down to single
 * values, so that a client which does not read costs no copy of its answer.
 */
abstract class ReplyPieces {

  /** Slices of a multiple of three bytes can be turned into base64 one by one. */
  private static final int SLICE_UNIT = 3;

  /** What is left to do; a step may put further ones in front. */
  private final Deque<Runnable> steps = new ArrayDeque<>();

  private ByteBuf piece = Unpooled.EMPTY_BUFFER;
  private int room;

  ReplyPieces(Reply reply) {
    Iterator<?> items = reply.items().iterator();
    steps.add(() -> beginReply(reply));
    steps.add(() -> fields(reply.head()));
    if (items.hasNext()) {
      steps.add(
          () -> field(reply.head().getDescriptorForType().findFieldByNumber(reply.field()), items));
    }
    steps.add(this::endReply);
  }

  abstract void beginReply(Reply reply);

  abstract void endReply();

  /** Writes all fields of a message that is short. */
  abstract void writeFields(Message message);

  abstract void beginField(FieldDescriptor field);

  abstract void endField(FieldDescriptor field);

  /** Comes before the fields of a message, or the slices of bytes, that have this length. */
  abstract void beginValue(FieldDescriptor field, int length);

  abstract void endValue(FieldDescriptor field);

  abstract void writeSlice(ByteString bytes);

  /** Where those methods write; it is on the heap. */
  final ByteBuf piece() {
    return piece;
  }

  final boolean hasNext() {
    return !steps.isEmpty();
  }

  /** Has about so many bytes, unless it is the last. */
  final ByteBuf next(int bytes) {
    ByteBuf next = Unpooled.buffer();
    piece = next;
    room = bytes;
    while (hasNext() && piece.readableBytes() < bytes) {
      steps.pop().run();
    }
    piece = Unpooled.EMPTY_BUFFER;
    return next;
  }

  private void first(List<Runnable> next) {
    next.reversed().forEach(steps::push);
  }

  private void fields(Message message) {
    if (message.getSerializedSize() <= room || message.getUnknownFields().getSerializedSize() > 0) {
      writeFields(message);
      return;
    }
    List<Runnable> each = new ArrayList<>();
    message.getAllFields().forEach((field, value) -> each.add(() -> field(message, field, value)));
    first(each);
  }

  private void field(Message message, FieldDescriptor field, Object value) {
    switch (field.getJavaType()) {
      case MESSAGE, BYTE_STRING ->
          field(field, (value instanceof List<?> list ? list : List.of(value)).iterator());
      default -> writeFields(message.newBuilderForType().setField(field, value).build());
    }
  }

  private void field(FieldDescriptor field, Iterator<?> values) {
    beginField(field);
    values(field, values);
  }

  private void values(FieldDescriptor field, Iterator<?> values) {
    if (!values.hasNext()) {
      endField(field);
      return;
    }
    Object value = values.next();
    steps.push(() -> values(field, values));
    steps.push(() -> endValue(field));
    if (value instanceof Message message) {
      beginValue(field, message.getSerializedSize());
      fields(message);
    } else if (value instanceof ByteString bytes) {
      beginValue(field, bytes.size());
      slices(bytes, 0);
    }
  }

  private void slices(ByteString bytes, int from) {
    int to = Math.min(bytes.size(), from + room / SLICE_UNIT * SLICE_UNIT);
    writeSlice(bytes.substring(from, to));
    if (to < bytes.size()) {
      steps.push(() -> slices(bytes, to));
    }
  }
}
