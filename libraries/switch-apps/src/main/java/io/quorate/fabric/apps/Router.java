package io.quorate.fabric.apps;

import io.quorate.base.file.Entry;
import io.quorate.fabric.apps.L3App.Gateway;
import io.quorate.fabric.apps.L3App.Route;
import io.quorate.fabric.switchapp.FabricView;
import io.quorate.fabric.switchapp.Ip;
import io.quorate.fabric.switchapp.Port;
import io.quorate.fabric.switchapp.Prefix;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The routing table of one tenant. A gateway with source NAT is <em>outside</em>, and the others
 * are <em>inside</em>.
 */
record Router(Optional<String> tenant, List<Gateway> gateways, List<Route> routes) {

  private static final Pattern NAME = Pattern.compile("[\\w.-]{1,64}");
  private static final int DNAT_ZONES = 0x4000;

  static List<Router> all(List<Gateway> gateways, List<Route> routes) {
    return Stream.concat(gateways.stream().map(Gateway::tenant), routes.stream().map(Route::tenant))
        .distinct()
        .map(tenant ->
            new Router(
                tenant,
                gateways.stream().filter(each -> each.tenant().equals(tenant)).toList(),
                routes.stream().filter(each -> each.tenant().equals(tenant)).toList()))
        .toList();
  }

  static List<Router> configured(FabricView now) {
    return now.configs(L3App.Config.class).stream()
        .flatMap(config -> config.routers().stream())
        .toList();
  }

  /** Refuses a table that is ambiguous, alone or beside those of the other tenants. */
  void check(List<Gateway> all) {
    if (tenant.isPresent() && !NAME.matcher(tenant.get()).matches()) {
      throw new IllegalArgumentException(
          Entry.quoted(tenant.get()) + " cannot be a tenant's name; use letters, digits and -");
    }
    Set<Prefix> subnets = new LinkedHashSet<>();
    for (Gateway gateway : gateways) {
      if (subnets.stream().anyMatch(gateway.address()::overlaps)) {
        throw new IllegalArgumentException(
            "the subnet of %s overlaps another; give each subnet one gateway, or its own \"tenant\""
                .formatted(gateway.address()));
      }
      subnets.add(gateway.address().subnet());
      all.forEach(other -> checkShared(gateway, other));
    }
    for (Route route : routes) {
      if (!subnets.add(route.to().subnet())) {
        throw new IllegalArgumentException(
            "there are two routes to " + route.to().subnet() + "; remove one");
      }
      if (owns(route.via())
          || gateways.stream().noneMatch(each -> each.address().hasHost(route.via()))) {
        throw new IllegalArgumentException(
            "the next hop %s is not a neighbour; write a host in the subnet of a gateway%s"
                .formatted(route.via(), ofTenant()));
      }
    }
    if (insideVlans().isEmpty()) {
      throw new IllegalArgumentException(
          "all gateways" + ofTenant() + " have \"snat\"; add one for the hosts inside");
    }
  }

  private static void checkShared(Gateway gateway, Gateway other) {
    if (gateway.vlan() == other.vlan()
        && !gateway.tenant().equals(other.tenant())
        && (!gateway.snat()
            || !other.snat()
            || gateway.address().ip().equals(other.address().ip()))) {
      throw new IllegalArgumentException(
          ("the gateways %s and %s of different tenants share a VLAN; give each its own VLAN, or"
                  + " \"snat\" and its own address")
              .formatted(gateway.address(), other.address()));
    }
  }

  String ofTenant() {
    return tenant.map(name -> " of tenant " + Entry.quoted(name)).orElse("");
  }

  List<Integer> insideVlans() {
    return gateways.stream()
        .filter(each -> !each.snat())
        .map(Gateway::vlan)
        .distinct()
        .sorted()
        .toList();
  }

  List<Gateway> outside() {
    return gateways.stream().filter(Gateway::snat).toList();
  }

  /** Its lowest inside VLAN, which no other tenant has. */
  int id() {
    return insideVlans().getFirst();
  }

  int dnatZone() {
    return DNAT_ZONES + id();
  }

  boolean owns(Ip ip) {
    return gateways.stream().anyMatch(each -> each.address().ip().equals(ip));
  }

  Optional<Gateway> gatewayOf(Ip neighbour) {
    return gateways.stream().filter(each -> each.address().contains(neighbour)).findFirst();
  }

  Optional<Ip> nextHop(Ip to) {
    return Stream.concat(
            gatewayOf(to).map(each -> new Route(each.address(), to)).stream(), routes.stream())
        .filter(route -> route.to().contains(to))
        .max(Comparator.comparingInt(route -> route.to().length()))
        .map(Route::via);
  }

  /** The ports of an outside gateway's VLAN or, if that is inside too, of its subnet's hosts. */
  List<Port> portsOutside(FabricView now, Gateway gateway) {
    boolean shared = insideVlans().contains(gateway.vlan());
    List<String> hosts =
        StaticHost.all(now).stream()
            .filter(host -> gateway.address().contains(host.ip()))
            .map(StaticHost::name)
            .toList();
    return now.allPorts().stream()
        .filter(port -> port.edge() && port.carries(gateway.vlan()))
        .filter(port -> !shared || hosts.contains(port.peer()))
        .toList();
  }
}
