package io.quorate.fabric.apps;

import io.quorate.base.random.TextDigest;
import io.quorate.fabric.apps.L3App.Gateway;
import io.quorate.fabric.apps.L3App.Route;
import io.quorate.fabric.apps.Neighbours.Found;
import io.quorate.fabric.apps.Neighbours.Overrun;
import io.quorate.fabric.packet.Ipv4;
import io.quorate.fabric.switchapp.AddressLease;
import io.quorate.fabric.switchapp.FabricView;
import io.quorate.fabric.switchapp.Ip;
import io.quorate.fabric.switchapp.Mac;
import io.quorate.fabric.switchapp.Port;
import io.quorate.fabric.switchapp.Prefix;
import io.quorate.fabric.switchapp.Register;
import io.quorate.fabric.switchapp.SwitchView;
import io.quorate.fabric.switchapp.Table;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeSet;

/**
 * The table of L3 on one switch. A packet passes it several times, and a register holds the stage:
 * the packet enters a tenant's router, finds its route, and exits by a gateway.
 */
record RouterEntries(Table own, SwitchView now, L3App.Config config, List<Router> routers) {

  static final String ROUTED = "ip,dl_dst=" + FabricView.MAC;
  static final String ARP_REPLY = "arp,arp_op=2,dl_dst=" + FabricView.MAC;

  private static final PacketIns UNRESOLVED = new PacketIns(0, PacketIns.Mark.STAGE);
  private static final PacketIns ARP = new PacketIns(1, PacketIns.Mark.STAGE);
  private static final PacketIns FLOODED = new PacketIns(2, PacketIns.Mark.STAGE);

  /** Source NAT uses the upper half of the conntrack zones. */
  private static final int SNAT_ZONES = 0x7fff;

  private static final int OVERRUN_PER_SECOND = 10;

  // Stages. The lower half holds the router's id, or for EXIT and TRANSLATED the gateway's index.
  private static final int ENTER = 0;
  private static final int INBOUND = 0x10000;
  private static final int ROUTE = 0x20000;
  private static final int EXIT = 0x30000;
  private static final int TRANSLATED = 0x40000;
  private static final int SENT = 0x50000;

  /** Never routed, as source or as destination: martians (RFC 1812 5.3.7) and multicast. */
  private static final List<String> MARTIANS = List.of("0.0.0.0/8", "127.0.0.0/8", "224.0.0.0/3");

  /** May reach a gateway, but is never forwarded (RFC 3927 2.7). */
  private static final String LINK_LOCAL = "169.254.0.0/16";

  /** What is known of a neighbour. Within one subnet, the later constant wins. */
  private enum Source {
    NOTHING,
    OVERRUN,
    ARP,
    LEASE,
    FILE;

    /** The longest prefix wins. */
    int priority(Prefix route) {
      return 200 + values().length * route.length() + List.of(values()).indexOf(this);
    }
  }

  void add() {
    for (Router router : routers) {
      addEntrances(router);
      addFilters(router);
      router.gateways().forEach(gateway -> addGateway(router, gateway));
      router.routes().forEach(route -> own.piece(() -> addRoute(router, route)));
    }
    addNeighbours();
    UNRESOLVED.addEntries(own, _ -> true);
    ARP.addEntries(own, Port::edge);
    FLOODED.addEntries(own, _ -> true);
    own.add(400, in(ENTER, ARP_REPLY), ARP.send(own));
    own.add(100, in(ENTER, ROUTED), "drop");
    own.add(110, in(SENT, SharedBits.FLOODED.is(own, 1)), FLOODED.send(own));
    // This only ends a search; a sampler would take "drop" for the packet's end.
    own.add(100, in(SENT), stage().set(SENT));
    own.add(0, "", own.lookUp("L2"));
  }

  private void addEntrances(Router router) {
    int route = ROUTE + router.id();
    for (int vlan : router.insideVlans()) {
      own.add(110, in(ENTER, ROUTED, Vlans.match(vlan)), run(route));
      String resubmitted = in(ENTER, ROUTED, Vlans.match(vlan), "dl_src=" + Relays.source(0));
      if (!router.outside().isEmpty()) {
        own.add(240, resubmitted, run(route));
      }
      if (!DnatApp.rulesOf(now, router).isEmpty()) {
        own.add(250, resubmitted + ",nw_proto=1", track(route, router.dnatZone(), "nat"));
      }
    }
  }

