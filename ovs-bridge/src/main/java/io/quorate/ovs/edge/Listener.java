package io.quorate.ovs.edge;

import io.quorate.fabric.Service;
import io.quorate.fabric.packet.Ipv4;
import io.quorate.fabric.packet.Tcp;
import io.quorate.fabric.switchcontrol.SwitchInstance;
import io.quorate.fabric.switchprogram.ProgramCounters.Reason;
import io.quorate.hosts.stream.StreamEdge;
import io.quorate.ovs.port.TcpSocket;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;

/** One service's listening socket at an edge, and its connections. */
final class Listener {

  static final int BACKLOG = 2_048;

  private static final int CONNECTIONS_MAX = 4_096;
  private static final int DATA_OFFSET_AT = 12;

  /** Shared by all switches of this process, whose logs need descriptors too. */
  static final Semaphore ROOM =
      new Semaphore(Math.min(CONNECTIONS_MAX, TcpSocket.descriptorsMax() / 2));

  private final int serviceIndex;
  private final TcpSocket socket;
  private final Set<Connection> all = new LinkedHashSet<>();

  /** The connection to which packets from an address and port belong. */
  private final Map<Long, Connection> byClient = new HashMap<>();

  private @Nullable SwitchInstance instance;

  /** What has the connections. */
  private @Nullable StreamEdge streams;

  Listener(int serviceIndex, Service service) {
    this.serviceIndex = serviceIndex;
    this.socket = TcpSocket.listen(service.ipv4(), service.udpPort(), BACKLOG);
  }

  int serviceIndex() {
    return serviceIndex;
  }

  int address() {
    return socket.address();
  }

  void serve(SwitchInstance next) {
    instance = next;
    followInstance();
  }

  private void followInstance() {
    StreamEdge current = Objects.requireNonNull(instance).hostSide().streams();
    if (current != streams) {
      resetAll();
      streams = current;
    }
  }

  /** Follows up a packet that the kernel has just handled, if it is for this service. */
  void arrived(byte[] frame, int ip, int tcp) {
    if (Ipv4.destination(frame, ip) != socket.address()
        || Tcp.destinationPort(frame, tcp) != socket.port()) {
      return;
    }
    Connection known = byClient.get(key(Ipv4.source(frame, ip), Tcp.sourcePort(frame, tcp)));
    int flags = Tcp.flags(frame, tcp);
    if (known != null) {
      int headerBytes = ((frame[tcp + DATA_OFFSET_AT] & 0xf0) >> 4) * Integer.BYTES;
      known.arrived(flags, tcp + headerBytes < Ipv4.end(frame, ip));
    }
    if ((flags & Tcp.SYN) == 0 && (known == null || known.mayBeOver())) {
      acceptAll();
    }
  }

  private static long key(int address, int port) {
    return (long) address << Short.SIZE | port;
  }

  private void acceptAll() {
    followInstance();
    for (TcpSocket next = socket.accept(); next != null; next = socket.accept()) {
      if (streams == null || !ROOM.tryAcquire()) {
        next.reset();
        Objects.requireNonNull(instance).counters().count(Reason.CONNECTION_REFUSED);
      } else {
        Connection connection = new Connection(next, next.address(), next.port(), this::forget);
        all.add(connection);
        byClient.put(key(next.address(), next.port()), connection);
        connection.lendTo(streams);
      }
    }
  }

  private void forget(Connection ended) {
    if (all.remove(ended)) {
      byClient.remove(key(ended.address(), ended.port()), ended);
      ROOM.release();
    }
  }

  void sweep() {
    acceptAll();
    all.forEach(Connection::recheck);
  }

  private void resetAll() {
    List.copyOf(all).forEach(Connection::reset);
  }

  void close() {
    resetAll();
    socket.reset();
  }
}
