package io.quorate.ovs.xdp;

import io.quorate.fabric.Switch;
import io.quorate.fabric.flow.CountedFlow;
import io.quorate.fabric.flow.Flow;
import io.quorate.fabric.flow.FlowSyntax;
import io.quorate.fabric.flow.Names;
import io.quorate.fabric.packet.Ethernet;
import io.quorate.fabric.plan.FlowPlan;
import io.quorate.fixture.Patience;
import io.quorate.openflow.OpenFlowSwitch;
import io.quorate.openflow.SwitchTables;
import io.quorate.ovs.port.FrameHandler;
import io.quorate.ovs.port.NetworkNamespace;
import io.quorate.ovs.port.Poller;
import io.quorate.ovs.port.PortKind;
import io.quorate.ovs.port.PortOptions;
import io.quorate.ovs.port.RawPort;
import io.quorate.ovs.port.RawPorts;
import io.quorate.ovs.topology.LiveFabric;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** One switch of a fabric with direct links, and a raw port at the far end of each of its ports. */
final class TappedSwitch implements AutoCloseable {

  private static final long MARK = 0x02ee_0000_0001L;

  /** Returns the mark that follows each burst. No cache can, because the source is rewritten. */
  static final Flow ECHO =
      FlowSyntax.flow(
          "priority=65535,dl_dst=02:ee:00:00:00:01,actions=mod_dl_src:02:ee:00:00:00:02,IN_PORT",
          Names.NONE);

  /** The source of the test's frames; the kernels of hosts send frames too. */
  static final long SOURCE = 0x02ee_0000_0003L;

  /** Frames with the same headers for one port. */
  record Burst(int port, List<byte[]> frames) {}

  /** The frames that left each port, the flows' packets and bytes, and the cache's share. */
  record Outcome(Map<Integer, List<String>> frames, Map<String, Long> counts, long hits) {}

  private final LiveFabric live;
  private final String name;
  private final OpenFlowSwitch connection;
  private final Map<Integer, RawPort> taps = new TreeMap<>();
  private final Poller poller = new Poller();
  private Map<Integer, List<String>> out = new TreeMap<>();
  private boolean marked;

  /** Gets the first chance at the frames of the Paxos port, as from a switch's process. */
  private @Nullable XdpCache direct;

  private long sentDirectly;

  TappedSwitch(LiveFabric live, String name) {
    this.live = live;
    this.name = name;
    this.connection = live.dial(name, Patience.LIMIT);
    connection.awaitConnected();
    tap(FlowPlan.PAXOS_PORT, live.switchNamespace(), live.processInterface(name));
    for (Switch.Port port : live.switchNamed(name).ports()) {
      if (live.fabric().hosts().stream().anyMatch(host -> host.name().equals(port.peer()))) {
        tap(port.number(), live.hostNamespace(port.peer()), "eth0");
      } else {
        live.switchNamed(port.peer()).ports().stream()
            .filter(back -> back.peer().equals(name))
            .map(back -> live.names().port(port.peer(), back.number()))
            .forEach(end -> tap(port.number(), live.switchNamespace(), end));
      }
    }
  }

  private void tap(int number, Path namespace, String end) {
    RawPort port =
        NetworkNamespace.callIn(
            namespace, () -> RawPorts.open(PortKind.FFM, end, PortOptions.defaults()));
    taps.put(number, port);
    poller.add(
        port,
        (memory, offset, length, _) -> received(number, FrameHandler.copy(memory, offset, length)));
  }

  private void received(int port, byte[] frame) {
    marked |= Ethernet.destination(frame) == MARK;
    if (Ethernet.source(frame) == SOURCE) {
      out.computeIfAbsent(port, _ -> new ArrayList<>()).add(HexFormat.of().formatHex(frame));
    }
  }

  void install(SwitchTables tables) {
    var _ = connection.synchronise(tables);
    live.awaitCounters(); // The switch's own cache follows in the same rounds.
  }

  /** A shut cache of the switch's present tables. */
  XdpCache loadCache() {
    List<String> ports = List.copyOf(live.names().ports(name).values());
    XdpCache cache =
        NetworkNamespace.callIn(live.switchNamespace(), () -> XdpCache.load(CachedPorts.of(ports)));
    cache.install(connection.readTables(), connection.ports(), List.of(0x7a41L));
    return cache;
  }

  /** Sends each burst when the switch is done with the one before, and returns what came out. */
  Map<Integer, List<String>> send(List<Burst> bursts) {
    out = new TreeMap<>();
    byte[] mark = new byte[60];
    Ethernet.putHeader(mark, MARK, MARK, 0x88b5);
    for (Burst burst : bursts) {
      RawPort port = Objects.requireNonNull(taps.get(burst.port()));
      for (byte[] frame : burst.frames()) {
        if (direct != null
            && burst.port() == FlowPlan.PAXOS_PORT
            && direct.forward(burst.port(), frame, frame.length)) {
          sentDirectly++;
          var _ = direct.flush();
        } else {
          port.send(frame, frame.length);
        }
      }
      port.flush();
      // The switch may reorder what it reads at once, so the second mark comes after all else.
      for (int marks = 0; marks < 2; marks++) {
        marked = false;
        port.send(mark, mark.length);
        port.flush();
        Patience.until("the mark did not return", this::awaitMark);
      }
    }
    while (poller.poll(0) > 0) {}
    return out;
  }

  /** As {@link #play}, but the cache sends what it can of the Paxos port's frames itself. */
  Outcome playDirectly(List<Burst> bursts, XdpCache cache) {
    direct = cache;
    try {
      return play(bursts, cache);
    } finally {
      direct = null;
    }
  }

  long sentDirectly() {
    return sentDirectly;
  }

  private boolean awaitMark() {
    while (!marked && poller.poll(100_000_000) > 0) {}
    return marked;
  }

  Outcome play(List<Burst> bursts, @Nullable XdpCache cache) {
    Map<String, Long> counts = new TreeMap<>();
    count(counts, switchCounts(), -1);
    Map<Integer, List<String>> frames = send(bursts);
    live.awaitCounters();
    count(counts, switchCounts(), 1);
    List<CountedFlow> cached = cache == null ? List.of() : cache.takeCounts();
    count(counts, cached, 1);
    long hits =
        cached.stream()
            .filter(each -> each.flow().table() == 0)
            .mapToLong(CountedFlow::packets)
            .sum();
    return new Outcome(frames, counts, hits);
  }

  private List<CountedFlow> switchCounts() {
    return connection.flowStatistics().stream()
        .map(
            each -> new CountedFlow(each.flow().flow().orElseThrow(), each.packets(), each.bytes()))
        .toList();
  }

  private static void count(Map<String, Long> counts, List<CountedFlow> flows, int sign) {
    for (CountedFlow each : flows) {
      counts.merge("packets of " + each.flow().key(), sign * each.packets(), Long::sum);
      counts.merge("bytes of " + each.flow().key(), sign * each.bytes(), Long::sum);
    }
  }

  @Override
  public void close() {
    poller.close();
    taps.values().forEach(RawPort::close);
    connection.close();
  }
}
