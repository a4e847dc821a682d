package io.quorate.openflow;

import io.quorate.fabric.flow.Ports;
import io.quorate.openflow.OpenFlowMessage.Statistics;
import io.quorate.openflow.peer.Sockets;
import java.net.SocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * An OpenFlow connection to a switch. It reconnects with exponential back-off and then restores the
 * tables last passed to {@link #synchronise}.
 *
 * <p>Thread-safe. Calls block for the reply and throw {@link OpenFlowException} after the
 * configured time-out, or at once while disconnected.
 */
public final class OpenFlowSwitch implements AutoCloseable {

  private static final int ROLE_REQUEST_FAILED = 11;
  private static final int STALE = 0;

  private record Wanted(SwitchTables tables, Scope scope) {}

  private final SwitchSettings settings;
  private final Connector connector;
  private final Events events;
  private final ReentrantLock changing = new ReentrantLock();
  private volatile @Nullable Wanted wanted;

  OpenFlowSwitch(SwitchSettings settings, Events events, Connector connector) {
    this.settings = settings;
    this.events = events;
    this.connector = connector;
    connector.whenConnectedAgain(this::connectedAgain);
  }

  /**
   * Connects to a switch's passive port ({@code ptcp:}) or unix socket ({@code punix:}, or {@code
   * BRIDGE.mgmt} in Open vSwitch's run directory), and speaks the highest of the versions.
   *
   * @throws OpenFlowException if the switch cannot be reached in time or speaks none of them
   */
  public static OpenFlowSwitch connect(
      SocketAddress address, List<OpenFlowVersion> versions, Duration timeout) {
    return connect(address, SwitchSettings.of(versions, timeout));
  }

  public static OpenFlowSwitch connect(SocketAddress address, SwitchSettings settings) {
    OpenFlowSwitch made = seek(address, settings);
    try {
      made.connector.awaitFirst();
    } catch (OpenFlowException e) {
      made.close();
      throw e;
    }
    return made;
  }

  /** Like {@link #connect(SocketAddress, SwitchSettings)}, but connects in the background. */
  public static OpenFlowSwitch seek(SocketAddress address, SwitchSettings settings) {
    Events events = new Events("openflow " + address);
    return new OpenFlowSwitch(settings, events, Connector.dialling(address, settings, events));
  }

  /** Disconnects and suspends reconnection, as if the control network were cut; or resumes it. */
  public void cut(boolean on) {
    connector.cut(on);
  }

  public void listen(SwitchListener listener) {
    events.add(listener);
  }

  /**
   * Receives the packet-ins of {@code controller(id=…)} with this 16-bit id, and no others. Every
   * new connection starts with id 0; see ovs-actions(7).
   */
  public void setControllerId(int id) {
    send(new OpenFlowMessage.ControllerId(id), "a controller id");
  }

  /**
   * Asks for a role, which lasts as long as the connection; needs OpenFlow 1.3.
   *
   * @param generation counts the changes of master, so that a former one cannot come back
   * @return false if the switch has seen a later generation
   */
  public boolean requestRole(ControllerRole role, long generation) {
    OpenFlowConnection connection = connector.connection();
    List<OpenFlowMessage> request = List.of(new OpenFlowMessage.RoleRequest(role, generation));
    List<PendingRequest.Refusal> refusals = await(connection.tell(request), "a role request");
    if (refusals.stream()
        .anyMatch(
            each -> each.error().type() == ROLE_REQUEST_FAILED && each.error().code() == STALE)) {
      return false;
    }
    demandNone(refusals, "a role request", connection);
    return true;
  }

  /** The latest generation of a master or slave; empty if there was none since the switch began. */
  public OptionalLong generation() {
    OpenFlowMessage request = new OpenFlowMessage.RoleRequest(null, 0);
    OpenFlowMessage answer =
        await(connector.connection().ask("a role request", request), "a role request");
    if (answer instanceof OpenFlowMessage.RoleReply(long generation)) {
      return generation == -1 ? OptionalLong.empty() : OptionalLong.of(generation);
    }
    throw new OpenFlowException("the switch answered a role request with " + answer);
  }

  /** The switch's end of the connection. */
  public SocketAddress peer() {
    return connector.connection().peer();
  }

  public boolean isConnected() {
    return connector.isConnected();
  }

  /** Waits until there is a connection, at most as long as the settings' time-out. */
  public void awaitConnected() {
    connector.awaitConnected();
  }

  public OpenFlowVersion version() {
    return connector.connection().version();
  }

  /**
   * The number of events dropped because the listeners were too slow; packet-ins are dropped first.
   */
  public long droppedEvents() {
    return events.dropped();
  }

  // ---------------------------------------------------------------- reading

  public SwitchFeatures features() {
    return featuresReply().features();
  }

  private OpenFlowMessage.FeaturesReply featuresReply() {
    OpenFlowMessage answer =
        await(
            connector
                .connection()
                .ask("the features request", new OpenFlowMessage.FeaturesRequest()),
            "the features request");
    if (answer instanceof OpenFlowMessage.FeaturesReply reply) {
      return reply;
    }
    throw new OpenFlowException("the switch answered the features request with " + answer);
  }

  /** The switch's ports, its own (65534) among them. */
  public List<SwitchPort> ports() {
    return version() == OpenFlowVersion.V10
        ? featuresReply().ports()
        : entries("the request for ports", Statistics.PORTS, SwitchPort.class);
  }

  /** All flows with their counters. */
  public List<FlowStatistics> flowStatistics() {
    return entries("the request for flows", Statistics.FLOWS, FlowStatistics.class);
  }

  public List<SwitchFlow> readFlows() {
    return flowStatistics().stream().map(FlowStatistics::flow).toList();
  }

  /** All groups; none in 1.0. */
  public List<SwitchGroup> readGroups() {
    return version() == OpenFlowVersion.V10
        ? List.of()
        : entries("the request for groups", Statistics.GROUPS, SwitchGroup.class);
  }

  /** All meters; none in 1.0. */
  public List<SwitchMeter> readMeters() {
    return version() == OpenFlowVersion.V10
        ? List.of()
        : entries("the request for meters", Statistics.METERS, SwitchMeter.class);
  }

  public SwitchTables readTables() {
    return new SwitchTables(readGroups(), readMeters(), readFlows());
  }

  private <T> List<T> entries(String what, Statistics of, Class<T> type) {
    return await(connector.connection().askForAll(what, of), what).stream()
        .map(type::cast)
        .toList();
  }

  // ---------------------------------------------------------------- changing

  /**
   * Applies changes and waits. In 1.3 flows and groups change in one atomic bundle; meters are
   * added before it and deleted after it. In 1.0 changes apply one by one. What was applied outside
   * a bundle is rolled back after an error.
   *
   * @throws ChangeRefusedException naming the rejected change and the switch's error
   * @throws InexpressibleException if the version cannot encode a change; nothing was sent
   */
  public void apply(List<Change> changes) {
    apply(changes, List.of());
  }

  /**
   * Like {@link #apply(List)}; the bundle then deletes all flows with one of these cookies. That
   * needs OpenFlow 1.3.
   */
  public void apply(List<Change> changes, List<Long> deletedCookies) {
    if (!deletedCookies.isEmpty() && version() == OpenFlowVersion.V10) {
      throw new InexpressibleException("deleting flows by cookie needs OpenFlow 1.3");
    }
    changing.lock();
    try {
      OpenFlowConnection connection = connector.connection();
      boolean alone =
          connection.version() == OpenFlowVersion.V10
              || changes.stream().anyMatch(Change::isOfMeter);
      SwitchTables before = alone ? readTables() : SwitchTables.EMPTY;
      Bundle bundle = new Bundle(connection, settings.timeout());
      try {
        bundle.apply(changes, deletedCookies);
      } catch (ChangeRefusedException e) {
        if (alone) {
          undo(before, connection, e);
        }
        throw e;
      }
    } finally {
      changing.unlock();
    }
  }

  private void undo(
      SwitchTables before, OpenFlowConnection connection, ChangeRefusedException why) {
    Scope all = new Scope(flow -> true, id -> true, id -> true);
    try {
      List<Change> back = FlowSync.diff(readTables(), before, all, connection.version());
      new Bundle(connection, settings.timeout()).apply(back, List.of());
    } catch (OpenFlowException e) {
      why.addSuppressed(e);
    }
  }

  /**
   * Brings the whole switch to what is wanted; see {@link #synchronise(SwitchTables, Scope)} and
   * {@link Scope#everything}.
   */
  public List<Change> synchronise(SwitchTables want) {
    return synchronise(want, Scope.everything());
  }

  /**
   * Reads the switch, applies the differences and returns them. Unchanged entries keep their
   * counters. The same tables are restored after every reconnection.
   */
  public List<Change> synchronise(SwitchTables want, Scope scope) {
    changing.lock();
    try {
      wanted = new Wanted(want, scope);
      return synchroniseOnce(want, scope);
    } finally {
      changing.unlock();
    }
  }

  /** Like {@link #synchronise}, but not repeated after a reconnection. */
  public List<Change> synchroniseOnce(SwitchTables want, Scope scope) {
    changing.lock();
    try {
      List<Change> changes = FlowSync.diff(readTables(), want, scope, version());
      if (!changes.isEmpty()) {
        apply(changes);
      }
      return changes;
    } finally {
      changing.unlock();
    }
  }

  /** Runs on the listeners' thread. */
  private void connectedAgain() {
    changing.lock(); // Keeps the wanted tables fixed between reading and changing.
    try {
      Wanted last = wanted;
      if (last != null) {
        List<Change> changes = synchroniseOnce(last.tables(), last.scope());
        events.tell(listener -> listener.resynchronised(changes));
      }
    } catch (OpenFlowException e) {
      events.tell(listener -> listener.notResynchronised(e));
    } finally {
      changing.unlock();
    }
  }

  /**
   * Removes the tracked connections of a zone and waits, like {@code ovs-ofctl ct-flush-zone}. All
   * bridges of one datapath share their zones.
   *
   * @param zone 0..65535
   */
  public void flushConnections(int zone) {
    if (zone < 0 || zone > 0xffff) {
      throw new IllegalArgumentException("a conntrack zone must be in 0..65535, not " + zone);
    }
    send(new OpenFlowMessage.FlushZone(zone), "the flush of conntrack zone " + zone);
  }

  /**
   * Has the switch carry out actions on a frame.
   *
   * @param frame from the Ethernet destination on
   * @param inPort on which it appears to have arrived; {@link Ports#NONE} for none
   * @param actions {@code Output(0xfff9)} sends it through the tables
   */
  public void packetOut(byte[] frame, int inPort, List<SwitchAction> actions) {
    OpenFlowMessage message = new OpenFlowMessage.PacketOut(inPort, actions, Bytes.of(frame));
    OpenFlowVersion version = version();
    new MessageCodec(version)
        .write(ByteBufs.buffer(), new NumberedMessage(version.wire(), 0, message));
    send(message, "a packet-out");
  }

  private void send(OpenFlowMessage message, String what) {
    OpenFlowConnection connection = connector.connection();
    demandNone(await(connection.tell(List.of(message)), what), what, connection);
  }

  private static void demandNone(
      List<PendingRequest.Refusal> refusals, String what, OpenFlowConnection connection) {
    if (!refusals.isEmpty()) {
      throw new OpenFlowException(
          "the switch refused "
              + what
              + ": "
              + ErrorNames.text(connection.version(), refusals.getFirst().error()));
    }
  }

  /**
   * A packet-out. {@code inPort} may be {@link Ports#NONE}; the frame must not be changed later.
   */
  public record FrameOut(int inPort, List<SwitchAction> actions, Bytes frame) {
    public FrameOut {
      actions = List.copyOf(actions);
    }
  }

  /**
   * Sends a barrier, without blocking. The future completes once the listeners have heard all that
   * the switch has reported before the barrier.
   */
  public CompletableFuture<Void> hearReports() {
    return packetsOut(List.of()).thenRunAsync(() -> {}, events::run);
  }

  /**
   * Sends packet-outs in order, without blocking. The future completes when the switch confirms
   * them, and fails if it rejects one or the connection breaks.
   */
  public CompletableFuture<Void> packetsOut(List<FrameOut> frames) {
    List<OpenFlowMessage> messages =
        frames.stream()
            .<OpenFlowMessage>map(
                each -> new OpenFlowMessage.PacketOut(each.inPort(), each.actions(), each.frame()))
            .toList();
    try {
      OpenFlowConnection connection = connector.connection();
      return connection
          .tell(messages)
          .thenAccept(refusals -> demandNone(refusals, "a packet-out", connection));
    } catch (OpenFlowException gone) {
      return CompletableFuture.failedFuture(gone);
    }
  }

  private <T> T await(CompletableFuture<T> answer, String what) {
    return ReplyWait.forAnswer(answer, settings.timeout(), what);
  }

  @Override
  public void close() {
    connector.close();
    var _ = Sockets.loop().schedule(events::close, 1, TimeUnit.SECONDS);
  }
}
