package io.quorate.ovs.mininet;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.Host;
import io.quorate.fabric.Link;
import io.quorate.fabric.LinkPorts;
import io.quorate.fabric.MemberHost;
import io.quorate.fabric.packet.Ipv4Address;
import io.quorate.fabric.packet.MacAddress;
import io.quorate.ovs.mininet.AttachedLinks.End;
import io.quorate.ovs.mininet.AttachedState.HostEnd;
import io.quorate.ovs.topology.LinkMode;
import io.quorate.ovs.topology.NetworkInterface;
import io.quorate.ovs.topology.RunningProcess;
import io.quorate.ovs.topology.Shell;
import io.quorate.ovs.topology.TopologyException;
import io.quorate.ovs.topology.Wait;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Builds and removes what a baseline or a {@link ThirdCopy} adds to an existing network.
 *
 * <pre>
 *   h2 ── s2 ── s2-host ── h2'
 * </pre>
 *
 * <p>A member's host is a bridge, behind a new link that is shaped like that of the network's host.
 * Each server runs in a new namespace, with the addresses of the host that it stands for. All names
 * follow from the fabric, so that they can be removed after a crash.
 */
final class AddedHosts {

  /** Interfaces are named after nodes, with a prefix and a suffix. */
  static final int NAME_CHARS_MAX = 10;

  private static final String SERVER_DEVICE = "eth0";

  private final Fabric fabric;
  private final Shell shell;
  private final OvsCommands ovs;

  AddedHosts(Fabric fabric, Shell shell, OvsCommands ovs) {
    this.fabric = fabric;
    this.shell = shell;
    this.ovs = ovs;
  }

  /** The servers that run in new namespaces. */
  static List<Host> servers(Fabric fabric) {
    List<Host> moved = LinkMode.movedServers(fabric);
    return fabric.hosts().stream()
        .filter(each -> moved.contains(each) || ThirdCopy.is(each))
        .toList();
  }

  boolean isBridge(String name) {
    return MemberHost.in(fabric).stream().anyMatch(each -> each.name().equals(name));
  }

  void refuseTaken(Mininet found) {
    List<String> bridges = ovs.vsctl("list-br").lines().toList();
    for (MemberHost each : MemberHost.in(fabric)) {
      if (bridges.contains(each.name())) {
        throw new TopologyException("the baseline needs the name of the bridge " + each.name());
      }
      refuseTaken(found, each.switchName(), uplink(each), downlink(each), each.name());
    }
    servers(fabric).forEach(each -> refuseTaken(found, each.name(), port(each), farEnd(each)));
  }

  private static void refuseTaken(Mininet found, String node, String... interfaces) {
    if (node.length() > NAME_CHARS_MAX) {
      throw new TopologyException(
          "a baseline needs names of at most %s characters, unlike %s"
              .formatted(NAME_CHARS_MAX, node));
    }
    AttachedPorts.refuseTaken(found, List.of(interfaces));
  }

  /** The end at the member's host. */
  private static String uplink(MemberHost host) {
    return AttachedPorts.PREFIX + host.switchName() + ".u";
  }

  /** The end at its switch. */
  private static String downlink(MemberHost host) {
    return AttachedPorts.PREFIX + host.switchName() + ".d";
  }

  private static String port(Host server) {
    return AttachedPorts.PREFIX + server.name() + ".s";
  }

  /** The server's end, until it is in the server's namespace. */
  private static String farEnd(Host server) {
    return port(server) + "p";
  }

  /**
   * Builds everything, and adds the new links to {@code links}.
   *
   * @param started is told of each server's namespace
   */
  void build(AttachedVariant variant, AttachedLinks links, Consumer<HostEnd> started) {
    MemberHost.in(fabric).forEach(this::addBridge);
    Map<Host, Path> namespaces = new LinkedHashMap<>();
    servers(fabric).forEach(each -> namespaces.put(each, startServerHost(each, started)));
    fabric.switches().forEach(each -> plugInto(each.name()));
    // Only now, because Open vSwitch removes the queueing discipline of a new port.
    for (MemberHost each : MemberHost.in(fabric)) {
      Shaping shaping = variant.shaping(each.link(), fabric);
      links.add(
          each.link(),
          new End(each.name(), false, shaped(shaping, ovs.namespace(), uplink(each))),
          new End(each.switchName(), false, shaped(shaping, ovs.namespace(), downlink(each))));
    }
    namespaces.forEach((server, namespace) -> {
      Shaping shaping = variant.shaping(linkOf(server), fabric);
      links.add(
          linkOf(server),
          new End(server.name(), true, shaped(shaping, namespace, SERVER_DEVICE)),
          new End(server.attachedTo(), false, shaped(shaping, ovs.namespace(), port(server))));
    });
  }

