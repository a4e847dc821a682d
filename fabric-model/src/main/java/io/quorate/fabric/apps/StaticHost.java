package io.quorate.fabric.apps;

import io.quorate.fabric.Host;
import io.quorate.fabric.switchapp.FabricView;
import io.quorate.fabric.switchapp.Ip;
import io.quorate.fabric.switchapp.Mac;
import io.quorate.fabric.switchapp.Port;
import java.util.List;

/** A host whose address is in the fabric file. */
record StaticHost(Ip ip, Mac mac, Port port) {

  static List<StaticHost> all(FabricView now) {
    return now.fabric().networkHosts().stream()
        .filter(host -> !host.usesDhcp())
        .map(
            host -> new StaticHost(new Ip(host.ipv4()), new Mac(host.mac()), now.port(host.name())))
        .toList();
  }

  /** True if the file tells where the host is. It does not tell the VLAN of a host on a trunk. */
  boolean isKnown() {
    return port.up() && port.tagged().isEmpty();
  }

  /** Refuses an address for the switches that a host has. */
  static void requireFree(FabricView now, Ip ip) {
    for (Host host : now.fabric().hosts()) {
      if (host.ipv4() == ip.bits()) {
        throw new IllegalArgumentException(
            ip + " is the address of host " + host.name() + "; choose a free one");
      }
    }
  }
}
