package io.quorate.fabric.switchprogram;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.Host;
import io.quorate.hosts.site.OutsideClients;
import java.util.ArrayList;
import java.util.List;
import org.agrona.collections.Long2ObjectHashMap;
import org.jspecify.annotations.Nullable;

/** Looks up a fabric's hosts by address. All switches have the same directory. */
public final class Directory {

  private final Fabric fabric;
  private final Long2ObjectHashMap<Host> byIpv4 = new Long2ObjectHashMap<>();
  private final List<Host> serviceHosts = new ArrayList<>();
  private WayToLeader.@Nullable Edges edges;

  public Directory(Fabric fabric) {
    this.fabric = fabric;
    if (fabric.hasPaxos()) {
      OutsideClients.of(fabric).forEach(each -> byIpv4.put(each.ipv4(), each));
    }
    for (Host host : fabric.hosts()) {
      byIpv4.put(host.ipv4(), host);
      if (fabric.serves(host)) {
        serviceHosts.add(host);
      }
    }
  }

  public Fabric fabric() {
    return fabric;
  }

  /** All service hosts in file order. A host's index is its number in REPLY messages. */
  public List<Host> serviceHosts() {
    return serviceHosts;
  }

  /** MAC address behind an IPv4 address of the fabric, the service's included; -1 if unknown. */
  public long mac(int ipv4) {
    if (ipv4 == fabric.service().ipv4()) {
      return fabric.service().mac();
    }
    Host host = byIpv4.get(ipv4);
    return host == null ? -1 : host.mac();
  }

  /** The client with the address, or null. */
  public @Nullable Host client(int ipv4) {
    Host host = byIpv4.get(ipv4);
    return host != null && host.role() == Host.Role.CLIENT ? host : null;
  }

  /** A new way for the requests that enter at a switch. */
  public synchronized WayToLeader wayToLeader(String edge) {
    if (edges == null) {
      edges = new WayToLeader.Edges(fabric);
    }
    return edges.from(edge);
  }
}