  private void addBridge(MemberHost host) {
    String type = ovs.vsctl("get", "bridge", host.switchName(), "datapath_type").strip();
    String name = host.name();
    ovs.vsctl(
        "add-br", name, "--", "set", "bridge", name, "fail_mode=secure", "datapath_type=" + type);
    run(ovs.namespace(), AttachedPorts.vethScript(uplink(host), downlink(host), fabric.mtuBytes()));
  }

  /** Makes a bridge's ends of the new links its ports. */
  void plugInto(String bridge) {
    for (MemberHost each : MemberHost.in(fabric)) {
      if (each.name().equals(bridge)) {
        plug(each.link(), bridge, uplink(each));
      } else if (each.switchName().equals(bridge)) {
        plug(each.link(), bridge, downlink(each));
      }
    }
    servers(fabric).stream()
        .filter(each -> each.attachedTo().equals(bridge))
        .forEach(each -> plug(linkOf(each), bridge, port(each)));
  }

  private void plug(Link link, String bridge, String name) {
    AttachedPorts.plug(ovs, bridge, name, new LinkPorts(fabric).port(link, bridge));
  }

  private Link linkOf(Host server) {
    return fabric.links().stream()
        .filter(link -> link.a().equals(server.name()))
        .findFirst()
        .orElseThrow();
  }

  /** Its switch takes every reply, so the server needs no ARP. */
  private Path startServerHost(Host server, Consumer<HostEnd> started) {
    Process keeper =
        shell.start(
            "host-" + server.name(),
            ovs.namespace(),
            List.of("unshare", "--net", "sleep", "infinity"));
    long pid = keeper.pid();
    RunningProcess process = RunningProcess.of(server.name(), pid);
    HostEnd end = new HostEnd(server.name(), pid, process.startTicks(), SERVER_DEVICE, false);
    started.accept(end);
    Wait.until(
        "the namespace of " + server.name() + " was not created",
        () -> RunningProcess.read(pid, "comm").strip().equals("sleep"));
    run(
        ovs.namespace(),
        AttachedPorts.vethScript(port(server), farEnd(server), fabric.mtuBytes())
            + "ip link set %s netns %s\n".formatted(farEnd(server), pid));
    run(
        end.namespace(),
        """
        echo 1 >/proc/sys/net/ipv6/conf/%1$s/disable_ipv6 2>/dev/null || true
        ip link set lo up
        ip link set %1$s name %2$s address %3$s arp on up
        ip address add %4$s/32 dev %2$s
        ip neighbour add %5$s lladdr %6$s dev %2$s
        ip route add default via %5$s dev %2$s onlink
        """
            .formatted(
                farEnd(server),
                SERVER_DEVICE,
                MacAddress.format(server.mac()),
                server.ip(),
                Ipv4Address.format(fabric.service().ipv4()),
                MacAddress.format(fabric.service().mac())));
    return end.namespace();
  }

  private NetworkInterface shaped(Shaping shaping, Path namespace, String name) {
    run(namespace, shaping.script(name));
    return NetworkInterface.all(shell, namespace).stream()
        .filter(each -> each.name().equals(name))
        .findFirst()
        .orElseThrow(() -> new TopologyException("interface " + name + " was not created"));
  }

  private void run(Path namespace, String script) {
    if (!script.isEmpty()) {
      shell.feed(script, Shell.in(namespace, "sh -e -s"));
    }
  }

  /** Needs a running Open vSwitch. */
  void removeBridgesAndPorts() {
    for (Host each : servers(fabric)) {
      ovs.vsctl("--if-exists", "del-port", port(each));
    }
    for (MemberHost each : MemberHost.in(fabric)) {
      ovs.vsctl(
          "--if-exists", "del-port", downlink(each), "--", "--if-exists", "del-br", each.name());
    }
  }

  /** A server's pair also ends with its namespace, but only after a while. */
  void removeVeths(Path namespace) {
    MemberHost.in(fabric).forEach(each -> removeVeth(namespace, downlink(each)));
    servers(fabric).forEach(each -> removeVeth(namespace, port(each)));
  }

  private void removeVeth(Path namespace, String name) {
    var _ = shell.attemptIn(namespace, "", "ip link del " + name);
  }
}
