package io.quorate.bench.pipeline;

import io.quorate.base.file.TextFile;
import io.quorate.bench.Samples;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.FabricFile;
import io.quorate.fabric.Host;
import io.quorate.fabric.apps.SwitchApps;
import io.quorate.fabric.controller.Controller;
import io.quorate.fabric.controller.Output;
import io.quorate.fabric.controller.Store;
import io.quorate.fabric.controller.UpdateOrder;
import io.quorate.fabric.packet.Dhcp;
import io.quorate.fabric.packet.Ethernet;
import io.quorate.fabric.packet.MacAddress;
import io.quorate.fabric.packet.Udp;
import io.quorate.fabric.plan.FlowBook.Entries;
import io.quorate.fabric.switchapp.Mac;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.Objects;
import java.util.StringJoiner;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;

/**
 * The mean processor time that one change costs the controller, from the event to the bundles that
 * it may send, in a network and in one ten times the size. The store is in memory, and the JVM is
 * warm.
 */
final class ChangeCost {
  private static final int CHANGES = 40;
  private static final int WARM_UPS = 2;
  private static final int HOSTS_PER_VLAN = 100;
  private static final int DHCP_TABLE = 20;
  private static final long FIRST_MAC = 0x0200_0000_0000L;

  private final Fabric fabric;
  private final Controller controller;
  private final UpdateOrder order;

  private ChangeCost(String yaml, Store store) {
    fabric = FabricFile.parse(new TextFile("network.yaml", yaml));
    controller = new Controller(fabric, SwitchApps.shipped().with(new StoredPorts()), store, 0);
    order = new UpdateOrder(controller);
    fabric.switches().forEach(each -> order.confirmed(order.sync(each.name(), Entries.NONE)));
  }

  public static void main(String[] rounds) {
    for (int i = 0; i < WARM_UPS; i++) {
      round(new Samples());
    }
    Samples times = new Samples();
    Samples.repeat(rounds[0], () -> round(times));
    times.print(2, "change", "ms", "ten times the size, ms", "ratio");
  }

  private static void round(Samples into) {
    add(into, "a lease: 200 and 2,000 hosts, 8 switches", lease(8, 200), lease(8, 2_000));
    add(into, "a lease: 8 and 80 switches, 200 hosts", lease(8, 200), lease(80, 200));
    add(into, "one more port: 1,000 and 10,000 ports", port(1_000, true), port(10_000, true));
    add(into, "the same app without pieces", port(1_000, false), port(10_000, false));
    add(into, "a host's link goes down: 200 and 2,000 hosts", down(8, 200), down(8, 2_000));
  }

  private static void add(Samples into, String row, double smallMs, double largeMs) {
    into.add(row, smallMs, largeMs, largeMs / smallMs);
  }

  /** The last hosts take their leases after all others. */
  private static double lease(int switches, int hosts) {
    ChangeCost network = new ChangeCost(campus(switches, hosts), Store.inMemory());
    IntStream.range(0, hosts - CHANGES).forEach(network::lease);
    return meanMs(i -> network.lease(hosts - CHANGES + i));
  }

  private void lease(int number) {
    Host host = fabric.hosts().get(number);
    Output offered = request(host, Dhcp.of(Dhcp.DISCOVER, 1, host.mac()));
    Dhcp offer = Objects.requireNonNull(Dhcp.ofFrame(offered.packetOuts().getFirst().frame()));
    Dhcp request =
        Dhcp.of(Dhcp.REQUEST, 1, host.mac())
            .with(Dhcp.REQUESTED_ADDRESS, offer.yourIp())
            .with(Dhcp.SERVER_ID, offer.option(Dhcp.SERVER_ID));
    send(request(host, request), fabric.switches().size());
  }

  private Output request(Host host, Dhcp message) {
    byte[] frame = Udp.frame(MacAddress.BROADCAST, host.mac(), 0, -1, 68, 67, message.encode());
    return controller.packetIn(host.attachedTo(), portOf(host), DHCP_TABLE, frame, 0);
  }

