package io.quorate.sim.invariant;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.Host;
import io.quorate.fabric.breach.Invariant;
import io.quorate.fabric.observe.ViolationSink;
import io.quorate.fabric.packet.Ipv4Address;
import io.quorate.fabric.server.ResettableConnection;
import io.quorate.fabric.switchprogram.BrokenRule;
import io.quorate.fabric.switchprogram.SessionId;
import io.quorate.hosts.step.Step;
import io.quorate.hosts.stream.Joined;
import io.quorate.hosts.stream.Segment;
import io.quorate.hosts.stream.ServerStreams;
import io.quorate.spi.ServiceContext;
import io.quorate.spi.StreamService;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * The fabric between a client's socket and the single copy of the service acts as one TCP
 * connection. Each {@link Conversation} compares its two ends, and knows nothing of the segments
 * between them. This class tells them what the copy does, and which steps may break connections.
 */
public final class RightStreams {
  final ViolationSink report;

  /** True once a fault has begun. */
  final BooleanSupplier isDisturbed;

  /** True once a host has refused a write, so that the copy no longer predicts the bytes. */
  final BooleanSupplier hasRefused;

  private final Fabric fabric;

  /** By the client's address and port. */
  private final Map<String, Conversation> conversations = new LinkedHashMap<>();

  /** By an edge, the log's time at its latest segment. */
  private final Map<String, Long> heardNs = new LinkedHashMap<>();

  private long nowNs;
  private boolean isCut;
  private long cuts;
  private long joinedSteps;

  /** The most conversations that the server may have had at once. */
  private long most;

  public RightStreams(
      Fabric fabric,
      BooleanSupplier isDisturbed,
      BooleanSupplier hasRefused,
      ViolationSink report) {
    this.hasRefused = hasRefused;
    this.fabric = fabric;
    this.isDisturbed = isDisturbed;
    this.report = report;
  }

  /** A client begins to connect. {@code request} names what it waits for, if anything. */
  public Conversation watch(Host client, int port, Supplier<String> request) {
    Conversation conversation = new Conversation(this, client, port, request);
    conversations.put(client.ip() + ":" + port, conversation);
    most = Math.max(most, conversations.values().stream().filter(Conversation::mayBeOpen).count());
    return conversation;
  }

  /** The single copy is about to take a step. */
  public void next(Step step) {
    boolean isSegment = step.kind() == Step.Kind.REQUEST && step.port() == Segment.PORT;
    nowNs = step.timeNs();
    isCut = isSegment && step.client() == fabric.service().ipv4();
    cuts += isCut ? 1 : 0;
    joinedSteps += isSegment && Joined.isMarked(step.payload()) ? 1 : 0;
    for (Host each : fabric.hosts()) {
      if (isSegment && each.ipv4() == step.client()) {
        heardNs.put(each.attachedTo(), nowNs);
      }
    }
  }

  /**
   * Tells this checker of TCP connections that the server is about to restart, so that connections
   * which the restart drops are not reported as violations.
   */
  public void starts() {
    isCut = true;
  }

  /** How often the log has reset all connections for a save. */
  public long cuts() {
    return cuts;
  }

  public long joinedSteps() {
    return joinedSteps;
  }

  /** True if the present step may drop this client's connections. */
  boolean mayDrop(Host client) {
    long silentNs = nowNs - heardNs.getOrDefault(client.attachedTo(), nowNs);
    return isCut || (silentNs >= ServerStreams.SILENCE_NS && isDisturbed.getAsBoolean());
  }

  /** True if there may have been too many connections; an edge counts those that close too. */
  boolean mayBeFull() {
    return most > Segment.CONNECTIONS_MAX / 2;
  }

  /** The log has ruled that a request of this client's address and port is skipped. */
  public void skipped(long session) {
    Conversation of =
        conversations.get(
            Ipv4Address.format(SessionId.ipv4(session)) + ":" + SessionId.low(session));
    if (of != null) { // The request may be a datagram.
      of.mayBreak = true;
    }
  }

  /** One host sends wrong bytes on this connection. */
  public void strayed(StreamService.Connection connection) {
    Objects.requireNonNull(conversations.get(name(connection))).hasStrayed = true;
  }

  Conversation conversationOf(StreamService.Connection connection) {
    String client = name(connection);
    Conversation conversation = conversations.get(client);
    if (conversation == null) {
      throw new BrokenRule(
          Invariant.INPUT_ONCE.broken(
              "the server gets a connection that " + client + " never made"));
    }
    return conversation;
  }

  private static String name(StreamService.Connection connection) {
    return connection.client().getHostString() + ":" + connection.client().getPort();
  }

  /** Call only when all clients are gone: a connection that the copy still has, if any. */
  public Optional<Conversation> leftOver() {
    return conversations.values().stream().filter(Conversation::isLeftOver).findFirst();
  }

  /** The single copy, whose connections are compared with the clients' from now on. */
  public StreamService watching(StreamService copy) {
    return new Watched(copy);
  }

  private final class Watched implements StreamService {
    private final StreamService copy;
    private final Map<Connection, Conversation.Opening> openings = new LinkedHashMap<>();

    Watched(StreamService copy) {
      this.copy = copy;
    }

    private Conversation.Opening of(Connection connection) {
      return Objects.requireNonNull(openings.get(connection));
    }

    @Override
    public void start(ServiceContext context) {
      copy.start(context);
    }

    @Override
    public String answer(String request) {
      return copy.answer(request);
    }

    @Override
    public void wake() {
      copy.wake();
    }

    @Override
    public void opened(Connection connection) {
      Conversation conversation = conversationOf(connection);
      openings.put(connection, conversation.opened((ResettableConnection) connection));
      copy.opened(of(connection));
    }

    @Override
    public void received(Connection from, byte[] bytes) {
      of(from).received(bytes);
      copy.received(of(from), bytes);
    }

    @Override
    public void ended(Connection from) {
      of(from).ended();
      copy.ended(of(from));
    }

    @Override
    public void closed(Connection connection) {
      of(connection).dropped();
      copy.closed(of(connection));
      openings.remove(connection);
    }
  }
}
