package io.quorate.ovs.edge;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.hosts.site.OutsideClients;
import io.quorate.fabric.switchcontrol.SwitchInstance;
import io.quorate.fabric.switchprogram.ProgramCounters.Reason;
import io.quorate.fabric.switchprogram.Registers;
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
 * Serves {@code --listen} for a fabric's first service. The switch's own process holds the sockets,
 * in the network namespace of the command that has started the fabric. For the loop's thread only.
 */
public final class OutsideEdge implements AutoCloseable {
  /** The number of persistent registers needed to store which UDP client has which port. */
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
   * A prefix for the command of a switch's process, which hands it the caller's network namespace.
   */
  public static List<String> passingNamespace() {
    Path own = NetworkNamespace.ofProcess(ProcessHandle.current().pid());
    return List.of("sh", "-c", "exec \"$@\" " + NAMESPACE_DESCRIPTOR + "<" + own, "sh");
  }

  /**
   * Opens the sockets of {@code --listen}, which needs root. Null unless this switch is to listen.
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
   * Sets the registers that store the UDP clients' ports across restarts. Call once, before the
   * switch's loop starts.
   */
  public void keepPortsIn(Registers registers) {
    datagrams.keepPortsIn(registers);
  }

  /**
   * Sets the service instance that gets the clients' traffic. Call before the switch's loop starts,
   * and whenever that instance is replaced.
   */
  public void serve(SwitchInstance next) {
    instance = next;
  }

  public PortLoop.Source events() {
    return events;
  }

  /** True if the UDP socket may still have unread datagrams. */
  public boolean hasWork() {
    return datagrams.mayHaveInput();
  }

  /**
   * Handles pending socket events, and gives the clients' datagrams to {@code ingress}. Call in
   * each iteration of the switch's loop, before that iteration is finished.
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
        connections.acceptAll(); // Epoll reports no new event after accept ran out of descriptors.
      }
    }
  }

  /**
   * True if the member works and knows a leader. A member that a full disk or damage has stopped
   * still names its last leader, so both cases are checked too.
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

  /** Resets all connections. */
  @Override
  public void close() {
    if (connections != null) {
      connections.close();
    }
    datagrams.close();
    events.close();
  }
}
