package io.quorate.sim.network;

import io.quorate.base.file.BadFile;
import io.quorate.base.file.Entry;
import io.quorate.base.file.Nearest;
import io.quorate.fabric.flow.Field;
import io.quorate.fabric.flow.FlowSyntax;
import io.quorate.fabric.flow.FlowSyntaxException;
import io.quorate.fabric.flow.Match;
import io.quorate.fabric.flow.PacketText;
import io.quorate.fabric.packet.Arp;
import io.quorate.fabric.packet.Dhcp;
import io.quorate.fabric.packet.Ethernet;
import io.quorate.fabric.packet.Icmp;
import io.quorate.fabric.packet.Ipv4;
import io.quorate.fabric.packet.Ipv4Address;
import io.quorate.fabric.packet.MacAddress;
import io.quorate.fabric.packet.Tcp;
import io.quorate.fabric.packet.Udp;
import io.quorate.sim.HostNode;
import java.util.regex.Pattern;

/** A packet as a user writes it: match syntax, in which a host's name stands for its address. */
final class PacketSpec {

  private static final Pattern NAMED_ADDRESS =
      Pattern.compile(
          "(?i)\\b((?:nw|ip)_(?:src|dst)|arp_[st]pa)\\s*=\\s*([a-z][\\w.-]*|\"[^\"]+\")");
  private static final String EXAMPLE = "write a packet like udp,nw_dst=10.0.2.7,tp_dst=53";

  private final Network network;
  private final HostNode sender;
  private final String text;

  PacketSpec(Network network, HostNode sender, String text) {
    this.network = network;
    this.sender = sender;
    this.text = text;
  }

  /**
   * The frame; its Ethernet destination is 0 where the sender has to resolve it.
   *
   * @throws BadFile if the text does not describe one packet
   */
  byte[] frame() {
    String numeric =
        NAMED_ADDRESS
            .matcher(text)
            .replaceAll(found -> found.group(1) + "=" + address(found.group(2).replace("\"", "")));
    try {
      Match match =
          FlowSyntax.match(numeric, network.controller().names(sender.host().attachedTo()));
      return PacketText.apply(match, template(match));
    } catch (FlowSyntaxException | IllegalArgumentException e) {
      throw bad(String.valueOf(e.getMessage()), EXAMPLE);
    }
  }

  private String address(String name) {
    HostNode host = network.fabric().hosts().get(name);
    if (host == null) {
      throw bad(
          "no host is called " + Entry.quoted(name),
          Nearest.advice(name, network.fabric().hosts().keySet(), "the hosts are"));
    }
    if (host.ipv4() == 0) {
      throw bad(name + " got no DHCP lease", "trace a packet from " + name + " to see why");
    }
    return Ipv4Address.format(host.ipv4());
  }

  private byte[] template(Match match) {
    long mac = sender.mac();
    int ip = sender.ipv4();
    if (match.value(Field.ETH_TYPE) == Ethernet.TYPE_ARP) {
      return Arp.request(mac, ip, required(match, Field.ARP_TPA));
    }
    if (match.value(Field.ETH_TYPE) != Ethernet.TYPE_IPV4) {
      throw unknownProtocol();
    }
    int to = required(match, Field.IP_DST);
    return switch (match.has(Field.IP_PROTO)
        ? (int) match.value(Field.IP_PROTO)
        : Ipv4.PROTOCOL_ICMP) {
      case Ipv4.PROTOCOL_ICMP -> Icmp.echoRequest(0, mac, ip, to, 1, 1, new byte[0]);
      case Ipv4.PROTOCOL_TCP ->
          Tcp.syn(mac, ip, to, SimulatedProber.SOURCE_PORT_MIN, required(match, Field.TP_DST), 0);
      case Ipv4.PROTOCOL_UDP ->
          required(match, Field.TP_DST) == Dhcp.SERVER_PORT
              ? discover(sender)
              : Udp.frame(0, mac, ip, to, SimulatedProber.SOURCE_PORT_MIN, 0, new byte[0]);
      default -> throw unknownProtocol();
    };
  }

  static byte[] discover(HostNode host) {
    return Udp.frame(
        MacAddress.BROADCAST,
        host.mac(),
        0,
        -1,
        Dhcp.CLIENT_PORT,
        Dhcp.SERVER_PORT,
        Dhcp.of(Dhcp.DISCOVER, 1, host.mac()).encode());
  }

  private int required(Match match, Field field) {
    if (!match.has(field)) {
      throw bad(field.matchName() + " is missing", EXAMPLE);
    }
    return (int) match.value(field);
  }

  private BadFile unknownProtocol() {
    return bad("hosts send icmp, tcp, udp and arp", EXAMPLE);
  }

  private BadFile bad(String what, String advice) {
    return BadFile.whole("packet " + Entry.quoted(text), what, advice);
  }
}
