package io.quorate.ovs.topology;

import io.quorate.fabric.Switch;
import io.quorate.fabric.flow.VxlanPort;
import io.quorate.fabric.packet.Ipv4Address;
import io.quorate.fabric.packet.MacAddress;
import io.quorate.fabric.packet.Vxlan;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Objects;

/**
 * The VXLAN ports of a live fabric. Userspace tunnels need a further bridge for each endpoint,
 * which has the endpoint's address and the link to the underlay.
 *
 * <p>One ovs-vswitchd serves all switches, and has one routing table and one set of tunnels. So
 * each endpoint gets a number of its own. It is the packet mark that selects the endpoint's routes,
 * and the UDP port that tells its tunnel from the others. The endpoint's bridge translates that
 * port, so links carry 4789.
 */
final class TunnelBridges {
  private static final int FIRST_NUMBER = 20_000;

  private final LiveNames names;
  private final PortType portType;
  private final OvsDaemons daemons;
  private final Shell shell;

  TunnelBridges(LiveNames names, PortType portType, OvsDaemons daemons, Shell shell) {
    this.names = names;
    this.portType = portType;
    this.daemons = daemons;
    this.shell = shell;
  }

  /** No switch's name begins with an underscore. */
  private static String bridge(VxlanPort tunnel) {
    return String.format(Locale.ROOT, "_phy%08x", tunnel.address());
  }

  static String portName(VxlanPort tunnel) {
    return String.format(Locale.ROOT, "_vx%08x", tunnel.address());
  }

  void create(Switch of, Switch.Port port) {
    VxlanPort tunnel = Objects.requireNonNull(port.tunnel());
    String taken = daemons.vsctl("--bare", "--columns=options", "find", "interface", "type=vxlan");
    int number = FIRST_NUMBER;
    while (taken.contains("dst_port=" + number)) {
      number++;
    }
    String link = names.port(of.name(), port.number());
    daemons.vsctl(
        words(
            "add-br %s -- set bridge %<s datapath_type=netdev fail-mode=secure"
                .formatted(bridge(tunnel)),
            "other-config:hwaddr=" + MacAddress.format(tunnel.mac()),
            "-- add-port %s %s -- set interface %<s ofport_request=1 type=%s"
                .formatted(bridge(tunnel), link, portType.word()),
            "-- add-port %s %s -- set interface %<s ofport_request=%s type=vxlan"
                .formatted(names.bridge(of.name()), portName(tunnel), port.number()),
            "options:dst_port=%s options:egress_pkt_mark=%<s".formatted(number),
            "options:remote_ip="
                + (tunnel.remote() == VxlanPort.ANY_REMOTE
                    ? "flow"
                    : Ipv4Address.format(tunnel.remote())),
            "options:key=" + (tunnel.vni() == VxlanPort.ANY_VNI ? "flow" : tunnel.vni())));
    configure(tunnel);
  }

  void delete(VxlanPort tunnel) {
    daemons.vsctl("--if-exists", "del-port", portName(tunnel));
    daemons.vsctl("--if-exists", "del-br", bridge(tunnel));
  }

  /** Sets the address, routes and flows, which the database does not keep. */
  void configure(VxlanPort tunnel) {
    String bridge = bridge(tunnel);
    String address = tunnel.ip() + "/" + tunnel.prefixLength();
    String number =
        daemons
            .vsctl("get", "interface", portName(tunnel), "options:dst_port")
            .replaceAll("\\D", "");
    // The kernel would answer ARP for the address on the ports of all switches.
    List<String> script =
        List.of(
            "echo 8 >/proc/sys/net/ipv4/conf/all/arp_ignore",
            "ip link set " + bridge + " up",
            "ip address replace " + address + " dev " + bridge + " noprefixroute");
    shell.runTogether(List.of(Shell.Script.in(names.switchNamespace(), script)));
    addRoute(address + " " + bridge, number);
    if (tunnel.gateway() != 0) {
      addRoute("0.0.0.0/0 " + bridge + " " + Ipv4Address.format(tunnel.gateway()), number);
    }
    shell.feed(flows(tunnel, number), "ovs-ofctl", "replace-flows", bridge, "-");
  }

  /** The switch refuses the route until it has noticed the bridge's address. */
  private void addRoute(String route, String mark) {
    String[] command = words("ovs-appctl --timeout=30 ovs/route/add", route, "pkt_mark=" + mark);
    if (!Wait.atMost(Duration.ofSeconds(10), () -> shell.attempt("", command).exit() == 0)) {
      shell.run(command);
    }
  }

  /** Port 1 is the link. Open vSwitch decapsulates, and learns from ARP, at the local port. */
  private static String flows(VxlanPort tunnel, String number) {
    return """
    in_port=LOCAL,udp,tp_dst=%1$s,actions=mod_tp_dst:%2$s,output:1
    in_port=LOCAL,arp,actions=output:1
    in_port=1,vlan_tci=0,dl_dst=%3$s,udp,nw_dst=%4$s,tp_dst=%2$s,actions=mod_tp_dst:%1$s,LOCAL
    in_port=1,vlan_tci=0,arp,arp_op=2,arp_tpa=%4$s,actions=LOCAL
    in_port=1,vlan_tci=0,arp,arp_op=1,arp_tpa=%4$s,actions=set_field:2->arp_op,\
    move:eth_src->eth_dst,move:arp_sha->arp_tha,move:arp_spa->arp_tpa,\
    set_field:%3$s->eth_src,set_field:%3$s->arp_sha,set_field:%4$s->arp_spa,IN_PORT
    """
        .formatted(number, Vxlan.UDP_PORT, MacAddress.format(tunnel.mac()), tunnel.ip());
  }

  private static String[] words(String... parts) {
    return String.join(" ", parts).split(" ", -1);
  }
}
