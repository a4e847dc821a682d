package io.quorate.ovs.edge;

import io.quorate.fabric.switchprogram.Registers;
import io.quorate.hosts.log.Request;
import io.quorate.ovs.port.UdpSocket;
import java.util.BitSet;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Assigns each UDP client of {@code --listen} a source port of its own, as a NAT does. The
 * assignments survive a restart of the switch process. Otherwise a client's retry would look like a
 * new request, and a late reply could reach another client.
 */
final class PeerPorts {
  /**
   * The lowest source port that is assigned to a UDP client. Lower ports are privileged, and some
   * servers would trust a client that uses such a port.
   */
  static final int FIRST = 1_024;

  static final int COUNT = (1 << Short.SIZE) - FIRST;

  /**
   * The size of the table that maps source ports to UDP clients, in 64-bit registers. Each port has
   * one register for the client's address and port, and one for the address to which the client
   * sends and the time of last use, in seconds.
   */
  static final int REGISTERS = 2 * COUNT;

  /**
   * How long a UDP client must be idle before the source port assigned to that client may be given
   * to another client.
   */
  static final long IDLE_NS = 30_000_000_000L;

  private static final long SECOND_NS = 1_000_000_000;

  private record Lease(int port, long usedNs) {}

  private final Registers registers;

  /** The port assigned to each UDP client, with the least recently used first. */
  private final SequencedMap<UdpSocket.Peer, Lease> leases = new LinkedHashMap<>();

  private final BitSet taken = new BitSet();

  PeerPorts(Registers registers, long nowNs) {
    this.registers = registers;
    IntStream.range(FIRST, FIRST + COUNT)
        .filter(port -> registers.get(registerOf(port)) != 0)
        .mapToObj(port -> new Lease(port, storedUseNs(port, nowNs)))
        .sorted(Comparator.comparingLong(Lease::usedNs))
        .forEach(each -> {
          var _ = peerAt(each.port(), each.usedNs());
        });
  }

  /**
   * Returns when a UDP client last used its assigned port. A stored time that lies in the future
   * dates from before a reboot, so the assignment is treated as expired.
   */
  private long storedUseNs(int port, long nowNs) {
    long usedNs = (registers.get(registerOf(port) + 1) >> Integer.SIZE) * SECOND_NS;
    return usedNs > nowNs ? nowNs - IDLE_NS : usedNs;
  }

  /**
   * Returns the source port under which the server sees a UDP client, and assigns a port to a new
   * client. Returns 0 if all ports are in use.
   */
  int portOf(UdpSocket.Peer peer, long nowNs) {
    Lease known = leases.get(peer);
    int port = known == null ? freePort(nowNs) : known.port();
    if (port != 0) {

      renew(peer, port, nowNs);
    }
    return port;
  }

  /**
   * Returns the UDP client to which this port is assigned, so that the server's reply can be
   * forwarded. Null if the port is not assigned.
   */
  UdpSocket.@Nullable Peer peerAt(int port, long nowNs) {
    long socket = port < FIRST ? 0 : registers.get(registerOf(port));
    if (socket == 0) {
      return null;
    }
    UdpSocket.Peer peer =
        new UdpSocket.Peer(
            Request.address(socket),
            Request.port(socket),
            (int) registers.get(registerOf(port) + 1));
    renew(peer, port, nowNs);
    return peer;
  }

  private void renew(UdpSocket.Peer peer, int port, long nowNs) {
    registers.set(
        registerOf(port) + 1,
        (nowNs / SECOND_NS) << Integer.SIZE | Integer.toUnsignedLong(peer.localAddress()));
    registers.set(registerOf(port), Request.socket(peer.address(), peer.port()));
    taken.set(port);
    leases.putLast(peer, new Lease(port, nowNs));
  }

  private int freePort(long nowNs) {
    int unused = taken.nextClearBit(FIRST);
    if (unused < FIRST + COUNT) {
      return unused;
    }
    return nowNs - leases.firstEntry().getValue().usedNs() < IDLE_NS
        ? 0
        : leases.pollFirstEntry().getValue().port();
  }

  private static int registerOf(int port) {
    return 2 * (port - FIRST);
  }
}
