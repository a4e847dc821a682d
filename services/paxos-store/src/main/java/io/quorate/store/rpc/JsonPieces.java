package io.quorate.store.rpc;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.util.JsonFormat;
import java.util.Base64;

/** A reply as JSON. That of a stream is one line, and is wrapped as its {@code result}. */
final class JsonPieces extends ReplyPieces {

  private static final JsonFormat.Printer PRINTER =
      JsonFormat.printer().preservingProtoFieldNames().omittingInsignificantWhitespace();

  private final boolean isStream;
  private boolean needsComma;

  JsonPieces(Reply reply, boolean isStream) {
    super(reply);
    this.isStream = isStream;
  }

  static String print(Message message) {
    try {
      return PRINTER.print(message);
    } catch (InvalidProtocolBufferException e) {
      throw new IllegalStateException("only messages with fields of type Any can fail to print", e);
    }
  }

  private void begin(String text) {
    piece().writeBytes((needsComma ? "," + text : text).getBytes(UTF_8));
    needsComma = false;
  }

  private void end(String text) {
    piece().writeBytes(text.getBytes(UTF_8));
    needsComma = true;
  }

  @Override
  void beginReply(Reply reply) {
    begin(isStream ? "{\"result\":{" : "{");
  }

  @Override
  void endReply() {
    end(isStream ? "}}\n" : "}");
  }

  @Override
  void writeFields(Message message) {
    String object = print(message);
    if (object.length() > 2) {
      begin("");
      end(object.substring(1, object.length() - 1));
    }
  }

  @Override
  void beginField(FieldDescriptor field) {
    begin("\"" + field.getName() + (field.isRepeated() ? "\":[" : "\":"));
  }

  @Override
  void endField(FieldDescriptor field) {
    end(field.isRepeated() ? "]" : "");
  }

  @Override
  void beginValue(FieldDescriptor field, int length) {
    begin(field.getType() == FieldDescriptor.Type.BYTES ? "\"" : "{");
  }

  @Override
  void endValue(FieldDescriptor field) {
    end(field.getType() == FieldDescriptor.Type.BYTES ? "\"" : "}");
  }

  @Override
  void writeSlice(ByteString bytes) {
    piece().writeBytes(Base64.getEncoder().encode(bytes.toByteArray()));
  }
}