  private int portOf(Host host) {
    return controller.view().port(host.name()).number();
  }

  private static double down(int switches, int hosts) {
    ChangeCost network = new ChangeCost(campus(switches, hosts), Store.inMemory());
    return meanMs(i -> {
      Host host = network.fabric.hosts().get(i);
      network.send(
          network.controller.portStatus(host.attachedTo(), network.portOf(host), false, 0), 1);
    });
  }

  private static double port(int ports, boolean pieces) {
    Store store = Store.inMemory();
    List<Store.Item> items =
        IntStream.range(0, ports)
            .mapToObj(i -> new Mac(FIRST_MAC + i))
            .map(mac -> new Store.Item(mac.toString(), StoredPorts.address(mac), Long.MAX_VALUE))
            .toList();
    store.save("StoredPorts", items);
    String yaml =
        """
        fabric: ports
        switches: [a, b]
        hosts: [{host: h1, on: a}, {host: h2, on: b}]
        links: [{between: [a, b]}]
        pipeline: {StoredPorts: {table: 0, config: {pieces: %s}}}
        """
            .formatted(pieces ? "yes" : "no");
    ChangeCost network = new ChangeCost(yaml, store);
    return meanMs(i -> {
      byte[] frame = new byte[Ethernet.HEADER_BYTES];
      Ethernet.setSource(frame, FIRST_MAC + ports + i);
      network.send(network.controller.packetIn("a", 1, 0, frame, 0), 2);
    });
  }

  private void send(Output output, int expectedBundles) {
    List<UpdateOrder.Step> steps = order.submit(output.updates());
    if (steps.size() != expectedBundles || !output.problems().isEmpty()) {
      throw new IllegalStateException(steps.size() + " bundles; " + output.problems());
    }
    steps.stream().filter(UpdateOrder.Step::awaited).forEach(order::confirmed);
  }

  private static double meanMs(IntConsumer change) {
    long startNs = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
    IntStream.range(0, CHANGES).forEach(change);
    return (ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime() - startNs)
        / 1e6
        / CHANGES;
  }

  /** A ring of switches with the shipped apps. The hosts use DHCP, and are spread over the ring. */
  private static String campus(int switches, int hosts) {
    StringJoiner names = new StringJoiner(", ");
    StringJoiner links = new StringJoiner(", ");
    StringJoiner places = new StringJoiner(", ");
    StringJoiner access = new StringJoiner(", ");
    StringJoiner pools = new StringJoiner(", ");
    StringJoiner gateways = new StringJoiner(", ");
    for (int i = 0; i < switches; i++) {
      names.add("s" + i);
      links.add("{between: [s%s, s%s]}".formatted(i, (i + 1) % switches));
    }
    for (int i = 0; i < hosts; i++) {
      places.add("{host: h%s, on: s%s, ip: dhcp}".formatted(i, i % switches));
      access.add("h%s: %s".formatted(i, 2 + i / HOSTS_PER_VLAN));
    }
    for (int vlan = 2; vlan < 2 + hosts / HOSTS_PER_VLAN; vlan++) {
      pools.add("{vlan: #, server: 10.0.#.1/24, range: 10.0.#.100-250}".replace("#", "" + vlan));
      gateways.add("{vlan: #, address: 10.0.#.1/24}".replace("#", "" + vlan));
    }
    return """
    fabric: campus
    switches: [%s]
    links: [%s]
    hosts: [%s]
    pipeline:
      classifier: {table: 0, goto: VLAN}
      VLAN: {table: 10, goto: DHCP, config: {access: {%s}}}
      DHCP: {table: 20, goto: L2, config: {pools: [%s]}}
      L2: {table: 30, goto: [ARP, L3]}
      ARP: {table: 40}
      L3: {table: 50, lookup: L2, config: {gateways: [%s]}}
    """
        .formatted(names, links, places, access, pools, gateways);
  }
}
