package io.quorate.ovs.topology;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.Link;
import io.quorate.fabric.LinkPorts;
import io.quorate.fabric.Sampling;
import io.quorate.fabric.Switch;
import io.quorate.fabric.flow.VxlanPort;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The switches of a fabric as bridges of one Open vSwitch. */
final class Bridges {

  private static final String COLLECTOR_SETS = "Flow_Sample_Collector_Set";
  private static final Pattern COMMA = Pattern.compile(",");

  private final Fabric fabric;
  private final LinkPorts plugs;
  private final LiveNames names;
  private final PortType portType;
  private final DatapathKind datapath;
  private final OvsDaemons daemons;
  private final TunnelBridges tunnels;

  Bridges(
      Fabric fabric,
      LiveNames names,
      PortType portType,
      DatapathKind datapath,
      OvsDaemons daemons,
      Shell shell) {
    this.tunnels = new TunnelBridges(names, portType, daemons, shell);
    this.fabric = fabric;
    this.plugs = new LinkPorts(fabric);
    this.names = names;
    this.portType = portType;
    this.datapath = datapath;
    this.daemons = daemons;
  }

  void create(List<Switch> switches) {
    if (switches.isEmpty()) {
      return; // A machine may run only clients.
    }
    List<String> commands = new ArrayList<>();
    switches.forEach(each -> create(each, commands));
    daemons.vsctl(commands.toArray(String[]::new));
    for (Switch each : switches) {
      each.ports().stream()
          .filter(port -> port.tunnel() != null)
          .forEach(port -> tunnels.create(each, port));
    }
    if (fabric.sampling() != null) {
      addCollectorSets(switches);
    }
  }

  /** Adds a port to a bridge that exists. */
  void addPort(Switch each, Switch.Port port) {
    if (port.tunnel() != null) {
      tunnels.create(each, port);
      return;
    }
    List<String> commands = new ArrayList<>();
    addPort(each, port.number(), commands);
    daemons.vsctl(commands.toArray(String[]::new));
  }

  void deletePort(Switch each, Switch.Port port) {
    if (port.tunnel() != null) {
      tunnels.delete(port.tunnel());
    } else {
      daemons.vsctl("--if-exists", "del-port", names.port(each.name(), port.number()));
    }
  }

  /** Restores what a new ovs-vswitchd does not find in the database. */
  void restore(List<Switch> switches) {
    switches.forEach(each -> tunnelsOf(each).forEach(tunnels::configure));
  }

  private static List<VxlanPort> tunnelsOf(Switch each) {
    return each.ports().stream().map(Switch.Port::tunnel).filter(Objects::nonNull).toList();
  }

  /** A new exporter sends its templates at once; an old one only every ten minutes. */
  void restartExporters() {
    daemons.vsctl("--all", "destroy", COLLECTOR_SETS);
    addCollectorSets(fabric.switches());
  }

  private String owner(Switch each) {
    return "external_ids:datapath=" + datapathId(each);
  }

  private void addCollectorSets(List<Switch> switches) {
    List<String> commands = new ArrayList<>();
    for (Switch each : switches) {
      String bridge = "@bridge" + datapathId(each);
      String exporter = "@exporter" + datapathId(each);
      commands.addAll(List.of("--", "--id=" + bridge, "get", "bridge", names.bridge(each.name())));
      commands.addAll(List.of("--", "--id=" + exporter, "create", "IPFIX"));
      commands.add("targets=\"" + LiveFabric.IPFIX_TARGET + "\"");
      commands.addAll(List.of("--", "create", COLLECTOR_SETS, "id=" + Sampling.COLLECTOR_SET));
      commands.addAll(List.of("bridge=" + bridge, "ipfix=" + exporter, owner(each)));
    }
    daemons.vsctl(commands.toArray(String[]::new));
  }

  /** Deletes a bridge with its flows and database rows. */
  void delete(Switch each) {
    if (fabric.sampling() != null) {
      // A collector set would keep the bridge's row alive.
      daemons
          .vsctl("--bare", "--columns=_uuid", "find", COLLECTOR_SETS, owner(each))
          .lines()
          .filter(row -> !row.isBlank())
          .forEach(row -> daemons.vsctl("destroy", COLLECTOR_SETS, row));
    }

    tunnelsOf(each).forEach(tunnels::delete);
    daemons.vsctl("--if-exists", "del-br", names.bridge(each.name()));
  }

