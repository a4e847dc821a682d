package io.quorate.ovs.topology;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.Host;
import io.quorate.fabric.Link;
import io.quorate.fabric.LinkPorts;
import io.quorate.fabric.Switch;
import io.quorate.fabric.TopologyChange.Parts;
import io.quorate.fabric.machines.Part;
import io.quorate.fabric.packet.Ipv4Address;
import io.quorate.fabric.packet.MacAddress;
import io.quorate.fabric.plan.FlowPlan;
import io.quorate.hosts.site.OutsideClients;
import io.quorate.ovs.link.LinkRelay;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Creates the veth pairs of a live fabric and configures its hosts. Offloads are disabled, because
 * the userspace datapath never completes offloaded checksums.
 */
final class VethPairs {

  private static final int VLAN_TAG_BYTES = 4;

  private static final String OFFLOADS =
      " tx off sg off tso off gso off gro off rxvlan off txvlan off >/dev/null";

  private static final int[] PREFIX_BITS = {24, 16, 8};

  private final Fabric fabric;
  private final Part part;
  private final LinkPorts plugs;
  private final LiveNames names;
  private final LinkMode mode;
  private final List<String> directLinks;
  private final Shell shell;

  VethPairs(
      Fabric fabric,
      Part part,
      LiveNames names,
      LinkMode mode,
      List<String> directLinks,
      Shell shell) {
    this.fabric = fabric;
    this.part = part;
    this.plugs = new LinkPorts(fabric);
    this.names = names;
    this.mode = mode;
    this.directLinks = directLinks;
    this.shell = shell;
  }

  private boolean isOrdinary(Host host) {
    return fabric.hasNetwork() && host.role() != Host.Role.SERVICE;
  }

  /** All pairs: links in the description's order, then bonds, then the switches' Paxos ports. */
  List<VethPair> wires() {
    return wires(whole(), 0);
  }

  private Parts whole() {
    return new Parts(part.switches(fabric), part.hosts(fabric), part.links(fabric));
  }

  /** The link process's ends are numbered from {@code firstNumber}. */
  private List<VethPair> wires(Parts parts, int firstNumber) {
    List<VethPair> wires = new ArrayList<>();
    for (Link link : parts.links()) {
      int mtu = part.mtuBytes(fabric, link);
      if (isRelayed(link)) {
        for (String node : List.of(link.a(), link.b())) {
          if (part.has(node)) {
            wires.add(
                new VethPair(
                    names.linkNamespace(),
                    relayEnd(parts, firstNumber, link, node),
                    namespace(node),
                    end(link, node),
                    mtu));
          }
        }
      } else if (!leaves(link)) {
        wires.add(
            new VethPair(
                namespace(link.a()),
                end(link, link.a()),
                namespace(link.b()),
                end(link, link.b()),
                mtu));
      }
    }
    String switches = names.switchNamespace();
    int longestBytes =
        part.links(fabric).stream()
            .mapToInt(link -> part.mtuBytes(fabric, link))
            .reduce(fabric.mtuBytes(), Math::max);
    for (String host : names.bonded(parts.hosts())) {
      wires.add(
          new VethPair(
              switches,
              names.port(host, HostBonds.HOST_PORT),
              names.hostNamespace(host),
              LiveNames.HOST_INTERFACE,
              fabric.mtuBytes()));
    }
    for (Switch each : fabric.hasPaxos() ? parts.switches() : List.<Switch>of()) {
      wires.add(
          new VethPair(
              switches,
              names.processInterface(each.name()),
              switches,
              names.port(each.name(), FlowPlan.PAXOS_PORT),
              longestBytes + VLAN_TAG_BYTES));
    }
    return wires;
  }

  /** True if the link passes this machine's link process. */
  boolean isRelayed(Link link) {
    return mode == LinkMode.EMULATED && part.emulates(link) && !directLinks.contains(link.name());
  }

  /** True if one of its ends is on another machine, or outside the fabric. */
  private boolean leaves(Link link) {
    return !part.has(link.a()) || !part.has(link.b());
  }

  private String relayEnd(Parts parts, int firstNumber, Link link, String towards) {
    int number =
        firstNumber + parts.links().stream().filter(this::isRelayed).toList().indexOf(link);
    return towards.equals(link.a()) ? LinkRelay.endA(number) : LinkRelay.endB(number);
  }

  /** Creates the interfaces of the links that leave this machine, and adds them to {@code ends}. */
  private void layOuterEnds(Parts parts, int firstNumber, Map<String, List<String>> ends) {
    OuterEnds outer = new OuterEnds(fabric, part, shell);
    for (Link link : parts.links().stream().filter(this::leaves).toList()) {
      String near = part.has(link.a()) ? link.a() : link.b();
      String namespace = isRelayed(link) ? names.linkNamespace() : namespace(near);
      String name =
          isRelayed(link)
              ? relayEnd(parts, firstNumber, link, LinkPorts.peer(link, near))
              : end(link, near);
      outer.create(link, namespace, name);
      lines(ends, namespace).add(name);
    }
  }

