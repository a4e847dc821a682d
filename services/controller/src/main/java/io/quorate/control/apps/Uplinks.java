package io.quorate.control.apps;

import static io.quorate.control.apps.Writes.write;
import static io.quorate.fabric.flow.Field.TUN_DST;

import io.quorate.control.inventory.InterfaceRecord;
import io.quorate.control.inventory.SwitchRecord;
import io.quorate.control.records.RecordSet;
import io.quorate.fabric.switchapp.Actions;
import io.quorate.fabric.switchapp.FabricView;
import io.quorate.fabric.switchapp.Ip;
import io.quorate.fabric.switchapp.SwitchView;
import io.quorate.fabric.switchapp.TypedTable;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The ports by which a switch reaches others.
 *
 * @param tunnel the number of its VXLAN port, or 0
 * @param physical one interface for each physical network; a second one could close a loop
 */
record Uplinks(int tunnel, Map<String, InterfaceRecord> physical) {

  static Uplinks of(SwitchView now) {
    return now.shared((view, name) -> read(Stored.in(view), name), now.name());
  }

  @SuppressWarnings("JdkObsolete") // As in RecordSet.
  static Uplinks read(RecordSet records, String switchName) {
    int tunnel =
        records.ids(InterfaceRecord.TUNNELS, switchName).stream()
            .flatMap(id -> usable(records, InterfaceRecord.PREFIX + id).stream())
            .mapToInt(InterfaceRecord::ofport)
            .findFirst()
            .orElse(0);
    List<Stored.PhysicalPortFields> wanted =
        records.under(Stored.PHYSICAL_PORTS).values().stream()
            .map(json -> RecordSet.parse(Stored.PhysicalPortFields.class, json))
            .filter(each -> each.switchName() == null || switchName.equals(each.switchName()))
            .sorted(Comparator.comparing(each -> each.switchName() == null))
            .toList();
    Map<String, InterfaceRecord> physical = new LinkedHashMap<>();
    for (Stored.PhysicalPortFields each : wanted) {
      usable(records, InterfaceRecord.key(switchName, each.interfaceName()))
          .filter(found -> !found.tunnel() && !physical.containsValue(found))
          .ifPresent(found -> physical.putIfAbsent(each.network(), found));
    }
    return new Uplinks(tunnel, physical);
  }

  static Optional<InterfaceRecord> usable(RecordSet records, String key) {
    return records
        .find(InterfaceRecord.class, key)
        .filter(found -> found.ifaceId().isEmpty())
        .filter(found -> isUnique(records, found.switchName(), found.ofport()));
  }

  /** While ports are renumbered, two interfaces can seem to have one number. Then neither has. */
  static boolean isUnique(RecordSet records, String switchName, int ofport) {
    return ofport > 0
        && records.ids(Stored.INTERFACES_BY_OFPORT, switchName + "/" + ofport).size() == 1;
  }

  /** A switch's address in the underlay. */
  static Optional<Ip> addressOf(FabricView now, String switchName) {
    return now.shared(
        (view, name) ->
            Stored.in(view)
                .find(SwitchRecord.class, SwitchRecord.key(name))
                .map(SwitchRecord::tunnelIp)
                .filter(text -> !text.isEmpty())
                .map(Ip::parse),
        switchName);
  }

  /** The actions that send a frame, in the network that it is in, towards another switch. */
  static Actions sendTo(TypedTable own, FabricView now, String switchName) {
    Ip address = addressOf(now, switchName).orElse(new Ip(0));
    return Actions.all(write(TUN_DST, address), own.goTo(LogicalPipeline.UPLINK));
  }

  /** The number of the port that carries a network, or 0. */
  int portOf(TenantNetwork network) {
    return switch (network.kind()) {
      case LOCAL -> 0;
      case VXLAN -> tunnel;
      case FLAT, VLAN -> {
        InterfaceRecord found = physical.get(network.physicalNetwork());
        yield found == null ? 0 : found.ofport();
      }
    };
  }
}
