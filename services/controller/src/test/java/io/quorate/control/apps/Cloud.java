package io.quorate.control.apps;

import io.quorate.base.json.JsonText;
import io.quorate.control.ControlModule;
import io.quorate.control.core.AppBench;
import io.quorate.control.inventory.Bindings;
import io.quorate.control.inventory.InterfaceRecord;
import io.quorate.control.inventory.Ownership;
import io.quorate.control.inventory.SwitchRecord;
import io.quorate.control.inventory.TunnelWatch;
import io.quorate.control.records.Edit;
import io.quorate.fabric.controller.Command;
import io.quorate.fabric.controller.PacketOut;
import io.quorate.fabric.controller.Update;
import io.quorate.fabric.flow.PacketIn;
import io.quorate.fabric.flow.TunnelKey;
import io.quorate.fabric.packet.BigEndian;
import io.quorate.fabric.packet.Ethernet;
import io.quorate.fabric.packet.Icmp;
import io.quorate.fabric.packet.Ipv4;
import io.quorate.fabric.packet.MacAddress;
import io.quorate.fabric.packet.Udp;
import io.quorate.fabric.plan.FlowBook.Entries;
import io.quorate.fabric.switchapp.Ip;
import io.quorate.fabric.switchapp.Mac;
import io.quorate.fabric.switchapp.Prefix;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Switches, hosts and one controller, with records as the web API writes them. */
final class Cloud implements Wires.Ends {

  final Wires wires = new Wires(this);
  final AppBench controller;
  final List<Update> updates = new ArrayList<>();
  int packetIns;

  private final Map<String, Machine> machines = new LinkedHashMap<>();
  private final Map<String, Prefix> subnets = new LinkedHashMap<>();
  private final Map<String, String> networks = new LinkedHashMap<>();
  private boolean running = true;
  private int numbers;

  Cloud(String... switches) {
    this(List.of(), switches);
  }

  Cloud(List<ControlModule> further, String... switches) {
    Stream<ControlModule> shipped = Stream.of(new Bindings(), new LogicalNetworks());
    controller = new AppBench(Stream.concat(shipped, further.stream()).toList(), this::toSwitch);
    put("physical_ports/eth", "physical_network", "physnet", "interface", "eth1");
    for (String name : switches) {
      String address = wires.add(name).address.toString();
      store(SwitchRecord.key(name), new SwitchRecord(name, "0", address, false));
      store(new InterfaceRecord(name, "vx", Wires.TUNNEL, "", true, true, ""));
      store(new InterfaceRecord(name, "eth1", Wires.PHYSICAL, "", false, true, ""));
      store(Ownership.key(name), new Ownership("c1", 1, 1, true, 0));
      controller.connect(name, Entries.NONE);
    }
  }

  // Records.

  private void commit(Consumer<Edit> transaction) {
    controller.commit(transaction);
    if (running) {
      controller.refresh();
      wires.settle();
    }
  }

  void store(String key, Object value) {
    commit(edit -> edit.put(key, value));
  }

  void store(InterfaceRecord plugged) {
    store(InterfaceRecord.key(plugged.switchName(), plugged.name()), plugged);
  }

  void remove(String key) {
    commit(edit -> edit.remove(key));
  }

  static Map<Object, @Nullable Object> fields(@Nullable Object... namesAndValues) {
    Map<Object, @Nullable Object> fields = new LinkedHashMap<>();
    for (int i = 0; i < namesAndValues.length; i += 2) {
      fields.put(Objects.requireNonNull(namesAndValues[i]), namesAndValues[i + 1]);
    }
    return fields;
  }

  /** Creates a record, or changes some of its fields. */
  void put(String key, @Nullable Object... namesAndValues) {
    Map<Object, @Nullable Object> all = fields();
    String before = controller.records().get(key);
    if (before != null && JsonText.parse(before) instanceof Map<?, ?> old) {
      all.putAll(old);
    }
    all.putAll(fields(namesAndValues));
    store(key, all);
  }

  /** With one subnet of the same id. Its VNI is its number; {@code vlan} takes that as its tag. */
  int network(String id, String type, String cidr) {
    int number = ++numbers;
    boolean physical = type.equals("flat") || type.equals("vlan");
    put(
        "networks/" + id,
        "quorate:number",
        number,
        "admin_state_up",
        true,
        "mtu",
        type.equals("vxlan") ? 1450 : 1500,
        "provider:network_type",
        type,
        "provider:physical_network",
        physical ? "physnet" : null,
        "provider:segmentation_id",
        type.startsWith("v") ? number : null);
    subnet(id, id, cidr);
    return number;
  }

