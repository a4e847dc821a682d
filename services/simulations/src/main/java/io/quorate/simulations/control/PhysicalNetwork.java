package io.quorate.simulations.control;

import io.quorate.control.inventory.InterfaceRecord;
import io.quorate.fabric.Host;
import io.quorate.fabric.packet.Ethernet;
import io.quorate.fabric.packet.Ipv4Address;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;

/** The Ethernet switch behind every bridge's uplink, with one untagged host: the outside. */
final class PhysicalNetwork {
  static final String OUTSIDE = "outside";
  static final String CIDR = "203.0.113.0/24";
  static final String OUTSIDE_IP = "203.0.113.1";
  private static final int PREFIX_LENGTH = 24;
  static final long OUTSIDE_MAC = 0x0200_cb00_7101L;
  private static final int UPLINK_PORT = 2;
  private static final long LATENCY_NS = 50_000;

  final TenantEndpoint outside;
  private final RunScope scope;
  private final List<BridgeMachine> bridges;
  private final List<Consumer<byte[]>> ports = new ArrayList<>();
  private final Map<Long, Integer> learned = new TreeMap<>();

  PhysicalNetwork(RunScope scope, TrafficCheck traffic, List<BridgeMachine> bridges) {
    this.scope = scope;
    this.bridges = bridges;
    int address = Ipv4Address.parse(OUTSIDE_IP);
    Host host =
        new Host(
            OUTSIDE, Host.Role.PLAIN, "wall", address, OUTSIDE_MAC, 0, PREFIX_LENGTH, 0, List.of());
    this.outside =
        new TenantEndpoint(scope, traffic, host, frame -> forward(0, frame)) {
          @Override
          String tenant() {
            return OUTSIDE;
          }

          @Override
          public void receive(int port, byte[] frame) {
            stack.receive(port, frame);
          }
        };
    ports.add(outside::deliver);
    for (BridgeMachine bridge : bridges) {
      int port = ports.size();
      String name = BridgeDatapath.UPLINK;
      ports.add(frame -> bridge.datapath.receive(name, frame));
      bridge.attach(
          new InterfaceRecord(bridge.name, name, UPLINK_PORT, "", false, true, ""),
          frame -> forward(port, frame));
    }
  }

  private void forward(int from, byte[] frame) {
    learned.put(Ethernet.source(frame), from);
    Integer known = learned.get(Ethernet.destination(frame));
    for (int to = 0; to < ports.size(); to++) {
      if (to != from && (known == null || known == to)) {
        Consumer<byte[]> port = ports.get(to);
        scope.simulator.after(LATENCY_NS, () -> port.accept(frame));
      }
    }
  }

  /** The bridge to which it sends the frames for an address; empty if it floods them. */
  Optional<BridgeMachine> placeOf(long mac) {
    return Optional.ofNullable(learned.get(mac))
        .filter(port -> port > 0)
        .map(port -> bridges.get(port - 1));
  }

  /** Forgets all addresses, as time would. */
  void age() {
    learned.clear();
    outside.forgetNeighbours();
  }
}
