package io.quorate.fabric.apps;

import io.quorate.fabric.packet.Arp;
import io.quorate.fabric.packet.Ethernet;
import io.quorate.fabric.packet.Icmp;
import io.quorate.fabric.packet.Ipv4Address;
import io.quorate.fabric.packet.MacAddress;
import io.quorate.fabric.switchapp.AddressLease;
import io.quorate.fabric.switchapp.FabricView;
import io.quorate.fabric.switchapp.Ip;
import io.quorate.fabric.switchapp.Mac;
import io.quorate.fabric.switchapp.Packet;
import io.quorate.fabric.switchapp.Port;
import io.quorate.fabric.switchapp.Reaction;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;

/**
 * The router's ARP cache (RFC 826, RFC 1812 3.3.2). The store has {@code neighbour IP} with the
 * Ethernet address. The timer {@code arp IP} counts requests, and the timers {@code held IP N}
 * carry the packets that wait for the reply.
 */
record Neighbours(FabricView now, L3App.Config config, Reaction reaction) {

  private static final String NEIGHBOUR = "neighbour ";
  private static final String ARP = "arp ";
  private static final String HELD = "held ";
  private static final String STALE = " stale";

  private static final int TRIES = 3;
  private static final int HELD_MAX = 8;
  private static final int UNRESOLVED_MAX = 1024;
  private static final Duration RETRY = Duration.ofSeconds(1);
  private static final Duration AFTER_ALL_TRIES = RETRY.multipliedBy(TRIES + 1);
  private static final Duration REFRESH = Duration.ofMinutes(1);

  /** What ARP has found, what DHCP has leased and what the fabric file says. */
  static Map<Ip, Mac> known(FabricView now, L3App.Config config) {
    Map<Ip, Mac> known = new LinkedHashMap<>();
    startingWith(now.store(), NEIGHBOUR)
        .forEach((key, value) -> known.put(address(key), Mac.parse(value.replace(STALE, ""))));
    now.facts(AddressLease.class).forEach(lease -> known.put(lease.ip(), lease.mac()));
    for (StaticHost host : StaticHost.all(now)) {
      boolean onLink =
          config
              .gatewayOf(host.ip())
              .filter(gateway -> host.port().carries(gateway.vlan()))
              .isPresent();
      if (config.hosts() && onLink && host.isKnown()) {
        known.put(host.ip(), host.mac());
      }
    }
    return known;
  }

  /** Holds the packet and asks for its next hop. */
  void resolve(Ip nextHop, Packet packet) {
    if (!now.timers().containsKey(ARP + nextHop)) {
      if (startingWith(now.timers(), ARP).size() >= UNRESOLVED_MAX) {
        return;
      }
      request(nextHop, 1);
    }
    int waiting = held(nextHop).size();
    if (waiting < HELD_MAX) {
      byte[] tagged = Ethernet.pushTag(packet.frame(), Ethernet.TYPE_VLAN, packet.vlan());
      String value = name(packet.port()) + " " + HexFormat.of().formatHex(tagged);
      reaction.startTimer(HELD + nextHop + " " + waiting, value, AFTER_ALL_TRIES);
    }
  }

  /** Accepts only a reply to an open request, from the VLAN in which it was made. */
  void onReply(Packet reply) {
    byte[] arp = reply.frame();
    Ip ip = new Ip(Arp.senderIp(arp, Arp.at(arp)));
    Mac mac = new Mac(Arp.senderMac(arp, Arp.at(arp)));
    if (!now.timers().containsKey(ARP + ip)
        || MacAddress.isGroup(mac.bits())
        || config.gatewayOf(ip).filter(gateway -> gateway.vlan() == reply.vlan()).isEmpty()) {
      return;
    }
    reaction.cancelTimer(ARP + ip).put(NEIGHBOUR + ip, mac.toString(), REFRESH);
    release(ip).forEach(reaction::resubmit);
  }

  void expired(String key, String value) {
    if (key.startsWith(NEIGHBOUR) && !value.endsWith(STALE)) {
      // The route stays in use while the neighbour is asked again.
      reaction.put(key, value + STALE, AFTER_ALL_TRIES);
      request(address(key), 1);
    } else if (key.startsWith(ARP) && Integer.parseInt(value) < TRIES) {
      request(address(key), Integer.parseInt(value) + 1);
    } else if (key.startsWith(ARP)) {
      IcmpErrors errors = new IcmpErrors(now, config, reaction);
      release(address(key))
          .forEach(packet -> errors.send(packet, Icmp.DESTINATION_UNREACHABLE, Icmp.CODE_HOST));
    }
  }

  private void request(Ip ip, int attempt) {
    reaction.startTimer(ARP + ip, Integer.toString(attempt), RETRY);
    config
        .gatewayOf(ip)
        .ifPresent(
            gateway -> {
              byte[] request =
                  Arp.request(FabricView.MAC.bits(), gateway.address().ip().bits(), ip.bits());
              now.allPorts().stream()
                  .filter(port -> port.edge() && port.up() && port.carries(gateway.vlan()))
                  .forEach(port -> reaction.send(port, gateway.vlan(), request));
            });
  }

  private List<Packet> release(Ip nextHop) {
    List<Packet> packets = new ArrayList<>();
    held(nextHop)
        .forEach(
            (key, value) -> {
              reaction.cancelTimer(key);
              String[] parts = value.split(" ", 2);
              now.allPorts().stream()
                  .filter(port -> name(port).equals(parts[0]))
                  .forEach(
                      port -> packets.add(new Packet(port, HexFormat.of().parseHex(parts[1]), 0)));
            });
    return packets;
  }

  private SortedMap<String, String> held(Ip nextHop) {
    return startingWith(now.timers(), HELD + nextHop + " ");
  }

  private static String name(Port port) {
    return port.switchName() + ":" + port.number();
  }

  private static Ip address(String key) {
    return new Ip(Ipv4Address.parse(key.substring(key.indexOf(' ') + 1)));
  }

  private static SortedMap<String, String> startingWith(
      SortedMap<String, String> map, String prefix) {
    return map.subMap(prefix, prefix + Character.MAX_VALUE);
  }
}
