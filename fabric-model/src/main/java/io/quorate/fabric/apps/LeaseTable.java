package io.quorate.fabric.apps;

import io.quorate.fabric.packet.Dhcp;
import io.quorate.fabric.packet.Ipv4Address;
import io.quorate.fabric.packet.MacAddress;
import io.quorate.fabric.switchapp.AddressLease;
import io.quorate.fabric.switchapp.FabricView;
import io.quorate.fabric.switchapp.Ip;
import io.quorate.fabric.switchapp.LocalAddress;
import io.quorate.fabric.switchapp.Mac;
import io.quorate.fabric.switchapp.Reaction;
import java.time.Duration;
import java.util.HexFormat;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The addresses of one DHCP pool, as one client sees them. The store maps an address to {@code
 * leased MAC CLIENT}, {@code free MAC CLIENT} (its last holder) or {@code declined}. An offer is a
 * timer on the address, with the client as its value.
 */
final class LeaseTable {

  private static final String LEASED = "leased ";
  private static final String FREE = "free ";
  private static final String DECLINED = "declined";
  private static final Duration OFFER_TIME = Duration.ofSeconds(30);
  private static final Duration DECLINE_TIME = Duration.ofMinutes(10);

  private final FabricView now;
  private final DhcpApp.Pool pool;
  private final Reaction reaction;
  private final Mac mac;
  private final String client;
  private final Set<Ip> reserved = new LinkedHashSet<>();

  LeaseTable(FabricView now, DhcpApp.Pool pool, Dhcp request, Reaction reaction) {
    this.now = now;
    this.pool = pool;
    this.reaction = reaction;
    this.mac = new Mac(request.clientMac());
    // RFC 2131 4.2. Without an identifier, use the usual one: hardware type 1 and the address.
    byte[] identifier = request.bytes(Dhcp.CLIENT_ID);
    this.client =
        identifier.length == 0
            ? "01%012x".formatted(mac.bits())
            : HexFormat.of().formatHex(identifier);
    StaticHost.all(now).forEach(host -> reserved.add(host.ip()));
    now.facts(LocalAddress.class).forEach(local -> reserved.add(local.ip()));
    pool.gateway().ifPresent(reserved::add);
  }

  static List<AddressLease> leases(FabricView now) {
    return now.store().entrySet().stream()
        .filter(each -> each.getValue().startsWith(LEASED))
        .map(
            each ->
                new AddressLease(
                    address(each.getKey()),
                    new Mac(MacAddress.parse(each.getValue().split(" ", 3)[1]))))
        .toList();
  }

  static Reaction expired(String key, String value) {
    return value.startsWith(LEASED)
        ? new Reaction().put(key, value.replace(LEASED, FREE))
        : new Reaction();
  }

  /** The address that the client holds in this subnet, or held last. */
  Optional<Ip> recorded() {
    return find(now.store(), this::isClients);
  }

  Optional<Ip> offered() {
    return find(now.timers(), client::equals);
  }

  /** In the order of RFC 2131 4.3.1; another client's former address is the last resort. */
  Optional<Ip> choose(Ip requested) {
    return Stream.of(recorded(), Optional.of(requested), offered())
        .flatMap(Optional::stream)
        .filter(this::isAvailable)
        .findFirst()
        .or(() -> available().filter(ip -> !now.store().containsKey(ip.toString())).findFirst())
        .or(() -> available().findFirst());
  }

  private Stream<Ip> available() {
    return pool.range().stream().filter(this::isAvailable);
  }

  boolean isAvailable(Ip ip) {
    String state = now.store().getOrDefault(ip.toString(), FREE);
    return pool.range().contains(ip)
        && !reserved.contains(ip)
        && (state.startsWith(FREE) || isClients(state))
        && now.timers().getOrDefault(ip.toString(), client).equals(client);
  }

  void offer(Ip ip) {
    withdrawOffer();
    reaction.startTimer(ip.toString(), client, OFFER_TIME);
  }

  void withdrawOffer() {
    offered().ifPresent(ip -> reaction.cancelTimer(ip.toString()));
  }

  void lease(Ip ip, Duration time) {
    withdrawOffer();
    recorded().ifPresent(former -> reaction.remove(former.toString()));
    reaction.put(ip.toString(), LEASED + mac + " " + client, time);
  }

  void release(Ip ip) {
    if (recorded().equals(Optional.of(ip))) {
      reaction.put(ip.toString(), FREE + mac + " " + client);
    }
  }

  void decline(Ip ip) {
    if (recorded().equals(Optional.of(ip)) || offered().equals(Optional.of(ip))) {
      withdrawOffer();
      reaction
          .put(ip.toString(), DECLINED, DECLINE_TIME)
          .warn(mac + " declined " + ip + ": another host uses it");
    }
  }

  private boolean isClients(String state) {
    return state.endsWith(" " + client);
  }

  private Optional<Ip> find(Map<String, String> values, Predicate<String> wanted) {
    return values.entrySet().stream()
        .filter(each -> wanted.test(each.getValue()))
        .map(each -> address(each.getKey()))
        .filter(pool.server()::contains)
        .findFirst();
  }

  private static Ip address(String key) {
    return new Ip(Ipv4Address.parse(key));
  }
}
