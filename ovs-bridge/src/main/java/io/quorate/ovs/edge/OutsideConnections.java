package io.quorate.ovs.edge;

import io.quorate.fabric.switchprogram.ProgramCounters.Reason;
import io.quorate.hosts.stream.StreamEdge;
import io.quorate.ovs.port.PortException;
import io.quorate.ovs.port.SocketEvents;
import io.quorate.ovs.port.TcpSocket;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Accepts and keeps the TCP connections of clients that connect to the {@code --listen} port. */
final class OutsideConnections {
  private final TcpSocket listener;
  private final SocketEvents events;
  private final int shownAddress;
  private final Consumer<Reason> counter;

  /**
   * The open TCP connections of {@code --listen} clients, keyed by the client's port number as the
   * replicated server sees it.
   */
  private final Map<Integer, Connection> connections = new LinkedHashMap<>();

  /**
   * Forwards the bytes of accepted TCP connections to the replicated server. Null while the switch
   * refuses new connections.
   */
  private @Nullable StreamEdge streams;

  private boolean hasHadClient;

  OutsideConnections(
      ListenAddress at, int shownAddress, SocketEvents events, Consumer<Reason> counter) {
    this.listener = TcpSocket.listen(at.ipv4(), at.port(), Listener.BACKLOG);
    this.events = events;
    this.shownAddress = shownAddress;
    this.counter = counter;
    listener.pause();
    listener.limitBuffers();
    if (!events.watch(listener.descriptor(), (_, _) -> acceptAll())) {
      throw new PortException("cannot wait for connections to " + at);
    }
  }

  /**
   * Sets the handler of new client connections; null refuses them. A change of handler resets all
   * open connections.
   */
  void serve(@Nullable StreamEdge next) {
    if (next == streams) {
      return;
    }
    if (streams != null) {
      listener.pause();
    }
    for (Connection each : List.copyOf(connections.values())) {
      counter.accept(next == null ? Reason.OUTSIDE_CUT_OFF : Reason.CONNECTION_LOST);
      each.abort();
    }
    streams = next != null && listener.resume(Listener.BACKLOG) ? next : null;
  }

  boolean hasHadClient() {
    return hasHadClient;
  }

  void acceptAll() {
    for (TcpSocket next = listener.accept(); next != null; next = listener.accept()) {
      Connection connection =
          new Connection(next, shownAddress, freePort(next.port()), this::forget);
      if (streams != null
          && events.watch(next.descriptor(), connection::changed)
          && Listener.ROOM.tryAcquire()) {
        hasHadClient = true;
        connections.put(connection.port(), connection);
        connection.lendTo(streams);
      } else {
        next.reset();
        counter.accept(Reason.CONNECTION_REFUSED);
      }
    }
  }

  /**
   * Chooses the client port that the server sees: the real port, or the next usable one if the real
   * port is privileged or taken.
   */
  private int freePort(int wanted) {
    int port = wanted;
    while (port < PeerPorts.FIRST || connections.containsKey(port)) {
      port = (port + 1) & 0xffff;
    }
    return port;
  }

  private void forget(Connection ended) {
    if (connections.remove(ended.port(), ended)) {
      Listener.ROOM.release();
    }
  }

  void close() {
    List.copyOf(connections.values()).forEach(Connection::reset);
    listener.reset();
  }
}
