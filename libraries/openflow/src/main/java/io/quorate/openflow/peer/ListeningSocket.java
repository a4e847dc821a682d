package io.quorate.openflow.peer;

import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandler;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.quorate.base.disk.UncheckedIo;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.UnixDomainSocketAddress;
import java.nio.file.Files;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/** A socket that accepts a limited number of connections, and closes them when it is closed. */
public final class ListeningSocket implements AutoCloseable {
  private static final int CONNECTIONS_MAX = 1024;

  private final @Nullable Supplier<SSLContext> tls;
  private final Function<Channel, ChannelHandler[]> handlers;
  private final ChannelGroup accepted = new DefaultChannelGroup(Sockets.loop().next(), true);
  private volatile @Nullable Channel listening;
  private volatile Consumer<String> refusals = _ -> {};

  public ListeningSocket(
      @Nullable Supplier<SSLContext> tls, Function<Channel, ChannelHandler[]> handlers) {
    this.tls = tls;
    this.handlers = handlers;
  }

  /** True if other machines cannot reach the address. */
  public static boolean isLocal(SocketAddress address) {
    return address instanceof UnixDomainSocketAddress
        || (address instanceof InetSocketAddress internet
            && internet.getAddress() != null
            && internet.getAddress().isLoopbackAddress());
  }

  /** Begins to listen, or throws what {@code failure} makes of a message and a cause. */
  public void bind(SocketAddress address, BiFunction<String, Throwable, RuntimeException> failure) {
    ChannelFuture bound = Sockets.listen(address, this::accept).awaitUninterruptibly();
    if (!bound.isSuccess()) {
      throw failure.apply(
          "cannot listen on " + Sockets.text(address) + ": " + bound.cause().getMessage(),
          bound.cause());
    }
    listening = bound.channel();
  }

  private void accept(Channel channel) {
    if (accepted.size() >= CONNECTIONS_MAX) {
      refused(channel, new IOException("there are " + CONNECTIONS_MAX + " connections already"));
      var _ = channel.close();
    } else {
      var _ = channel.remoteAddress(); // Netty remembers it, for when the channel is closed.
      accepted.add(channel);
      Sockets.secure(channel, tls, false);
      channel.pipeline().addLast(handlers.apply(channel));
    }
  }

  public SocketAddress address() {
    return Objects.requireNonNull(listening).localAddress();
  }

  public void onRefusal(Consumer<String> lines) {
    refusals = lines;
  }

  /** Reports a failed handshake. The line leaves out the port, so that repetitions are equal. */
  public void refused(Channel channel, Throwable why) {
    refusals.accept(
        "the handshake with %s failed: %s"
            .formatted(Sockets.host(channel.remoteAddress()), why.getMessage()));
  }

  @Override
  public void close() {
    Channel channel = listening;
    if (channel != null && channel.isOpen()) {
      SocketAddress address = channel.localAddress();
      var _ = channel.close().awaitUninterruptibly();
      if (address instanceof UnixDomainSocketAddress unix) {
        UncheckedIo.run(() -> Files.deleteIfExists(unix.getPath()));
      }
    }
    var _ = accepted.close();
  }
}
