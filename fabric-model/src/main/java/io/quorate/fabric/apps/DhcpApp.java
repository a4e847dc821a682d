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
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A DHCP server (RFC 2131) for directly attached clients, with one pool for each VLAN. */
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
      String[] ends = text.strip().split("\\s*(?:[-–,]|\\.\\.|to)\\s*|\\s+", 2);
      String last = ends[ends.length - 1];
      String shared = last.contains(".") ? "" : ends[0].substring(0, ends[0].lastIndexOf('.') + 1);
      return new Addresses(Ip.parse(ends[0]), Ip.parse(shared + last));
    }

    boolean contains(Ip ip) {
      return Integer.compareUnsigned(ip.bits() - first.bits(), last.bits() - first.bits()) <= 0;
    }

    Stream<Ip> stream() {
      return IntStream.rangeClosed(0, last.bits() - first.bits())
          .mapToObj(n -> new Ip(first.bits() + n));
    }
  }

  /**
   * The addresses of one subnet.
   *
   * @param server the server's own address, which may be the gateway's
   * @param gateway by default that of the L3 app in this subnet, if there is one
   */
  public record Pool(
      Prefix server,
      Addresses range,
      @Range(min = 0, max = Vlans.ID_MAX) @Default("0") int vlan,
      Optional<Ip> gateway) {
    public Pool {
      for (Ip ip : List.of(server.ip(), range.first(), range.last(), gateway.orElse(server.ip()))) {
        if (!server.hasHost(ip)) {
          throw new IllegalArgumentException(
              ip
                  + " is not a host's address in "
                  + server.subnet()
                  + "; keep server, range and gateway inside one subnet");
        }
      }
    }
  }

  /** The lease time and the name servers hold for all pools. */
  public record Config(
      List<Pool> pools,
      @Range(min = 1, max = 31_536_000) @Default("3600s") Duration lease,
      List<Ip> dns) {
    private static final int DNS_MAX = 8;

    public Config {
      for (int i = 0; i < pools.size(); i++) {
        Pool pool = pools.get(i);
        if (pools.subList(0, i).stream()
            .anyMatch(
                other -> other.vlan() == pool.vlan() || other.server().overlaps(pool.server()))) {
          throw new IllegalArgumentException(
              "the pool of "
                  + pool.server()
                  + " shares a VLAN or a subnet with another; give each pool its own");
        }
      }
      if (dns.size() > DNS_MAX) {
        throw new IllegalArgumentException(dns.size() + " name servers; list at most " + DNS_MAX);
      }
    }
  }

  private static final int PACKET_INS_PER_SECOND = 1000;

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
    List<Record> facts = new ArrayList<>(LeaseTable.leases(now));
    config
        .pools()
        .forEach(
            pool -> facts.add(new LocalAddress(pool.server().ip(), OptionalInt.of(pool.vlan()))));
    return facts;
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
      Vlans.require(now, pool.vlan(), "the pool of " + pool.server());
      StaticHost.requireFree(now, pool.server().ip());
      ArpApp.requireResponder(now, pool.server().ip());
      for (L3App.Gateway gateway : now.facts(L3App.Gateway.class)) {
        if (gateway.address().overlaps(pool.server()) && gateway.vlan() != pool.vlan()) {
          throw new IllegalArgumentException(
              "the pool of %s is in VLAN %d, but that subnet's gateway is not; give both the same VLAN"
                  .formatted(pool.server(), pool.vlan()));
        }
      }
    }
    for (String match : wants(now, config)) {
      own.add(100, match, own.limit(PACKET_INS_PER_SECOND), "CONTROLLER:65535");
    }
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
