package io.quorate.bench.etcd;

import com.google.protobuf.Message;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http2.DefaultHttp2Headers;
import io.netty.handler.codec.http2.DefaultHttp2HeadersEncoder;
import io.netty.handler.codec.http2.Http2CodecUtil;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2FrameTypes;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.Http2HeadersEncoder;
import io.netty.util.AsciiString;
import io.netty.util.collection.IntObjectHashMap;
import io.netty.util.collection.IntObjectMap;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;

/**
 * As little of a gRPC client as a benchmark needs, so that the cores it shares with the servers go
 * to them. It does not decode headers: a call that ends without a message has failed. What one call
 * sends must fit a stream's first window of 64 KiB.
 */
final class GrpcConnection {

  private static final int FRAME_HEADER_BYTES = 9;
  private static final int PREFIX_BYTES = 5;
  private static final int FRAME_BYTES_MAX = 16_384;
  private static final int FIRST_WINDOW_BYTES = 65_535;
  private static final int OWN_WINDOW_BYTES = 1 << 30;
  private static final int END_STREAM = 1;
  private static final int ACK = 1;
  private static final int END_HEADERS = 4;

  private record Data(int stream, ByteBuf bytes, boolean isLast) {}

  private static final class Stream {
    final Consumer<ByteBuffer> receiver;
    ByteBuf partial = Unpooled.EMPTY_BUFFER;
    boolean isAnswered;

    Stream(Consumer<ByteBuffer> receiver) {
      this.receiver = receiver;
    }
  }

  private final SocketChannel socket;
  private final Http2HeadersEncoder hpack = new DefaultHttp2HeadersEncoder();
  private final ByteBuf in;
  private final ByteBuf out;
  private final IntObjectMap<Stream> streams = new IntObjectHashMap<>();
  private final Deque<Data> unsent = new ArrayDeque<>();
  private int nextStream = 1;
  private long window = FIRST_WINDOW_BYTES;
  private int received;

  GrpcConnection(InetSocketAddress server) throws IOException {
    socket = SocketChannel.open(server).setOption(StandardSocketOptions.TCP_NODELAY, true);
    socket.configureBlocking(false);
    in = Unpooled.directBuffer(256 << 10);
    out = Unpooled.directBuffer(64 << 10);
    out.writeBytes(Http2CodecUtil.connectionPrefaceBuf());
    frame(6, Http2FrameTypes.SETTINGS, 0, 0)
        .writeShort(Http2CodecUtil.SETTINGS_INITIAL_WINDOW_SIZE)
        .writeInt(OWN_WINDOW_BYTES);
    frame(4, Http2FrameTypes.WINDOW_UPDATE, 0, 0).writeInt(OWN_WINDOW_BYTES);
  }

  /** The headers that call a method of etcd's API, such as {@code KV/Put}. */
  static Http2Headers method(String name) {
    return new DefaultHttp2Headers()
        .method(AsciiString.of("POST"))
        .scheme(AsciiString.of("http"))
        .authority(AsciiString.of("localhost"))
        .path(AsciiString.of("/etcdserverpb." + name))
        .add(AsciiString.of("content-type"), AsciiString.of("application/grpc"))
        .add(AsciiString.of("te"), AsciiString.of("trailers"));
  }

  SocketChannel socket() {
    return socket;
  }

  /**
   * Starts a call, which goes out with the next {@link #flush}.
   *
   * @param isLast whether these are all its requests
   * @param receiver is given each response, in a buffer that is valid only meanwhile
   */
  void call(
      Http2Headers method,
      List<? extends Message> requests,
      boolean isLast,
      Consumer<ByteBuffer> receiver) {
    int stream = nextStream;
    nextStream += 2;
    streams.put(stream, new Stream(receiver));
    int start = out.writerIndex();
    try {
      hpack.encodeHeaders(stream, method, frame(0, Http2FrameTypes.HEADERS, END_HEADERS, stream));
    } catch (Http2Exception e) {
      throw new IllegalArgumentException(e);
    }
    out.setMedium(start, out.writerIndex() - start - FRAME_HEADER_BYTES);
    ByteBuf bytes = Unpooled.buffer(PREFIX_BYTES + requests.getFirst().getSerializedSize());
    requests.forEach(each ->
        bytes.writeByte(0).writeInt(each.getSerializedSize()).writeBytes(each.toByteArray()));
    unsent.add(new Data(stream, bytes, isLast));
    sendData();
  }

