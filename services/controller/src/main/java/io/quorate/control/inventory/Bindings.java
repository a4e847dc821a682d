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
 *
 * <p>A name is resolved once: when an interface begins to ask, or later when an administrator gives
 * it to one port. See {@link ResolvedName}.
 */
public final class Bindings implements ControlModule {

  private static final Index PORTS_BY_NAME = Index.of(PortRecord.COLLECTION, "name");

  /** Leaves room in the commit for other writes. */
  private static final int UPGRADED_MAX = 2_000;

  /** The part of a {@link PortRecord} that decides; another module's ports may have no more. */
  private record Wanted(
      @Nullable String name,
      @JsonKey("project_id") @Nullable String project,
      @JsonKey(PortRecord.HOST) @Nullable String host,
      @JsonKey(PortRecord.OWNER) @Nullable String owner) {}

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
        ResolvedName.BY_PORT,
        Binding.BY_SWITCH,
        Binding.BY_INTERFACE,
        InterfaceRecord.BY_IFACE_ID,
        InterfaceRecord.TUNNELS);
  }

  @Override
  public void follow(String key, @Nullable String before, Edit edit) {
    Set<String> ports = new LinkedHashSet<>();
    if (key.startsWith(PortRecord.PREFIX)) {
      ports.add(key.substring(PortRecord.PREFIX.length()));
      ports.addAll(followNames(key, before, edit));
    } else if (key.startsWith(InterfaceRecord.PREFIX)) {
      String face = key.substring(InterfaceRecord.PREFIX.length());
      followIfaceId(face, before, edit);
      ports.addAll(askedFor(edit, face));
    } else if (key.startsWith(SwitchRecord.PREFIX) && before != null) {
      String name = key.substring(SwitchRecord.PREFIX.length());
      edit.under(InterfaceRecord.prefix(name))
          .keySet()
          .forEach(each ->
              ports.addAll(askedFor(edit, each.substring(InterfaceRecord.PREFIX.length()))));
    }
    ports.forEach(port -> bind(port, edit));
  }

  /**
   * Resolves a port's new name, and its old one if that is left to another port of its project.
   * Returns the ports of these names.
   */
  private static List<String> followNames(String key, @Nullable String before, Edit edit) {
    Wanted old = before == null ? null : RecordSet.parse(Wanted.class, before);
    String oldName = old == null ? null : old.name();
    String name = edit.find(Wanted.class, key).map(Wanted::name).orElse(null);
    if (Objects.equals(name, oldName)) {
      return List.of();
    }
    List<String> ports = new ArrayList<>(named(edit, name));
    if (old != null) {
      named(edit, oldName).stream()
          .filter(heir -> Objects.equals(wanted(edit, heir).project(), old.project()))
          .forEach(ports::add);
    }
    for (String port : ports) {
      resolveAll(edit, Objects.requireNonNull(wanted(edit, port).name()), port);
    }
    return ports;
  }

  private static Wanted wanted(RecordSet records, String portId) {
    return records.find(Wanted.class, PortRecord.PREFIX + portId).orElseThrow();
  }

  /** An interface is given as {@code SWITCH/NAME}. */
  private static void followIfaceId(String face, @Nullable String before, Edit edit) {
    String ifaceId = plugged(edit, face).map(InterfaceRecord::ifaceId).orElse("");
    if (before == null
        || !RecordSet.parse(InterfaceRecord.class, before).ifaceId().equals(ifaceId)) {
      edit.remove(ResolvedName.PREFIX + face);
      named(edit, ifaceId).forEach(port -> resolve(edit, face, ifaceId, port));
    }
  }

  /**
   * Call it when a member names a port. The interfaces that wait for the name may be meant for any
   * project, so they get no port.
   */
  public static void withhold(Edit edit, String name) {
    if (!name.isEmpty() && edit.get(PortRecord.PREFIX + name) == null) {
      resolveAll(edit, name, "");
    }
  }

  /** Writes down the names of a store of format 1, in which only the bindings show them. */
  public static void upgrade(Edit edit) {
    int count = 0;
    for (String key : List.copyOf(edit.under(Binding.PREFIX).keySet())) {
      String port = key.substring(Binding.PREFIX.length());
      String ifaceId = edit.find(Binding.class, key).orElseThrow().ifaceId();
      if (!ifaceId.equals(port) && ++count <= UPGRADED_MAX) {
        resolveAll(edit, ifaceId, port);
      }
    }
  }

  private static void resolveAll(Edit edit, String name, String port) {
    edit.ids(InterfaceRecord.BY_IFACE_ID, name).forEach(face -> resolve(edit, face, name, port));
  }

  /** Changes nothing for an interface that has found a port by this name before. */
  private static void resolve(Edit edit, String face, String name, String port) {
    if (resolved(edit, face, name).isEmpty()) {
      String held =
          edit.ids(Binding.BY_INTERFACE, face).stream()
              .filter(id ->
                  edit.find(Binding.class, Binding.key(id)).orElseThrow().ifaceId().equals(name))
              .findFirst()
              .orElse(port);
      edit.put(ResolvedName.PREFIX + face, new ResolvedName(name, held));
    }
  }

  private static Optional<String> resolved(RecordSet records, String face, String ifaceId) {
    return records
        .find(ResolvedName.class, ResolvedName.PREFIX + face)
        .filter(each -> each.ifaceId().equals(ifaceId))
        .map(ResolvedName::port);
  }

  private static Optional<InterfaceRecord> plugged(RecordSet records, String face) {
    return records.find(InterfaceRecord.class, InterfaceRecord.PREFIX + face);
  }

  /** The port that an interface has, and the one that it asks for. */
  private static List<String> askedFor(RecordSet records, String face) {
    List<String> ports = new ArrayList<>(records.ids(Binding.BY_INTERFACE, face));
    plugged(records, face)
        .map(each -> resolved(records, face, each.ifaceId()).orElse(each.ifaceId()))
        .filter(port -> records.get(PortRecord.PREFIX + port) != null)
        .ifPresent(ports::add);
    return ports;
  }

  /** The port of a name, if exactly one has it and no port has it as id. */
  private static List<String> named(RecordSet records, @Nullable String name) {
    if (name == null || name.isEmpty() || records.get(PortRecord.PREFIX + name) != null) {
      return List.of();
    }
    Iterator<String> ids = records.under(PORTS_BY_NAME.prefix(name)).values().iterator();
    List<String> first = ids.hasNext() ? List.of(ids.next()) : List.of();
    return ids.hasNext() ? List.of() : first;
  }

  private static void bind(String portId, Edit edit) {
    String key = Binding.key(portId);
    Binding held = edit.find(Binding.class, key).orElse(null);
    if (held != null && !held.ifaceId().equals(portId)) {
      // It may have got the port in format 1, and be one of too many for the upgrade.
      String face = held.switchName() + "/" + held.interfaceName();
      plugged(edit, face)
          .filter(each -> isHeldBy(held, each))
          .ifPresent(_ -> resolve(edit, face, held.ifaceId(), portId));
    }
    InterfaceRecord best =
        edit.find(Wanted.class, PortRecord.PREFIX + portId)
            .filter(port -> !PortRecord.isVirtual(port.owner()))
            .flatMap(port -> candidates(portId, edit).min(preference(port, held, edit)))
            .orElse(null);
    if (best == null) {
      edit.remove(key);
    } else if (!isHeldBy(held, best)) {
      edit.put(key, new Binding(best.switchName(), best.name(), best.ifaceId(), 0));
    }
  }

  private static Stream<InterfaceRecord> candidates(String portId, RecordSet records) {
    return Stream.of(InterfaceRecord.BY_IFACE_ID, ResolvedName.BY_PORT)
        .flatMap(index -> records.ids(index, portId).stream())
        .flatMap(face -> plugged(records, face).stream());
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
