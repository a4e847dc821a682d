package io.quorate.fabric.apps;

import io.quorate.fabric.switchapp.FabricView;
import io.quorate.fabric.switchapp.Ip;
import io.quorate.fabric.switchapp.Mac;
import io.quorate.fabric.switchapp.Port;
import java.util.List;
import java.util.OptionalInt;

/** A host whose address is in the fabric file. */
record StaticHost(String name, Ip ip, Mac mac) {

  static List<StaticHost> all(FabricView now) {
    return now.fabric().networkHosts().stream()
        .filter(host -> !host.usesDhcp())
        .map(host -> new StaticHost(host.name(), new Ip(host.ipv4()), new Mac(host.mac())))
        .toList();
  }

  static List<StaticHost> withAddress(FabricView now, Ip ip) {
    return now.fabric().networkHosts().stream()
        .filter(host -> !host.usesDhcp() && host.ipv4() == ip.bits())
        .map(host -> new StaticHost(host.name(), ip, new Mac(host.mac())))
        .toList();
  }

  /** Its VLAN, while its port is up. The file does not tell the VLAN of a host on a trunk. */
  OptionalInt knownVlan(FabricView now) {
    Port port = now.port(name);
    return port.up() && port.tagged().isEmpty()
        ? OptionalInt.of(port.untagged())
        : OptionalInt.empty();
  }

  /** Refuses an address that a host in this VLAN has. */
  static void requireFree(FabricView now, Ip ip, int vlan) {
    for (StaticHost host : withAddress(now, ip)) {
      if (now.port(host.name()).carries(vlan)) {
        throw new IllegalArgumentException(
            ip + " is the address of host " + host.name() + "; choose a free one");
      }
    }
  }
}
