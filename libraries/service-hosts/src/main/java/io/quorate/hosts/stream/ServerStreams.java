package io.quorate.hosts.stream;

import io.quorate.hosts.stream.Segment.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The connections of a Java server on one host. They depend on the log alone, so they are the same
 * on all hosts. After a {@link Kind#CUT} this is as new, like that of a server which is loaded.
 */
public final class ServerStreams {

  /** An edge that the servers do not hear for so long, by the log's time, loses its connections. */
  public static final long SILENCE_NS = 30_000_000_000L;

  /** Beyond so much output of one step, edges fetch it at their own pace. */
  private static final int STEP_BYTES_MAX = 1 << 20;

  /** A server of connections. */
  public interface Program {

    /** False refuses the connection, and no further call follows for it. */
    default boolean opened(ServerConnection connection) {
      return true;
    }

    /** The next bytes, which may begin and end anywhere. */
    void received(ServerConnection from, byte[] bytes);

    /** The client has sent all that it will, and may still read. */
    default void ended(ServerConnection from) {
      from.close();
    }

    /** The last call for each connection, whoever has closed it. */
    default void closed(ServerConnection connection) {}
  }

  /** Takes what the server sends to a client's edge. */
  public interface Output {

    void send(int address, int port, Segment segment);
  }

  private static final class Edge {

    /** No connection up to this number is opened any more, so none is opened twice. */
    long highest;

    /** Its silence ends in two halves, so that one leap of the time, as by an outage, does not. */
    long dueNs;

    boolean isSuspect;
  }

  private final Output output;
  private final Map<Integer, Edge> edges = new TreeMap<>();

  /** In the order of their places. A new connection takes the first free place, as in streams.c. */
  private final List<ServerConnection> connections = new ArrayList<>();

  /** How many segments the present step has brought. */
  private int stepSegments;

  public ServerStreams(Output output) {
    this.output = output;
  }

  /**
   * Takes a segment of a step.
   *
   * @param address with {@code port}, its sender
   * @param program null if the server takes no connections
   */
  public void take(
      Segment segment, int address, int port, long step, long nowNs, @Nullable Program program) {
    stepSegments++;
    if (segment.kind() == Kind.CUT) {
      reset(_ -> true, program);
      edges.clear();
      return;
    }
    Edge edge = edges.computeIfAbsent(segment.edge(), _ -> new Edge());
    edge.dueNs = nowNs + SILENCE_NS / 2;
    edge.isSuspect = false;
    long number = segment.connection();
    boolean isNew = segment.kind() == Kind.OPEN && number > edge.highest;
    edge.highest = Math.max(edge.highest, segment.kind() == Kind.BEAT ? number - 1 : number);
    Predicate<ServerConnection> ofEdge = each -> each.edge == segment.edge();
    Predicate<ServerConnection> isMeant = ofEdge.and(each -> each.number == number);
    if (segment.kind() == Kind.BEAT) {
      drop(ofEdge.and(each -> each.number < number), program);
      connections.stream().filter(ofEdge).forEach(ServerConnection::announceParcels);
      long oldest =
          connections.stream().filter(ofEdge).mapToLong(ServerConnection::token).min().orElse(step);
      output.send(address, port, answer(Kind.BEAT, 0, segment, oldest, edge));
      return;
    }
    if (segment.kind() == Kind.CLOSE) {
      drop(isMeant, program);
    } else if (isNew && program != null && connections.size() < Segment.CONNECTIONS_MAX) {
      int place = 0;
      while (place < connections.size() && connections.get(place).place == place) {
        place++;
      }
      ServerConnection opened = new ServerConnection(segment, address, port, step, place);
      if (program.opened(opened)) {
        connections.add(place, opened);
      }
    }
    ServerConnection connection = connections.stream().filter(isMeant).findFirst().orElse(null);
    if (connection == null
        || (segment.kind() == Kind.DATA && segment.token() != connection.token())) {
      output.send(address, port, answer(Kind.CLOSE, isNew ? Segment.REFUSED : 0, segment, 0, edge));
      return;
    }
    connection.answer(segment);
    if (segment.kind() == Kind.DATA && program != null) {
      connection.take(segment, program);
    }
  }

  private static Segment answer(Kind kind, int flags, Segment to, long token, Edge from) {
    return new Segment(
        kind,
        flags,
        to.edge(),
        to.stamp(),
        to.connection(),
        token,
        from.highest,
        0,
        Segment.NOTHING);
  }

  /** Drops connections, and tells their edges. */
  private void reset(Predicate<ServerConnection> which, @Nullable Program program) {
    for (ServerConnection each : drop(which, program)) {
      output.send(
          each.address(), each.port(), Segment.of(Kind.CLOSE, 0, each.edge, 0, each.number, 0));
    }
  }

  private List<ServerConnection> drop(
      Predicate<ServerConnection> which, @Nullable Program program) {
    List<ServerConnection> dropped = connections.stream().filter(which).toList();
    connections.removeAll(dropped);
    dropped.forEach(ServerConnection::close);
    if (program != null) {
      dropped.forEach(program::closed);
    }
    return dropped;
  }

  /** Call when the server has done all else of a step, whether or not that had a segment. */
  public void finishStep(long nowNs, @Nullable Program program) {
    edges.forEach((index, edge) -> {
      if (nowNs >= edge.dueNs) {
        reset(each -> each.edge == index && edge.isSuspect, program);
        edge.dueNs = nowNs + SILENCE_NS / 2;
        edge.isSuspect = true;
      }
    });
    boolean isSingle = stepSegments == 1;
    stepSegments = 0;
    int bytes = 0;
    for (ServerConnection each : connections) {
      for (Segment segment :
          each.finishStep(bytes < STEP_BYTES_MAX || (isSingle && each.isAsked()))) {
        bytes += segment.bytes().length;
        output.send(each.address(), each.port(), segment);
      }
    }
  }

  /** When a step is next needed; the longest for never. */
  public long timerNs() {
    long timerNs = Long.MAX_VALUE;
    for (ServerConnection each : connections) {
      Edge edge = edges.get(each.edge);
      timerNs = edge == null ? timerNs : Math.min(timerNs, edge.dueNs);
    }
    return timerNs;
  }
}
