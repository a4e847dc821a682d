package io.quorate.ovs.mininet;

import io.quorate.fabric.Host;
import io.quorate.fabric.packet.MacAddress;

/** A service host that Quorate adds to a network with only two. {@link AddedHosts} builds it. */
record ThirdCopy(String switchName, String ip) {

  /** Marks the host in a stored fabric, so that it can be removed after a crash. */
  static final String MAC = "02:51:55:00:00:03";

  static boolean is(Host host) {
    return host.mac() == MacAddress.parse(MAC);
  }

  String name() {
    return switchName + "-copy";
  }
}
