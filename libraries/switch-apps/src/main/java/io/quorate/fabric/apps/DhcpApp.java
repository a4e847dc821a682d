package io.quorate.fabric.apps;

import io.quorate.fabric.packet.Dhcp;
import io.quorate.fabric.packet.MacAddress;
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
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A DHCP server (RFC 2131) for directly attached clients, with one pool for each VLAN.
 *
 * <p>{@code server} is the server's own address, which may be the gateway's. The server follows RFC
 * 2131 for directly attached clients and ignores relay agents. It skips the addresses of the file's
 * hosts, routers and name servers; to lease one of the last two, reserve it. Reserve a DNAT
 * server's address too, or any client may get it. It holds an offer for 30 seconds, and withholds a
 * declined address for ten minutes. A returning client gets its former address if that is free. A
 * new reservation takes effect once another client's lease on that address has ended. A full pool
 * offers nothing and warns the operator. A lease is saved before it is acknowledged, so it survives
 * a restart. Every offer is for the whole lease time, even where RFC 2131 would offer what remains
 * of a running lease.
 */
public class DhcpApp implements SwitchApp<DhcpApp.Config> {

  /** Consecutive addresses, written {@code 10.0.1.100-10.0.1.199} or {@code 10.0.1.100-199}. */
  public record Addresses(Ip first, Ip last) {
    private static final int SIZE_MAX = 16_384;

    public Addresses {
      long size = Integer.toUnsignedLong(last.bits()) - Integer.toUnsignedLong(first.bits()) + 1;
      if (size < 1 || size > SIZE_MAX) {
        throw new IllegalArgumentException(
            first
                + "-"
                + last
                + " is not a range of 1 to "
                + SIZE_MAX
                + " addresses; write the lowest, then the highest");
      }
    }

    public static Addresses parse(String text) {
      String[] ends = text.strip().split("\\s*(?:[-,]|\\.\\.|to)\\s*|\\s+", 2);
      String last = ends[ends.length - 1];
      String shared = last.contains(".") ? "" : ends[0].substring(0, ends[0].lastIndexOf('.') + 1);
      return new Addresses(Ip.parse(ends[0]), Ip.parse(shared + last));
    }

    public boolean contains(Ip ip) {
      return Integer.compareUnsigned(ip.bits() - first.bits(), last.bits() - first.bits()) <= 0;
    }

    Stream<Ip> stream() {
      return IntStream.rangeClosed(0, last.bits() - first.bits())
          .mapToObj(n -> new Ip(first.bits() + n));
    }
  }

  /** A route that clients get with their lease (RFC 3442). */
  public record Route(Prefix to, Ip via) {}

  /**
   * The addresses of one subnet.
   *
   * @param server the server's own address, which may be the gateway's
   * @param gateway by default that of the L3 app in this subnet, if there is one
   * @param reservations fixed addresses, by the name of a host or by an Ethernet address
   * @param dns replaces that of all pools, as does {@code domain}
   */
  public record Pool(
      Prefix server,
      Addresses range,
      @Range(min = 0, max = Vlans.ID_MAX) @Default("0") int vlan,
      Optional<Ip> gateway,
      Map<String, Ip> reservations,
      @Range(min = 68, max = 65_535) Optional<Integer> mtu,
      List<Route> routes,
      List<Ip> dns,
      Optional<String> domain) {
    public Pool {
      DhcpOptions.check(routes, dns, domain);
      List<Ip> addresses = new ArrayList<>(List.of(server.ip(), range.first(), range.last()));
      gateway.ifPresent(addresses::add);
      addresses.addAll(reservations.values());
      routes.forEach(route -> addresses.add(route.via()));
      for (Ip ip : addresses) {
        if (!server.hasHost(ip)) {
          throw new IllegalArgumentException(
              ip
                  + " is not a host's address in "
                  + server.subnet()
                  + "; keep all addresses of a pool inside its subnet");
        }
      }
    }
  }

