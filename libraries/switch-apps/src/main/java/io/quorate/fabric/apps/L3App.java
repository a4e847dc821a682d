package io.quorate.fabric.apps;

import io.quorate.fabric.packet.Arp;
import io.quorate.fabric.packet.Icmp;
import io.quorate.fabric.packet.Ipv4;
import io.quorate.fabric.switchapp.Default;
import io.quorate.fabric.switchapp.FabricView;
import io.quorate.fabric.switchapp.Ip;
import io.quorate.fabric.switchapp.LocalAddress;
import io.quorate.fabric.switchapp.Packet;
import io.quorate.fabric.switchapp.Prefix;
import io.quorate.fabric.switchapp.Range;
import io.quorate.fabric.switchapp.Reaction;
import io.quorate.fabric.switchapp.SwitchApp;
import io.quorate.fabric.switchapp.SwitchView;
import io.quorate.fabric.switchapp.Table;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * An IPv4 router (RFC 1812) for each tenant. Every switch is the same router, so a packet is routed
 * once, at its sender's switch if possible, and bridged from there.
 *
 * <p>The sender's switch routes the packet. If pruned trunks keep the receiver's VLAN from that
 * switch, the packet travels in other routed VLANs to the nearest switch that has it. If the trunks
 * leave no such way, there is a warning. A file is refused if they cut a routed VLAN in two.
 *
 * <p>For an unknown neighbour the controller holds eight packets and sends three ARP requests, a
 * second apart; then the sender gets <i>host unreachable</i>. Meanwhile the switches keep further
 * packets for it from the controller. Any ARP packet of a neighbour that was found this way updates
 * its Ethernet address (RFC 826); a lease or an address in the file is not overridden. The
 * neighbour is also asked again every minute. If its switch has no controller at that time, the
 * other switches lose the route. When L2 floods a routed packet, the controller asks the receiver
 * by ARP, and all switches learn from the reply.
 */
public class L3App implements SwitchApp<L3App.Config> {

  /**
   * The router's address in one subnet. Also published as a fact.
   *
   * @param tenant packets are routed only between gateways of the same tenant, or of none
   * @param snat packets that leave here get this address, and only their replies come in
   */
  public record Gateway(
      Prefix address,
      @Range(min = 0, max = Vlans.ID_MAX) @Default("0") int vlan,
      Optional<String> tenant,
      @Default("no") boolean snat) {
    public Gateway {
      if (!address.hasHost(address.ip())) {
        throw new IllegalArgumentException(
            address + " is not a host's address; write the gateway's address, like 10.0.1.1/24");
      }
    }
  }

  /** A subnet behind another router. */
  public record Route(Prefix to, Ip via, Optional<String> tenant) {
    public Route(Prefix to, Ip via) {
      this(to, via, Optional.empty());
    }
  }

  /**
   * The routing tables.
   *
   * @param errorsPerSecond how many ICMP errors all switches together may send
   * @param hosts whether the hosts of the fabric file are known without ARP
   */
  public record Config(
      List<Gateway> gateways,
      List<Route> routes,
      @Default("100") int errorsPerSecond,
      @Default("yes") boolean hosts) {

    public Config {
      Router.all(gateways, routes).forEach(router -> router.check(gateways));
    }

    List<Router> routers() {
      return Router.all(gateways, routes);
    }

    /** The router of an IPv4 packet's VLAN, or outside, where tenants meet, of its destination. */
    Optional<Router> routerOf(Packet packet) {
      return routers().stream()
          .filter(router ->
              router.insideVlans().contains(packet.vlan())
                  || packet
                      .destinationIp()
                      .filter(router::owns)
                      .flatMap(router::gatewayOf)
                      .filter(gateway -> gateway.vlan() == packet.vlan())
                      .isPresent())
          .findFirst();
    }
  }

  @Override
  public List<String> names() {
    return List.of("L3");
  }

  @Override
  public String owns() {
    return "routes, gateways' addresses, and the time to live";
  }

