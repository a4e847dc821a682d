package io.quorate.ovs.mininet;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.Switch;
import io.quorate.ovs.topology.PortNumbers;
import io.quorate.ovs.topology.Shell;
import io.quorate.ovs.topology.TopologyException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;

/** The veth pairs that connect existing switches to their processes. */
final class AttachedPorts {

  /** Begins the names of their interfaces. */
  static final String PREFIX = "q-";

  private static final int INTERFACE_CHARS_MAX = 15;

  private final Fabric fabric;
  private final Shell shell;
  private final OvsCommands ovs;

  AttachedPorts(Fabric fabric, Shell shell, OvsCommands ovs) {
    this.fabric = fabric;
    this.shell = shell;
    this.ovs = ovs;
  }

  /** The switch's end. */
  String port(String switchName) {
    String base = PREFIX + switchName;
    int index = fabric.switches().stream().map(Switch::name).toList().indexOf(switchName);
    return base.getBytes(StandardCharsets.UTF_8).length < INTERFACE_CHARS_MAX
        ? base
        : PREFIX + "sw" + (index + 1);
  }

  String processEnd(String switchName) {
    return port(switchName) + "p";
  }

  void refuseTaken(Mininet found, String switchName) {
    refuseTaken(found, List.of(port(switchName), processEnd(switchName)));
  }

  static void refuseTaken(Mininet found, List<String> interfaces) {
    for (String each : interfaces) {
      if (found.hasInterface(each)) {
        throw new TopologyException(
            "interface "
                + each
                + " already exists; if an earlier attach left it, run quorate attach --clean");
      }
    }
  }

  void add(String switchName, PortNumbers numbers) {
    int mtu = fabric.mtuBytes() + 4; // a VLAN tag on the longest frame
    shell.feed(
        vethScript(port(switchName), processEnd(switchName), mtu),
        Shell.in(ovs.namespace(), "sh -e -s"));
    plug(switchName, numbers);
  }

  /** Makes a veth pair that carries frames as they are, and on which the kernel sends nothing. */
  static String vethScript(String one, String other, int mtuBytes) {
    return """
    ip link add %1$s mtu %3$s type veth peer name %2$s mtu %3$s
    for each in %1$s %2$s; do
      echo 1 >/proc/sys/net/ipv6/conf/$each/disable_ipv6 2>/dev/null || true
      ethtool -K $each tx off rxvlan off txvlan off gro off gso off tso off >/dev/null
      ip link set $each arp off up
    done
    """
        .formatted(one, other, mtuBytes);
  }

  /** Makes the existing veth a port of the switch, which forwards at once under a spanning tree. */
  void plug(String switchName, PortNumbers numbers) {
    plug(ovs, switchName, port(switchName), numbers.paxos());
  }

  static void plug(OvsCommands ovs, String switchName, String port, int portNumber) {
    String wanted = Integer.toString(portNumber);
    ovs.vsctl(
        "--may-exist",
        "add-port",
        switchName,
        port,
        "other_config:stp-enable=false",
        "other_config:rstp-enable=false",
        "--",
        "set",
        "interface",
        port,
        "ofport_request=" + wanted);
    String number = ovs.vsctl("get", "interface", port, "ofport").strip();
    if (!number.equals(wanted)) {
      throw new TopologyException(
          "%s assigned the number %s to Quorate's port, which must be %s"
              .formatted(switchName, number, wanted));
    }
    // What the switch floods is not for us.
    ovs.ofctl("mod-port", switchName, port, "no-flood");
  }

  /** Takes the port from a switch; its veth stays. */
  void remove(String switchName) {
    ovs.vsctl("--if-exists", "del-port", switchName, port(switchName));
  }

  void removeVeths(Path namespace) {
    for (Switch each : fabric.switches()) {
      String port = port(each.name());
      if (shell.attemptIn(namespace, "", "ip link show " + port).exit() == 0) {
        shell.run(Shell.in(namespace, "ip link del " + port));
      }
    }
  }
}
