package io.quorate.store.clients;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.util.JsonFormat;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.quorate.trunk.config.Address;
import java.io.IOException;
import java.net.Socket;
import java.util.List;

/** A connection that sends what it is told, reads only when it is told, and may be dropped. */
final class RudeClient implements AutoCloseable {

  /** A method, by its paths for JSON and for gRPC. */
  enum Method {
    PUT("kv/put", "KV/Put"),
    RANGE("kv/range", "KV/Range"),
    TXN("kv/txn", "KV/Txn"),
    WATCH("watch", "Watch/Watch");

    private final String json;
    private final String grpc;

    Method(String json, String grpc) {
      this.json = "/v3/" + json;
      this.grpc = "/etcdserverpb." + grpc;
    }
  }

  private static final int FRAME_BYTES_MAX = 16 << 10;
  private static final int DATA = 0;
  private static final int HEADERS = 1;
  private static final int SETTINGS = 4;
  private static final int WINDOW_UPDATE = 8;
  private static final int END_HEADERS = 4;
  private static final int INITIAL_WINDOW_SIZE = 4;
  private static final int WINDOW_BYTES = 1 << 30;

  private final Socket socket = new Socket();
  private int stream = -1;

  RudeClient(Address server) throws IOException {
    socket.setReceiveBufferSize(4096);
    socket.setSoLinger(true, 0);
    socket.connect(server.resolve());
  }

  /** A request as HTTP/1.1. */
  static byte[] json(Method method, Message request) throws InvalidProtocolBufferException {
    String body = JsonFormat.printer().omittingInsignificantWhitespace().print(request);
    return "POST %s HTTP/1.1\r\nContent-Length: %d\r\n\r\n%s"
        .formatted(method.json, body.length(), body)
        .getBytes(ISO_8859_1);
  }

  /** Sends all but so many of the bytes. */
  RudeClient send(byte[] bytes, int withheld) {
    try {
      socket.getOutputStream().write(bytes, 0, bytes.length - withheld);
    } catch (IOException _) {
      // The member may drop such a client.
    }
    return this;
  }

  /** Opens a further stream of HTTP/2, and sends all but so many bytes of its requests. */
  RudeClient call(Method method, List<? extends Message> requests, int withheld) {
    ByteBuf out = Unpooled.buffer();
    if (stream < 0) {
      out.writeCharSequence("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n", ISO_8859_1);
      frame(
          out,
          SETTINGS,
          0,
          0,
          Unpooled.buffer().writeShort(INITIAL_WINDOW_SIZE).writeInt(WINDOW_BYTES));
      frame(out, SETTINGS, 1, 0, Unpooled.EMPTY_BUFFER);
      frame(out, WINDOW_UPDATE, 0, 0, Unpooled.copyInt(WINDOW_BYTES));
    }
    stream += 2;
    ByteBuf head = Unpooled.buffer();
    header(head, ":method", "POST");
    header(head, ":scheme", "http");
    header(head, ":path", method.grpc);
    header(head, "content-type", "application/grpc");
    frame(out, HEADERS, END_HEADERS, stream, head);
    ByteBuf body = Unpooled.buffer();
    requests.forEach(each ->
        body.writeByte(0).writeInt(each.getSerializedSize()).writeBytes(each.toByteArray()));
    body.writerIndex(body.writerIndex() - withheld);
    while (body.isReadable()) {
      frame(out, DATA, 0, stream, body.readSlice(Math.min(FRAME_BYTES_MAX, body.readableBytes())));
    }
    return send(ByteBufUtil.getBytes(out), 0);
  }

  /** A literal that is neither indexed nor compressed. */
  private static void header(ByteBuf out, String name, String value) {
    out.writeByte(0).writeByte(name.length()).writeCharSequence(name, ISO_8859_1);
    out.writeByte(value.length()).writeCharSequence(value, ISO_8859_1);
  }

  private static void frame(ByteBuf out, int type, int flags, int stream, ByteBuf payload) {
    out.writeMedium(payload.readableBytes()).writeByte(type).writeByte(flags).writeInt(stream);
    out.writeBytes(payload);
  }

  /** Reads what has arrived, without waiting. */
  void sip() {
    try {
      socket.getInputStream().skipNBytes(socket.getInputStream().available());
    } catch (IOException _) {
      // It has been dropped.
    }
  }

  /** Waits for the beginning of an answer. */
  String statusLine() throws IOException {
    return new String(socket.getInputStream().readNBytes("HTTP/1.1 200".length()), ISO_8859_1);
  }

  /** Resets the connection. */
  @Override
  public void close() throws IOException {
    socket.close();
  }
}
