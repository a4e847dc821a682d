package io.quorate.fabric.apps;

import io.quorate.fabric.packet.Dhcp;
import io.quorate.fabric.packet.Ipv4Address;
import io.quorate.fabric.packet.MacAddress;
import io.quorate.fabric.switchapp.AddressLease;
import io.quorate.fabric.switchapp.FabricView;
import io.quorate.fabric.switchapp.Ip;
import io.quorate.fabric.switchapp.Mac;
import io.quorate.fabric.switchapp.Prefix;
import io.quorate.fabric.switchapp.Reaction;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The addresses of one DHCP pool, as one client sees them. The store maps an address to {@code
 * leased MAC CLIENT}, {@code free MAC CLIENT} (its last holder) or {@code declined}. The key is
 * {@code IP}, or {@code IP@VLAN} if an earlier pool has that address in its subnet too. An offer is
 * a timer on the address with the client as its value, and another the other way round.
 */
final class LeaseTable {

  /** A fact: the client holds this address, or held it last. */
  private record Holder(String client, int vlan, Ip ip) {}

  private static final Pattern KEY = Pattern.compile("\\d+\\.\\d+\\.\\d+\\.\\d+(@\\d+)?");

  private static final String LEASED = "leased ";
  private static final String FREE = "free ";
  private static final String DECLINED = "declined";
  private static final Duration OFFER_TIME = Duration.ofSeconds(30);
  private static final Duration DECLINE_TIME = Duration.ofMinutes(10);

  private final FabricView now;
  private final DhcpApp.Pool pool;
  private final List<Prefix> earlierSubnets;
  private final FixedAddresses fixed;
  private final Reaction reaction;
  private final Mac mac;
  private final String client;

  LeaseTable(
      FabricView now, DhcpApp.Config config, DhcpApp.Pool pool, Dhcp request, Reaction reaction) {
    this.now = now;
    this.pool = pool;
    this.earlierSubnets =
        config.pools().stream()
            .takeWhile(each -> each.vlan() != pool.vlan())
            .map(DhcpApp.Pool::server)
            .filter(pool.server()::overlaps)
            .toList();
    this.fixed = now.shared(FixedAddresses::of, pool);
    this.reaction = reaction;
    this.mac = new Mac(request.clientMac());
    // RFC 2131 4.2. Without an identifier, use the usual one: hardware type 1 and the address.
    byte[] identifier = request.bytes(Dhcp.CLIENT_ID);
    this.client =
        identifier.length == 0
            ? String.format(Locale.ROOT, "01%012x", mac.bits())
            : HexFormat.of().formatHex(identifier);
  }

  static List<Record> factsOf(String key, String value, DhcpApp.Config config) {
    if (!KEY.matcher(key).matches()) {
      return List.of(); // An app that wraps this one may store values of its own.
    }
    String[] parts = key.split("@", 2);
    String[] words = value.split(" ", 3);
    Ip ip = address(parts[0]);
    OptionalInt vlan =
        parts.length == 2
            ? OptionalInt.of(Integer.parseInt(parts[1]))
            : config.pools().stream()
                .filter(pool -> pool.server().contains(ip))
                .mapToInt(DhcpApp.Pool::vlan)
                .findFirst();
    List<Record> facts = new ArrayList<>();
    if (value.startsWith(LEASED)) {
      facts.add(new AddressLease(ip, new Mac(MacAddress.parse(words[1])), vlan));
    }
    if (!value.equals(DECLINED)) {
      vlan.ifPresent(id -> facts.add(new Holder(words[2], id, ip)));
    }
    return facts;
  }

  static Reaction expired(String key, String value) {
    return value.startsWith(LEASED)
        ? new Reaction().put(key, value.replace(LEASED, FREE))
        : new Reaction();
  }

  /** The address that the client holds in this subnet, or held last. */
  Optional<Ip> recorded() {
    return now.facts(Holder.class, client).stream()
        .filter(holder -> holder.vlan() == pool.vlan() && pool.server().contains(holder.ip()))
        .map(Holder::ip)
        .findFirst();
  }

  /** The client's reservation, unless it was declined or another host still has a lease on it. */
  Optional<Ip> reserved() {
    return Optional.ofNullable(fixed.reservations().get(mac))
        .filter(ip -> state(ip).startsWith(FREE) || state(ip).startsWith(LEASED + mac));
  }

  private Optional<Ip> offered() {
    return Optional.ofNullable(now.timers().get(offerKey())).map(LeaseTable::address);
  }

  boolean manages(Ip ip) {
    return pool.range().contains(ip) || pool.reservations().containsValue(ip);
  }

  /** In the order of RFC 2131 4.3.1; another client's former address is the last resort. */
  Optional<Ip> choose(Ip requested) {
    return Stream.of(reserved(), recorded(), Optional.of(requested), offered())
        .flatMap(Optional::stream)
        .filter(this::isAvailable)
        .findFirst()
        .or(() ->
            pool.range().stream()
                .filter(ip -> !now.store().containsKey(key(ip)) && isAvailable(ip))
                .findFirst())
        .or(() -> pool.range().stream().filter(this::isAvailable).findFirst());
  }

  boolean isAvailable(Ip ip) {
    return reserved()
        .map(ip::equals)
        .orElseGet(() ->
            pool.range().contains(ip)
                && !fixed.taken().contains(ip)
                && (state(ip).startsWith(FREE) || state(ip).endsWith(" " + client))
                && now.timers().getOrDefault(key(ip), client).equals(client));
  }

  void offer(Ip ip) {
    withdrawOffer();
    reaction
        .startTimer(key(ip), client, OFFER_TIME)
        .startTimer(offerKey(), ip.toString(), OFFER_TIME);
  }

  void withdrawOffer() {
    offered().ifPresent(ip -> reaction.cancelTimer(key(ip)).cancelTimer(offerKey()));
  }

  void lease(Ip ip, Duration time) {
    withdrawOffer();
    recorded().ifPresent(former -> reaction.remove(key(former)));
    reaction.put(key(ip), LEASED + mac + " " + client, time);
  }

  void release(Ip ip) {
    if (recorded().equals(Optional.of(ip))) {
      reaction.put(key(ip), FREE + mac + " " + client);
    }
  }

  void decline(Ip ip) {
    if (recorded().equals(Optional.of(ip)) || offered().equals(Optional.of(ip))) {
      withdrawOffer();
      reaction
          .put(key(ip), DECLINED, DECLINE_TIME)
          .warn(mac + " declined " + ip + ": another host uses it");
    }
  }

  private String state(Ip ip) {
    return now.store().getOrDefault(key(ip), FREE);
  }

  private String key(Ip ip) {
    for (Prefix subnet : earlierSubnets) {
      if (subnet.contains(ip)) {
        return ip + "@" + pool.vlan();
      }
    }
    return ip.toString();
  }

  private String offerKey() {
    return "offer " + pool.vlan() + " " + client;
  }

  private static Ip address(String text) {
    return new Ip(Ipv4Address.parse(text));
  }
}
