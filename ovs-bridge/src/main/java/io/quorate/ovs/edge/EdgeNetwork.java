package io.quorate.ovs.edge;

import io.quorate.fabric.Host;
import io.quorate.fabric.packet.Ipv4Address;
import io.quorate.fabric.packet.MacAddress;
import io.quorate.ovs.port.NetworkNamespace;
import io.quorate.ovs.port.TunDevice;
import io.quorate.ovs.topology.Deployment;
import io.quorate.ovs.topology.Shell;
import io.quorate.ovs.topology.TopologyException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Sets up the network namespace of an edge. Packets enter by its TUN device. They leave by a
 * macvlan on the switch's Paxos port and not through the process, so that the kernel can still
 * reset the connections when the process is killed.
 */
final class EdgeNetwork {

  private static final String OUT = "out0";

  private static final List<String> SETTINGS =
      List.of(
          // Packets enter by one interface, and their answers leave by another.
          "ipv4/conf/all/rp_filter=0",
          "ipv4/conf/" + TunDevice.NAME + "/rp_filter=0",
          // Makes the kernel close a TCP connection after about a minute, if the client has stopped
          // acknowledging data.
          "ipv4/tcp_retries2=7",
          "ipv4/tcp_rmem=4096 65536 262144",
          "ipv4/tcp_wmem=4096 16384 262144",
          // The process lacks the capability for a port such as that of DNS.
          "ipv4/ip_unprivileged_port_start=0",
          // A router's ICMP errors do not get here.
          "ipv4/tcp_mtu_probing=1",
          "ipv4/tcp_max_syn_backlog=" + Listener.BACKLOG,
          "core/somaxconn=" + Listener.BACKLOG);

  private EdgeNetwork() {}

  /** Call it in the new namespace, in a process that was started beside the switches. */
  static void setUp(
      Deployment site, String switchName, List<Integer> addresses, List<Host> clients) {
    Shell shell = new Shell(site.runDirectory());
    try {
      for (String setting : SETTINGS) {
        String[] nameAndValue = setting.split("=", 2);
        Files.writeString(Path.of("/proc/sys/net", nameAndValue[0]), nameAndValue[1]);
      }
      Path noIpv6 = Path.of("/proc/sys/net/ipv6/conf/default/disable_ipv6");
      if (Files.exists(noIpv6)) {
        Files.writeString(noIpv6, "1");
      }
      addWayOut(shell, site, switchName);
    } catch (IOException e) {
      throw new TopologyException("--tcp cannot set up its network namespace: " + e, e);
    }
    Shell.Outcome routed = shell.attempt(routes(addresses, clients), "ip", "-batch", "-");
    if (routed.exit() != 0) {
      throw new TopologyException("--tcp cannot set up its routes: " + firstLine(routed));
    }
  }

  /**
   * In the mode "source", and without sources, a macvlan receives nothing. Its Ethernet address is
   * random, because that of a killed process may exist a little longer.
   */
  private static void addWayOut(Shell shell, Deployment site, String switchName)
      throws IOException {
    Path thread = Path.of("/proc/thread-self").toRealPath();
    Shell.Outcome added =
        shell.attemptIn(
            NetworkNamespace.ofProcess(ProcessHandle.current().pid()),
            "",
            "ip link add link %s name %s mtu %s netns %s type macvlan mode source"
                .formatted(
                    site.processInterface(switchName),
                    OUT,
                    site.fabric().mtuBytes(),
                    thread.getFileName()));
    if (added.exit() != 0) {
      throw new TopologyException("--tcp cannot create a macvlan interface: " + firstLine(added));
    }
  }

  /** The switch's flows lead a client's Ethernet address to it, also behind a router. */
  private static String routes(List<Integer> addresses, List<Host> clients) {
    List<String> lines = new ArrayList<>();
    List.of("lo", TunDevice.NAME, OUT).forEach(each -> lines.add("link set " + each + " up"));
    addresses.forEach(each -> lines.add("addr replace " + Ipv4Address.format(each) + " dev lo"));
    for (Host client : clients) {
      lines.add("route add " + client.ip() + " dev " + OUT);
      lines.add(
          "neigh add %s lladdr %s dev %s nud permanent"
              .formatted(client.ip(), MacAddress.format(client.mac()), OUT));
    }
    return String.join("\n", lines) + "\n";
  }

  private static String firstLine(Shell.Outcome failed) {
    return failed.output().lines().findFirst().orElse("ip has failed");
  }
}
