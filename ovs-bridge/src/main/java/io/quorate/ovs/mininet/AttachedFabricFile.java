package io.quorate.ovs.mininet;

import io.quorate.base.file.BadFile;
import io.quorate.base.file.TextFile;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.FabricFile;
import io.quorate.fabric.FabricSetting;
import io.quorate.fabric.packet.MacAddress;
import io.quorate.ovs.mininet.Mininet.FoundHost;
import io.quorate.ovs.mininet.Mininet.Port;
import io.quorate.ovs.mininet.Mininet.Trunk;
import io.quorate.ovs.topology.NetworkInterface;
import io.quorate.ovs.topology.Shell;
import io.quorate.ovs.topology.TopologyException;
import io.quorate.paxos.Durability;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Describes a discovered Mininet as a fabric, with timeouts that fit its links. */
final class AttachedFabricFile {

  private static final int MTU_BYTES = 1_500;
  private static final int MTU_BYTES_MAX = 9_000;

  /** Below this, a measured delay is that of the measuring, and the file's default stays. */
  private static final long DELAY_NS_MIN = 300_000;

  private static final long DELAY_STEP_NS = 100_000;

  private final Mininet found;
  private final Shell shell;
  private final AttachRoles roles;
  private final AttachOptions options;
  private final Map<Trunk, Long> delaysNs;
  private final Predicate<Trunk> blocked;
  private final Optional<ThirdCopy> copy;
  private final List<RoutedClient> routed = new ArrayList<>();

  AttachedFabricFile(
      Mininet found,
      Shell shell,
      AttachRoles roles,
      AttachOptions options,
      Map<Trunk, Long> delaysNs,
      Predicate<Trunk> blocked,
      boolean startsServers) {
    this.copy = roles.thirdCopy().filter(_ -> startsServers);
    this.found = found;
    this.shell = shell;
    this.roles = roles;
    this.options = options;
    this.delaysNs = delaysNs;
    this.blocked = blocked;
    roles.clients().stream().filter(each -> !roles.entryOf(each).equals(each)).forEach(this::route);
  }

  private void route(FoundHost client) {
    Port port = roles.portOf(client);
    int highest =
        Math.max(
            found.numbers(port.switchName()).paxos(),
            found.ports(port.switchName()).getLast().number());
    long mac = MacAddress.parse(roles.entryOf(client).end().mac());
    int planned = highest + 1 + routed.size();
    routed.add(new RoutedClient(client.name(), port.switchName(), planned, port.number(), mac));
  }

  List<RoutedClient> routed() {
    return routed;
  }

  /** The fabric of these switches, which include all that the roles need. */
  Fabric fabric(String name, List<String> switches, Durability durability) {
    String network =
        network(name, switches)
            + "service: {ip: %s, port: %s, delivery: packets}\n"
                .formatted(roles.serviceAddress(), options.servicePort());
    String group =
        roles.group(durability).text(each -> options.variant().of(parse(network + each), found));
    if (options.variant().settings().stream().anyMatch(AttachedFabricFile::namesAProtocol)) {
      group = group.replaceAll("(?m)^  (heartbeat|retransmit): .*\n", ""); // Only Paxos reads them.
    }
    TextFile timed = new TextFile("network", network + group);
    return options.variant().of(FabricSetting.read(timed, options.variant().settings()), found);
  }

  private static boolean namesAProtocol(FabricSetting setting) {
    return setting.key().equals("paxos.protocol") && !setting.value().equals("paxos");
  }

  private static Fabric parse(String text) {
    try {
      return FabricFile.parse(new TextFile("network", text));
    } catch (BadFile e) {
      // Names and addresses are Mininet's. The user has no file in which to look up a line.
      String problem =
          String.valueOf(e.getMessage())
              .replaceFirst("^network[:0-9]* ", "")
              .replaceFirst("(?s)( on line [0-9]+)?[;,] [^;]*$", "");
      throw new TopologyException(
          problem + "; change that in Mininet, or name other --switches, --clients or --hosts", e);
    }
  }

