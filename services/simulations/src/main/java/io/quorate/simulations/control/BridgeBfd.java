package io.quorate.simulations.control;

import static java.util.Objects.requireNonNull;

import io.quorate.base.random.SeededRandom;
import io.quorate.control.inventory.InterfaceRecord;
import io.quorate.control.inventory.TunnelWatch;
import io.quorate.fabric.packet.Ipv4Address;
import io.quorate.fabric.packet.Udp;
import io.quorate.fabric.packet.Vxlan;
import io.quorate.sim.HostNode;
import io.quorate.sim.nodes.SimulatedLoop;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The BFD sessions (RFC 5880) of one bridge, in VXLAN with VNI 0. */
final class BridgeBfd {
  /** Above the numbers of guests. */
  private static final int FIRST_PORT = 1_000;

  private static final int UDP_PORT = 3784;
  private static final int PACKET_BYTES = 24;
  private static final long INTERVAL_NS = TunnelWatch.INTERVAL.toNanos();
  private static final long DESTINATION_MAC = 0x0023_2000_0001L;
  private static final int SOURCE_IP = Ipv4Address.parse("169.254.1.1");
  private static final int DESTINATION_IP = Ipv4Address.parse("169.254.1.0");

  // As a packet has them, in the upper bits of its second byte.
  private static final int DOWN = 1;
  private static final int INIT = 2;
  private static final int UP = 3;

  private static final class Session {
    final String name;
    final int port;
    int state = DOWN;
    long heardNs;

    Session(String name, int port) {
      this.name = name;
      this.port = port;
    }
  }

  private final RunScope scope;
  private final BridgeMachine bridge;
  private final HostNode host;

  /** By the address of the other end. */
  private final Map<Integer, Session> sessions = new TreeMap<>();

  private int nextPort = FIRST_PORT;

  BridgeBfd(RunScope scope, BridgeMachine bridge, HostNode host) {
    this.scope = scope;
    this.bridge = bridge;
    this.host = host;
  }

  /** See {@link SwitchConnection#watch}. */
  void keep(List<String> addresses) {
    List<Integer> wanted = addresses.stream().map(Ipv4Address::parse).toList();
    for (int peer : List.copyOf(sessions.keySet())) {
      if (!wanted.contains(peer)) {
        bridge.detach(requireNonNull(sessions.remove(peer)).name);
      }
    }
    for (int peer : wanted) {
      if (!sessions.containsKey(peer)) {
        Session session = new Session(TunnelWatch.portName(Ipv4Address.format(peer)), nextPort++);
        sessions.put(peer, session);
        describe(session);
      }
    }
  }

  /** The daemon has started. Its database has kept the interfaces, but their sessions are new. */
  void start(SimulatedLoop loop, SeededRandom random) {
    sessions.values().forEach(each -> enter(each, DOWN));
    loop.after(random.nextLong(INTERVAL_NS), () -> tick(loop));
  }

  private void tick(SimulatedLoop loop) {
    expire();
    sessions.forEach(this::send);
    loop.after(INTERVAL_NS, () -> tick(loop));
  }

  void expire() {
    for (Session each : sessions.values()) {
      if (scope.nowNs() - each.heardNs >= TunnelWatch.MISSES * INTERVAL_NS) {
        enter(each, DOWN);
      }
    }
  }

  private void send(int peer, Session session) {
    byte[] packet = new byte[PACKET_BYTES];
    packet[0] = 1 << 5;
    packet[1] = (byte) (session.state << 6);
    packet[2] = TunnelWatch.MISSES;
    packet[3] = PACKET_BYTES;
    byte[] frame =
        Udp.frame(
            DESTINATION_MAC, host.mac(), SOURCE_IP, DESTINATION_IP, UDP_PORT, UDP_PORT, packet);
    host.sendIp(Vxlan.frame(host.mac(), host.ipv4(), peer, 0, frame), peer);
  }

  /** A frame has come with VNI 0. */
  void receive(int peer, byte[] frame) {
    Session session = sessions.get(peer);
    int udp = Udp.at(frame);
    if (session != null && udp >= 0 && Udp.destinationPort(frame, udp) == UDP_PORT) {
      int remote = (Udp.payload(frame, udp)[1] & 0xff) >> 6;
      session.heardNs = scope.nowNs();
      enter(
          session,
          switch (session.state) {
            case DOWN -> remote == UP ? DOWN : remote + 1;
            case INIT -> remote == DOWN ? INIT : UP;
            default -> remote == DOWN ? DOWN : UP;
          });
    }
  }

  private void enter(Session session, int state) {
    boolean wasUp = session.state == UP;
    session.state = state;
    if (wasUp != (state == UP)) {
      scope.note(bridge.name, () -> "BFD on " + session.name + (wasUp ? " is down" : " is up"));
      describe(session);
    }
  }

  private void describe(Session session) {
    bridge.attach(
        new InterfaceRecord(
            bridge.name, session.name, session.port, "", false, session.state == UP, ""),
        _ -> {});
  }
}
