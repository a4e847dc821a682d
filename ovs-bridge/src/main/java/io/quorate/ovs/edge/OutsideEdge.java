package io.quorate.ovs.edge;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.switchcontrol.SwitchInstance;
import io.quorate.fabric.switchprogram.ProgramCounters.Reason;
import io.quorate.fabric.switchprogram.Registers;
import io.quorate.hosts.site.OutsideClients;
import io.quorate.ovs.port.NetworkNamespace;
import io.quorate.ovs.port.PortLoop;
import io.quorate.ovs.port.SocketEvents;
import io.quorate.ovs.topology.Deployment;
import io.quorate.paxos.Replica;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Lets programs outside the fabric reach the fabric's first service at the {@code --listen} port. A
 * switch process holds the sockets, in the network namespace in which the user started the fabric.
 * Only the thread of the switch's event loop may use this class.
 */
public final class OutsideEdge implements AutoCloseable {
  /**
   * How many persistent 64-bit registers a switch needs to remember the source port that it has
   * assigned to each UDP client of {@code --listen}.
   */
  public static final int REGISTERS = PeerPorts.REGISTERS;

  /**
   * The descriptor by which a switch's process inherits its parent's network namespace. The process
   * has no permission to open that namespace itself.
   */
  private static final int NAMESPACE_DESCRIPTOR = 9;

  private static final long SWEEP_NS = 1_000_000_000;

  private final SocketEvents events = new SocketEvents();
  private final OutsideDatagrams datagrams;

  /** The TCP listener and its client connections. Null without {@code --tcp}. */
  private final @Nullable OutsideConnections connections;

  /**
   * Detects that this member is cut off from the majority. Null on a single machine, where clients
   * just wait.
   */
  private final @Nullable LeaderContact contact;

  private @Nullable SwitchInstance instance;
  private long sweepNs = System.nanoTime();

  private OutsideEdge(Deployment site, String switchName, ListenAddress at, boolean hasTcp) {
    Fabric fabric = site.fabric();
    int shown = OutsideClients.address(fabric, switchName);
    this.datagrams = new OutsideDatagrams(at, fabric.service(), shown, events, this::count);
    this.connections = hasTcp ? new OutsideConnections(at, shown, events, this::count) : null;
    this.contact =
        site.part().isWhole()
            ? null
            : new LeaderContact(fabric.group().electionTicksMax() * fabric.group().tickNs());
  }

  /**
   * Returns a prefix for the command that starts a switch process. The prefix passes the caller's
   * network namespace as an open file, so that the switch can open the {@code --listen} port there.
   */
  public static List<String> passingNamespace() {
    Path own = NetworkNamespace.ofProcess(ProcessHandle.current().pid());
    return List.of("sh", "-c", "exec \"$@\" " + NAMESPACE_DESCRIPTOR + "<" + own, "sh");
  }

  /**
   * Opens the sockets of {@code --listen}, which needs root. Returns null if the option was not
   * given, or if another switch serves the port.
   */
  public static @Nullable OutsideEdge open(
      Deployment site, String switchName, @Nullable ListenAddress at, boolean hasTcp) {
    if (at == null || !ListeningSwitch.of(site.fabric(), site.part()).equals(switchName)) {
      return null;
    }
    return NetworkNamespace.callIn(
        Path.of("/proc/self/fd/" + NAMESPACE_DESCRIPTOR),
        () -> new OutsideEdge(site, switchName, at, hasTcp));
  }

  /**
   * Sets the persistent storage for the source ports assigned to UDP clients, so that each client
   * keeps its port when the switch restarts. Call once, before the switch's event loop starts.
   */
  public void keepPortsIn(Registers registers) {
    datagrams.keepPortsIn(registers);
  }

  /**
   * Sets the Paxos member that gets the traffic of {@code --listen} clients. Call before the
   * switch's event loop starts, and whenever the member is replaced.
   */
  public void serve(SwitchInstance next) {
    instance = next;
  }

  public PortLoop.Source events() {
    return events;
  }

  /** True if the UDP socket of {@code --listen} may still have unread datagrams from clients. */
  public boolean hasWork() {
    return datagrams.mayHaveInput();
  }

  /** True once a datagram or a connection has been taken. */
  public boolean hasHadClient() {
    return datagrams.hasHadClient() || (connections != null && connections.hasHadClient());
  }

  /**
   * Handles pending events on the {@code --listen} sockets, and passes the clients' datagrams to
   * the switch through {@code ingress}. Call in each iteration of the switch's event loop.
   */
  public void tend(long nowNs, Consumer<byte[]> ingress) {
    SwitchInstance own = Objects.requireNonNull(instance);
    boolean isCutOff = contact != null && contact.isCutOff(hasLeader(own), nowNs);
    if (connections != null) {
      connections.serve(isCutOff ? null : own.hostSide().streams());
    }
    events.deliver();
    datagrams.read(isCutOff ? _ -> count(Reason.OUTSIDE_CUT_OFF) : ingress);
    if (nowNs - sweepNs >= 0) {
      sweepNs = nowNs + SWEEP_NS;
      datagrams.countDrops();
      if (connections != null) {
        // Retry accepting clients periodically. If accept has failed for lack of file descriptors,
        // epoll does not report the waiting connections again.
        connections.acceptAll();
      }
    }
  }

  /**
   * True if the member is working and knows a leader. A member that has stopped because of a full
   * disk or a damaged log still remembers its last leader, but counts as having no leader.
   */
  private static boolean hasLeader(SwitchInstance member) {
    Replica replica = member.replica();
    return replica != null
        && replica.trusted() != 0
        && !member.isFull()
        && member.damage().isEmpty();
  }

  /**
   * Sends a frame's datagram to its {@code --listen} client. False if the frame is for someone
   * else.
   */
  public boolean take(byte[] frame) {
    return datagrams.take(frame);
  }

  private void count(Reason reason) {
    Objects.requireNonNull(instance).counters().count(reason);
  }

  /**
   * Resets the TCP connections of all {@code --listen} clients, and closes the listening sockets.
   */
  @Override
  public void close() {
    if (connections != null) {
      connections.close();
    }
    datagrams.close();
    events.close();
  }
}
