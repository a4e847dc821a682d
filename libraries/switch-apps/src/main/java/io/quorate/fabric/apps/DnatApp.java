package io.quorate.fabric.apps;

import io.quorate.base.file.Entry;
import io.quorate.fabric.pipeline.App;
import io.quorate.fabric.switchapp.Default;
import io.quorate.fabric.switchapp.FabricView;
import io.quorate.fabric.switchapp.Ip;
import io.quorate.fabric.switchapp.LocalAddress;
import io.quorate.fabric.switchapp.Packet;
import io.quorate.fabric.switchapp.Range;
import io.quorate.fabric.switchapp.SwitchApp;
import io.quorate.fabric.switchapp.SwitchView;
import io.quorate.fabric.switchapp.Table;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Destination NAT. The client's switch rewrites the destination and learns an entry that restores
 * the source of the replies. Every reply passes that switch, also from a server in the client's own
 * subnet, so the server sees the client's real address.
 *
 * <ul>
 *   <li><b>Client and server in one subnet</b> work, because the reply still passes the client's
 *       switch. A server cannot reach itself this way.
 *   <li><b>ICMP errors</b> are translated together with the packet that they quote (RFC 5508).
 *       Fragments are not translated.
 *   <li><b>A TCP connection</b> is forgotten after two idle seconds once the server has sent FIN or
 *       either side RST. The client's next packet restores it.
 *   <li>One client port talks to one server port through one address at a time; the latest wins.
 * </ul>
 */
public class DnatApp implements SwitchApp<DnatApp.Config> {

  /** A protocol with ports. */
  public enum Transport {
    TCP,
    UDP;

    String word() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /** An address and a port, written {@code 10.0.2.7:80}. */
  public record Endpoint(Ip ip, int port) {
    private static final Pattern TEXT = Pattern.compile("([^:]+):\\s*([1-9]\\d{0,4})");

    public static Endpoint parse(String text) {
      Matcher parts = TEXT.matcher(text.strip());
      if (!parts.matches() || Integer.parseInt(parts.group(2)) > 0xffff) {
        throw new IllegalArgumentException(
            Entry.quoted(text) + " is not an address with a port; write it like 10.0.2.7:80");
      }
      return new Endpoint(Ip.parse(parts.group(1)), Integer.parseInt(parts.group(2)));
    }

    @Override
    public String toString() {
      return ip + ":" + port;
    }
  }

  /** What the tenant's clients send to {@code from} goes to the server {@code to}. */
  public record Forward(
      @Default("tcp") Transport protocol, Endpoint from, Endpoint to, Optional<String> tenant) {

    boolean leadsTo(Packet packet) {
      return packet.destinationIp().equals(Optional.of(to.ip()))
          && packet.destinationPort().equals(OptionalInt.of(to.port()));
    }

    String requestsTo(Endpoint endpoint) {
      return protocol.word() + ",nw_dst=" + endpoint.ip() + ",tp_dst=" + endpoint.port();
    }

    String replies() {
      return protocol.word() + ",nw_src=" + to.ip() + ",tp_src=" + to.port();
    }
  }

  /**
   * The rules and their limits.
   *
   * @param forget how long an idle connection is kept
   * @param connections how many a switch keeps for each rule
   */
  public record Config(
      List<Forward> forward,
      @Range(min = 1, max = 65_535) @Default("300s") Duration forget,
      @Range(min = 1, max = 50_000) @Default("10000") int connections) {

    public Config {
      Set<String> taken = new LinkedHashSet<>();
      forward.forEach(rule -> taken.add(rule.tenant() + rule.requestsTo(rule.to())));
      for (Forward rule : forward) {
        if (!taken.add(rule.tenant() + rule.requestsTo(rule.from()))) {
          throw new IllegalArgumentException(
              rule.from()
                  + " is forwarded twice, or is also a server; give each rule its own \"from\"");
        }
      }
    }
  }

  @Override
  public List<String> names() {
    return List.of("DNAT");
  }

  @Override
  public String owns() {
    return "virtual addresses and their connections";
  }

