package io.quorate.store.rpc;

import static io.quorate.store.rpc.GrpcPieces.PREFIX_BYTES;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.util.AsciiString;
import io.quorate.base.text.Printable;
import io.quorate.store.http.HttpExchange;
import io.quorate.store.machine.Nesting;
import io.quorate.store.status.Code;
import io.quorate.store.status.StatusException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** gRPC over HTTP/2: each message follows a flag and its length, and the status is a trailer. */
final class GrpcFraming implements Framing {

  private static final AsciiString CONTENT_TYPE = AsciiString.cached("application/grpc");
  private static final AsciiString ENCODING = AsciiString.cached("grpc-encoding");
  private static final AsciiString STATUS = AsciiString.cached("grpc-status");
  private static final AsciiString MESSAGE = AsciiString.cached("grpc-message");
  private static final AsciiString[] HEADERS = {HttpHeaderNames.CONTENT_TYPE, CONTENT_TYPE};
  private static final AsciiString[] SUCCESS = {STATUS, AsciiString.cached("0")};
  private static final List<AsciiString> ACCEPTED_ENCODINGS =
      List.of(AsciiString.cached("grpc-accept-encoding"), HttpHeaderValues.IDENTITY);

  /** Clients may refuse trailers of more than 8 KiB, and then lose the status too. */
  private static final int MESSAGE_LENGTH_MAX = 4 << 10;

  /** A shorter request is too harmless to count its fields. */
  private static final int COUNTED_BYTES_MIN = 1 << 10;

  private final HttpExchange exchange;
  private final int requestBytesMax;
  private boolean hasBegun;
  private long requestMemory;

  /** What is left of the reply that is being written. */
  private @Nullable GrpcPieces rest;

  /** True for gRPC with Protocol Buffers; not for its forms with JSON or for web pages. */
  static boolean isCall(HttpExchange exchange) {
    String type = exchange.header(HttpHeaderNames.CONTENT_TYPE);
    if (!exchange.isHttp2() || type == null || !exchange.method().equals("POST")) {
      return false;
    }
    int parameters = type.indexOf(';');
    String bare = parameters < 0 ? type : type.substring(0, parameters).strip();
    return bare.equals("application/grpc") || bare.equals("application/grpc+proto");
  }

  GrpcFraming(HttpExchange exchange, int requestBytesMax) {
    this.requestBytesMax = requestBytesMax;
    this.exchange = exchange;
  }

  @Override
  public @Nullable String metadata(AsciiString name) {
    return exchange.header(name);
  }

  @Override
  public @Nullable Message read(ByteBuf body, boolean isEnd, Message prototype) {
    int start = body.readerIndex();
    long length = body.readableBytes() < PREFIX_BYTES ? 0 : body.getUnsignedInt(start + 1);
    if (length > requestBytesMax) {
      throw Framing.tooLarge(length, requestBytesMax);
    }
    if (body.readableBytes() < PREFIX_BYTES + length) {
      if (isEnd && body.isReadable()) {
        throw Code.INTERNAL.with("grpc: the request ends in the middle of a message");
      }
      return null;
    }
    if (body.getByte(start) != 0) {
      throw compressed(body.getUnsignedByte(start));
    }
    byte[] bytes = ByteBufUtil.getBytes(body, start + PREFIX_BYTES, (int) length);
    body.skipBytes(PREFIX_BYTES + bytes.length);
    long objects =
        length < COUNTED_BYTES_MIN ? 0 : MessageMemory.of(bytes, prototype.getDescriptorForType());
    requestMemory = Framing.memoryOf(length, objects);
    Framing.requireMemoryToParse(requestMemory, exchange);
    try {
      return Nesting.parse(prototype.getParserForType(), bytes, 0);
    } catch (InvalidProtocolBufferException e) {
      throw Code.INTERNAL.with("grpc: error unmarshalling request: " + e.getMessage());
    }
  }

  private StatusException compressed(int flag) {
    String encoding = exchange.header(ENCODING);
    if (flag > 1 || encoding == null || HttpHeaderValues.IDENTITY.contentEquals(encoding)) {
      return Code.INTERNAL.with(
          "grpc: a message's compressed flag is %s, %s"
              .formatted(
                  flag, flag > 1 ? "and not 0 or 1" : "but grpc-encoding names no compression"));
    }
    return Code.UNIMPLEMENTED.with(
        "grpc: compressed messages are not supported; use identity, not "
            + Printable.quoted(encoding));
  }

  @Override
  public boolean isInRequest(ByteBuf body) {
    return body.isReadable();
  }

  @Override
  public long requestMemory() {
    return requestMemory;
  }

  @Override
  public boolean writePiece(Reply reply) {
    if (reply.bytes() > Integer.MAX_VALUE) {
      throw Code.RESOURCE_EXHAUSTED.with("the answer would exceed 2 GiB; read it in pages");
    }
    if (!hasBegun) {
      hasBegun = true;
      exchange.begin(200, HEADERS);
    }
    int room = exchange.room(HttpExchange.PIECE_BYTES);
    if (rest == null && reply.bytes() <= room) {
      exchange.write(GrpcPieces.whole(reply));
      return true;
    }
    GrpcPieces pieces = rest != null ? rest : new GrpcPieces(reply);
    exchange.write(pieces.next(room));
    rest = pieces.hasNext() ? pieces : null;
    return rest == null;
  }

  @Override
  public void end(@Nullable StatusException failure) {
    AsciiString[] status =
        failure == null
            ? SUCCESS
            : new AsciiString[] {
              STATUS,
              AsciiString.of(Integer.toString(failure.code().number())),
              MESSAGE,
              percentEncoded(failure.getMessage())
            };
    if (hasBegun) {
      exchange.end(status);
    } else {
      List<AsciiString> all = new ArrayList<>(List.of(HEADERS));
      all.addAll(ACCEPTED_ENCODINGS);
      all.addAll(List.of(status));
      exchange.respondEmpty(200, all.toArray(AsciiString[]::new));
    }
  }

  private static AsciiString percentEncoded(String text) {
    StringBuilder encoded = new StringBuilder();
    for (byte each : text.getBytes(UTF_8)) {
      if (encoded.length() >= MESSAGE_LENGTH_MAX && (each & 0xC0) != 0x80) {
        break;
      } else if (each >= ' ' && each <= '~' && each != '%') {
        encoded.append((char) each);
      } else {
        encoded.append(String.format(Locale.ROOT, "%%%02X", each));
      }
    }
    return AsciiString.of(encoded).trim();
  }
}
