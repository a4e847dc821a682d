package io.quorate.fabric.apps;

import io.quorate.fabric.packet.Arp;
import io.quorate.fabric.packet.Icmp;
import io.quorate.fabric.packet.Ipv4;
import io.quorate.fabric.switchapp.Default;
import io.quorate.fabric.switchapp.FabricView;
import io.quorate.fabric.switchapp.Ip;
import io.quorate.fabric.switchapp.LocalAddress;
import io.quorate.fabric.switchapp.Mac;
import io.quorate.fabric.switchapp.Packet;
import io.quorate.fabric.switchapp.Port;
import io.quorate.fabric.switchapp.Prefix;
import io.quorate.fabric.switchapp.Range;
import io.quorate.fabric.switchapp.Reaction;
import io.quorate.fabric.switchapp.SwitchApp;
import io.quorate.fabric.switchapp.SwitchView;
import io.quorate.fabric.switchapp.Table;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An IPv4 router (RFC 1812). Every switch is the same router, so a packet is routed once, at its
 * sender's switch, and bridged from there.
 */
public class L3App implements SwitchApp<L3App.Config> {

  /** The router's address in one subnet. Also published as a fact. */
  public record Gateway(
      Prefix address, @Range(min = 0, max = Vlans.ID_MAX) @Default("0") int vlan) {
    public Gateway {
      if (!address.hasHost(address.ip())) {
        throw new IllegalArgumentException(
            address + " is not a host's address; write the gateway's address, like 10.0.1.1/24");
      }
    }
  }

  /** A subnet behind another router. */
  public record Route(Prefix to, Ip via) {}

  /**
   * The routing table.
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
      Set<Prefix> subnets = new LinkedHashSet<>();
      for (Gateway gateway : gateways) {
        if (subnets.stream().anyMatch(gateway.address()::overlaps)) {
          throw new IllegalArgumentException(
              "the subnet of "
                  + gateway.address()
                  + " overlaps another; give each subnet one gateway");
        }
        subnets.add(gateway.address().subnet());
      }
      for (Route route : routes) {
        if (!subnets.add(route.to().subnet())) {
          throw new IllegalArgumentException(
              "there are two routes to " + route.to().subnet() + "; remove one");
        }
        if (gateways.stream()
            .map(Gateway::address)
            .noneMatch(own -> own.hasHost(route.via()) && !own.ip().equals(route.via()))) {
          throw new IllegalArgumentException(
              "the next hop "
                  + route.via()
                  + " is not a neighbour; write a host in the subnet of a gateway");
        }
      }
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
  }

  private static final String ROUTED = "ip,dl_dst=" + FabricView.MAC;
  private static final String ARP_REPLY = "arp,arp_op=2,dl_dst=" + FabricView.MAC;
  private static final int PACKET_INS_PER_SECOND = 1000;

  /** Never routed, as source or as destination: martians (RFC 1812 5.3.7) and multicast. */
  private static final List<String> MARTIANS = List.of("0.0.0.0/8", "127.0.0.0/8", "224.0.0.0/3");

