package io.quorate.fabric.reach;

import io.quorate.fabric.Host;
import io.quorate.fabric.apps.DhcpApp;
import io.quorate.fabric.apps.L3App;
import io.quorate.fabric.switchapp.FabricView;
import io.quorate.fabric.switchapp.Ip;
import io.quorate.fabric.switchapp.LocalAddress;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The parts of a network within which an address is unique: the VLANs of one tenant together, and
 * each other VLAN by itself.
 */
public final class AddressSpaces {

  private record Address(String space, int ip) {}

  private record Range(String space, DhcpApp.Addresses addresses) {}

  private final Map<Integer, String> byVlan = new LinkedHashMap<>();
  private final Map<String, String> byHost = new LinkedHashMap<>();
  private final Set<Address> fixed = new LinkedHashSet<>();
  private final List<Range> leased;

  public AddressSpaces(FabricView now) {
    for (L3App.Gateway gateway : now.facts(L3App.Gateway.class)) {
      if (!gateway.snat()) {
        byVlan.put(gateway.vlan(), "tenant " + gateway.tenant().orElse(""));
      }
    }
    for (Host host : now.fabric().networkHosts()) {
      byHost.put(host.name(), ofVlan(now.port(host.name()).untagged()));
      fixed.add(new Address(of(host.name()), host.ipv4()));
      host.aliases().forEach(alias -> fixed.add(new Address(of(host.name()), alias)));
    }
    for (LocalAddress local : now.facts(LocalAddress.class)) {
      local.vlan().ifPresent(vlan -> fixed.add(new Address(ofVlan(vlan), local.ip().bits())));
    }
    List<DhcpApp.Pool> pools =
        now.configs(DhcpApp.Config.class).stream().flatMap(each -> each.pools().stream()).toList();
    for (DhcpApp.Pool pool : pools) {
      for (Ip ip : pool.reservations().values()) {
        fixed.add(new Address(ofVlan(pool.vlan()), ip.bits()));
      }
    }
    leased = pools.stream().map(pool -> new Range(ofVlan(pool.vlan()), pool.range())).toList();
  }

  /** A name for the space of a host's untagged VLAN. */
  public String of(String host) {
    return byHost.getOrDefault(host, "");
  }

  /**
   * True if the probe names a host whose address stands for another where the sender is. It cannot
   * reach its host, and an answer would mislead.
   */
  public boolean misdirects(ReachProbe probe, int address) {
    String space = of(probe.from());
    return probe.toAddress().isEmpty()
        && !space.equals(of(probe.to()))
        && (fixed.contains(new Address(space, address))
            || leased.stream()
                .anyMatch(each ->
                    each.space().equals(space) && each.addresses().contains(new Ip(address))));
  }

  private String ofVlan(int vlan) {
    return byVlan.getOrDefault(vlan, "VLAN " + vlan);
  }
}
