package io.quorate.store.rpc;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.util.AsciiString;
import io.quorate.net.http.HttpExchange;
import io.quorate.store.machine.Nesting;
import io.quorate.store.status.Code;
import io.quorate.store.status.StatusException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** gRPC over HTTP/2: each message follows a flag and its length, and the status is a trailer. */
final class GrpcFraming implements Framing {

  static final AsciiString CONTENT_TYPE = AsciiString.cached("application/grpc");

  private static final AsciiString STATUS = AsciiString.cached("grpc-status");
  private static final AsciiString MESSAGE = AsciiString.cached("grpc-message");
  private static final AsciiString[] HEADERS = {HttpHeaderNames.CONTENT_TYPE, CONTENT_TYPE};
  private static final AsciiString[] SUCCESS = {STATUS, AsciiString.cached("0")};
  private static final int PREFIX_BYTES = 5;

  private final HttpExchange exchange;
  private boolean hasBegun;

  /** What is left of the reply that is being written. */
  private @Nullable Iterator<? extends Message> rest;

  GrpcFraming(HttpExchange exchange) {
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
    if (length > REQUEST_BYTES_MAX) {
      throw Framing.tooLarge(length);
    }
    if (body.readableBytes() < PREFIX_BYTES + length) {
      if (isEnd && body.isReadable()) {
        throw Code.INTERNAL.with("grpc: the request ends in the middle of a message");
      }
      return null;
    }
    if (body.getByte(start) != 0) {
      throw Code.UNIMPLEMENTED.with("grpc: compressed messages are not supported");
    }
    byte[] bytes = ByteBufUtil.getBytes(body, start + PREFIX_BYTES, (int) length);
    body.skipBytes(PREFIX_BYTES + bytes.length);
    try {
      return Nesting.parse(prototype.getParserForType(), bytes, 0);
    } catch (InvalidProtocolBufferException e) {
      throw Code.INTERNAL.with("grpc: error unmarshalling request: " + e.getMessage());
    }
  }

  /** The fields of a message may come in any order, so the items simply follow the head. */
  @Override
  public boolean writePiece(Reply reply) {
    if (reply.bytes() > Integer.MAX_VALUE) {
      throw Code.RESOURCE_EXHAUSTED.with("the answer would exceed 2 GiB; read it in pages");
    }
    boolean isFirst = rest == null;
    Iterator<? extends Message> items = rest != null ? rest : reply.items().iterator();
    List<Message> piece = new ArrayList<>();
    int itemBytes = 0;
    while (itemBytes < PIECE_BYTES && items.hasNext()) {
      piece.add(items.next());
      itemBytes += CodedOutputStream.computeMessageSize(reply.field(), piece.getLast());
    }
    if (!hasBegun) {
      hasBegun = true;
      exchange.begin(200, HEADERS);
    }
    exchange.write(encode(reply, isFirst, piece, itemBytes));
    rest = items.hasNext() ? items : null;
    return rest == null;
  }

  private static ByteBuf encode(Reply reply, boolean isFirst, List<Message> items, int itemBytes) {
    int prefixBytes = isFirst ? PREFIX_BYTES : 0;
    int length = (isFirst ? reply.head().getSerializedSize() : 0) + itemBytes;
    byte[] bytes = new byte[prefixBytes + length];
    ByteBuf piece = Unpooled.wrappedBuffer(bytes);
    CodedOutputStream out = CodedOutputStream.newInstance(bytes, prefixBytes, length);
    try {
      if (isFirst) {
        piece.setInt(1, (int) reply.bytes());
        reply.head().writeTo(out);
      }
      for (Message item : items) {
        out.writeMessage(reply.field(), item);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return piece;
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
      all.addAll(List.of(status));
      exchange.respondEmpty(200, all.toArray(AsciiString[]::new));
    }
  }

  private static AsciiString percentEncoded(String text) {
    StringBuilder encoded = new StringBuilder();
    for (byte each : text.getBytes(UTF_8)) {
      if (each >= ' ' && each <= '~' && each != '%') {
        encoded.append((char) each);
      } else {
        encoded.append("%%%02X".formatted(each));
      }
    }
    return AsciiString.of(encoded);
  }
}
