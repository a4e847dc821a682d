package io.quorate.fabric.apps;

import io.quorate.fabric.apps.L3App.Gateway;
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
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SortedMap;
import java.util.stream.Stream;

/**
 * The router's ARP cache (RFC 826, RFC 1812 3.3.2). A key is a word and a next hop, which is {@code
 * IP} or {@code IP@TENANT}. The store has {@code neighbour} with the Ethernet address, and {@code
 * overrun}. The timer {@code arp} counts requests, the timers {@code held} carry the packets that
 * wait for the reply, and {@code locate} paces the requests for a neighbour that L2 has lost.
 */
record Neighbours(FabricView now, L3App.Config config, Reaction reaction) {

  /** A fact: ARP has found this neighbour. */
  record Found(Gateway gateway, Ip ip, Mac mac) {
    /** The match for its ARP frames. */
    String frames() {
      return "arp," + Vlans.match(gateway.vlan()) + ",arp_spa=" + ip;
    }
  }

  /** A fact: more packets have come for this next hop than can wait for it. */
  record Overrun(Gateway gateway, Ip ip) {}

  record Hop(Gateway gateway, Ip ip) {
    static Optional<Hop> ofKey(String key, L3App.Config config) {
      String[] parts = key.split(" ", 3)[1].split("@", 2);
      Ip ip = new Ip(Ipv4Address.parse(parts[0]));
      Optional<String> tenant = Stream.of(parts).skip(1).findFirst();
      return config.gateways().stream()
          .filter(each -> each.tenant().equals(tenant) && each.address().contains(ip))
          .findFirst()
          .map(gateway -> new Hop(gateway, ip));
    }

    @Override
    public String toString() {
      return ip + gateway.tenant().map(name -> "@" + name).orElse("");
    }
  }

  private static final String NEIGHBOUR = "neighbour ";
  private static final String OVERRUN = "overrun ";
  private static final String ARP = "arp ";
  private static final String HELD = "held ";
  private static final String LOCATE = "locate ";
  private static final String STALE = " stale";
  private static final String DUE = "due";

  private static final int TRIES = 3;
  private static final int HELD_MAX = 8;
  private static final int UNRESOLVED_MAX = 1024;
  private static final Duration RETRY = Duration.ofSeconds(1);
  private static final Duration AFTER_ALL_TRIES = RETRY.multipliedBy(TRIES + 1);
  private static final Duration REFRESH = Duration.ofMinutes(1);
  private static final Duration AT_ONCE = Duration.ofMillis(1);

  static List<Record> factsOf(String key, String value, L3App.Config config) {
    if (!key.startsWith(NEIGHBOUR) && !key.startsWith(OVERRUN)) {
      return List.of(); // An app that wraps this one may store values of its own.
    }
    return Hop.ofKey(key, config).stream()
        .<Record>map(hop ->
            key.startsWith(OVERRUN)
                ? new Overrun(hop.gateway(), hop.ip())
                : new Found(hop.gateway(), hop.ip(), Mac.parse(value.replace(STALE, ""))))
        .toList();
  }

  /** What the fabric file says, or else what DHCP has leased, or else what ARP has found. */
  static Optional<Mac> find(FabricView now, L3App.Config config, Gateway gateway, Ip ip) {
    int vlan = gateway.vlan();
    return Stream.of(
            StaticHost.withAddress(now, ip).stream()
                .filter(host -> config.hosts() && host.knownVlan(now).equals(OptionalInt.of(vlan)))
                .map(StaticHost::mac),
            now.facts(AddressLease.class, ip).stream()
                .filter(lease -> lease.vlan().orElse(vlan) == vlan)
                .map(AddressLease::mac),
            now.facts(Found.class, ip).stream()
                .filter(found -> found.gateway().equals(gateway))
                .map(Found::mac))
        .flatMap(macs -> macs)
        .findFirst();
  }

  /** Holds the packet and asks for its next hop. One port may use half of the open requests. */
  void resolve(Hop hop, Packet packet) {
    if (!now.timers().containsKey(ARP + hop)) {
      String asker = "asked " + name(packet.port()) + " ";
      if (timers(ARP).size() >= UNRESOLVED_MAX || timers(asker).size() >= UNRESOLVED_MAX / 2) {
        return;
      }
      reaction.startTimer(asker + hop, "", AFTER_ALL_TRIES);
      request(hop, 1);
    }
    int waiting = timers(HELD + hop + " ").size();
    if (waiting < HELD_MAX) {
      byte[] tagged = Ethernet.pushTag(packet.frame(), Ethernet.TYPE_VLAN, packet.vlan());
      String value = name(packet.port()) + " " + HexFormat.of().formatHex(tagged);
      reaction.startTimer(HELD + hop + " " + waiting, value, AFTER_ALL_TRIES);
    } else if (!now.store().containsKey(OVERRUN + hop)) {
      reaction.put(OVERRUN + hop, "", AFTER_ALL_TRIES);
    }
  }

