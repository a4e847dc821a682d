package io.quorate.operations.agent;

import io.quorate.base.disk.UncheckedIo;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.Machine;
import io.quorate.fabric.Machines;
import io.quorate.fabric.machines.Part;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardProtocolFamily;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.BiConsumer;
import jdk.net.ExtendedSocketOptions;
import org.jspecify.annotations.Nullable;

/**
 * Tries the way of the tunnels before they exist: a short datagram, and one as long as the longest
 * frame in its tunnel, which must not be fragmented. Like a tunnel it sends from another port than
 * it listens on, so a stateful firewall does not take the datagrams for replies. Thread-safe.
 */
final class TunnelProbe implements AutoCloseable {
  private static final int IPV4_AND_UDP_BYTES = 20 + 8;

  /** The first byte lacks the flag that a tunnel requires (RFC 7348, section 5). */
  private static final byte[] MARK = "\0quorate probe".getBytes(StandardCharsets.US_ASCII);

  private final Part part;
  private final List<Machine> peers;
  private final int longestBytes;
  private @Nullable DatagramChannel listener;

  TunnelProbe(Fabric fabric, Part part) {
    this.part = part;
    this.peers = part.tunnelPeers(fabric);
    this.longestBytes = fabric.mtuBytes() + Machines.TUNNEL_BYTES - IPV4_AND_UDP_BYTES;
  }

  private InetSocketAddress port(Machine of) {
    return new InetSocketAddress(InetAddress.ofLiteral(of.address()), part.machines().tunnelPort());
  }

  /** Probes all peers, and returns what this machine's kernel has refused. */
  List<String> send() {
    List<String> obstacles = new ArrayList<>();
    for (Machine peer : peers) {
      boolean isShortSent = false;
      try (DatagramChannel out = DatagramChannel.open(StandardProtocolFamily.INET)) {
        out.setOption(ExtendedSocketOptions.IP_DONTFRAGMENT, true);
        out.bind(new InetSocketAddress(port(part.machine()).getAddress(), 0));
        out.send(ByteBuffer.wrap(MARK), port(peer));
        isShortSent = true;
        out.send(ByteBuffer.wrap(Arrays.copyOf(MARK, longestBytes)), port(peer));
      } catch (IOException e) {
        obstacles.add(
            isShortSent
                ? "the route from %s to %s does not carry packets of %s bytes; raise its MTU, or set the fabric's \"mtu\" %s bytes below it"
                    .formatted(
                        part.name(),
                        peer.name(),
                        longestBytes + IPV4_AND_UDP_BYTES,
                        Machines.TUNNEL_BYTES)
                : "%s cannot send to UDP port %s of %s (%s); check its routes and its firewall"
                    .formatted(
                        part.name(), part.machines().tunnelPort(), peer.name(), e.getMessage()));
      }
    }
    return obstacles;
  }

  /** Reports the probes that have arrived, and whether each was a long one; returns obstacles. */
  synchronized List<String> receive(BiConsumer<String, Boolean> arrived) {
    if (peers.isEmpty()) {
      return List.of();
    }
    try {
      if (listener == null) {
        listener = DatagramChannel.open(StandardProtocolFamily.INET);
        // A tunnel takes the port on all addresses.
        listener.bind(new InetSocketAddress(part.machines().tunnelPort())).configureBlocking(false);
      }
      ByteBuffer buffer = ByteBuffer.allocate(longestBytes);
      while (listener.receive(buffer.clear()) instanceof InetSocketAddress from) {
        if (buffer.position() >= MARK.length
            && buffer.slice(0, MARK.length).equals(ByteBuffer.wrap(MARK))) {
          peers.stream()
              .filter(peer -> port(peer).getAddress().equals(from.getAddress()))
              .forEach(peer -> arrived.accept(peer.name(), !buffer.hasRemaining()));
        }
      }
      return List.of();
    } catch (IOException e) {
      close();
      return List.of(
          "%s cannot use UDP port %s (%s); choose another with \"underlay: {tunnel-port: N}\""
              .formatted(part.name(), part.machines().tunnelPort(), e.getMessage()));
    }
  }

  /** Frees the port for the tunnels. */
  @Override
  public synchronized void close() {
    if (listener != null) {
      UncheckedIo.run(listener::close);
    }
    listener = null;
  }
}
