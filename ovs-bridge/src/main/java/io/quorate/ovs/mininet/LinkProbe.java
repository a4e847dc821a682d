package io.quorate.ovs.mininet;

import io.quorate.fabric.packet.Ethernet;
import io.quorate.fabric.packet.MacAddress;
import io.quorate.ovs.mininet.Mininet.Port;
import io.quorate.ovs.mininet.Mininet.Trunk;
import io.quorate.ovs.port.FrameHandler;
import io.quorate.ovs.port.NetworkNamespace;
import io.quorate.ovs.port.Poller;
import io.quorate.ovs.port.PortKind;
import io.quorate.ovs.port.PortOptions;
import io.quorate.ovs.port.RawPort;
import io.quorate.ovs.port.RawPorts;
import io.quorate.ovs.topology.NetworkInterface;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Stream;

/**
 * Measures the delay of the links between switches, by frames that it sends from each port. They
 * pass the port's queueing discipline, and whatever relays them; so they also reveal links that are
 * not a single veth pair. The switch that receives one drops it.
 */
final class LinkProbe {

  /** IEEE 802's EtherType for local experiments. */
  private static final int TYPE = 0x88b5;

  private static final long ADDRESS = 0x027a_ffff_ffffL;
  private static final int FRAME_BYTES = 60;
  private static final int ROUNDS = 8;
  private static final long ROUND_NS = 2_000_000;

  /** How long to wait for the frames of a known link, and for those of a port without one. */
  private static final long KNOWN_NS = 3_000_000_000L;

  private static final long UNKNOWN_NS = 1_000_000_000L;

  /** For the later frames of a link, which jitter may have delayed more than the first. */
  private static final long STRAGGLERS_NS = 50_000_000;

  private final List<Port> ports;
  private final List<Port> loose;

  /** The shortest time that a frame took from port {@code a} to port {@code b}. */
  private final Map<Trunk, Long> fastest = new HashMap<>();

  private LinkProbe(List<Port> ports, List<Port> loose) {
    this.ports = ports;
    this.loose = loose;
  }

  /** All links between switches, with the one-way delay in nanoseconds; 0 if no frame crossed. */
  static Map<Trunk, Long> measure(Mininet found, OvsCommands ovs) {
    List<Port> loose = found.looseEnds().size() < 2 ? List.of() : found.looseEnds();
    List<Port> ports =
        Stream.concat(
                found.trunks().stream().flatMap(each -> Stream.of(each.a(), each.b())),
                loose.stream())
            .filter(port -> found.end(port).filter(NetworkInterface::running).isPresent())
            .toList();
    LinkProbe probe = new LinkProbe(ports, loose.stream().filter(ports::contains).toList());
    List<String> bridges = ports.stream().map(Port::switchName).distinct().toList();
    String match =
        String.format(
            Locale.ROOT, "priority=65535,dl_type=0x%x,dl_dst=%s", TYPE, MacAddress.format(ADDRESS));
    // The timeout removes the flow if this process is killed.
    ovs.flowMod(bridges, "add " + match + ",hard_timeout=20,actions=drop");
    try {
      var _ = NetworkNamespace.callIn(found.namespace(), probe::exchange);
    } finally {
      ovs.flowMod(bridges, "delete_strict " + match);
    }
    Map<Trunk, Long> delays = new LinkedHashMap<>();
    Stream.concat(found.trunks().stream(), probe.relayed().stream())
        .sorted(
            Comparator.<Trunk, String>comparing(each -> each.a().switchName(), Mininet.BY_NAME)
                .thenComparingInt(each -> each.a().number()))
        .forEach(each -> delays.put(each, probe.delayNs(each)));
    return delays;
  }

  private LinkProbe exchange() {
    PortOptions options =
        new PortOptions(PortOptions.defaults().reception(), 1 << 16, 128, List.of(TYPE), false, 1);
    List<RawPort> open = new ArrayList<>();
    try (Poller poller = new Poller()) {
      for (Port port : ports) {
        open.add(RawPorts.open(PortKind.FFM, port.name(), options));
        poller.add(
            open.getLast(),
            (memory, offset, length, _) ->
                arrived(port, FrameHandler.copy(memory, offset, length)));
      }
      for (int round = 0; round < ROUNDS; round++) {
        for (int sender = 0; sender < open.size(); sender++) {
          send(open.get(sender), sender);
          var _ = poller.poll(0);
        }
        listen(poller, ROUND_NS);
      }
      awaitArrivals(poller);
    } finally {
      // Closing a packet socket waits for the kernel, some 20 ms.
      try (ExecutorService together = Executors.newCachedThreadPool()) {
        open.forEach(each -> together.execute(each::close));
      }
    }
    return this;
  }

  private static void send(RawPort port, int sender) {
    byte[] frame = new byte[FRAME_BYTES];
    Ethernet.putHeader(frame, ADDRESS, port.macAddress(), TYPE);
    ByteBuffer.wrap(frame)
        .position(Ethernet.HEADER_BYTES)
        .putInt(sender)
        .putLong(System.nanoTime());
    port.send(frame, frame.length);
    var _ = port.flush();
  }

  private void arrived(Port at, byte[] frame) {
    if (frame.length == FRAME_BYTES && Ethernet.destination(frame) == ADDRESS) {
      ByteBuffer fields = ByteBuffer.wrap(frame).position(Ethernet.HEADER_BYTES);
      int sender = fields.getInt();
      if (sender >= 0 && sender < ports.size()) {
        long tookNs = System.nanoTime() - fields.getLong();
        fastest.merge(new Trunk(ports.get(sender), at), tookNs, Math::min);
      }
    }
  }

  private void awaitArrivals(Poller poller) {
    long begunNs = System.nanoTime();
    while (ports.stream()
        .anyMatch(port ->
            reachedFrom(port).isEmpty()
                && System.nanoTime() - begunNs < (loose.contains(port) ? UNKNOWN_NS : KNOWN_NS))) {
      var _ = poller.poll(ROUND_NS);
    }
    listen(poller, STRAGGLERS_NS);
  }

  private static void listen(Poller poller, long lengthNs) {
    long endNs = System.nanoTime() + lengthNs;
    for (long leftNs = lengthNs; leftNs > 0; leftNs = endNs - System.nanoTime()) {
      var _ = poller.poll(leftNs);
    }
  }

  private List<Port> reachedFrom(Port port) {
    return fastest.keySet().stream().filter(way -> way.a().equals(port)).map(Trunk::b).toList();
  }

  /** The pairs of loose ends that reach each other and nothing else. */
  private List<Trunk> relayed() {
    return fastest.keySet().stream()
        .filter(way -> loose.contains(way.a()) && loose.contains(way.b()))
        .filter(way -> Mininet.BY_NAME.compare(way.a().switchName(), way.b().switchName()) < 0)
        .filter(way -> reachedFrom(way.a()).equals(List.of(way.b())))
        .filter(way -> reachedFrom(way.b()).equals(List.of(way.a())))
        .toList();
  }

  private long delayNs(Trunk trunk) {
    Trunk back = new Trunk(trunk.b(), trunk.a());
    return (fastest.getOrDefault(trunk, 0L) + fastest.getOrDefault(back, 0L)) / 2;
  }
}