  private void create(Switch each, List<String> commands) {
    String bridge = names.bridge(each.name());
    commands.addAll(List.of("--", "add-br", bridge, "--", "set", "bridge", bridge));
    commands.add("datapath_type=" + (datapath == DatapathKind.KERNEL ? "system" : "netdev"));
    commands.add("fail-mode=secure");
    commands.add("protocols=OpenFlow10,OpenFlow13,OpenFlow14");
    commands.add(String.format(Locale.ROOT, "other-config:datapath-id=%016x", datapathId(each)));
    commands.add("other-config:disable-in-band=true");
    if (fabric.sampling() != null) {
      // For bursts of copied frames. The default is 100; ovs-vswitchd.conf.db(5) allows 512.
      commands.add("other-config:controller-queue-size=512");
    }
    for (int number : new TreeSet<>(names.ports(each.name()).keySet())) {
      if (each.tunnel(number) == null) {
        addPort(each, number, commands);
      }
    }
  }

  private void addPort(Switch each, int number, List<String> commands) {
    String port = names.port(each.name(), number);
    commands.addAll(List.of("--", "add-port", names.bridge(each.name()), port));
    commands.addAll(List.of("--", "set", "interface", port));
    commands.add("ofport_request=" + number);
    commands.add("type=" + portType.word());
    commands.addAll(bfd(plugs.link(each.name(), number)));
  }

  /** The settings of an interface for its link. */
  static List<String> bfd(@Nullable Link link) {
    if (link == null || link.bfdIntervalNs() == 0) {
      return List.of();
    }
    long ms = Duration.ofNanos(link.bfdIntervalNs()).toMillis();
    return List.of("bfd:enable=true", "bfd:min_rx=" + ms, "bfd:min_tx=" + ms);
  }

  /** Sessions take a second or two to come up. That of a link which loses all frames never does. */
  void awaitBfd() {
    if (fabric.links().stream().anyMatch(link -> link.bfdIntervalNs() > 0)) {
      var _ =
          Wait.atMost(
              Duration.ofSeconds(10),
              () ->
                  daemons
                      .vsctl(
                          "--bare",
                          "--columns=name",
                          "find",
                          "interface",
                          "bfd:enable=true",
                          "bfd_status:forwarding=false")
                      .isBlank());
    }
  }

  /** Number of the bridge, as OpenFlow has it: the switch's place in the description, from 1. */
  long datapathId(Switch each) {
    return fabric.switches().indexOf(each) + 1L;
  }

  /** Waits until every port of these switches has its number. */
  void verify(List<Switch> switches) {
    if (!Wait.atMost(Duration.ofSeconds(10), () -> wrong(switches).isEmpty())) {
      throw new TopologyException(wrong(switches));
    }
  }

  /** Describes the first port that is not ready; empty if all are. */
  private String wrong(List<Switch> switches) {
    Map<String, String[]> rows = new LinkedHashMap<>();
    daemons
        .vsctl("--format=csv", "--no-headings", "--columns=name,ofport,error", "list", "interface")
        .lines()
        .map(each -> COMMA.split(each, 3))
        .filter(each -> each.length == 3)
        .forEach(each -> rows.put(each[0].replace("\"", ""), each));
    for (Switch each : switches) {
      for (Map.Entry<Integer, String> port : names.ports(each.name()).entrySet()) {
        VxlanPort tunnel = each.tunnel(port.getKey());
        String[] row = rows.get(tunnel == null ? port.getValue() : TunnelBridges.portName(tunnel));
        String number = row == null ? "none" : row[1];
        if (row != null && !row[2].equals("[]")) {
          return refusal(port.getValue(), row[2]);
        }
        if (!number.equals(port.getKey().toString())) {
          return "%s should be port %s of %s, but is %s"
              .formatted(port.getValue(), port.getKey(), each.name(), number);
        }
      }
    }
    return "";
  }

  private String refusal(String port, String error) {
    return "Open vSwitch refuses %s as a port of type %s: %s%s"
        .formatted(
            port,
            portType.word(),
            error.replace("\"", ""),
            portType == PortType.SYSTEM ? "" : "; build with ports of type system");
  }
}