  /** The lease time, the name servers and the domain hold for all pools. */
  public record Config(
      List<Pool> pools,
      @Range(min = 1, max = 31_536_000) @Default("3600s") Duration lease,
      List<Ip> dns,
      Optional<String> domain) {

    public Config {
      DhcpOptions.check(List.of(), dns, domain);
      Set<Integer> vlans = new TreeSet<>();
      for (Pool pool : pools) {
        if (!vlans.add(pool.vlan())) {
          throw new IllegalArgumentException(
              "the pool of "
                  + pool.server()
                  + " shares a VLAN with another; give each pool its own");
        }
      }
    }
  }

  private static final PacketIns REQUESTS = new PacketIns(0, PacketIns.Mark.SHARED);

  @Override
  public List<String> names() {
    return List.of("DHCP");
  }

  @Override
  public String owns() {
    return "DHCP requests and leases";
  }

  @Override
  public List<Record> facts(FabricView now, Config config) {
    List<Record> facts =
        new ArrayList<>(now.storedFacts((key, value) -> factsOf(key, value, config)));
    config
        .pools()
        .forEach(
            pool -> facts.add(new LocalAddress(pool.server().ip(), OptionalInt.of(pool.vlan()))));
    return facts;
  }

  @Override
  public List<Record> factsOf(String key, String value, Config config) {
    return LeaseTable.factsOf(key, value, config);
  }

  @Override
  public List<String> wants(SwitchView now, Config config) {
    List<String> matches = new ArrayList<>();
    for (Pool pool : config.pools()) {
      String requests = Vlans.match(pool.vlan()) + ",udp,tp_dst=" + Dhcp.SERVER_PORT + ",nw_dst=";
      matches.add(requests + "255.255.255.255");
      matches.add(requests + pool.server().ip());
    }
    return matches;
  }

  @Override
  public void addGotos(Table own, SwitchView now, Config config) {
    own.refuseUnusedGotos();
    SwitchApp.super.addGotos(own, now, config);
  }

  @Override
  public void entries(Table own, SwitchView now, Config config) {
    for (Pool pool : config.pools()) {
      var _ = now.shared(DhcpApp::checked, pool);
    }
    for (String match : wants(now, config)) {
      own.add(100, match, REQUESTS.send(own));
    }
    if (!config.pools().isEmpty()) {
      REQUESTS.addEntries(own, _ -> true);
    }
  }

  private static Pool checked(FabricView now, Pool pool) {
    Vlans.require(now, pool.vlan(), "the pool of " + pool.server());
    StaticHost.requireFree(now, pool.server().ip(), pool.vlan());
    ArpApp.requireResponder(now, pool.server().ip());
    var _ = FixedAddresses.of(now, pool);
    List<L3App.Gateway> gateways = now.facts(L3App.Gateway.class);
    List<Integer> vlansOfSubnet =
        gateways.stream()
            .filter(gateway -> gateway.address().overlaps(pool.server()))
            .map(L3App.Gateway::vlan)
            .toList();
    if (!vlansOfSubnet.isEmpty()
        && !vlansOfSubnet.contains(pool.vlan())
        && gateways.stream().anyMatch(gateway -> gateway.vlan() == pool.vlan())) {
      throw new IllegalArgumentException(
          "the pool of %s is in VLAN %s, but that subnet's gateway is not; give both the same VLAN"
              .formatted(pool.server(), pool.vlan()));
    }
    return pool;
  }

  @Override
  public Reaction packetIn(Packet packet, SwitchView now, Config config) {
    Dhcp request = Dhcp.ofFrame(packet.frame());
    if (request == null || request.relayIp() != 0 || MacAddress.isGroup(request.clientMac())) {
      return new Reaction();
    }
    return config.pools().stream()
        .filter(pool -> pool.vlan() == packet.vlan())
        .findFirst()
        .map(pool -> new DhcpExchange(packet, request, now, config, pool).reaction())
        .orElseGet(Reaction::new);
  }

  @Override
  public Reaction expired(String key, String value, FabricView now, Config config) {
    return LeaseTable.expired(key, value);
  }
}
