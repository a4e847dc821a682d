package io.quorate.simulations.control;

import io.quorate.fabric.packet.Ipv4Address;
import java.util.Optional;

/** Who may reach whom by UDP, as Neutron's API defines it. It shares no code with the apps. */
record Policy(CommitLog log) {
  private static final int OUTSIDE = Ipv4Address.parse(PhysicalNetwork.OUTSIDE_IP);

  /** Between two ports of one tenant; {@code isNear} if they are on one switch. */
  boolean allows(StoredObject from, StoredObject to, boolean isNear, int udpPort) {
    boolean isConnected =
        isOneNetwork(from, to)
            ? isNear || !isLocal(from)
            : router(from).isPresent() && router(from).equals(router(to));
    return isConnected
        && passes(from, "egress", address(to), udpPort)
        && passes(to, "ingress", address(from), udpPort);
  }

  boolean allowsOut(StoredObject from, int udpPort) {
    boolean hasGateway =
        router(from).stream()
            .flatMap(router -> router.objects("external_gateway_info").stream())
            .anyMatch(gateway -> gateway.flag("enable_snat") || floating(from).isPresent());
    return hasGateway && passes(from, "egress", OUTSIDE, udpPort);
  }

  /** From the outside to the port's floating address. */
  boolean allowsIn(StoredObject to, int udpPort) {
    return passes(to, "ingress", OUTSIDE, udpPort);
  }

  Optional<Integer> floating(StoredObject port) {
    return log.where("floatingips", "port_id", port.id()).stream()
        .map(each -> Ipv4Address.parse(each.text("floating_ip_address")))
        .findFirst();
  }

  static boolean isOneNetwork(StoredObject one, StoredObject other) {
    return one.is("network_id", other.text("network_id"));
  }

  private boolean isLocal(StoredObject port) {
    return log.find("networks", port.text("network_id"))
        .orElseThrow()
        .is("provider:network_type", "local");
  }

  private Optional<StoredObject> router(StoredObject port) {
    return log.where("ports", "device_owner", "network:router_interface").stream()
        .filter(each -> isOneNetwork(each, port))
        .flatMap(each -> log.find("routers", each.text("device_id")).stream())
        .findFirst();
  }

  private boolean passes(StoredObject port, String direction, int remote, int udpPort) {
    if (!port.flag("admin_state_up")) {
      return false;
    }
    return !port.flag("port_security_enabled")
        || log.where("security_group_rules", "direction", direction).stream()
            .filter(rule -> rule.is("ethertype", "IPv4"))
            .filter(rule -> port.texts("security_groups").contains(rule.text("security_group_id")))
            .anyMatch(rule -> matches(rule, udpPort) && matchesRemote(rule, remote));
  }

  private static boolean matches(StoredObject rule, int udpPort) {
    return rule.is("ethertype", "IPv4")
        && (rule.is("protocol", "") || rule.is("protocol", "udp"))
        && (rule.is("port_range_min", "")
            || (rule.number("port_range_min") <= udpPort
                && udpPort <= rule.number("port_range_max")));
  }

  /** A remote group stands for the addresses of its ports, in whichever network these are. */
  private boolean matchesRemote(StoredObject rule, int remote) {
    String group = rule.text("remote_group_id");
    if (!group.isEmpty()) {
      return log.all("ports").stream()
          .filter(port -> port.texts("security_groups").contains(group))
          .anyMatch(port -> !port.objects("fixed_ips").isEmpty() && address(port) == remote);
    }
    String prefix = rule.text("remote_ip_prefix");
    int slash = prefix.indexOf('/');
    return slash < 0
        || (remote & Ipv4Address.prefixMask(Integer.parseInt(prefix.substring(slash + 1))))
            == Ipv4Address.parse(prefix.substring(0, slash));
  }

  private static int address(StoredObject port) {
    return Ipv4Address.parse(port.objects("fixed_ips").getFirst().text("ip_address"));
  }
}
