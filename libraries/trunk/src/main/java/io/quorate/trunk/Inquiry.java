package io.quorate.trunk;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.netty.buffer.ByteBuf;
import io.quorate.base.text.Printable;
import io.quorate.trunk.config.Address;
import io.quorate.trunk.tls.MutualTls;
import io.quorate.trunk.wire.FrameException;
import io.quorate.trunk.wire.FrameHeader;
import io.quorate.trunk.wire.FrameReader;
import io.quorate.trunk.wire.FrameType;
import io.quorate.trunk.wire.FrameWriter;
import io.quorate.trunk.wire.TrunkFrame;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import javax.net.ssl.SSLSocket;
import org.jspecify.annotations.Nullable;

/** One question to the trunk at an address, on a connection of its own. Blocks. */
record Inquiry(Address address, @Nullable MutualTls tls) {

  static final int ANSWER_BYTES_MAX = 64 << 10;

  private static final int CONNECT_MILLIS = 3_000;
  private static final int ANSWER_MILLIS = 10_000;

  byte[] ask(byte[] question) throws IOException {
    try (Socket plain = new Socket()) {
      plain.connect(new InetSocketAddress(address.host(), address.port()), CONNECT_MILLIS);
      plain.setSoTimeout(ANSWER_MILLIS);
      Socket socket = tls == null ? plain : tls.secure(plain);
      write(question, socket);
      TrunkFrame frame = read(socket.getInputStream());
      if (frame.header().type() != FrameType.ANSWER) {
        throw new IOException("refused: " + Printable.line(UTF_8.decode(frame.body()).toString()));
      }
      if (tls != null && socket instanceof SSLSocket secured) {
        String objection =
            tls.objection(secured.getSession(), frame.header().source(), address.host());
        if (objection != null) {
          throw new IOException(objection);
        }
      }
      byte[] answer = new byte[frame.body().remaining()];
      frame.body().get(answer);
      return answer;
    } catch (FrameException e) {
      throw new IOException(e.getMessage(), e);
    }
  }

  private static void write(byte[] question, Socket socket) throws IOException {
    FrameHeader header =
        new FrameHeader(FrameType.INQUIRY, -1, -1, 0, 0, FrameHeader.UNNUMBERED, 0);
    ByteBuf frame = new FrameWriter().encode(header, question);
    try {
      frame.readBytes(socket.getOutputStream(), frame.readableBytes());
    } finally {
      frame.release();
    }
  }

  private static TrunkFrame read(InputStream in) throws IOException {
    FrameReader reader = new FrameReader();
    reader.allowMessages(ANSWER_BYTES_MAX);
    byte[] piece = new byte[4096];
    for (int length = in.read(piece); length >= 0; length = in.read(piece)) {
      TrunkFrame frame = reader.read(ByteBuffer.wrap(piece, 0, length));
      if (frame != null) {
        return frame;
      }
    }
    throw new EOFException("it closed the connection; see its log");
  }
}
