package io.quorate.fabric.apps;

import io.quorate.base.file.Entry;
import io.quorate.fabric.apps.DhcpApp.Route;
import io.quorate.fabric.packet.Dhcp;
import io.quorate.fabric.switchapp.FabricView;
import io.quorate.fabric.switchapp.Ip;
import io.quorate.fabric.switchapp.Prefix;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** The parameters that a pool gives its clients (RFC 2132). */
final class DhcpOptions {

  // With these limits a reply fits in the 576 bytes that every client accepts.
  private static final int DNS_MAX = 8;
  private static final int ROUTES_MAX = 16;
  private static final Pattern DOMAIN = Pattern.compile("(?=.{1,63}$)[\\w-]+(\\.[\\w-]+)*\\.?");

  private DhcpOptions() {}

  static void check(List<Route> routes, List<Ip> dns, Optional<String> domain) {
    if (dns.size() > DNS_MAX) {
      throw new IllegalArgumentException(dns.size() + " name servers; list at most " + DNS_MAX);
    }
    if (routes.size() > ROUTES_MAX) {
      throw new IllegalArgumentException(routes.size() + " routes; list at most " + ROUTES_MAX);
    }
    if (domain.isPresent() && !DOMAIN.matcher(domain.get()).matches()) {
      throw new IllegalArgumentException(
          Entry.quoted(domain.get())
              + " is not a domain of up to 63 characters; write it like lab.example.org");
    }
  }

  static List<Ip> nameServers(DhcpApp.Config config, DhcpApp.Pool pool) {
    return pool.dns().isEmpty() ? config.dns() : pool.dns();
  }

  static Dhcp addTo(Dhcp reply, FabricView now, DhcpApp.Config config, DhcpApp.Pool pool) {
    Optional<Ip> router =
        pool.gateway()
            .or(() ->
                now.facts(L3App.Gateway.class).stream()
                    .filter(gateway -> gateway.vlan() == pool.vlan())
                    .map(gateway -> gateway.address().ip())
                    .filter(pool.server()::contains)
                    .findFirst());
    String domain = pool.domain().or(config::domain).orElse("");
    Dhcp basic =
        reply
            .with(Dhcp.SUBNET_MASK, pool.server().mask())
            .with(Dhcp.ROUTER, router.stream().mapToInt(Ip::bits).toArray())
            .with(Dhcp.DNS, nameServers(config, pool).stream().mapToInt(Ip::bits).toArray())
            .withBytes(Dhcp.DOMAIN, domain.getBytes(StandardCharsets.US_ASCII));
    return withRoutes(pool.mtu().map(basic::withMtu).orElse(basic), pool.routes(), router);
  }

  /** RFC 3442: a client that takes these ignores the router option, so the default is added. */
  private static Dhcp withRoutes(Dhcp reply, List<Route> given, Optional<Ip> router) {
    List<Route> routes = new ArrayList<>(given);
    if (!given.isEmpty() && given.stream().allMatch(route -> route.to().length() > 0)) {
      router.ifPresent(via -> routes.add(new Route(new Prefix(new Ip(0), 0), via)));
    }
    Dhcp routed = reply;
    for (Route route : routes) {
      Prefix to = route.to().subnet();
      routed = routed.withRoute(to.ip().bits(), to.length(), route.via().bits());
    }
    return routed;
  }
}
