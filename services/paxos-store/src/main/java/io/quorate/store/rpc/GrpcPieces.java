package io.quorate.store.rpc;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import com.google.protobuf.WireFormat;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.io.IOException;
import java.io.UncheckedIOException;

/** A reply as gRPC's message. Fields may come in any order, so the items simply follow the head. */
final class GrpcPieces extends ReplyPieces {

  /** A flag for compression, and the length. */
  static final int PREFIX_BYTES = 5;

  private interface Encoding {
    void writeTo(CodedOutputStream out) throws IOException;
  }

  GrpcPieces(Reply reply) {
    super(reply);
  }

  /** A reply that is short, at once. */
  static ByteBuf whole(Reply reply) {
    int length = (int) reply.bytes();
    ByteBuf bytes = Unpooled.wrappedBuffer(new byte[PREFIX_BYTES + length]).clear();
    write(
        bytes.writeByte(0).writeInt(length),
        length,
        out -> {
          reply.head().writeTo(out);
          for (Message item : reply.items()) {
            out.writeMessage(reply.field(), item);
          }
        });
    return bytes;
  }

  private static void write(ByteBuf to, int length, Encoding encoding) {
    int at = to.ensureWritable(length).writerIndex();
    try {
      encoding.writeTo(CodedOutputStream.newInstance(to.array(), to.arrayOffset() + at, length));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    to.writerIndex(at + length);
  }

  @Override
  void beginReply(Reply reply) {
    piece().writeByte(0).writeInt((int) reply.bytes());
  }

  @Override
  void endReply() {}

  @Override
  void writeFields(Message message) {
    write(piece(), message.getSerializedSize(), message::writeTo);
  }

  @Override
  void beginField(FieldDescriptor field) {}

  @Override
  void endField(FieldDescriptor field) {}

  @Override
  void beginValue(FieldDescriptor field, int length) {
    write(
        piece(),
        CodedOutputStream.computeTagSize(field.getNumber())
            + CodedOutputStream.computeUInt32SizeNoTag(length),
        out -> {
          out.writeTag(field.getNumber(), WireFormat.WIRETYPE_LENGTH_DELIMITED);
          out.writeUInt32NoTag(length);
        });
  }

  @Override
  void endValue(FieldDescriptor field) {}

  @Override
  void writeSlice(ByteString bytes) {
    write(piece(), bytes.size(), out -> out.writeRawBytes(bytes));
  }
}
