package io.quorate.fabric.apps;

import io.quorate.fabric.Host;
import io.quorate.fabric.switchapp.FabricView;
import io.quorate.fabric.switchapp.Ip;
import io.quorate.fabric.switchapp.LocalAddress;
import io.quorate.fabric.switchapp.Mac;
import io.quorate.fabric.switchapp.Port;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The addresses that a DHCP pool must not give to just any client.
 *
 * @param taken all that the file gives a role in the pool's VLAN, reservations included
 */
record FixedAddresses(Set<Ip> taken, Map<Mac, Ip> reservations) {

  /** Refuses a reservation that cannot hold. */
  static FixedAddresses of(FabricView now, DhcpApp.Pool pool) {
    int vlan = pool.vlan();
    Set<Ip> taken = new LinkedHashSet<>();
    now.facts(LocalAddress.class).stream()
        .filter(local -> local.vlan().orElse(vlan) == vlan)
        .forEach(local -> taken.add(local.ip()));
    StaticHost.all(now).stream()
        .filter(host -> pool.server().contains(host.ip()) && now.port(host.name()).carries(vlan))
        .forEach(host -> taken.add(host.ip()));
    Map<Mac, Ip> reservations = new LinkedHashMap<>();
    pool.reservations()
        .forEach((client, ip) -> {
          if (!taken.add(ip)) {
            throw new IllegalArgumentException(
                ip + " is reserved for " + client + ", but is in use; choose a free address");
          }
          if (reservations.put(client(now, client, vlan), ip) != null) {
            throw new IllegalArgumentException(client + " has two reservations; remove one");
          }
        });
    addServers(now, pool, taken);
    return new FixedAddresses(taken, reservations);
  }

  /** Routers, aliases and name servers. A reservation may name them. */
  private static void addServers(FabricView now, DhcpApp.Pool pool, Set<Ip> taken) {
    pool.gateway().ifPresent(taken::add);
    pool.routes().forEach(route -> taken.add(route.via()));
    for (DhcpApp.Config config : now.configs(DhcpApp.Config.class)) {
      config.pools().forEach(each -> taken.addAll(DhcpOptions.nameServers(config, each)));
    }
    for (Host host : now.fabric().networkHosts()) {
      Stream.concat(Stream.of(host.gateway()), host.aliases().stream())
          .map(Ip::new)
          .filter(ip -> pool.range().contains(ip) && now.port(host.name()).carries(pool.vlan()))
          .forEach(taken::add);
    }
    for (Router router : Router.configured(now)) {
      if (router.gateways().stream().anyMatch(gateway -> gateway.vlan() == pool.vlan())) {
        router.routes().forEach(route -> taken.add(route.via()));
      }
    }
  }

  private static Mac client(FabricView now, String text, int vlan) {
    if (text.matches("|\\d.*|.*:.*")
        && now.fabric().hosts().stream().noneMatch(each -> each.name().equals(text))) {
      return Mac.parse(text);
    }
    Port port = now.port(text);
    Host host = now.fabric().host(text);
    if (!host.usesDhcp() || !port.carries(vlan)) {
      throw new IllegalArgumentException(
          "host %s does not use DHCP in this pool's VLAN; remove its reservation".formatted(text));
    }
    return new Mac(host.mac());
  }
}