  /** Its id can stand for the network wherever a port or a host is made. */
  void subnet(String id, String network, String cidr) {
    subnets.put(id, Prefix.parse(cidr));
    networks.put(id, network);
    put(
        "subnets/" + id,
        "network_id",
        network,
        "cidr",
        cidr,
        "gateway_ip",
        address(id, 1).ip().toString(),
        "enable_dhcp",
        true,
        "dns_nameservers",
        List.of(),
        "host_routes",
        List.of());
  }

  private Prefix address(String network, int host) {
    Prefix subnet = Objects.requireNonNull(subnets.get(network));
    return new Prefix(new Ip(subnet.ip().bits() + host), subnet.length());
  }

  /** Equal IP addresses have equal Ethernet addresses, in whatever network. */
  private static Mac macOf(Prefix address) {
    return new Mac(0xfa16_0000_0000L | Integer.toUnsignedLong(address.ip().bits()));
  }

  void port(String id, String network, int host, String owner, String device, List<String> groups) {
    Prefix address = address(network, host);
    put(
        "ports/" + id,
        "network_id",
        networks.get(network),
        "mac_address",
        macOf(address).toString(),
        "fixed_ips",
        List.of(fields("subnet_id", network, "ip_address", address.ip().toString())),
        "admin_state_up",
        true,
        "device_owner",
        owner,
        "device_id",
        device,
        "port_security_enabled",
        !groups.isEmpty(),
        "security_groups",
        groups,
        "allowed_address_pairs",
        List.of());
  }

  /** It has port security if it has groups. */
  Machine vm(String id, String network, int host, String switchName, String... groups) {
    port(id, network, host, "", "", List.of(groups));
    Machine vm = machine(id, network, host);
    plug(vm, switchName);
    return vm;
  }

  /** A host in a physical network, of which the controller knows nothing. */
  Machine machine(String id, String network, int host) {
    Prefix address = address(network, host);
    Machine made = new Machine(this, id, macOf(address), address);
    machines.put(id, made);
    return made;
  }

  /** It gets the lowest free number of that switch, as from Open vSwitch after a restart. */
  void plug(Machine vm, String switchName) {
    unplug(vm);
    Set<Integer> taken = new TreeSet<>(List.of(Wires.TUNNEL, Wires.PHYSICAL));
    at(switchName).forEach(other -> taken.add(other.ofport));
    vm.ofport =
        IntStream.iterate(1, n -> n + 1).filter(n -> !taken.contains(n)).findFirst().orElseThrow();
    vm.switchName = switchName;
    store(new InterfaceRecord(switchName, "tap-" + vm.id, vm.ofport, vm.id, false, true, ""));
  }

  void unplug(Machine vm) {
    if (vm.ofport > 0) {
      remove(InterfaceRecord.key(vm.switchName, "tap-" + vm.id));
      vm.switchName = "nowhere";
      vm.ofport = 0;
    }
  }

  private Stream<Machine> at(String switchName) {
    return machines.values().stream().filter(each -> each.switchName.equals(switchName));
  }

  void router(String id, String... networks) {
    put("routers/" + id, "quorate:number", ++numbers, "admin_state_up", true, "routes", List.of());
    Stream.of(networks).forEach(network -> attach(id, network, 1));
  }

  void attach(String router, String network, int host) {
    port(router + "-" + network, network, host, "network:router_interface", router, List.of());
  }

  void route(String router, String destination, String nextHop) {
    put(
        "routers/" + router,
        "routes",
        List.of(fields("destination", destination, "nexthop", nextHop)));
  }

  void gateway(String router, String network, int host) {
    put("routers/" + router, "external_gateway_info", fields("enable_snat", true));
    port(router + "-gateway", network, host, "network:router_gateway", router, List.of());
  }

  String gatewaySwitch(String router) {
    return GatewayChoice.switchOf(controller.records(), router);
  }

  void floating(String address, String router, Machine vm) {
    put(
        "floatingips/" + address,
        "quorate:number",
        ++numbers,
        "floating_ip_address",
        address,
        "router_id",
        router,
        "fixed_ip_address",
        vm.ip());
  }

  /** A group that lets everything out. */
  void group(String id) {
    put("security_groups/" + id, "quorate:number", ++numbers);
    rule(id + "-out", id, "egress");
  }

  void rule(String id, String group, String direction, @Nullable Object... further) {
    Map<Object, @Nullable Object> rule =
        fields("security_group_id", group, "direction", direction, "ethertype", "IPv4");
    rule.putAll(fields(further));
    store("security_group_rules/" + id, rule);
  }

  // The controller.

  void review() {
    controller.review();
    commit(_ -> {});
  }

