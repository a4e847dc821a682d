package io.quorate.ovs.host;

import io.quorate.fabric.client.ClientStream;
import io.quorate.ovs.switchprocess.UnusedMark;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.StandardProtocolFamily;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.util.ArrayDeque;
import java.util.Objects;
import java.util.concurrent.Executor;
import jdk.net.ExtendedSocketOptions;

/** A client's TCP connection in the kernel, served by the selector of its {@link SocketHost}. */
final class SocketStream implements ClientStream {
  /**
   * A client that waits for an answer sends nothing, so only a probe gets it the reset of an edge
   * that has restarted. With the most probes that Linux allows, it outlasts a cut of two minutes.
   */
  private static final int PROBE_SECONDS = 1;

  private static final int PROBES = 127;

  /** Java copies a whole heap buffer for each write, however little the socket takes. */
  private static final int WRITE_BYTES_MAX = 1 << 16;

  private final SocketChannel socket;
  private final SelectionKey key;
  private final Handler handler;
  private final Executor later;
  private final ArrayDeque<ByteBuffer> unsent = new ArrayDeque<>();
  private boolean isClosed;

  /** Begins to connect. {@code later} runs an action once the present one has returned. */
  SocketStream(
      Selector selector,
      InetSocketAddress from,
      InetSocketAddress to,
      Handler handler,
      Executor later)
      throws IOException {
    this.handler = handler;
    this.later = later;
    this.socket = SocketChannel.open(StandardProtocolFamily.INET);
    socket.configureBlocking(false);
    socket.setOption(StandardSocketOptions.IP_TOS, UnusedMark.TOS_OF_RUNS);
    socket.setOption(StandardSocketOptions.TCP_NODELAY, true);
    socket.setOption(StandardSocketOptions.SO_KEEPALIVE, true);
    socket.setOption(ExtendedSocketOptions.TCP_KEEPIDLE, PROBE_SECONDS);
    socket.setOption(ExtendedSocketOptions.TCP_KEEPINTERVAL, PROBE_SECONDS);
    socket.setOption(ExtendedSocketOptions.TCP_KEEPCOUNT, PROBES);
    this.key = socket.register(selector, SelectionKey.OP_CONNECT, this);
    try {
      if (socket.bind(from).connect(to)) {
        later.execute(this::connected);
      }
    } catch (IOException e) {
      later.execute(() -> end(e));
    }
  }

  private void connected() {
    if (!isClosed) {
      key.interestOps(SelectionKey.OP_READ);
      handler.connected();
    }
  }

  /** The selector has found the socket ready. */
  void serve(ByteBuffer buffer) {
    try {
      if (socket.isConnectionPending()) {
        if (socket.finishConnect()) {
          connected();
        }
      } else if (!isClosed) {
        flush();
        int read = socket.read(buffer.clear());
        if (read > 0) {
          byte[] bytes = new byte[read];
          buffer.get(0, bytes);
          handler.received(bytes);
        } else if (read < 0) {
          end("Connection closed by the server");
        }
      }
    } catch (IOException e) {
      end(e);
    }
  }

  @Override
  public void write(byte[] bytes) {
    for (int at = 0; at < bytes.length; at += WRITE_BYTES_MAX) {
      unsent.add(ByteBuffer.wrap(bytes, at, Math.min(WRITE_BYTES_MAX, bytes.length - at)));
    }
    try {
      flush();
    } catch (IOException e) {
      later.execute(() -> end(e));
    }
  }

  private void flush() throws IOException {
    while (!unsent.isEmpty() && socket.write(unsent.getFirst()) > 0) {
      if (!unsent.getFirst().hasRemaining()) {
        unsent.removeFirst();
      }
    }
    key.interestOps(SelectionKey.OP_READ | (unsent.isEmpty() ? 0 : SelectionKey.OP_WRITE));
  }

  private void end(IOException cause) {
    end(Objects.requireNonNullElse(cause.getMessage(), "Connection broken"));
  }

  private void end(String reason) {
    if (!isClosed) {
      close();
      handler.ended(reason);
    }
  }

  @Override
  public void close() {
    isClosed = true;
    try {
      socket.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
