package io.quorate.ovs.topology;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.Host;
import io.quorate.fabric.LinkPorts;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * Joins the two links of a host to its one interface. Each such host has a small bridge for that,
 * because not every kernel has the bonding driver. Two links to one switch share the traffic; of
 * links to two switches, the second is a standby.
 */
record HostBonds(Fabric fabric, LiveNames names, PortType portType, OvsDaemons daemons) {

  /** The bridge's port to the host's interface; the links have 1 and 2. */
  static final int HOST_PORT = 3;

  /** Creates the bridges that are missing, and installs their entries. */
  void install() {

    install(fabric.hosts());
  }

  void delete(List<Host> hosts) {
    names.bonded(hosts).forEach(host -> daemons.vsctl("--if-exists", "del-br", names.bridge(host)));
  }

  void install(List<Host> hosts) {
    LinkPorts plugs = new LinkPorts(fabric);
    for (String host : names.bonded(hosts)) {
      String bridge = names.bridge(host);
      List<String> commands = new ArrayList<>(List.of("--may-exist", "add-br", bridge));
      commands.addAll(
          List.of("--", "set", "bridge", bridge, "datapath_type=netdev", "fail-mode=secure"));
      for (int number = 1; number <= HOST_PORT; number++) {
        String port = names.port(host, number);
        commands.addAll(List.of("--", "--may-exist", "add-port", bridge, port));
        commands.addAll(
            List.of(
                "--",
                "set",
                "interface",
                port,
                "ofport_request=" + number,
                "type=" + portType.word()));
        commands.addAll(Bridges.bfd(plugs.link(host, number)));
      }
      daemons.vsctl(commands.toArray(String[]::new));
      daemons.bundle(bridge, entries(fabric.host(host), plugs));
    }
  }

  private static String entries(Host host, LinkPorts plugs) {
    List<Integer> preferred =
        Stream.of(1, 2)
            .filter(port ->
                LinkPorts.peer(Objects.requireNonNull(plugs.link(host.name(), port)), host.name())
                    .equals(host.attachedTo()))
            .toList();
    boolean shared = preferred.size() == 2;
    int first = preferred.getFirst();
    // Group 1 sends. Group 2 drops what the standby receives while the first link is up.
    return """
    group add group_id=1,type=%s,bucket=watch_port:%2$s,output:%2$s,bucket=watch_port:%3$s,output:%3$s
    group add group_id=2,type=ff,bucket=watch_port:%2$s,drop,bucket=watch_port:%3$s,output:%4$s
    flow add in_port=%4$s,actions=group:1
    flow add in_port=%2$s,actions=output:%4$s
    flow add in_port=%3$s,actions=%5$s
    """
        .formatted(
            shared ? "select" : "ff",
            first,
            3 - first,
            HOST_PORT,
            shared ? "output:" + HOST_PORT : "group:2");
  }
}
