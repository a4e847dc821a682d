package io.quorate.openflow;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.quorate.openflow.peer.ListeningSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The controller's side: switches connect to it, as {@code ovs-vsctl set-controller} tells them. A
 * switch that reconnects is the same {@link OpenFlowSwitch}, known by its datapath id, unless the
 * settings are {@link SwitchSettings#withoutReconnection}.
 */
public final class OpenFlowListener implements AutoCloseable {
  private static final int EARLY_EVENTS_MAX = 1024;

  private final SwitchSettings settings;
  private final Consumer<OpenFlowSwitch> arrivals;
  private final Events announcements = new Events("openflow controller");
  private final ListeningSocket socket;

  /** A switch that is known, and what its connections are handed to. */
  private record Known(
      OpenFlowSwitch known, Connector connector, Events events, AtomicBoolean announced) {}

  private final Map<Long, Known> switches = new TreeMap<>();
  private boolean closed;

  private OpenFlowListener(SwitchSettings settings, Consumer<OpenFlowSwitch> arrivals) {
    this.settings = settings;
    this.arrivals = arrivals;
    this.socket = new ListeningSocket(settings.tls(), this::accept);
  }

  /**
   * Begins to listen on a loopback address or a unix domain socket; with TLS, on any address.
   *
   * @param arrivals is given each switch when it connects for the first time, on a thread on which
   *     it may send requests to the switch
   * @throws OpenFlowException if the address is of another kind, or in use
   */
  public static OpenFlowListener listen(
      SocketAddress address, SwitchSettings settings, Consumer<OpenFlowSwitch> arrivals) {
    if (settings.tls() == null && !ListeningSocket.isLocal(address)) {
      throw new OpenFlowException(
          address
              + " is reachable from other machines; listen on a loopback address, or allow it"
              + " with listenAnywhere");
    }
    return listenAnywhere(address, settings, arrivals);
  }

  /**
   * As {@link #listen}, also on addresses that others can reach: without TLS nothing there is
   * authenticated.
   */
  public static OpenFlowListener listenAnywhere(
      SocketAddress address, SwitchSettings settings, Consumer<OpenFlowSwitch> arrivals) {
    OpenFlowListener listener = new OpenFlowListener(settings, arrivals);
    listener.socket.bind(address, OpenFlowException::new);
    return listener;
  }

  /** A loopback address; port 0 stands for any free one. */
  public static SocketAddress loopback(int port) {
    return new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
  }

  public SocketAddress address() {
    return socket.address();
  }

  /** Tells in one line of each connection that ends during its handshake; must not block. */
  public void onRefusal(Consumer<String> lines) {
    socket.onRefusal(lines);
  }

  private ChannelHandler[] accept(Channel channel) {
    AtomicReference<@Nullable Known> owner = new AtomicReference<>();
    List<OpenFlowMessage> early = new ArrayList<>();
    OpenFlowConnection connection =
        new OpenFlowConnection(
            settings.versions(),
            message -> {
              Known known = owner.get();
              if (known != null) {
                known.events().hear(message);
              } else if (early.size() < EARLY_EVENTS_MAX) {
                early.add(message);
              }
            });
    var _ =
        connection
            .greeted()
            .whenComplete((_, failure) -> {
              if (failure == null) {
                introduce(connection, owner, early);
              } else {
                socket.refused(channel, failure);
              }
            });
    return Connector.handlers(connection, settings);
  }

  private void introduce(
      OpenFlowConnection with,
      AtomicReference<@Nullable Known> owner,
      List<OpenFlowMessage> early) {
    var _ =
        Connector.introduction(with)
            .whenComplete((features, failure) -> {
              if (failure != null) {
                with.close("the handshake failed: " + failure.getMessage());
                return;
              }
              Known known = known(features.datapathId());
              if (known == null) {
                with.close("closed");
                return;
              }
              owner.set(known);
              known.connector().begin(with, features);
              if (known.announced().compareAndSet(false, true)) {
                announcements.run(() -> arrivals.accept(known.known()));
              }
              early.forEach(message -> known.events().hear(message));
            });
  }

  private synchronized @Nullable Known known(long datapathId) {
    if (closed) {
      return null;
    }
    Known before = switches.get(datapathId);
    if (before != null) {
      return before;
    }
    Events events = new Events(String.format(Locale.ROOT, "openflow %016x", datapathId));
    Connector connector = Connector.waiting(settings, events);
    OpenFlowSwitch arrived = new OpenFlowSwitch(settings, events, connector);
    Known made = new Known(arrived, connector, events, new AtomicBoolean());
    if (settings.reconnects()) {
      switches.put(datapathId, made);
    }
    return made;
  }

  @Override
  public void close() {
    List<Known> known;
    synchronized (this) {
      closed = true;
      known = List.copyOf(switches.values());
    }
    socket.close();
    known.forEach(one -> one.known().close());
    announcements.close();
  }
}