  private ByteBuf frame(int length, int type, int flags, int stream) {
    return out.writeMedium(length).writeByte(type).writeByte(flags).writeInt(stream);
  }

  private void sendData() {
    while (!unsent.isEmpty() && window > 0) {
      Data data = unsent.element();
      int length = (int) Math.min(Math.min(window, FRAME_BYTES_MAX), data.bytes().readableBytes());
      boolean isWhole = length == data.bytes().readableBytes();
      frame(length, Http2FrameTypes.DATA, isWhole && data.isLast() ? END_STREAM : 0, data.stream())
          .writeBytes(data.bytes(), length);
      window -= length;
      if (isWhole) {
        unsent.remove();
      }
    }
  }

  /** Returns false if the socket has not taken all. */
  boolean flush() throws IOException {
    if (out.isReadable()) {
      out.readBytes(socket, out.readableBytes());
      out.discardReadBytes();
    }
    return !out.isReadable();
  }

  void close() throws IOException {
    in.release();
    out.release();
    socket.close();
  }

  void read() throws IOException {
    if (in.writeBytes(socket, in.writableBytes()) < 0) {
      throw new IOException("the server has closed the connection");
    }
    while (in.readableBytes() >= FRAME_HEADER_BYTES
        && in.readableBytes() >= FRAME_HEADER_BYTES + in.getUnsignedMedium(in.readerIndex())) {
      int length = in.readUnsignedMedium();
      onFrame(in.readByte(), in.readByte(), in.readInt(), in.readSlice(length));
    }
    in.discardReadBytes();
  }

  private void onFrame(byte type, int flags, int stream, ByteBuf payload) throws IOException {
    switch (type) {
      case Http2FrameTypes.DATA -> onData(streams.get(stream), payload);
      case Http2FrameTypes.HEADERS -> {
        if ((flags & END_STREAM) != 0 && !streams.remove(stream).isAnswered) {
          throw new IOException("a call has failed");
        }
      }
      case Http2FrameTypes.SETTINGS, Http2FrameTypes.PING -> {
        if ((flags & ACK) == 0) {
          int length = type == Http2FrameTypes.PING ? payload.readableBytes() : 0;
          frame(length, type, ACK, 0).writeBytes(payload, length);
        }
      }
      case Http2FrameTypes.WINDOW_UPDATE -> {
        window += stream == 0 ? payload.readInt() : 0;
        sendData();
      }
      case Http2FrameTypes.GO_AWAY -> throw new IOException("the server is ending the connection");
      default -> {}
    }
  }

  private void onData(Stream stream, ByteBuf payload) {
    received += payload.readableBytes();
    if (received > OWN_WINDOW_BYTES / 2) {
      frame(4, Http2FrameTypes.WINDOW_UPDATE, 0, 0).writeInt(received);
      received = 0;
    }
    ByteBuf bytes = stream.partial.isReadable() ? stream.partial.writeBytes(payload) : payload;
    while (bytes.readableBytes() >= PREFIX_BYTES
        && bytes.readableBytes() >= PREFIX_BYTES + bytes.getInt(bytes.readerIndex() + 1)) {
      stream.isAnswered = true;
      stream.receiver.accept(bytes.readSlice(bytes.skipBytes(1).readInt()).nioBuffer());
    }
    if (bytes.isReadable()) {
      stream.partial =
          stream.partial.isReadable()
              ? bytes.discardReadBytes()
              : Unpooled.buffer().writeBytes(bytes);
    }
  }
}