  private void addFilters(Router router) {
    String route = in(ROUTE + router.id(), "ip");
    List<String> invalid = new ArrayList<>(MARTIANS);
    router
        .gateways()
        .forEach(each -> each.address().reserved().forEach(ip -> invalid.add(ip.toString())));
    for (String address : invalid) {
      own.add(500, route + ",nw_src=" + address, "drop");
      own.add(500, route + ",nw_dst=" + address, "drop");
    }
    own.add(390, route + ",nw_src=" + LINK_LOCAL, "drop");
    own.add(390, route + ",nw_dst=" + LINK_LOCAL, "drop");
    own.add(380, route + ",nw_ttl=0", refuse());
    own.add(380, route + ",nw_ttl=1", refuse());
    own.add(100, route, refuse());
  }

  private void addGateway(Router router, Gateway gateway) {
    Ip address = gateway.address().ip();
    own.add(
        410,
        to(router, address) + ",nw_proto=1,icmp_type=8,ip_frag=no",
        "move:NXM_OF_IP_SRC[]->NXM_OF_IP_DST[]",
        "set_field:" + address + "->ip_src",
        "set_field:0->icmp_type",
        "mod_nw_ttl:" + Ipv4.TTL_DEFAULT,
        "move:NXM_OF_ETH_SRC[]->NXM_OF_ETH_DST[]",
        send());
    own.add(400, to(router, address), refuse());
    Prefix subnet = gateway.address().subnet();
    own.add(Source.NOTHING.priority(subnet), to(router, subnet), UNRESOLVED.send(own));
    own.piece(() -> addExit(router, gateway));
  }

  private void addRoute(Router router, Route route) {
    Gateway gateway = router.gatewayOf(route.via()).orElseThrow();
    Prefix prefix = route.to().subnet();
    boolean overrun =
        now.facts(Overrun.class, route.via()).contains(new Overrun(gateway, route.via()));
    own.add(
        Source.NOTHING.priority(prefix),
        to(router, prefix),
        Neighbours.find(now, config, gateway, route.via())
            .map(mac -> exit(gateway, mac))
            .orElseGet(() -> overrun ? trickle() : UNRESOLVED.send(own)));
  }

  private void addNeighbours() {
    own.forEachFact(
        Overrun.class, each -> addHost(Source.OVERRUN, each.gateway(), each.ip(), trickle()));
    own.forEachFact(
        Found.class,
        each -> {
          addHost(Source.ARP, each.gateway(), each.ip(), exit(each.gateway(), each.mac()));
          own.add(310, in(ENTER, each.frames(), "arp_sha=" + each.mac()), stage().set(ENTER));
          own.add(300, in(ENTER, each.frames()), ARP.send(own));
        });
    own.forEachFact(
        AddressLease.class, each -> addHosts(Source.LEASE, each.ip(), each.mac(), each.vlan()));
    for (StaticHost host : config.hosts() ? StaticHost.all(now) : List.<StaticHost>of()) {
      own.piece(() ->
          host.knownVlan(now)
              .ifPresent(
                  vlan -> addHosts(Source.FILE, host.ip(), host.mac(), OptionalInt.of(vlan))));
    }
  }

  private void addHosts(Source source, Ip ip, Mac mac, OptionalInt vlan) {
    for (Gateway gateway : config.gateways()) {
      if (gateway.address().contains(ip) && vlan.orElse(gateway.vlan()) == gateway.vlan()) {
        addHost(source, gateway, ip, exit(gateway, mac));
      }
    }
  }

  private void addHost(Source source, Gateway gateway, Ip ip, String actions) {
    routers.stream()
        .filter(router -> router.tenant().equals(gateway.tenant()))
        .forEach(router -> own.add(source.priority(gateway.address()), to(router, ip), actions));
  }