  @Override
  public boolean canTerminate() {
    return false;
  }

  static List<Forward> rulesOf(FabricView now, Router router) {
    return now.configs(Config.class).stream()
        .flatMap(config -> config.forward().stream())
        .filter(rule -> rule.tenant().equals(router.tenant()))
        .toList();
  }

  /** The VLANs from which a rule can be used: those inside, and outside that of its address. */
  static Stream<Integer> vlansOf(Forward rule, Router router) {
    return router.gateways().stream()
        .filter(gateway -> !gateway.snat() || gateway.address().contains(rule.from().ip()))
        .map(L3App.Gateway::vlan)
        .distinct();
  }

  /** Facts cannot see the gateways of a router other than L3; with one, all VLANs are named. */
  @Override
  public List<LocalAddress> facts(FabricView now, Config config) {
    List<Router> routers = Router.configured(now);
    Set<LocalAddress> addresses = new LinkedHashSet<>();
    for (Forward rule : config.forward()) {
      Stream<OptionalInt> vlans =
          routers.isEmpty()
              ? Stream.of(OptionalInt.empty())
              : routers.stream()
                  .filter(router -> router.tenant().equals(rule.tenant()))
                  .flatMap(router -> vlansOf(rule, router))
                  .map(OptionalInt::of);
      vlans.forEach(vlan -> addresses.add(new LocalAddress(rule.from().ip(), vlan)));
    }
    return List.copyOf(addresses);
  }

  @Override
  public List<String> wants(SwitchView now, Config config) {
    return config.forward().stream()
        .flatMap(rule ->
            Stream.concat(
                Stream.of(rule.requestsTo(rule.from()), rule.requestsTo(rule.to()), rule.replies()),
                DnatEntries.ERRORS.stream()))
        .distinct()
        .toList();
  }

  @Override
  public void entries(Table own, SwitchView now, Config config) {
    if (config.forward().isEmpty()) {
      return;
    }
    List<Router> routers = Router.all(now.facts(L3App.Gateway.class), List.of());
    for (Forward rule : config.forward()) {
      Router router =
          routers.stream()
              .filter(each -> each.tenant().equals(rule.tenant()))
              .findFirst()
              .orElseThrow(() ->
                  new IllegalArgumentException(
                      "translated packets must be routed; add an L3 app with a gateway"
                          + rule.tenant()
                              .map(name -> " of tenant " + Entry.quoted(name))
                              .orElse(routers.isEmpty() ? "" : " without \"tenant\"")));
      vlansOf(rule, router).forEach(vlan -> StaticHost.requireFree(now, rule.from().ip(), vlan));
      requireRoute(own, now, rule);
      new DnatEntries(own, now, config, router).add(rule);
    }
  }

  private static void requireRoute(Table own, FabricView now, Forward rule) {
    List<String> l3 = Gotos.appsCalled(now, "L3").stream().map(App::name).toList();
    if (!l3.isEmpty()
        && Gotos.after(now, own.number()).stream()
            .allMatch(app -> !l3.contains(app.name()) && Collections.disjoint(l3, app.lookups()))) {
      throw new IllegalArgumentException(
          "translated packets must be routed; let the gotos lead from DNAT to L3");
    }
    for (Router router : Router.configured(now)) {
      if (router.tenant().equals(rule.tenant())
          && router
              .nextHop(rule.to().ip())
              .flatMap(router::gatewayOf)
              .filter(each -> !each.snat())
              .isEmpty()) {
        own.warn(
            "L3 has no route to the server %s%s; add a gateway or a route"
                .formatted(rule.to(), router.outside().isEmpty() ? "" : " on the inside"));
      }
    }
  }

  /** The last app takes the rest: a reply within one subnet is wanted by no router. */
  @Override
  public void addGotos(Table own, SwitchView now, Config config) {
    own.refuseUnusedGotos();
    own.addWantedGotos("");
    own.add(1, "", own.hasNext() ? own.next() : own.goTo(own.gotos().getLast()));
  }
}
