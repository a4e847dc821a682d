package io.quorate.trunk.udp;

import io.netty.channel.EventLoop;
import io.quorate.trunk.config.Address;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The local sockets that stand for remote endpoints. Runs on the event loop. */
final class Proxies {

  /** Takes what a local program sent to a proxy. */
  interface Forwarder {
    void forward(InetSocketAddress sender, RemoteEndpoint destination, ByteBuffer payload);
  }

  private record Flow(RemoteEndpoint remote, InetSocketAddress program) {}

  private final EventLoop loop;
  private final int autoboundMax;
  private final Forwarder forwarder;
  private final Consumer<String> onDrop;
  private final Map<InetSocketAddress, UdpSocket> listening = new HashMap<>();
  private final Map<RemoteEndpoint, UdpSocket> configured = new HashMap<>();

  /** In access order, so the first is the least recently used. */
  private final SequencedMap<Flow, UdpSocket> autobound = new LinkedHashMap<>(16, 0.75f, true);

  Proxies(EventLoop loop, int autoboundMax, Forwarder forwarder, Consumer<String> onDrop) {
    this.loop = loop;
    this.autoboundMax = autoboundMax;
    this.forwarder = forwarder;
    this.onDrop = onDrop;
  }

  /** Listens at exactly these addresses; changes nothing if one cannot be bound. */
  void configure(Map<InetSocketAddress, RemoteEndpoint> proxies) {
    listening.putAll(bindNew(proxies.keySet()));
    configured.clear();
    listening.forEach((address, socket) -> {
      RemoteEndpoint remote = proxies.get(address);
      if (remote == null) {
        socket.close();
      } else {
        socket.setReceiver((sender, payload) -> forwarder.forward(sender, remote, payload));
        configured.put(remote, socket);
      }
    });
    listening.keySet().retainAll(proxies.keySet());
  }

  private Map<InetSocketAddress, UdpSocket> bindNew(Set<InetSocketAddress> addresses) {
    Map<InetSocketAddress, UdpSocket> opened = new HashMap<>();
    for (InetSocketAddress address : addresses) {
      try {
        if (!listening.containsKey(address)) {
          opened.put(address, new UdpSocket(loop, address, onDrop));
        }
      } catch (IOException e) {
        opened.values().forEach(UdpSocket::close);
        throw new UncheckedIOException(
            "cannot listen on UDP " + Address.of(address) + ": " + e.getMessage(), e);
      }
    }
    return opened;
  }

  /** The socket from which a local program hears a remote endpoint. */
  @Nullable UdpSocket find(RemoteEndpoint remote, InetSocketAddress program, boolean mayAutobind)
      throws IOException {
    UdpSocket socket = configured.get(remote);
    if (socket != null || !mayAutobind) {
      return socket;
    }
    Flow flow = new Flow(remote, program);
    socket = autobound.get(flow);
    return socket != null ? socket : autobind(flow);
  }

  private UdpSocket autobind(Flow flow) throws IOException {
    if (autobound.size() == autoboundMax) {
      autobound.pollFirstEntry().getValue().close();
    }
    InetAddress host = flow.program().getAddress();
    InetSocketAddress local =
        host.isLoopbackAddress() ? new InetSocketAddress(host, 0) : new InetSocketAddress(0);
    UdpSocket socket = new UdpSocket(loop, local, onDrop);
    // Connecting would filter the senders too, but a connected JDK channel skips empty datagrams.
    socket.setReceiver((sender, payload) -> {
      if (sender.equals(flow.program())) {
        autobound.putLast(flow, socket);
        forwarder.forward(sender, flow.remote(), payload);
      } else {
        onDrop.accept(Address.of(sender) + " answered instead of " + Address.of(flow.program()));
      }
    });
    autobound.put(flow, socket);
    return socket;
  }

  Stream<RelayEndpoint> stats() {
    return Stream.concat(
        configured.entrySet().stream()
            .map(entry -> describe(entry.getKey(), entry.getValue(), false)),
        autobound.entrySet().stream()
            .map(entry -> describe(entry.getKey().remote(), entry.getValue(), true)));
  }

  private static RelayEndpoint describe(
      RemoteEndpoint remote, UdpSocket socket, boolean autobound) {
    return new RelayEndpoint(
        remote.peer(), remote.id(), socket.address(), autobound, socket.sent());
  }
}