  private Optional<Host> host(String name) {
    return fabric.hosts().stream().filter(each -> each.name().equals(name)).findFirst();
  }

  private String namespace(String node) {
    return isOnBridge(node) ? names.switchNamespace() : names.hostNamespace(node);
  }

  private boolean isOnBridge(String node) {
    return host(node).isEmpty() || names.bondedHosts().contains(node);
  }

  /** The interface at one end of a link. */
  private String end(Link link, String node) {
    return isOnBridge(node) ? names.port(node, plugs.port(link, node)) : LiveNames.HOST_INTERFACE;
  }

  /** Makes all pairs, their ends up and without offloads, and gives hosts their addresses. */
  void lay() {
    lay(whole(), 0);
  }

  void removeAll() {
    remove(whole());
  }

  /** Deletes the pairs of these parts. */
  void remove(Parts parts) {
    for (VethPair wire : wires(parts, 0)) {
      shell.run("ip", "-n", wire.namespaceB(), "link", "del", wire.b());
    }
  }

  void lay(Parts parts, int firstNumber) {
    Map<String, List<String>> pairs = new LinkedHashMap<>();
    Map<String, List<String>> ends = new LinkedHashMap<>();
    for (VethPair wire : wires(parts, firstNumber)) {
      lines(pairs, wire.namespaceA()).add(wire.creation());
      lines(ends, wire.namespaceA()).add(wire.a());
      lines(ends, wire.namespaceB()).add(wire.b());
    }
    layOuterEnds(parts, firstNumber, ends);
    Map<String, List<String>> addresses = new LinkedHashMap<>();
    parts.hosts().forEach(each -> addresses.put(names.hostNamespace(each.name()), address(each)));
    pairs.forEach((namespace, lines) ->
        shell.feed(String.join("\n", lines) + "\n", "ip", "-n", namespace, "-batch", "-"));
    shell.runTogether(
        ends.entrySet().stream()
            .map(each ->
                Shell.Script.in(
                    each.getKey(),
                    settings(each.getValue(), addresses.getOrDefault(each.getKey(), List.of()))))
            .toList());
  }

  /** Disables offloads, then brings the ends up and applies {@code rest} in one ip(8) batch. */
  private static List<String> settings(List<String> ends, List<String> rest) {
    List<String> script = new ArrayList<>();
    ends.forEach(each -> script.add("ethtool -K " + each + OFFLOADS));
    script.add("ip -batch - <<'IP'");
    ends.forEach(each -> script.add("link set " + each + " up"));
    script.addAll(rest);
    script.add("IP");
    return script;
  }

  private static List<String> lines(Map<String, List<String>> scripts, String namespace) {
    return scripts.computeIfAbsent(namespace, _ -> new ArrayList<>());
  }

  private List<String> address(Host host) {
    List<String> script = new ArrayList<>();
    String device = LiveNames.HOST_INTERFACE;
    String ip = Ipv4Address.format(host.ipv4());
    script.add("link set " + device + " address " + MacAddress.format(host.mac()));
    if (isOrdinary(host)) {
      if (!host.usesDhcp()) {
        script.add("addr add " + ip + "/" + host.prefixLength() + " dev " + device);
      }
      for (int alias : host.aliases()) {
        script.add("addr add " + Ipv4Address.format(alias) + "/32 dev " + device);
      }
      if (host.gateway() != 0) {
        script.add("route add default via " + Ipv4Address.format(host.gateway()));
      }
      return script;
    }
    int bits = prefixBits();
    script.add("addr add " + ip + "/" + bits + " dev " + device);
    // The fabric answers ARP for every address that it knows, so that all are neighbours.
    String to = bits == Integer.SIZE ? "default" : Ipv4Address.format(host.ipv4() & mask(bits));
    String subnet = bits == Integer.SIZE ? to : to + "/" + bits;
    script.add("route replace %s dev %s src %s".formatted(subnet, device, ip));
    if (host.role() == Host.Role.SERVICE) {
      script.add("route replace %s dev %s src %s".formatted(OutsideClients.NETWORK, device, ip));
    }
    return script;
  }

  private static int mask(int bits) {
    return -1 << (Integer.SIZE - bits);
  }

  /** A network that holds every address of the fabric; 32 if there is no sensible one. */
  private int prefixBits() {
    int first = fabric.service().ipv4();
    for (int bits : PREFIX_BITS) {
      int mask = mask(bits);
      boolean all =
          fabric.hosts().stream()
                  .filter(each -> each.role() != Host.Role.PLAIN)
                  .allMatch(each -> (each.ipv4() & mask) == (first & mask))
              && fabric.services().stream()
                  .allMatch(each -> (each.service().ipv4() & mask) == (first & mask));
      if (all) {
        return bits;
      }
    }
    return Integer.SIZE;
  }
}
