package io.quorate.trunk;

import java.io.IOException;
import java.net.ProtocolFamily;
import java.nio.channels.ClosedSelectorException;
import java.nio.channels.DatagramChannel;
import java.nio.channels.Pipe;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.channels.spi.AbstractSelector;
import java.nio.channels.spi.SelectorProvider;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Provides the event loop's selector and remembers it. The JDK frees a socket only when its
 * selector lets go of it, which a blocked loop never does.
 */
final class LoopSelector extends SelectorProvider {

  private volatile @Nullable Selector opened;

  /** Frees the port and ends all connections, from outside the loop. */
  void closeWithSockets() {
    try (Selector selector = Objects.requireNonNull(opened)) {
      for (SelectionKey key : selector.keys()) {
        key.channel().close();
      }
    } catch (IOException | ClosedSelectorException _) {
      // The loop has closed them meanwhile, or nothing can.
    }
  }

  @Override
  public AbstractSelector openSelector() throws IOException {
    AbstractSelector selector = provider().openSelector();
    opened = selector;
    return selector;
  }

  @Override
  public DatagramChannel openDatagramChannel() throws IOException {
    return provider().openDatagramChannel();
  }

  @Override
  public DatagramChannel openDatagramChannel(ProtocolFamily family) throws IOException {
    return provider().openDatagramChannel(family);
  }

  @Override
  public Pipe openPipe() throws IOException {
    return provider().openPipe();
  }

  @Override
  public ServerSocketChannel openServerSocketChannel() throws IOException {
    return provider().openServerSocketChannel();
  }

  @Override
  public SocketChannel openSocketChannel() throws IOException {
    return provider().openSocketChannel();
  }
}
