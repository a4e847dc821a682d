package io.quorate.control.api;

import static io.quorate.control.api.OpenApi.STRING;
import static io.quorate.control.api.OpenApi.wrapped;
import static io.quorate.control.resource.Attribute.required;
import static io.quorate.control.resource.ValueType.FLAG;
import static io.quorate.control.resource.ValueType.listOf;

import io.quorate.base.text.Printable;
import io.quorate.control.core.ControlCore;
import io.quorate.control.inventory.Binding;
import io.quorate.control.inventory.ControllerRecord;
import io.quorate.control.inventory.InterfaceRecord;
import io.quorate.control.inventory.Overload;
import io.quorate.control.inventory.Ownership;
import io.quorate.control.inventory.SwitchRecord;
import io.quorate.control.inventory.TunnelWatch;
import io.quorate.control.records.Edit;
import io.quorate.control.records.RecordSet;
import io.quorate.control.resource.ApiException;
import io.quorate.control.resource.AttributeMap;
import io.quorate.control.resource.ValueType;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/** Shows switches and controllers. */
final class SwitchRoutes {

  static final ValueType COUNT = ValueType.number(0, Long.MAX_VALUE);

  private static final ValueType INTERFACE =
      ValueType.object(
          required("name", STRING, ""),
          required("ofport", COUNT, "Its OpenFlow port, or 0."),
          required("iface_id", STRING, "The id or name of the port that it asks for."),
          required("port_id", ValueType.ID.orNull(), "The port that it has."),
          required("up", FLAG, ""),
          required("tunnel", FLAG, ""),
          required("error", STRING, "Why it cannot be used; empty if it can."));

  private static final ValueType SWITCH =
      ValueType.object(
          required("name", STRING, ""),
          required("datapath_id", STRING, ""),
          required("tunnel_ip", STRING, "Empty if it has none."),
          required(
              "status",
              ValueType.oneOf("UP", "BEHIND", "ISOLATED", "DOWN", "LOST"),
              "BEHIND while it lacks flows; ISOLATED if its tunnels reach no switch; DOWN without a controller, or if nobody hears it; LOST after 15 s without a controller."),
          required("closed_projects", listOf(STRING), "Those for whose flows it has no room."),
          required("controller", STRING.orNull(), "The one that owns it."),
          required("interfaces", listOf(INTERFACE), ""));

  private static final ValueType CONTROLLER =
      ValueType.object(
          required("name", STRING, ""), required("switches", listOf(STRING), "Those it owns."));

  private final ControlCore core;

  SwitchRoutes(ControlCore core) {
    this.core = core;
  }

  List<ApiRoute> routes() {
    String one = "/v2.0/switches/{name}";
    return List.of(
        route("GET", "/v2.0/switches", "Lists the switches.", (edit, _) -> switches(edit))
            .giving(200, wrapped("switches", listOf(SWITCH))),
        route(
                "GET",
                one,
                "Shows a switch.",
                (e, c) -> AttributeMap.of("switch", show(e, known(e, c))))
            .giving(200, wrapped("switch", SWITCH))
            .failing(404),
        route("DELETE", one, "Forgets a switch that no controller has.", SwitchRoutes::forget)
            .failing(404, 409),
        route("GET", "/v2.0/controllers", "Lists the controllers.", (edit, _) -> controllers(edit))
            .giving(200, wrapped("controllers", listOf(CONTROLLER))));
  }

  private ApiRoute route(
      String method, String path, String summary, BiFunction<Edit, ApiCall, Object> transaction) {
    return new ApiRoute(
        method, path, summary, call -> core.transact(edit -> transaction.apply(edit, call)));
  }

  /** The switch that a path names. */
  static SwitchRecord known(RecordSet records, ApiCall call) {
    String name = call.variable(0);
    return records
        .find(SwitchRecord.class, SwitchRecord.key(name))
        .orElseThrow(() ->
            new ApiException(
                404, "SwitchNotFound", "switch " + Printable.quoted(name) + " does not exist"));
  }

  private static <T extends Record> Stream<T> all(RecordSet records, Class<T> type, String prefix) {
    return records.under(prefix).values().stream().map(json -> RecordSet.parse(type, json));
  }

  private static Optional<String> owner(RecordSet records, String switchName) {
    return records.find(Ownership.class, Ownership.key(switchName)).map(Ownership::controller);
  }

  private static AttributeMap switches(RecordSet records) {
    return AttributeMap.of(
        "switches",
        all(records, SwitchRecord.class, SwitchRecord.PREFIX).map(s -> show(records, s)).toList());
  }

  private static AttributeMap show(RecordSet records, SwitchRecord known) {
    Optional<String> owner = owner(records, known.name());

    return AttributeMap.of("name", known.name())
        .with("datapath_id", known.datapathId())
        .with("tunnel_ip", known.tunnelIp())
        .with("status", status(records, known))
        .with("closed_projects", Overload.closedProjects(records, known.name()))
        .with("controller", owner.orElse(null))
        .with(
            "interfaces",
            all(records, InterfaceRecord.class, InterfaceRecord.prefix(known.name()))
                .map(each -> show(records, each))
                .toList());
  }

  private static String status(RecordSet records, SwitchRecord known) {
    Ownership owner = records.find(Ownership.class, Ownership.key(known.name())).orElse(null);
    TunnelWatch watch = TunnelWatch.of(records, known.name());
    if (owner == null) {
      return known.lost() ? "LOST" : "DOWN";
    }
    if (!owner.synced()) {
      return "BEHIND";
    }
    if (watch.isolated()) {
      return "ISOLATED";
    }
    return watch.isMember() ? "UP" : "DOWN";
  }

  private static AttributeMap show(RecordSet records, InterfaceRecord plugged) {
    List<String> ports =
        records.ids(Binding.BY_INTERFACE, plugged.switchName() + "/" + plugged.name());
    return AttributeMap.of("name", plugged.name())
        .with("ofport", plugged.ofport())
        .with("iface_id", plugged.ifaceId())
        .with("port_id", ports.isEmpty() ? null : ports.getFirst())
        .with("up", plugged.up())
        .with("tunnel", plugged.tunnel())
        .with("error", plugged.error());
  }

  private static String forget(Edit edit, ApiCall call) {
    String name = known(edit, call).name();
    if (owner(edit, name).isPresent()) {
      throw ApiException.conflict(
          "SwitchInUse", "switch " + name + " is connected; disconnect it first");
    }
    List.copyOf(edit.under(InterfaceRecord.prefix(name)).keySet()).forEach(edit::remove);
    edit.remove(Overload.key(name));
    edit.remove(SwitchRecord.key(name));
    return name;
  }

  private static AttributeMap controllers(RecordSet records) {
    return AttributeMap.of(
        "controllers",
        all(records, ControllerRecord.class, ControllerRecord.PREFIX)
            .map(
                each -> AttributeMap.of("name", each.name()).with("switches", owned(records, each)))
            .toList());
  }

  private static List<String> owned(RecordSet records, ControllerRecord controller) {
    return all(records, SwitchRecord.class, SwitchRecord.PREFIX)
        .map(SwitchRecord::name)
        .filter(name -> owner(records, name).equals(Optional.of(controller.name())))
        .toList();
  }

  /** That of each switch. */
  static Stream<String> statuses(RecordSet records) {
    return all(records, SwitchRecord.class, SwitchRecord.PREFIX)
        .map(known -> show(records, known).text("status"));
  }
}