  /** May reach a gateway, but is never forwarded (RFC 3927 2.7). */
  private static final String LINK_LOCAL = "169.254.0.0/16";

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
    return facts;
  }

  @Override
  public List<String> wants(SwitchView now, Config config) {
    return config.gateways().isEmpty() ? List.of() : List.of(ROUTED, ARP_REPLY);
  }

  @Override
  public void entries(Table own, SwitchView now, Config config) {
    if (config.gateways().isEmpty()) {
      return;
    }
    addFilters(own, now, config);
    for (Gateway gateway : config.gateways()) {
      Vlans.require(now, gateway.vlan(), "gateway " + gateway.address());
      StaticHost.requireFree(now, gateway.address().ip());
      ArpApp.requireResponder(now, gateway.address().ip());
      addEcho(own, gateway.address().ip());
    }
    for (Port port : now.ports()) {
      own.add(
          400, ARP_REPLY + ",in_port=" + port.number(), port.edge() ? toController(own) : "drop");
    }
    own.add(300, ROUTED + ",nw_ttl=0", toController(own));
    own.add(300, ROUTED + ",nw_ttl=1", toController(own));
    addRoutes(own, Neighbours.known(now, config), config);
    own.add(100, ROUTED, toController(own));
    own.add(0, "", own.lookUp("L2"));
  }

  private static void addFilters(Table own, SwitchView now, Config config) {
    List<String> invalid = new ArrayList<>(MARTIANS);
    config
        .gateways()
        .forEach(each -> each.address().reserved().forEach(ip -> invalid.add(ip.toString())));
    for (String address : invalid) {
      own.add(500, ROUTED + ",nw_src=" + address, "drop");
      own.add(500, ROUTED + ",nw_dst=" + address, "drop");
    }
    own.add(350, ROUTED + ",nw_src=" + LINK_LOCAL, "drop");
    own.add(350, ROUTED + ",nw_dst=" + LINK_LOCAL, "drop");
    for (int vlan : now.vlans()) {
      if (config.gateways().stream().noneMatch(each -> each.vlan() == vlan)) {
        own.add(500, ROUTED + "," + Vlans.match(vlan), "drop");
      }
    }
  }

  private static void addEcho(Table own, Ip gateway) {
    own.add(
        410,
        ROUTED + ",nw_proto=1,icmp_type=8,ip_frag=no,nw_dst=" + gateway,
        "move:NXM_OF_IP_SRC[]->NXM_OF_IP_DST[]",
        "set_field:" + gateway + "->ip_src",
        "set_field:0->icmp_type",
        "mod_nw_ttl:" + Ipv4.TTL_DEFAULT,
        "move:NXM_OF_ETH_SRC[]->NXM_OF_ETH_DST[]",
        send(own));
    own.add(400, ROUTED + ",nw_dst=" + gateway, toController(own));
  }

  private static void addRoutes(Table own, Map<Ip, Mac> neighbours, Config config) {
    for (Gateway gateway : config.gateways()) {
      Prefix subnet = gateway.address().subnet();
      addRoute(own, priority(subnet), subnet, gateway, null);
      neighbours.forEach(
          (ip, mac) -> {
            if (subnet.contains(ip)) {
              addRoute(own, priority(subnet) + 1, new Prefix(ip, Integer.SIZE), gateway, mac);
            }
          });
    }
    for (Route route : config.routes()) {
      Gateway gateway = config.gatewayOf(route.via()).orElseThrow();
      addRoute(
          own, priority(route.to()), route.to().subnet(), gateway, neighbours.get(route.via()));
    }
  }

  /** The longest prefix wins; the odd priority above a subnet is for its neighbours. */
  private static int priority(Prefix prefix) {
    return 200 + 2 * prefix.length();
  }

  private static void addRoute(
      Table own, int priority, Prefix to, Gateway out, @Nullable Mac nextHop) {
    String match =
        Table.join(ROUTED, out.vlan() == 0 ? Vlans.UNTAGGED : Vlans.TAGGED, "nw_dst=" + to);
    if (nextHop == null) {
      own.add(priority, match, toController(own));
    } else {
      own.add(
          priority,
          match,
          "dec_ttl",
          Vlans.set(out.vlan()),
          "set_field:" + nextHop + "->eth_dst",
          send(own));
    }
  }

  /** Clearing in_port lets the packet leave by the port on which it came (ovs-actions(7)). */
  private static String send(Table own) {
    return "set_field:" + FabricView.MAC + "->eth_src,load:0->NXM_OF_IN_PORT[]," + own.lookUp("L2");
  }

  private static String toController(Table own) {
    return own.limit(PACKET_INS_PER_SECOND) + ",CONTROLLER:65535";
  }

  @Override
  public Reaction packetIn(Packet packet, SwitchView now, Config config) {
    Reaction reaction = new Reaction();
    byte[] frame = packet.frame();
    int ip = Ipv4.at(frame);
    if (Arp.at(frame) >= 0) {
      new Neighbours(now, config, reaction).onReply(packet);
    } else if (ip >= 0 && Ipv4.checksumVerifies(frame, ip)) {
      Ip to = new Ip(Ipv4.destination(frame, ip));
      IcmpErrors errors = new IcmpErrors(now, config, reaction);
      Optional<Ip> nextHop = config.nextHop(to);
      if (config.gateways().stream().anyMatch(each -> each.address().ip().equals(to))) {
        errors.refuse(packet);
      } else if (nextHop.isEmpty()) {
        errors.send(packet, Icmp.DESTINATION_UNREACHABLE, Icmp.CODE_NETWORK);
      } else if (Ipv4.ttl(frame, ip) <= 1) {
        errors.send(packet, Icmp.TIME_EXCEEDED, 0);
      } else if (config.gateways().stream().anyMatch(each -> each.vlan() == packet.vlan())) {
        // No entry routes a packet of another VLAN, so it would come back after each ARP reply.
        new Neighbours(now, config, reaction).resolve(nextHop.get(), packet);
      }
    }
    return reaction;
  }

  @Override
  public Reaction expired(String key, String value, FabricView now, Config config) {
    Reaction reaction = new Reaction();
    new Neighbours(now, config, reaction).expired(key, value);
    return reaction;
  }
}
