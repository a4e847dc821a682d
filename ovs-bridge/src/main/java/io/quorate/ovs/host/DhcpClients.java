package io.quorate.ovs.host;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.Host;
import io.quorate.fabric.packet.Ipv4Address;
import io.quorate.ovs.topology.Deployment;
import io.quorate.ovs.topology.LiveNames;
import io.quorate.ovs.topology.NetworkInterface;
import io.quorate.ovs.topology.RunFile;
import io.quorate.ovs.topology.Shell;
import io.quorate.ovs.topology.SystemPrograms;
import io.quorate.ovs.topology.TopologyException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Runs BusyBox's udhcpc on the hosts that have {@code ip: dhcp}. */
public final class DhcpClients {
  private static final String PROGRAM = "udhcpc";
  private static final String FLUSH = "ip -4 address flush dev \"$interface\"\n";
  private static final String CONFIGURE =
      """
      ip address replace "$ip/${mask:-32}" dev "$interface"
      [ -z "$router" ] || ip route replace default via "${router%% *}"
      [ -z "$mtu" ] || ip link set "$interface" mtu "$mtu"
      set -- $staticroutes
      while [ $# -gt 1 ]; do ip route replace "$1" via "$2"; shift 2; done
      """;

  /** By udhcpc's event. They replace its default script, which rewrites /etc/resolv.conf. */
  private static final Map<String, String> SCRIPTS =
      Map.of(
          "deconfig",
          FLUSH,
          "bound",
          FLUSH + CONFIGURE,
          "renew",
          CONFIGURE,
          "leasefail",
          "",
          "nak",
          "");

  private DhcpClients() {}

  /** Throws {@link TopologyException} if the fabric needs udhcpc and it is not installed. */
  public static void requireProgram(Fabric fabric) {
    if (fabric.hosts().stream().anyMatch(Host::usesDhcp)) {
      var _ = SystemPrograms.ofThisProcess().demand(PROGRAM);
    }
  }

  /** Starts the clients, which renew their leases until the fabric is removed. */
  public static void start(Deployment live) {
    start(live, live.fabric().hosts());
  }

  /** Starts the clients of these hosts only. */
  public static void start(Deployment live, List<Host> hosts) {
    List<String> command = command(live.runDirectory());
    command.addFirst("setsid");
    hosts.stream()
        .filter(Host::usesDhcp)
        .forEach(each -> live.startOn(each.name(), "dhcp-" + each.name(), command));
  }

  /** The command line of a client; its scripts are written to the run directory. */
  public static List<String> command(Path runDirectory) {
    Path scripts = RunFile.DHCP.in(runDirectory);
    try {
      Files.createDirectories(scripts);
      for (Map.Entry<String, String> each : SCRIPTS.entrySet()) {
        Files.writeString(scripts.resolve(each.getKey()), each.getValue());
      }
    } catch (IOException e) {
      throw new TopologyException("cannot write to " + scripts + ": " + e.getMessage(), e);
    }
    // udhcpc runs "SCRIPT EVENT". With sh as the script, that also works where /run is noexec.
    List<String> command = new ArrayList<>(List.of("env", "-C", scripts.toString()));
    command.addAll(
        List.of(PROGRAM, "-f", "-s", "/bin/sh", "-T1", "-A1", "-i", LiveNames.HOST_INTERFACE));
    return command;
  }

  /** The host's current address; empty while it has no lease. */
  public static Optional<String> address(Deployment live, Host host) {
    if (!host.usesDhcp()) {
      return Optional.of(Ipv4Address.format(host.ipv4()));
    }
    return NetworkInterface.all(new Shell(live.runDirectory()), live.hostNamespace(host.name()))
        .stream()
        .filter(each -> each.name().equals(LiveNames.HOST_INTERFACE) && !each.ipv4().isEmpty())
        .map(NetworkInterface::ipv4)
        .findFirst();
  }
}
