package io.quorate.control.inventory;

import io.quorate.base.json.JsonKey;
import io.quorate.control.ControlModule;
import io.quorate.control.records.Edit;
import io.quorate.control.records.Index;
import io.quorate.control.records.RecordSet;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Internal: gives each logical port to one of the interfaces whose {@code iface-id} asks for it.
 *
 * <p>An interface that works goes before one that does not, then one on the switch that the port's
 * {@code binding:host_id} names, then the one that has the port already. So nothing flaps while two
 * interfaces ask, and the second takes over when the first goes.
 */
public final class Bindings implements ControlModule {

  private static final String PORTS = "ports/";
  private static final Index PORTS_BY_NAME = Index.of("ports", "name");

  /** The owners of ports that exist only in flows. */
  private static final List<String> VIRTUAL =
      List.of("network:router_interface", "network:router_gateway", "network:floatingip");

  private record Wanted(
      @Nullable String name,
      @JsonKey("binding:host_id") @Nullable String host,
      @JsonKey("device_owner") @Nullable String owner) {}

  /** ACTIVE if the port's flows are installed and its interface is up, BUILD or DOWN otherwise. */
  public static String status(RecordSet records, String portId) {
    Binding binding = records.find(Binding.class, Binding.key(portId)).orElse(null);
    if (binding == null) {
      return "DOWN";
    }
    String switchName = binding.switchName();
    Optional<Ownership> owner = records.find(Ownership.class, Ownership.key(switchName));
    Optional<InterfaceRecord> plugged =
        records
            .find(InterfaceRecord.class, InterfaceRecord.key(switchName, binding.interfaceName()))
            .filter(Bindings::works);
    if (owner.isEmpty() || plugged.isEmpty()) {
      return "DOWN";
    }
    return owner.get().synced() && binding.installed() == plugged.get().ofport()
        ? "ACTIVE"
        : "BUILD";
  }

  private static boolean works(InterfaceRecord plugged) {
    return plugged.up() && plugged.ofport() > 0 && plugged.error().isEmpty();
  }

  @Override
  public List<Index> indexes() {
    return List.of(
        PORTS_BY_NAME,
        Binding.BY_SWITCH,
        Binding.BY_INTERFACE,
        InterfaceRecord.BY_IFACE_ID,
        InterfaceRecord.TUNNELS);
  }

  @Override
  public void follow(String key, @Nullable String before, Edit edit) {
    Set<String> ports = new LinkedHashSet<>();
    List<String> values = Stream.of(before, edit.get(key)).filter(Objects::nonNull).toList();
    if (key.startsWith(PORTS)) {
      ports.add(key.substring(PORTS.length()));
      // Its name may have become, or have ceased to be, that of one other port alone.
      values.forEach(json -> ports.addAll(named(edit, RecordSet.parse(Wanted.class, json).name())));
    } else if (key.startsWith(InterfaceRecord.PREFIX)) {
      ports.addAll(edit.ids(Binding.BY_INTERFACE, key.substring(InterfaceRecord.PREFIX.length())));
      values.forEach(json -> ports.addAll(askedFor(edit, json)));
    } else if (key.startsWith(SwitchRecord.PREFIX) && before != null) {
      String name = key.substring(SwitchRecord.PREFIX.length());
      edit.under(InterfaceRecord.prefix(name))
          .values()
          .forEach(json -> ports.addAll(askedFor(edit, json)));
    }
    ports.forEach(port -> bind(port, edit));
  }

  /** The port that an interface asks for by id or by an unambiguous name, and the one it has. */
  private static List<String> askedFor(RecordSet records, String interfaceJson) {
    InterfaceRecord plugged = RecordSet.parse(InterfaceRecord.class, interfaceJson);
    String ifaceId = plugged.ifaceId();
    List<String> ports =
        new ArrayList<>(
            records.get(PORTS + ifaceId) != null ? List.of(ifaceId) : named(records, ifaceId));
    ports.addAll(records.ids(Binding.BY_INTERFACE, plugged.switchName() + "/" + plugged.name()));
    return ports;
  }

  /** The port of a name, if exactly one has it and no port has it as id. */
  private static List<String> named(RecordSet records, @Nullable String name) {
    if (name == null || name.isEmpty() || records.get(PORTS + name) != null) {
      return List.of();
    }
    Iterator<String> ids = records.under(PORTS_BY_NAME.prefix(name)).values().iterator();
    List<String> first = ids.hasNext() ? List.of(ids.next()) : List.of();
    return ids.hasNext() ? List.of() : first;
  }

  private static void bind(String portId, Edit edit) {
    String key = Binding.key(portId);
    Binding held = edit.find(Binding.class, key).orElse(null);
    InterfaceRecord best =
        edit.find(Wanted.class, PORTS + portId)
            .filter(port -> port.owner() == null || !VIRTUAL.contains(port.owner()))
            .flatMap(
                port ->
                    candidates(portId, port, held, edit).stream().min(preference(port, held, edit)))
            .orElse(null);
    if (best == null) {
      edit.remove(key);
    } else if (!isHeldBy(held, best)) {
      edit.put(key, new Binding(best.switchName(), best.name(), best.ifaceId(), 0));
    }
  }

  /** A second port of the same name takes no interface from the first. */
  private static List<InterfaceRecord> candidates(
      String portId, Wanted port, @Nullable Binding held, RecordSet records) {
    List<String> ids = new ArrayList<>(records.ids(InterfaceRecord.BY_IFACE_ID, portId));
    String name = port.name();
    if (name != null
        && (named(records, name).contains(portId)
            || (held != null && held.ifaceId().equals(name)))) {
      ids.addAll(records.ids(InterfaceRecord.BY_IFACE_ID, name));
    }
    return ids.stream()
        .flatMap(id -> records.find(InterfaceRecord.class, InterfaceRecord.PREFIX + id).stream())
        .toList();
  }

  private static Comparator<InterfaceRecord> preference(
      Wanted port, @Nullable Binding held, RecordSet records) {
    return Comparator.comparing((InterfaceRecord each) -> !works(each) || isLost(each, records))
        .thenComparing(each -> !each.switchName().equals(port.host()))
        .thenComparing(each -> !isHeldBy(held, each));
  }

  private static boolean isLost(InterfaceRecord plugged, RecordSet records) {
    return records
        .find(SwitchRecord.class, SwitchRecord.key(plugged.switchName()))
        .map(SwitchRecord::lost)
        .orElse(true);
  }

  private static boolean isHeldBy(@Nullable Binding held, InterfaceRecord plugged) {
    return held != null
        && held.switchName().equals(plugged.switchName())
        && held.interfaceName().equals(plugged.name())
        && held.ifaceId().equals(plugged.ifaceId());
  }
}
