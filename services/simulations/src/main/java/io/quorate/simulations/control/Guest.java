package io.quorate.simulations.control;

import io.quorate.control.inventory.InterfaceRecord;
import io.quorate.fabric.Host;
import io.quorate.fabric.packet.Ipv4Address;
import io.quorate.fabric.packet.MacAddress;
import io.quorate.sim.network.DhcpClient;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * A tenant's machine on one interface of a bridge. As under OpenStack, it runs only once the store
 * says that the interface's flows are installed; it stands still while its number changes.
 */
final class Guest extends TenantEndpoint {
  final BridgeMachine bridge;
  final String portId;
  final String tap;

  /** Its port's address, which it has from the start or must get by DHCP. */
  final int address;

  private final RunScope scope;
  private final TrafficCheck traffic;
  private final String tenant;
  private final String ifaceId;
  private final Set<Integer> numbers = new TreeSet<>();
  private @Nullable DhcpClient dhcp;
  private int number;
  private boolean isUp = true;
  private boolean isRunning;
  private long wipesBefore;

  /** What a guest is made of. */
  record Plan(StoredObject port, StoredObject subnet, String tap, String ifaceId) {
    int address() {
      return Ipv4Address.parse(port.objects("fixed_ips").getFirst().text("ip_address"));
    }

    private Host on(BridgeMachine bridge) {
      String cidr = subnet.text("cidr");
      return new Host(
          "%s (%s on %s)".formatted(port, tap, bridge),
          Host.Role.PLAIN,
          bridge.name,
          address(),
          MacAddress.parse(port.text("mac_address")),
          0,
          Integer.parseInt(cidr.substring(cidr.indexOf('/') + 1)),
          Ipv4Address.parse(subnet.text("gateway_ip")),
          List.of());
    }
  }

  Guest(RunScope scope, TrafficCheck traffic, Plan plan, BridgeMachine bridge, boolean usesDhcp) {
    super(scope, traffic, plan.on(bridge), frame -> bridge.datapath.receive(plan.tap, frame));
    this.scope = scope;
    this.traffic = traffic;
    this.bridge = bridge;
    this.portId = plan.port.id();
    this.tap = plan.tap;
    this.address = plan.address();
    this.tenant = plan.port.text("project_id");
    this.ifaceId = plan.ifaceId;
    if (usesDhcp) {
      dhcp = new DhcpClient(scope.simulator, scope.random("dhcp"), stack);
      stack.addHandler(dhcp);
    }
  }

  @Override
  String tenant() {
    return tenant;
  }

  /** Plugs it in, or renumbers it. */
  void takeNumber(int ofport) {
    number = ofport;
    numbers.add(ofport);
    isRunning = false;
    wipesBefore = bridge.wipes();
    describe();
  }

  int number() {
    return number;
  }

  boolean hasHad(int ofport) {
    return numbers.contains(ofport);
  }

  void setUp(boolean up) {
    isUp = up;
    describe();
  }

  boolean isUp() {
    return isUp;
  }

  private void describe() {
    bridge.attach(
        new InterfaceRecord(bridge.name, tap, number, ifaceId, false, isUp, ""), this::deliver);
  }

  void unplug() {
    isRunning = false;
    bridge.detach(tap);
  }

  /** True if its bridge has lost its flows since it got its number. */
  boolean hasSeenWipe() {
    return bridge.wipes() != wipesBefore;
  }

  void run() {
    isRunning = true;
    if (dhcp != null) {
      dhcp.start();
      dhcp = null;
    }
  }

  boolean isRunning() {
    return isRunning;
  }

  boolean hasAddress() {
    return stack.ipv4() != 0;
  }

  @Override
  boolean sends() {
    return isRunning;
  }

  @Override
  public void receive(int port, byte[] frame) {
    if (isRunning) {
      traffic.check(this, frame);
      stack.receive(port, frame);
      if (hasAddress() && stack.ipv4() != address) {
        scope.violated(
            ControlInvariant.ADDRESSES_UNIQUE,
            "DHCP gave %s the address %s, but its port has %s",
            this,
            Ipv4Address.format(stack.ipv4()),
            Ipv4Address.format(address));
      }
    }
  }
}
