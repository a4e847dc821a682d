package io.quorate.store.rpc;

import static io.quorate.store.rpc.JsonPieces.print;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.Message;
import com.google.protobuf.StringValue;
import com.google.protobuf.util.JsonFormat;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.CompositeByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.util.AsciiString;
import io.quorate.store.http.HttpExchange;
import io.quorate.store.proto.TxnRequest;
import io.quorate.store.status.Code;
import io.quorate.store.status.StatusException;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * JSON as etcd's gateway speaks it. A stream of requests is a sequence of objects; each reply of a
 * stream is one line, and is wrapped as its {@code result}.
 */
final class JsonFraming implements Framing {

  /** Room for a request in base64, and for generous white space. */
  private static final int GROWTH_AS_TEXT = 4;

  /** Some clients parse each chunk of a stream as one message, so these are split late. */
  private static final int STREAM_PIECE_BYTES = 4 << 20;

  /** The parser holds several copies of the text. */
  private static final int GROWTH_IN_PARSER = 4;

  private static final int CAUSE_CHARACTERS_MAX = 200;
  private static final AsciiString METADATA_PREFIX = AsciiString.cached("grpc-metadata-");
  private static final JsonFormat.Parser PARSER = JsonFormat.parser().ignoringUnknownFields();

  private final HttpExchange exchange;
  private final boolean isStream;
  private final int requestBytesMax;
  private final JsonObjects objects = new JsonObjects();
  private boolean hasRead;
  private boolean hasBegun;
  private long requestMemory;

  /** What is left of the reply that is being written. */
  private @Nullable JsonPieces rest;

  JsonFraming(HttpExchange exchange, boolean isStream, int requestBytesMax) {
    this.requestBytesMax = requestBytesMax;
    this.exchange = exchange;
    this.isStream = isStream;
  }

  @Override
  public @Nullable String metadata(AsciiString name) {
    String value = exchange.header(METADATA_PREFIX.concat(name));
    return value == null && name.equals(HttpHeaderNames.AUTHORIZATION)
        ? exchange.header(name)
        : value;
  }

  /** An empty body stands for one request without fields. */
  @Override
  public @Nullable Message read(ByteBuf body, boolean isEnd, Message prototype) {
    int length = objects.nextLength(body);
    if (Math.max(length, objects.scanned()) > GROWTH_AS_TEXT * requestBytesMax) {
      throw Framing.tooLarge(body.readableBytes(), requestBytesMax);
    }
    if (length == 0 && isEnd && objects.isInside()) {
      throw Code.INVALID_ARGUMENT.with("the request's JSON ends too early");
    }
    if (length == 0 && (hasRead || !isEnd)) {
      return null;
    }
    hasRead = true;
    long objectBytes = (long) objects.parts() * MessageMemory.OBJECT_BYTES;
    Framing.requireMemoryToParse((long) GROWTH_IN_PARSER * length + objectBytes, exchange);
    Message request = length == 0 ? prototype : parse(body.readString(length, UTF_8), prototype);
    requestMemory = Framing.memoryOf(request.getSerializedSize(), objectBytes / 2);
    return request;
  }

  @Override
  public boolean isInRequest(ByteBuf body) {
    return objects.isInside();
  }

  @Override
  public long requestMemory() {
    return requestMemory;
  }

  private Message parse(String json, Message prototype) {
    Message.Builder builder = prototype.newBuilderForType();
    try {
      if (builder instanceof TxnRequest.Builder txn && objects.deepest() > DeepJson.DEPTH_MIN) {
        new DeepJson(PARSER).merge(json, txn);
      } else {
        PARSER.merge(json, builder);
      }
    } catch (IOException e) {
      String cause = String.valueOf(e.getMessage()).lines().findFirst().orElse("");
      throw Code.INVALID_ARGUMENT.with(
          cause.substring(0, Math.min(cause.length(), CAUSE_CHARACTERS_MAX)));
    }
    Message request = builder.build();
    if (request.getSerializedSize() > requestBytesMax) {
      throw Framing.tooLarge(request.getSerializedSize(), requestBytesMax);
    }
    return request;
  }

  @Override
  public boolean writePiece(Reply reply) {
    boolean isFirst = rest == null;
    JsonPieces pieces = rest != null ? rest : new JsonPieces(reply, isStream);
    ByteBuf piece =
        isStream ? line(reply, pieces) : pieces.next(exchange.room(HttpExchange.PIECE_BYTES));
    rest = pieces.hasNext() ? pieces : null;
    if (isFirst && rest == null && !isStream) {
      exchange.respond(200, HttpHeaderValues.APPLICATION_JSON, ByteBufUtil.getBytes(piece));
    } else {
      begin();
      exchange.write(piece);
    }
    return rest == null;
  }

  /** As much of a stream's reply as there is memory for, in arrays of an ordinary length. */
  private ByteBuf line(Reply reply, JsonPieces pieces) {
    int expected = Math.clamp(2 * reply.bytes(), HttpExchange.PIECE_BYTES, STREAM_PIECE_BYTES);
    int room = exchange.room(expected);
    if (room < expected) {
      return pieces.next(room);
    }
    CompositeByteBuf line = Unpooled.compositeBuffer(Integer.MAX_VALUE);
    while (pieces.hasNext() && line.readableBytes() < STREAM_PIECE_BYTES) {
      line.addComponent(true, pieces.next(HttpExchange.PIECE_BYTES));
    }
    return line;
  }

  /** Clients of etcd's different versions look for the code and the text under different names. */
  @Override
  public void end(@Nullable StatusException failure) {
    if (failure == null) {
      begin();
      exchange.end();
      return;
    }
    String text = print(StringValue.of(failure.getMessage()));
    int code = failure.code().number();
    int status = failure.code().httpStatus();
    String inStream =
        "{\"error\":{\"code\":%s,\"grpc_code\":%s,\"http_code\":%s,\"message\":%s}}\n"
            .formatted(code, code, status, text);
    if (hasBegun) {
      write(inStream);
      exchange.end();
    } else if (isStream) {
      respond(status, inStream);
    } else {
      respond(status, "{\"error\":%s,\"code\":%s,\"message\":%s}".formatted(text, code, text));
    }
  }

  private void respond(int status, String json) {
    exchange.respond(status, HttpHeaderValues.APPLICATION_JSON, json.getBytes(UTF_8));
  }

  private void write(String json) {
    begin();
    exchange.write(Unpooled.wrappedBuffer(json.getBytes(UTF_8)));
  }

  private void begin() {
    if (!hasBegun) {
      hasBegun = true;
      exchange.begin(200, HttpHeaderNames.CONTENT_TYPE, HttpHeaderValues.APPLICATION_JSON);
    }
  }
}
