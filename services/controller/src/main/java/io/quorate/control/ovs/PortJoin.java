package io.quorate.control.ovs;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorate.control.inventory.InterfaceRecord;
import io.quorate.control.inventory.TunnelWatch;
import io.quorate.openflow.SwitchPort;
import io.quorate.openflow.ovsdb.OvsdbInterface;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Joins a bridge's interfaces from OVSDB with its ports from OpenFlow. An interface has a number
 * only while both give it the same, since either may be the first to tell of a change.
 */
final class PortJoin {

  interface Changes {
    /** The record is null if the interface has gone. */
    void changed(String name, @Nullable InterfaceRecord now);
  }

  /** OpenFlow cuts names to this length. */
  private static final int NAME_BYTES_MAX = 15;

  private final SwitchIdentity identity;
  private final IntFunction<Optional<SwitchPort>> ports;
  private final Map<Integer, OvsdbInterface> byNumber = new HashMap<>();
  private final Map<String, OvsdbInterface> byName = new HashMap<>();
  private final SortedMap<String, InterfaceRecord> records = new TreeMap<>();
  private String tunnelName = "";

  PortJoin(SwitchIdentity identity, IntFunction<Optional<SwitchPort>> ports) {
    this.identity = identity;
    this.ports = ports;
  }

  List<InterfaceRecord> records() {
    return List.copyOf(records.values());
  }

  /** The number of the tunnel port, or 0. */
  int tunnel() {
    InterfaceRecord tunnel = records.get(tunnelName);
    return tunnel != null && tunnel.tunnel() ? tunnel.ofport() : 0;
  }

  void interfaceChanged(String name, @Nullable OvsdbInterface now, Changes changes) {
    OvsdbInterface before = byName.remove(name);
    if (before != null) {
      byNumber.remove(number(before), before);
    }
    if (now != null && now.bridge().equals(identity.bridge()) && !name.equals(now.bridge())) {
      byName.put(name, now);
      OvsdbInterface displaced = byNumber.put(number(now), now);
      if (displaced != null) {
        join(displaced, changes);
      }
      join(now, changes);
    } else if (records.remove(name) != null) {
      changes.changed(name, null);
    }
  }

  void portChanged(int number, Changes changes) {
    OvsdbInterface claimant = byNumber.get(number);
    if (claimant != null) {
      join(claimant, changes);
    }
  }

  private void join(OvsdbInterface listed, Changes changes) {
    String error =
        listed.error().isEmpty() ? DeviceRepair.problem(identity, listed) : listed.error();
    Optional<SwitchPort> port =
        ports
            .apply(number(listed))
            .filter(_ -> listed.equals(byNumber.get(number(listed))))
            .filter(each -> error.isEmpty() && isNamed(each, listed.name()));
    InterfaceRecord now =
        new InterfaceRecord(
            identity.name(),
            listed.name(),
            port.map(SwitchPort::number).orElse(0),
            listed.ifaceId().orElse(""),
            isTunnel(listed),
            port.filter(each -> each.isLive(TunnelWatch.isPortName(listed.name()))).isPresent(),
            error);
    if (now.tunnel()) {
      tunnelName = now.name();
    }
    if (!now.equals(records.put(now.name(), now))) {
      changes.changed(now.name(), now);
    }
  }

  private static int number(OvsdbInterface listed) {
    return listed.ofport().orElse(-1);
  }

  private static boolean isNamed(SwitchPort port, String name) {
    byte[] bytes = name.getBytes(UTF_8);
    return port.name().equals(new String(bytes, 0, Math.min(bytes.length, NAME_BYTES_MAX), UTF_8));
  }

  private static boolean isTunnel(OvsdbInterface listed) {
    return listed.type().equals("vxlan")
        && "flow".equals(listed.options().get("remote_ip"))
        && "flow".equals(listed.options().get("key"));
  }
}
