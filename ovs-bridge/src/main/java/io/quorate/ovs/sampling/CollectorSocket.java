package io.quorate.ovs.sampling;

import io.quorate.base.file.BadFile;
import io.quorate.fabric.export.DatagramDecoder;
import io.quorate.fabric.export.Endpoint;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardProtocolFamily;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import org.jspecify.annotations.Nullable;

/** A UDP socket that feeds a decoder. Not thread-safe. */
public final class CollectorSocket implements AutoCloseable {
  private static final int BUFFER_BYTES = 8 << 20;

  /** Datagrams in one call, so that a flood cannot keep the caller from its other work. */
  private static final int BATCH_MAX = 1_024;

  private final DatagramChannel channel;
  private final Selector selector;
  private final ByteBuffer buffer = ByteBuffer.allocateDirect(1 << 16);
  private final byte[] datagram = new byte[buffer.capacity()];
  private final Endpoint local;
  private @Nullable InetSocketAddress lastAddress;
  private Endpoint lastSender;

  private CollectorSocket(Endpoint at) throws IOException {
    channel = open(at);
    try {
      channel.setOption(StandardSocketOptions.SO_RCVBUF, BUFFER_BYTES);
      channel.bind(address(at)).configureBlocking(false);
      selector = Selector.open();
      channel.register(selector, SelectionKey.OP_READ);
    } catch (IOException e) {
      channel.close();
      throw e;
    }
    local = new Endpoint(at.address(), channel.socket().getLocalPort());
    lastSender = local;
  }

  /** Binds, or throws {@link BadFile}. Port 0 takes a free one. */
  public static CollectorSocket bind(Endpoint at) {
    try {
      return new CollectorSocket(at);
    } catch (IOException | UnsupportedOperationException e) {
      throw BadFile.whole(
          at.toString(),
          "cannot listen on this address: " + e.getMessage(),
          "give an address of this machine and a free port");
    }
  }

  static DatagramChannel open(Endpoint endpoint) throws IOException {
    return DatagramChannel.open(
        endpoint.address().contains(":")
            ? StandardProtocolFamily.INET6
            : StandardProtocolFamily.INET);
  }

  static InetSocketAddress address(Endpoint endpoint) {
    return new InetSocketAddress(InetAddress.ofLiteral(endpoint.address()), endpoint.port());
  }

  public Endpoint local() {
    return local;
  }

  /** Waits for datagrams, at least a millisecond, and decodes them; returns how many. */
  public int poll(DatagramDecoder decoder, long timeoutMs) {
    try {
      selector.select(_ -> {}, Math.max(1, timeoutMs));
      int count = 0;
      while (count < BATCH_MAX
          && channel.receive(buffer.clear()) instanceof InetSocketAddress from) {
        if (!from.equals(lastAddress)) {
          lastAddress = from;
          lastSender = new Endpoint(from.getAddress().getHostAddress(), from.getPort());
        }
        buffer.get(0, datagram, 0, buffer.position());
        decoder.decode(lastSender, datagram, buffer.position());
        count++;
      }
      return count;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void close() {
    try (channel) {
      selector.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