  /** The switch has applied all that the reviews have asked. */
  void confirm(String switchName) {
    put(Ownership.key(switchName), "waited", 1);
  }

  /** What one end of a BFD session reports. */
  void hear(String listener, String speaker, boolean up) {
    Ip address = wires.box(speaker).address;
    int ofport = Wires.PHYSICAL + (address.bits() & 0xff);
    var _ = up ? wires.box(listener).silent.remove(ofport) : wires.box(listener).silent.add(ofport);
    store(
        new InterfaceRecord(
            listener, TunnelWatch.portName(address.toString()), ofport, "", false, up, ""));
  }

  void stopController() {
    running = false;
  }

  void startController() {
    running = true;
    controller.restart();
    wires.boxes.values().forEach(box -> controller.connect(box.name, box.entries()));
    wires.settle();
  }

  void advance(Duration time) {
    wires.nowNs += time.toNanos();
    wires.boxes.values().forEach(box -> box.pipeline.expire(wires.nowNs));
    controller.advanceTo(wires.nowNs);
  }

  private void toSwitch(Object input) {
    switch (input) {
      case Update update -> {
        updates.add(update);
        wires.box(update.switchName()).apply(update);
      }
      case PacketOut out -> wires.box(out.switchName()).output(out.port(), out.frame());
      case Command.Resubmit it ->
          wires.box(it.switchName()).receive(it.frame(), it.inPort(), it.tunnel(), it.table());
      case Command.FlushZone it -> wires.box(it.switchName()).flush(it.zone());
      default -> throw new AssertionError(input);
    }
  }

  // Frames.

  void emit(Machine from, byte[] frame) {
    if (from.ofport > 0) {
      wires.box(from.switchName).receive(frame, from.ofport, TunnelKey.NONE, 0);
    } else if (from.switchName.isEmpty()) {
      wires.fromOutside(
          from.vlan == 0 ? frame : Ethernet.pushTag(frame, Ethernet.TYPE_VLAN, from.vlan));
    }
  }

  /**
   * Returns a line such as {@code b: udp 10.0.0.2:7 > 10.0.0.3:9} for each IP packet that arrives.
   */
  List<String> send(Machine from, byte[] frame) {
    machines.values().forEach(each -> each.received.clear());
    emit(from, frame);
    wires.settle();
    List<String> lines = new ArrayList<>();
    for (Machine each : machines.values()) {
      each.received.stream()
          .filter(got -> Ipv4.at(got) >= 0)
          .forEach(got -> lines.add(each.id + ": " + describe(got)));
    }
    return lines;
  }

  /** Who has received anything since the last frame was sent. */
  List<String> receivers() {
    return machines.values().stream()
        .filter(it -> !it.received.isEmpty())
        .map(it -> it.id)
        .toList();
  }

  private static String describe(byte[] frame) {
    int ip = Ipv4.at(frame);
    Ip from = new Ip(Ipv4.source(frame, ip));
    Ip to = new Ip(Ipv4.destination(frame, ip));
    int icmp = Icmp.at(frame);
    if (icmp >= 0) {
      return "icmp %d/%d %s > %s"
          .formatted(Icmp.type(frame, icmp), Icmp.code(frame, icmp), from, to);
    }
    if (Ipv4.isFragment(frame, ip)) {
      return "fragment of %d %s > %s".formatted(Ipv4.totalBytes(frame, ip), from, to);
    }
    int ports = Ipv4.payloadAt(frame, ip);
    return "%s %s:%d > %s:%d"
        .formatted(
            Udp.at(frame) >= 0 ? "udp" : "tcp",
            from,
            BigEndian.u16(frame, ports),
            to,
            BigEndian.u16(frame, ports + 2));
  }

  @Override
  public void toPort(String switchName, int port, byte[] frame) {
    at(switchName).filter(vm -> vm.ofport == port).forEach(vm -> vm.receive(frame));
  }

  @Override
  public void toOutside(byte[] frame) {
    boolean tagged = Ethernet.type(frame) == Ethernet.TYPE_VLAN;
    int vlan = tagged ? BigEndian.u16(frame, Ethernet.HEADER_BYTES) : 0;
    long to = Ethernet.destination(frame);
    at("")
        .filter(host -> host.vlan == vlan && (to == host.mac.bits() || MacAddress.isGroup(to)))
        .forEach(host -> host.receive(tagged ? Ethernet.popTag(frame) : frame));
  }

  @Override
  public void toController(String switchName, byte[] frame, PacketIn about) {
    packetIns++;
    if (running && wires.box(switchName).missed == null) {
      controller.packetIn(switchName, frame, about);
    }
  }
}
