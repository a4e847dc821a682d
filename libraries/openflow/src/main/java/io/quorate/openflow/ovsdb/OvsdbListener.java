package io.quorate.openflow.ovsdb;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.quorate.openflow.SwitchSettings;
import io.quorate.openflow.peer.ListeningSocket;
import java.net.SocketAddress;
import java.util.function.Consumer;

/**
 * The manager's side: databases connect to it, as {@code ovs-vsctl set-manager} tells them. Each
 * connection is an {@link Ovsdb} of its own, which ends with it.
 */
public final class OvsdbListener implements AutoCloseable {
  private final SwitchSettings settings;
  private final Consumer<Ovsdb> arrivals;
  private final ListeningSocket socket;

  private OvsdbListener(SocketAddress address, SwitchSettings settings, Consumer<Ovsdb> arrivals) {
    this.settings = settings;
    this.arrivals = arrivals;
    this.socket = new ListeningSocket(settings.tls(), this::accept);
    socket.bind(address, OvsdbException::new);
  }

  /**
   * Begins to listen on a loopback address or a unix domain socket; with TLS, on any address.
   *
   * @param arrivals is given each database once its view is complete, on the connection's thread:
   *     it must not wait for the database there
   * @throws OvsdbException if the address is of another kind, or in use
   */
  public static OvsdbListener listen(
      SocketAddress address, SwitchSettings settings, Consumer<Ovsdb> arrivals) {
    if (settings.tls() == null && !ListeningSocket.isLocal(address)) {
      throw new OvsdbException(
          address + " is reachable from other machines; listen on a loopback address, or use TLS");
    }
    return new OvsdbListener(address, settings, arrivals);
  }

  private ChannelHandler[] accept(Channel channel) {
    Follower follower = new Follower(null, settings);
    var _ =
        follower
            .first()
            .whenComplete((_, failure) -> {
              if (failure == null) {
                arrivals.accept(new Ovsdb(follower, settings.timeout()));
              } else {
                socket.refused(channel, failure);
              }
            });
    return follower.open().handlers(settings.silence());
  }

  public SocketAddress address() {
    return socket.address();
  }

  /** Tells in one line of each connection that ends during its handshake; must not block. */
  public void onRefusal(Consumer<String> lines) {
    socket.onRefusal(lines);
  }

  /** Stops listening, and closes all connections. */
  @Override
  public void close() {
    socket.close();
  }
}
