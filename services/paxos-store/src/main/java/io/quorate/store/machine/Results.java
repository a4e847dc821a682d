package io.quorate.store.machine;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.Message;
import io.quorate.store.keys.Keyspace;
import io.quorate.store.proto.ResponseHeader;
import io.quorate.store.status.Code;
import io.quorate.store.status.StatusException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;

/** The machine's results as bytes: a status code, and then the response or the error's text. */
public final class Results {

  private Results() {}

  /** Only a member can fill in the other fields. */
  static ResponseHeader header(Keyspace keys) {
    return ResponseHeader.newBuilder().setRevision(keys.revision()).build();
  }

  static byte[] of(Message response) {
    byte[] result = new byte[1 + response.getSerializedSize()];
    try {
      response.writeTo(CodedOutputStream.newInstance(result, 1, result.length - 1));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return result;
  }

  static byte[] of(StatusException failure) {
    byte[] text = failure.getMessage().getBytes(UTF_8);
    return ByteBuffer.allocate(1 + text.length)
        .put((byte) failure.code().number())
        .put(text)
        .array();
  }

  /**
   * Reads a result as the type of the prototype, which must be that of the command's response.
   *
   * @throws StatusException if the command has failed
   */
  @SuppressWarnings("unchecked") // A message's parser makes its own type.
  public static <R extends Message> R read(byte[] result, R prototype) {
    if (result[0] != Code.OK.number()) {
      throw Code.of(result[0]).with(new String(result, 1, result.length - 1, UTF_8));
    }
    try {
      return (R) Nesting.parse(prototype.getParserForType(), result, 1);
    } catch (IOException e) {
      throw Code.INTERNAL.with("the result cannot be read: " + e.getMessage());
    }
  }
}
