package io.quorate.ovs.run;

import io.quorate.fabric.Host;
import io.quorate.fabric.Switch;
import io.quorate.fabric.plan.FlowPlan;
import io.quorate.fabric.report.LostFrames;
import io.quorate.fabric.report.LostFrames.Cause;
import io.quorate.openflow.OpenFlowException;
import io.quorate.openflow.OpenFlowSwitch;
import io.quorate.openflow.SwitchPort;
import io.quorate.ovs.link.LaneFigures;
import io.quorate.ovs.link.LinkControl;
import io.quorate.ovs.link.LinkException;
import io.quorate.ovs.port.NetworkNamespace;
import io.quorate.ovs.port.PortException;
import io.quorate.ovs.topology.Deployment;
import io.quorate.ovs.topology.LinkMode;
import io.quorate.ovs.topology.LiveFabric;
import io.quorate.ovs.topology.Shell;
import io.quorate.ovs.topology.TopologyException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/** Reads the counters of lost frames that this machine's link emulator and kernel keep. */
public final class LiveLosses {

  /** {@link LostFrames#entries} as a file, in which a machine reports them. */
  public record Counted(Map<String, Long> entries) {}

  private final Deployment live;
  private final Shell shell;
  private final Consumer<String> logger;

  /** By interface, the direction of a link in which a switch sends. Ports may come and go. */
  private final Map<String, Direction> ports = new TreeMap<>();

  private record Direction(String from, String to) {}

  public LiveLosses(Deployment live, Consumer<String> logger) {
    this.live = live;
    this.shell = new Shell(live.runDirectory());
    this.logger = logger;
  }

  /** All since the fabric was built. The logger hears of what cannot be read. */
  public LostFrames read() {
    LostFrames lost = new LostFrames();
    if (live instanceof LiveFabric own && own.links() == LinkMode.EMULATED) {
      attempt("the links", () -> readLinks(own, lost));
    }
    attempt("the switches", () -> readPorts(lost));
    for (Host host : live.part().hosts(live.fabric())) {
      attempt(host.name(), () -> readHost(host, lost));
    }
    return lost;
  }

  private void attempt(String what, Runnable reading) {
    try {
      reading.run();
    } catch (LinkException
        | OpenFlowException
        | PortException
        | TopologyException
        | UncheckedIOException e) {
      logger.accept("the frames lost at " + what + " are not counted: " + e.getMessage());
    }
  }

  private static void readLinks(LiveFabric live, LostFrames lost) {
    try (LinkControl links = live.linkControl()) {
      lost.addAll(of(links.figures()));
    }
  }

  static LostFrames of(List<LaneFigures> lanes) {
    LostFrames lost = new LostFrames();
    for (LaneFigures lane : lanes) {
      String place = lane.from() + "->" + lane.to();
      lane.dropped().forEach((reason, count) -> lost.add(Cause.of(reason), place, count));
      lost.add(Cause.PORT_QUEUE, place, lane.kernelDrops());
      lost.add(Cause.INTERFACE, place, lane.unsent());
    }
    return lost;
  }

  private void readPorts(LostFrames lost) {
    if (ports.isEmpty()) {
      live.switches().forEach(this::findPorts);
    }
    Path namespace = live.switchNamespace();
    Map<String, Long> unsent = KernelCounters.unsent(file(namespace, "dev"));
    Map<String, Long> unread =
        KernelCounters.unread(shell.attemptIn(namespace, "", "ss -0 -a -m").output());
    Map<String, Long> shaped = shaped(namespace);
    ports.forEach((name, way) -> {
      String out = way.from + "->" + way.to;
      lost.add(Cause.INTERFACE, out, unsent.getOrDefault(name, 0L));
      lost.add(Cause.TRAFFIC_CONTROL, out, shaped.getOrDefault(name, 0L));
      lost.add(Cause.PORT_QUEUE, way.to + "->" + way.from, unread.getOrDefault(name, 0L));
    });
  }

  private void findPorts(Switch of) {
    try (OpenFlowSwitch connection = RunCounters.connect(live, of.name())) {
      for (SwitchPort port : connection.ports()) {
        int planned = live.portNumbers(of.name()).swapped(port.number());
        String peer =
            of.ports().stream()
                .filter(each -> each.number() == planned)
                .map(Switch.Port::peer)
                .findFirst()
                .orElse(planned == FlowPlan.PAXOS_PORT ? "paxos" : "");
        if (!peer.isEmpty()) {
          ports.put(port.name(), new Direction(of.name(), peer));
        }
      }
    }
  }

  private void readHost(Host host, LostFrames lost) {
    Path namespace = live.hostNamespace(host.name());
    String out = host.name() + "->" + host.attachedTo();
    String udp = file(namespace, "snmp");
    lost.add(Cause.HOST_QUEUE, host.name(), KernelCounters.udp(udp, "RcvbufErrors"));
    lost.add(
        Cause.HOST,
        host.name(),
        KernelCounters.udp(udp, "NoPorts") + KernelCounters.udp(udp, "InCsumErrors"));
    KernelCounters.unsent(file(namespace, "dev"))
        .values()
        .forEach(count -> lost.add(Cause.INTERFACE, out, count));
    shaped(namespace).values().forEach(count -> lost.add(Cause.TRAFFIC_CONTROL, out, count));
  }

  /** Only somebody else's network has queueing disciplines. */
  private Map<String, Long> shaped(Path namespace) {
    return live.isShared()
        ? KernelCounters.shaped(shell.attemptIn(namespace, "", "tc -s qdisc show").output())
        : Map.of();
  }

  private static String file(Path namespace, String name) {
    return NetworkNamespace.callIn(
        namespace,
        () -> {
          try {
            return Files.readString(Path.of("/proc/thread-self/net", name));
          } catch (IOException e) {
            throw new UncheckedIOException(e);
          }
        });
  }
}
