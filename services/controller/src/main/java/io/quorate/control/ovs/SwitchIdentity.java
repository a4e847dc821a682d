package io.quorate.control.ovs;

import io.quorate.control.inventory.SwitchRecord;
import io.quorate.fabric.packet.Ipv4Address;
import io.quorate.openflow.ovsdb.OvsdbBridge;
import io.quorate.openflow.ovsdb.View;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * What a database says of its switch, as {@code quorate control join} has written it.
 *
 * @param userspace true for the datapath {@code netdev}
 * @param obstacle why the switch cannot be used; empty if it can
 */
record SwitchIdentity(SwitchRecord described, String bridge, boolean userspace, String obstacle) {

  private static final Pattern NAME = Pattern.compile("\\w[\\w.-]{0,63}");
  private static final String REMEDY = "; run quorate control join there";

  static SwitchIdentity of(View view) {
    Map<String, String> ids = view.externalIds();
    String name = ids.getOrDefault("quorate-name", ids.getOrDefault("system-id", ""));
    String tunnelIp = ids.getOrDefault("quorate-tunnel-ip", "");
    String bridgeName = ids.getOrDefault("quorate-bridge", "br-int");
    Optional<OvsdbBridge> bridge = view.bridge(bridgeName);
    String obstacle = obstacle(name, tunnelIp, bridge);
    return new SwitchIdentity(
        new SwitchRecord(name, bridge.map(OvsdbBridge::datapathId).orElse(""), tunnelIp, false),
        bridgeName,
        bridge.filter(each -> each.datapathType().equals("netdev")).isPresent(),
        obstacle.isEmpty() ? "" : obstacle + REMEDY);
  }

  private static String obstacle(String name, String tunnelIp, Optional<OvsdbBridge> bridge) {
    if (!NAME.matcher(name).matches()) {
      return "has no name of up to 64 letters, digits and _ . -";
    }
    if (!tunnelIp.isEmpty() && !isIpv4(tunnelIp)) {
      return "has a tunnel address that is not IPv4";
    }
    if (bridge.isEmpty()) {
      return "has no integration bridge";
    }
    // Any other bridge drops its flows, and connects all tenants, when its controllers are gone.
    return bridge.get().failMode().equals("secure") ? "" : "has a fail mode other than secure";
  }

  private static boolean isIpv4(String text) {
    try {
      var _ = Ipv4Address.parse(text);
      return true;
    } catch (IllegalArgumentException _) {
      return false;
    }
  }

  String name() {
    return described.name();
  }

  String datapathId() {
    return described.datapathId();
  }
}
