package io.quorate.control.apps;

import io.quorate.control.inventory.Binding;
import io.quorate.control.inventory.PortRecord;
import io.quorate.control.records.RecordSet;
import io.quorate.fabric.switchapp.FabricView;
import io.quorate.fabric.switchapp.Ip;
import io.quorate.fabric.switchapp.Mac;
import io.quorate.fabric.switchapp.Prefix;
import io.quorate.fabric.switchapp.TypedTable;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * A port that is up and bound to an interface of some switch.
 *
 * @param dhcp whether the controller is its DHCP server
 * @param pairs the further addresses that it may use
 * @param groups the ids of its security groups
 */
record LogicalPort(
    String id,
    String project,
    String networkId,
    String switchName,
    Mac mac,
    List<Ip> ips,
    boolean dhcp,
    boolean secured,
    List<Pair> pairs,
    List<String> groups) {

  record Pair(Mac mac, Prefix ips) {}

  static Optional<LogicalPort> of(FabricView now, String id) {
    return now.shared(LogicalPort::read, id);
  }

  private static Optional<LogicalPort> read(FabricView now, String id) {
    RecordSet records = Stored.in(now);
    return records
        .find(Binding.class, Binding.key(id))
        .flatMap(binding ->
            PortRecord.find(records, id)
                .filter(fields -> fields.up() && fields.canBeBound())
                .map(fields -> from(now, id, binding.switchName(), fields)));
  }

  private static LogicalPort from(FabricView now, String id, String switchName, PortRecord fields) {
    List<Pair> pairs = new ArrayList<>();
    for (PortRecord.AddressPair pair : fields.pairs()) {
      Mac mac = Mac.parse(Objects.requireNonNullElse(pair.mac(), fields.mac()));
      pairs.add(new Pair(mac, Stored.prefixOf(pair.ip())));
    }
    return new LogicalPort(
        id,
        fields.project(),
        fields.networkId(),
        switchName,
        Mac.parse(fields.mac()),
        fields.fixedIps().stream().map(fixed -> Ip.parse(fixed.ip())).toList(),
        fields.fixedIps().stream().anyMatch(it -> now.shared(LogicalPort::hasDhcp, it.subnetId())),
        fields.secured(),
        List.copyOf(pairs),
        fields.groups());
  }

  private static boolean hasDhcp(FabricView now, String subnetId) {
    return Stored.subnet(Stored.in(now), subnetId).filter(Stored.SubnetFields::dhcp).isPresent();
  }

  /** A piece for each such port of a network. */
  static void forEach(
      TypedTable own, FabricView now, TenantNetwork network, Consumer<LogicalPort> entries) {
    own.forEachKey(
        Stored.PORTS_BY_NETWORK.prefix(network.id()), id -> of(now, id).ifPresent(entries));
  }

  static Stream<LogicalPort> all(FabricView now, String networkId) {
    return Stored.in(now).ids(Stored.PORTS_BY_NETWORK, networkId).stream()
        .flatMap(id -> of(now, id).stream());
  }

  /** All that it may send from. */
  List<Pair> sources() {
    Stream<Pair> own = ips.stream().map(ip -> new Pair(mac, new Prefix(ip, Integer.SIZE)));
    return Stream.concat(own, pairs.stream()).toList();
  }
}
