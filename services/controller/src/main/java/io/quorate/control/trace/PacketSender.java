package io.quorate.control.trace;

import io.quorate.base.json.JsonKey;
import io.quorate.control.inventory.PortRecord;
import io.quorate.control.records.RecordSet;
import io.quorate.fabric.flow.Field;
import io.quorate.fabric.flow.FlowSyntax;
import io.quorate.fabric.flow.FlowSyntaxException;
import io.quorate.fabric.flow.Match;
import io.quorate.fabric.flow.Names;
import io.quorate.fabric.flow.PacketText;
import io.quorate.fabric.packet.Arp;
import io.quorate.fabric.packet.Ethernet;
import io.quorate.fabric.packet.Icmp;
import io.quorate.fabric.packet.Ipv4;
import io.quorate.fabric.packet.MacAddress;
import io.quorate.fabric.packet.Tcp;
import io.quorate.fabric.packet.Udp;
import io.quorate.fabric.switchapp.Ip;
import io.quorate.fabric.switchapp.Mac;
import io.quorate.fabric.switchapp.Prefix;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The host behind a port, with the address and the routes that DHCP gives it. */
record PacketSender(Mac mac, Ip ip, List<Way> routes) {

  private static final int SOURCE_PORT = 49_152;
  private static final String EXAMPLE = "; write a packet like tcp,nw_dst=10.1.0.7,tp_dst=22";

  /** Without a next hop, the destination is a neighbour. */
  record Way(String destination, @Nullable String nexthop) {}

  private record SubnetFields(
      String cidr,
      @JsonKey("gateway_ip") @Nullable String gateway,
      @JsonKey("host_routes") List<Way> routes) {}

  static PacketSender of(RecordSet records, String portId) {
    PortRecord port =
        PortRecord.find(records, portId)
            .orElseThrow(() -> new IllegalArgumentException("there is no port " + portId));
    List<Way> routes = new ArrayList<>();
    for (PortRecord.FixedIp fixed : port.fixedIps()) {
      SubnetFields subnet =
          records.find(SubnetFields.class, "subnets/" + fixed.subnetId()).orElseThrow();
      routes.add(new Way(subnet.cidr(), null));
      routes.addAll(subnet.routes());
      if (subnet.gateway() != null) {
        routes.add(new Way("0.0.0.0/0", subnet.gateway()));
      }
    }
    Ip ip = port.fixedIps().isEmpty() ? new Ip(0) : Ip.parse(port.fixedIps().getFirst().ip());
    return new PacketSender(Mac.parse(port.mac()), ip, routes);
  }

  static Match parse(String text) {
    try {
      return FlowSyntax.match(text, Names.NONE);
    } catch (FlowSyntaxException e) {
      throw new IllegalArgumentException(e.getMessage() + EXAMPLE, e);
    }
  }

  /** Its Ethernet destination is 0 where the host has to resolve it. */
  byte[] frame(Match match) {
    byte[] frame = PacketText.apply(match, template(match));
    if (Ethernet.destination(frame) == 0 && match.value(Field.IP_DST) == 0xffff_ffffL) {
      Ethernet.setDestination(frame, MacAddress.BROADCAST);
    }
    return frame;
  }

  private byte[] template(Match match) {
    if (match.value(Field.ETH_TYPE) == Ethernet.TYPE_ARP) {
      return arpRequest(required(match, Field.ARP_TPA));
    }
    boolean isIp = match.value(Field.ETH_TYPE) == Ethernet.TYPE_IPV4;
    int protocol =
        match.has(Field.IP_PROTO) ? (int) match.value(Field.IP_PROTO) : Ipv4.PROTOCOL_ICMP;
    int to = isIp ? required(match, Field.IP_DST) : 0;
    long from = mac.bits();
    return switch (isIp ? protocol : -1) {
      case Ipv4.PROTOCOL_ICMP -> Icmp.echoRequest(0, from, ip.bits(), to, 1, 1, new byte[0]);
      case Ipv4.PROTOCOL_TCP ->
          Tcp.syn(from, ip.bits(), to, SOURCE_PORT, required(match, Field.TP_DST), 0);
      case Ipv4.PROTOCOL_UDP ->
          Udp.frame(
              0, from, ip.bits(), to, SOURCE_PORT, required(match, Field.TP_DST), new byte[0]);
      default -> throw new IllegalArgumentException("a packet is icmp, tcp, udp or arp" + EXAMPLE);
    };
  }

  private static int required(Match match, Field field) {
    if (!match.has(field)) {
      throw new IllegalArgumentException(field.matchName() + " is missing" + EXAMPLE);
    }
    return (int) match.value(field);
  }

  byte[] arpRequest(int target) {
    return Arp.request(mac.bits(), ip.bits(), target);
  }

  /** The destination itself if no route leads there. */
  Ip nextHop(Ip destination) {
    return routes.stream()
        .filter(route -> Prefix.parse(route.destination()).contains(destination))
        .max(Comparator.comparingInt(route -> Prefix.parse(route.destination()).length()))
        .map(Way::nexthop)
        .map(Ip::parse)
        .orElse(destination);
  }
}