  /** Asks a known neighbour, once a second at most, so that all switches learn from its reply. */
  void locate(Hop hop) {
    if (!now.timers().containsKey(LOCATE + hop)) {
      reaction.startTimer(LOCATE + hop, DUE, AT_ONCE);
    }
  }

  /** Any ARP packet updates a neighbour that is known or asked for; none adds another. */
  void onArp(Packet packet) {
    byte[] arp = packet.frame();
    Ip ip = new Ip(Arp.senderIp(arp, Arp.at(arp)));
    Mac mac = new Mac(Arp.senderMac(arp, Arp.at(arp)));
    if (MacAddress.isGroup(mac.bits()) || mac.bits() == 0 || mac.equals(FabricView.MAC)) {
      return;
    }
    for (Gateway gateway : config.gateways()) {
      Hop hop = new Hop(gateway, ip);
      if (gateway.vlan() == packet.vlan() && gateway.address().contains(ip) && isNews(hop, mac)) {
        reaction.cancelTimer(ARP + hop).put(NEIGHBOUR + hop, mac.toString(), REFRESH);
        release(hop).forEach(reaction::resubmit);
      }
    }
  }

  private boolean isNews(Hop hop, Mac mac) {
    String known = now.store().getOrDefault(NEIGHBOUR + hop, mac.toString());
    return now.timers().containsKey(ARP + hop) || !known.equals(mac.toString());
  }

  void expired(String key, String value) {
    if (key.startsWith(NEIGHBOUR) && !value.endsWith(STALE)) {
      // The route stays in use while the neighbour is asked again.
      reaction.put(key, value + STALE, AFTER_ALL_TRIES);
      Hop.ofKey(key, config).ifPresent(hop -> request(hop, 1));
    } else if (key.startsWith(ARP)) {
      Hop.ofKey(key, config).ifPresent(hop -> retry(hop, Integer.parseInt(value)));
    } else if (key.startsWith(LOCATE) && value.equals(DUE)) {
      reaction.startTimer(key, "", RETRY);
      Hop.ofKey(key, config).ifPresent(this::broadcastRequest);
    }
  }

  private void retry(Hop hop, int attempts) {
    if (attempts < TRIES) {
      request(hop, attempts + 1);
      return;
    }
    IcmpErrors errors = new IcmpErrors(now, config, reaction);
    release(hop)
        .forEach(packet -> errors.send(packet, Icmp.DESTINATION_UNREACHABLE, Icmp.CODE_HOST));
  }

  private void request(Hop hop, int attempt) {
    reaction.startTimer(ARP + hop, Integer.toString(attempt), RETRY);
    broadcastRequest(hop);
  }

  private void broadcastRequest(Hop hop) {
    Gateway gateway = hop.gateway();
    byte[] request =
        Arp.request(FabricView.MAC.bits(), gateway.address().ip().bits(), hop.ip().bits());
    now.allPorts().stream()
        .filter(port -> port.edge() && port.up() && port.carries(gateway.vlan()))
        .forEach(port -> reaction.send(port, gateway.vlan(), request));
  }

  private List<Packet> release(Hop hop) {
    if (now.store().containsKey(OVERRUN + hop)) {
      reaction.remove(OVERRUN + hop);
    }
    List<Packet> packets = new ArrayList<>();
    timers(HELD + hop + " ")
        .forEach((key, value) -> {
          reaction.cancelTimer(key);
          String[] parts = value.split(" ", 2);
          now.allPorts().stream()
              .filter(port -> name(port).equals(parts[0]))
              .forEach(port -> packets.add(new Packet(port, HexFormat.of().parseHex(parts[1]), 0)));
        });
    return packets;
  }

  private static String name(Port port) {
    return port.switchName() + ":" + port.number();
  }

  private SortedMap<String, String> timers(String prefix) {
    return now.timers().subMap(prefix, prefix + Character.MAX_VALUE);
  }
}
