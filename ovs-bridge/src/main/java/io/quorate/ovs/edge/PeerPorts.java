package io.quorate.ovs.edge;

import io.quorate.fabric.hosts.log.Request;
import io.quorate.fabric.switchprogram.Registers;
import io.quorate.ovs.port.UdpSocket;
import java.util.BitSet;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Gives each outside UDP client a port of its own, as a NAT does. The table is kept in registers,
 * which outlast the process. Otherwise a restart would turn a retry into a new request, and could
 * send a late reply to another client.
 */
final class PeerPorts {
  /** Some servers trust the ports below this one. */
  static final int FIRST = 1_024;

  static final int COUNT = (1 << Short.SIZE) - FIRST;

  /**
   * The size of the port table, at two registers for each port. One holds the client's address and
   * port. The other holds the local address and the time of last use, in seconds.
   */
  static final int REGISTERS = 2 * COUNT;

  /** How long a client must be idle before its port may be reassigned to another client. */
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
        .forEach(
            each -> {
              var _ = peerAt(each.port(), each.usedNs());
            });
  }

  /** When the port was last used. A future time is from before a reboot, and counts as expired. */
  private long storedUseNs(int port, long nowNs) {
    long usedNs = (registers.get(registerOf(port) + 1) >> Integer.SIZE) * SECOND_NS;
    return usedNs > nowNs ? nowNs - IDLE_NS : usedNs;
  }

  /** The port for a client that has sent a datagram; 0 if all ports are in use. */
  int portOf(UdpSocket.Peer peer, long nowNs) {
    Lease known = leases.get(peer);
    int port = known == null ? freePort(nowNs) : known.port();
    if (port != 0) {

      renew(peer, port, nowNs);
    }
    return port;
  }

  /** The client that gets a server's datagram to this port; null if there is none. */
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
