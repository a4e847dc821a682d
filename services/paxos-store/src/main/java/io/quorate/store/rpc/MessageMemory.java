package io.quorate.store.rpc;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import com.google.protobuf.WireFormat;
import java.io.IOException;
import java.util.List;

/** Estimates the objects of a message, which take many times its length if its parts are short. */
public final class MessageMemory {

  /** A key with its value, without their bytes. */
  static final int OBJECT_BYTES = 128;

  /** Deeper than any request that is parsed. */
  private static final int DEPTH_MAX = 1_000;

  private MessageMemory() {}

  /** Of an answer, whose keys and values are those of the store and so take nothing more. */
  public static long of(Message message) {
    long bytes = OBJECT_BYTES;
    for (FieldDescriptor field : message.getDescriptorForType().getFields()) {
      if (field.isRepeated()) {
        for (Object item : (List<?>) message.getField(field)) {
          bytes += item instanceof Message part ? of(part) : OBJECT_BYTES / 4;
        }
      } else if (isMessage(field) && message.hasField(field)) {
        bytes += of((Message) message.getField(field));
      }
    }
    return bytes;
  }

  /** Of the message that parsing would make, without its keys and values. */
  static long of(byte[] encoded, Descriptor type) {
    try {
      return of(CodedInputStream.newInstance(encoded), type, 0);
    } catch (IOException _) {
      return (long) encoded.length * OBJECT_BYTES / 2; // The parser may get far before it fails.
    }
  }

  private static long of(CodedInputStream in, Descriptor type, int depth) throws IOException {
    long bytes = OBJECT_BYTES;
    for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
      FieldDescriptor field = type.findFieldByNumber(WireFormat.getTagFieldNumber(tag));
      int wireType = WireFormat.getTagWireType(tag);
      if (wireType == WireFormat.WIRETYPE_START_GROUP || depth > DEPTH_MAX) {
        throw new IOException("no request has such a field");
      }
      if (field != null && isMessage(field) && wireType == WireFormat.WIRETYPE_LENGTH_DELIMITED) {
        int outer = in.pushLimit(in.readRawVarint32());
        bytes += of(in, field.getMessageType(), depth + 1);
        in.popLimit(outer);
      } else {
        bytes += field == null ? OBJECT_BYTES : OBJECT_BYTES / 4;
        in.skipField(tag);
      }
    }
    return bytes;
  }

  private static boolean isMessage(FieldDescriptor field) {
    return field.getType() == FieldDescriptor.Type.MESSAGE;
  }
}
