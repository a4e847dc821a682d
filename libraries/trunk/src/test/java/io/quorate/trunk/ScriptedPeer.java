package io.quorate.trunk;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.quorate.fixture.Patience;
import io.quorate.trunk.wire.FrameHeader;
import io.quorate.trunk.wire.FrameReader;
import io.quorate.trunk.wire.FrameType;
import io.quorate.trunk.wire.FrameWriter;
import io.quorate.trunk.wire.Hello;
import io.quorate.trunk.wire.MessageHeader;
import io.quorate.trunk.wire.TrunkFrame;
import io.quorate.trunk.wire.VersionRange;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/** A peer on a plain socket that sends only what a test tells it to. It talks to trunk 1. */
final class ScriptedPeer implements AutoCloseable {

  static final VersionRange ONE = new VersionRange(1, 1);

  private final Socket socket;
  private final int id;
  private final FrameReader reader = new FrameReader();

  ScriptedPeer(Socket socket, int id) throws IOException {
    this.socket = socket;
    this.id = id;
    socket.setSoTimeout(Patience.LIMIT_MS);
  }

  ScriptedPeer(Trunk trunk, int id) throws IOException {
    this(new Socket(InetAddress.getLoopbackAddress(), trunk.address().port()), id);
  }

  static Hello hello(VersionRange frames, long serial) {
    return new Hello(frames, "trunk", ONE, 77, serial, 1, 1024, 60_000, "");
  }

  /** Sends a greeting and returns the type of the answer. */
  FrameType greet(long serial) throws IOException {
    write(frame(FrameType.HELLO, 0, hello(ONE, serial).encode()));
    return read().header().type();
  }

  byte[] message(long sequence) {
    ByteBuffer body = ByteBuffer.allocate(MessageHeader.size(0) + 1);
    MessageHeader.write(body, 1, 0, TestTrunks.INBOX, 0, 0, 0);
    return frame(FrameType.DATA, sequence, body.array());
  }

  byte[] frame(FrameType type, long sequence, byte[] body) {
    return frame(new FrameHeader(type, id, 1, 100, 0, sequence, 0), body);
  }

  static byte[] frame(FrameHeader header, byte[] body) {
    ByteBuf frame = new FrameWriter().encode(header, body);
    byte[] bytes = ByteBufUtil.getBytes(frame);
    frame.release();
    return bytes;
  }

  void write(byte[] bytes) throws IOException {
    socket.getOutputStream().write(bytes);
  }

  /** The next frame that is not a heartbeat. */
  TrunkFrame read() throws IOException {
    DataInputStream in = new DataInputStream(socket.getInputStream());
    while (true) {
      TrunkFrame frame = reader.read(ByteBuffer.wrap(new byte[] {in.readByte()}));
      if (frame != null && frame.header().type() != FrameType.HEARTBEAT) {
        return frame;
      }
    }
  }

  String readText() throws IOException {
    return StandardCharsets.UTF_8.decode(read().body()).toString();
  }

  @Override
  public void close() throws IOException {
    socket.close();
  }
}
