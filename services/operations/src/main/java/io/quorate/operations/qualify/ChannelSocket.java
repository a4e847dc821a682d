package io.quorate.operations.qualify;

import io.quorate.base.disk.UncheckedIo;
import io.quorate.hosts.stream.ClientSocket;
import io.quorate.hosts.stream.StreamEdge;
import java.io.IOException;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;

/**
 * A client's connection to {@link ServiceSockets}. The selector watches only for what the edge has
 * tried to do, so input that the edge does not want yet causes no busy loop.
 */
final class ChannelSocket implements ClientSocket {

  private final SocketChannel channel;
  private final SelectionKey key;
  private Runnable wake = () -> {};
  private boolean isBroken;

  ChannelSocket(SocketChannel channel, Selector selector) throws IOException {
    this.channel = channel.setOption(StandardSocketOptions.TCP_NODELAY, true);
    this.key = channel.configureBlocking(false).register(selector, 0, this);
  }

  void lendTo(StreamEdge edge) {
    wake = edge.accept(this);
  }

  void becameReady() {
    key.interestOpsAnd(~key.readyOps());
    wake.run();
  }

  @Override
  public int address() {
    return RealLab.CLIENT;
  }

  @Override
  public int port() {
    return channel.socket().getPort();
  }

  @Override
  public int read(byte[] to) {
    try {
      int count = channel.read(ByteBuffer.wrap(to));
      key.interestOpsOr(count < 0 ? 0 : SelectionKey.OP_READ);
      return count < 0 ? END : count;
    } catch (IOException reset) {
      isBroken = true;
      return BROKEN;
    }
  }

  @Override
  public int write(byte[] bytes, int from) {
    try {
      int count = channel.write(ByteBuffer.wrap(bytes, from, bytes.length - from));
      key.interestOpsOr(from + count < bytes.length ? SelectionKey.OP_WRITE : 0);
      return count;
    } catch (IOException reset) {
      isBroken = true;
      return BROKEN;
    }
  }

  @Override
  public boolean isBroken() {
    return isBroken;
  }

  @Override
  public void shutdownOutput() {
    try {
      channel.shutdownOutput();
    } catch (IOException reset) {
      isBroken = true;
    }
  }

  @Override
  public void close() {
    UncheckedIo.run(channel::close);
  }

  @Override
  public void reset() {
    UncheckedIo.run(() -> channel.setOption(StandardSocketOptions.SO_LINGER, 0).close());
  }
}