  @Override
  public List<Record> facts(FabricView now, Config config) {
    List<Record> facts = new ArrayList<>(config.gateways());
    config
        .gateways()
        .forEach(
            each -> facts.add(new LocalAddress(each.address().ip(), OptionalInt.of(each.vlan()))));
    facts.addAll(now.storedFacts((key, value) -> factsOf(key, value, config)));
    return facts;
  }

  @Override
  public List<Record> factsOf(String key, String value, Config config) {
    return Neighbours.factsOf(key, value, config);
  }

  @Override
  public List<String> wants(SwitchView now, Config config) {
    return config.gateways().isEmpty()
        ? List.of()
        : List.of(RouterEntries.ROUTED, RouterEntries.ARP_REPLY);
  }

  @Override
  public void entries(Table own, SwitchView now, Config config) {
    if (!config.gateways().isEmpty()) {
      Checked checked = now.shared(L3App::checked, config);
      checked.warnings().forEach(own::warn);
      new RouterEntries(own, now, config, checked.routers()).add();
    }
  }

  private record Checked(List<Router> routers, List<String> warnings) {}

  private static Checked checked(FabricView now, Config config) {
    List<Router> routers = config.routers();
    List<String> warnings = new ArrayList<>();
    for (Router router : routers) {
      for (Gateway gateway : router.gateways()) {
        Vlans.require(now, gateway.vlan(), "gateway " + gateway.address());
        StaticHost.requireFree(now, gateway.address().ip(), gateway.vlan());
        ArpApp.requireResponder(now, gateway.address().ip());
        Relays.requireWay(now, new Relays.Goal(router, gateway), warnings::add);
      }
    }
    return new Checked(routers, warnings);
  }

  @Override
  public Reaction packetIn(Packet packet, SwitchView now, Config config) {
    Reaction reaction = new Reaction();
    Neighbours neighbours = new Neighbours(now, config, reaction);
    byte[] frame = packet.frame();
    int ip = Ipv4.at(frame);
    if (Arp.at(frame) >= 0) {
      neighbours.onArp(packet);
    } else if (ip >= 0 && packet.sourceMac().equals(FabricView.MAC)) {
      onFlooded(packet, neighbours, config);
    } else if (ip >= 0 && Ipv4.checksumVerifies(frame, ip)) {
      IcmpErrors errors = new IcmpErrors(now, config, reaction);
      config.routerOf(packet).ifPresent(router -> onUnrouted(packet, router, neighbours, errors));
    }
    return reaction;
  }

  private static void onFlooded(Packet routed, Neighbours neighbours, Config config) {
    for (Router router : config.routers()) {
      hopOf(routed, router)
          .filter(hop -> hop.gateway().vlan() == routed.vlan())
          .ifPresent(neighbours::locate);
    }
  }

  private static void onUnrouted(
      Packet packet, Router router, Neighbours neighbours, IcmpErrors errors) {
    byte[] frame = packet.frame();
    Optional<Neighbours.Hop> hop = hopOf(packet, router);
    if (packet.destinationIp().filter(router::owns).isPresent()) {
      errors.refuse(packet);
    } else if (hop.isEmpty()) {
      errors.send(packet, Icmp.DESTINATION_UNREACHABLE, Icmp.CODE_NETWORK);
    } else if (Ipv4.ttl(frame, Ipv4.at(frame)) <= 1) {
      errors.send(packet, Icmp.TIME_EXCEEDED, 0);
    } else {
      neighbours.resolve(hop.get(), packet);
    }
  }

  private static Optional<Neighbours.Hop> hopOf(Packet packet, Router router) {
    return packet
        .destinationIp()
        .flatMap(router::nextHop)
        .flatMap(ip -> router.gatewayOf(ip).map(gateway -> new Neighbours.Hop(gateway, ip)));
  }

  @Override
  public Reaction expired(String key, String value, FabricView now, Config config) {
    Reaction reaction = new Reaction();
    new Neighbours(now, config, reaction).expired(key, value);
    return reaction;
  }
}
