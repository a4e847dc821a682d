package io.quorate.control.ovs;

import io.quorate.control.inventory.TunnelWatch;
import io.quorate.openflow.ovsdb.Ovsdb;
import io.quorate.openflow.ovsdb.OvsdbBridge;
import io.quorate.openflow.ovsdb.OvsdbException;
import io.quorate.openflow.ovsdb.PortSpec;
import io.quorate.openflow.ovsdb.View;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;

/**
 * The tunnel ports that run BFD, which the port for all tunnels cannot. Each has one remote address
 * and VNI 0, so tenants' frames still arrive at that other port.
 */
final class BfdPorts {
  private static final String INTERVAL_MS = Long.toString(TunnelWatch.INTERVAL.toMillis());
  private static final Map<String, String> BFD =
      Map.of(
          "enable",
          "true",
          "min_tx",
          INTERVAL_MS,
          "min_rx",
          INTERVAL_MS,
          "mult",
          Integer.toString(TunnelWatch.MISSES));

  private BfdPorts() {}

  /**
   * Adds and deletes ports until there is one for each address. Blocks.
   *
   * @param isMaster is asked before any change, since the database knows no roles
   */
  static void keep(
      Ovsdb database, SwitchIdentity identity, List<String> addresses, BooleanSupplier isMaster) {
    Map<String, PortSpec> missing = new TreeMap<>();
    for (String address : addresses) {
      String name = TunnelWatch.portName(address);
      Map<String, String> ends =
          Map.of("remote_ip", address, "local_ip", identity.described().tunnelIp());
      missing.put(name, new PortSpec(name, "vxlan", 0, 0, Map.of(), ends));
    }
    View view = database.view();
    List<String> surplus = new ArrayList<>();
    for (String name : view.bridge(identity.bridge()).map(OvsdbBridge::ports).orElse(List.of())) {
      PortSpec wanted = missing.get(name);
      if (wanted != null
          && view.networkInterface(name)
              .filter(each -> each.options().equals(wanted.options()))
              .isPresent()) {
        missing.remove(name);
      } else if (TunnelWatch.isPortName(name)) {
        surplus.add(name);
      }
    }
    if (surplus.isEmpty() && missing.isEmpty()) {
      return;
    }
    if (!isMaster.getAsBoolean()) {
      throw new OvsdbException("it has seen a later controller");
    }
    database.replacePorts(identity.bridge(), surplus, List.copyOf(missing.values()), BFD);
  }
}