  private void addExit(Router router, Gateway gateway) {
    int index = config.gateways().indexOf(gateway);
    String exit = in(EXIT + index, "ip", gateway.vlan() == 0 ? Vlans.UNTAGGED : Vlans.TAGGED);
    String route = Table.join("dec_ttl", Vlans.set(gateway.vlan()));
    Relays relays = now.shared(Relays::of, new Relays.Goal(router, gateway));
    if (relays.hops().containsKey(now.name())) {
      relays.addEntries(own, now.name(), exit);
    } else if (!gateway.snat()) {
      own.add(200, exit, route, send());
    } else if (relays.ends().contains(now.name())) {
      Ip address = gateway.address().ip();
      String nat = "commit,nat(src=" + address + ")";
      own.add(200, exit, route, track(TRANSLATED + index, snatZone(gateway), nat));
      DnatApp.rulesOf(now, router).stream()
          .map(rule -> rule.from().ip())
          .filter(gateway.address()::contains)
          .forEach(answerer -> own.add(210, exit + ",nw_src=" + answerer, route, send()));
      // What conntrack could not translate must not leave with its inside address.
      own.add(200, in(TRANSLATED + index, "ip,nw_src=" + address), send());
      own.add(100, in(TRANSLATED + index), "drop");
      addInbound(router, gateway);
    } else {
      own.add(200, exit, "drop");
    }
  }

  /** From the outside, only replies and what DNAT has translated come in. */
  private void addInbound(Router router, Gateway gateway) {
    int route = ROUTE + router.id();
    int inbound = INBOUND + router.id();
    String admit =
        Table.join(
            "set_field:" + Relays.source(0) + "->eth_src", Vlans.set(router.id()), run(route));
    String vlan = Vlans.match(gateway.vlan());
    for (Port port : router.portsOutside(now, gateway)) {
      String from = in(ENTER, ROUTED, vlan, "in_port=" + port.number());
      String toGateway = from + ",nw_dst=" + gateway.address().ip();
      own.add(230, from + "," + SharedBits.ADMITTED.is(own, router.id() + 1), admit);
      own.add(220, toGateway + ",nw_proto=1,icmp_type=8", run(route));
      own.add(210, toGateway, track(inbound, snatZone(gateway), "nat"));
      own.add(200, from, "drop");
    }
    own.add(200, in(inbound, "ip", vlan, "nw_dst=" + gateway.address().ip()), run(route));
    own.add(100, in(inbound, "ip", vlan), admit);
  }

  /** It follows the address and the tenant, so that a changed gateway has no stale connections. */
  private int snatZone(Gateway gateway) {
    Set<Integer> taken = new TreeSet<>();
    int zone = 0;
    for (Gateway each : config.gateways().subList(0, config.gateways().indexOf(gateway) + 1)) {
      zone = (int) TextDigest.of(each.address().ip() + each.tenant().orElse("")) & SNAT_ZONES;
      while (each.snat() && !taken.add(zone)) {
        zone = (zone + 1) & SNAT_ZONES;
      }
    }
    return SNAT_ZONES + 1 + zone;
  }

  private String exit(Gateway gateway, Mac nextHop) {
    return "set_field:" + nextHop + "->eth_dst," + run(EXIT + config.gateways().indexOf(gateway));
  }

  /** Clearing in_port lets the packet leave by the port on which it came (ovs-actions(7)). */
  private String send() {
    return Table.join(
        "set_field:" + FabricView.MAC + "->eth_src",
        "push:NXM_OF_IN_PORT[],load:0->NXM_OF_IN_PORT[]",
        own.lookUp("L2"),
        "pop:NXM_OF_IN_PORT[]",
        run(SENT));
  }

  /** The controller answers with an ICMP error. */
  private String refuse() {
    return Table.join(
        own.limit(PacketIns.FREE_METER, PacketIns.PER_SECOND), PacketIns.TO_CONTROLLER);
  }

  private String trickle() {
    return Table.join(
        own.limit(PacketIns.FREE_METER + 1, OVERRUN_PER_SECOND), PacketIns.TO_CONTROLLER);
  }

  private String track(int next, int zone, String arguments) {
    return stage().set(next) + ",ct(table=%s,zone=%s,%s)".formatted(own.number(), zone, arguments);
  }

  private String to(Router router, Record destination) {
    return in(ROUTE + router.id(), "ip,nw_dst=" + destination);
  }

  private String in(int stage, String... conditions) {
    return Table.join(stage().is(stage), Table.join(conditions));
  }

  private String run(int stage) {
    return stage().set(stage) + "," + own.resubmit();
  }

  private Register stage() {
    return own.register("stage");
  }
}