  private String network(String name, List<String> switches) {
    List<Trunk> trunks =
        delaysNs.keySet().stream().filter(each -> switches.containsAll(each.switches())).toList();
    StringBuilder text = new StringBuilder("fabric: " + name + "\n");
    text.append("mtu: %s bytes\nswitches:\n".formatted(mtuBytes(trunks)));
    switches.forEach(each -> text.append(ports(each, trunks)));
    text.append("hosts:\n");
    roles.clients().forEach(each -> text.append(host("client", each)));
    roles.servers().forEach(each -> text.append(host("service-host", each)));
    copy.ifPresent(each -> text.append(host(each)));
    text.append(trunks.isEmpty() ? "" : "links:\n");
    trunks.forEach(each -> text.append(link(each)));
    return text.toString();
  }

  private int mtuBytes(List<Trunk> trunks) {
    Stream<NetworkInterface> ofTrunks =
        trunks.stream()
            .flatMap(each -> Stream.of(each.a(), each.b()))
            .flatMap(port -> found.end(port).stream());
    // Requests and replies reach the hosts in frames of this size.
    Stream<NetworkInterface> ofHosts =
        Stream.concat(roles.clients().stream(), roles.servers().stream())
            .map(Mininet.FoundHost::end);
    int least =
        Stream.concat(ofTrunks, ofHosts)
            .mapToInt(NetworkInterface::mtuBytes)
            .min()
            .orElse(MTU_BYTES);
    return Math.min(least, MTU_BYTES_MAX);
  }

  private String ports(String switchName, List<Trunk> trunks) {
    Map<Integer, String> ports = new TreeMap<>();
    for (Trunk each : trunks) {
      if (each.a().switchName().equals(switchName)) {
        ports.put(found.planned(each.a()), each.b().switchName());
      } else if (each.b().switchName().equals(switchName)) {
        ports.put(found.planned(each.b()), each.a().switchName());
      }
    }
    roles.participants().stream()
        .filter(each -> each.switchName().equals(switchName))
        .forEach(each -> ports.put(found.planned(roles.portOf(each)), each.name()));
    routed.stream()
        .filter(each -> each.switchName().equals(switchName))
        .forEach(each -> ports.put(each.planned(), each.name()));
    if (copy.isPresent() && copy.get().switchName().equals(switchName)) {
      int free = 1; // AttachedVariant then moves it past the ports that the fabric does not use.
      while (ports.containsKey(free)) {
        free++;
      }
      ports.put(free, copy.get().name());
    }
    StringBuilder text = new StringBuilder("  - name: " + switchName + "\n    ports:\n");
    ports.forEach((number, to) -> text.append("      %s: %s\n".formatted(number, to)));
    return text.toString();
  }

  private String host(String role, FoundHost host) {
    String on = roles.portOf(host).switchName();
    return host(role, host.name(), on, host.end().ipv4(), host.end().mac(), host);
  }

  private String host(ThirdCopy third) {
    FoundHost first = roles.servers().getFirst();
    return host("service-host", third.name(), third.switchName(), third.ip(), ThirdCopy.MAC, first);
  }

  /** Its link is like that of {@code model}. */
  private String host(String role, String name, String on, String ip, String mac, FoundHost model) {
    Shaping shaping = Shaping.read(shell, model.namespace(), model.end());
    return "  - {%s: %s, on: %s, ip: %s, mac: \"%s\"%s}\n"
        .formatted(role, name, on, ip, mac, shaping.keys(0));
  }

  /** The simulator has no spanning tree, and uses a backup link as it would a blocked one. */
  private String link(Trunk trunk) {
    Shaping shaping =
        found
            .end(trunk.a())
            .map(end -> Shaping.read(shell, found.namespace(), end))
            .orElse(Shaping.NONE);
    long measuredNs = Objects.requireNonNull(delaysNs.get(trunk));
    long roundedNs = measuredNs < DELAY_NS_MIN ? 0 : measuredNs / DELAY_STEP_NS * DELAY_STEP_NS;
    return "  - {between: %s%s%s}\n"
        .formatted(
            trunk.switches(), shaping.keys(roundedNs), blocked.test(trunk) ? ", backup: yes" : "");
  }
}
