package io.quorate.ovs.host;

import io.quorate.fabric.Host;
import io.quorate.fabric.TransportPort;
import io.quorate.fabric.packet.Ipv4Address;
import io.quorate.ovs.port.NetworkNamespace;
import io.quorate.ovs.topology.Deployment;
import io.quorate.ovs.topology.TopologyException;
import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.StandardProtocolFamily;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.nio.channels.NetworkChannel;
import java.nio.channels.ServerSocketChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Opens the ports that hosts list under {@code listen}: TCP accepts and closes, UDP echoes. A port
 * on which a user's server already listens is left to that server.
 */
public final class Listeners implements AutoCloseable {
  private static final int DATAGRAM_BYTES_MAX = 65_507;
  private final List<NetworkChannel> sockets = new ArrayList<>();

  public Listeners(Deployment live) {
    for (Host host : live.fabric().hosts()) {
      for (TransportPort port : host.listens()) {
        for (InetSocketAddress address : addresses(host, port)) {
          sockets.add(
              NetworkNamespace.callIn(live.hostNamespace(host.name()), () -> open(port, address)));
        }
      }
    }
  }

  /** An echo from a wildcard socket would leave with the host's first address. */
  private static List<InetSocketAddress> addresses(Host host, TransportPort port) {
    if (host.aliases().isEmpty()) {
      return List.of(new InetSocketAddress(port.number()));
    }
    return Stream.concat(Stream.of(host.ipv4()), host.aliases().stream())
        .map(ip ->
            new InetSocketAddress(InetAddress.ofLiteral(Ipv4Address.format(ip)), port.number()))
        .toList();
  }

  private static NetworkChannel open(TransportPort port, InetSocketAddress address) {
    try {
      NetworkChannel socket =
          switch (port.protocol()) {
            case TCP -> ServerSocketChannel.open(StandardProtocolFamily.INET);
            case UDP -> DatagramChannel.open(StandardProtocolFamily.INET);
          };
      try {
        socket.bind(address);
        Thread.ofPlatform().daemon().name("listen " + port).start(() -> serve(socket));
      } catch (BindException taken) {
        socket.close();
      }
      return socket;
    } catch (IOException e) {
      throw new TopologyException("cannot listen on " + port + ": " + e.getMessage(), e);
    }
  }

  private static void serve(NetworkChannel socket) {
    ByteBuffer buffer = ByteBuffer.allocate(DATAGRAM_BYTES_MAX);
    while (socket.isOpen()) {
      try {
        if (socket instanceof DatagramChannel udp) {
          SocketAddress from = udp.receive(buffer.clear());
          udp.send(buffer.flip(), from);
        } else if (socket instanceof ServerSocketChannel tcp) {
          tcp.accept().close();
        }
      } catch (IOException e) {
        // The socket was closed, or there is no route back and the probe fails.
      }
    }
  }

  @Override
  public void close() throws IOException {
    for (NetworkChannel each : sockets) {
      each.close();
    }
  }
}
