package io.quorate.control.api;

import static io.quorate.control.api.OpenApi.STRING;
import static io.quorate.control.api.OpenApi.wrapped;
import static io.quorate.control.api.SwitchRoutes.COUNT;
import static io.quorate.control.resource.Attribute.chosen;
import static io.quorate.control.resource.Attribute.required;
import static io.quorate.control.resource.ValueType.listOf;

import io.quorate.control.access.Policy;
import io.quorate.control.core.ControlCore;
import io.quorate.control.neutron.NeutronModule;
import io.quorate.control.resource.ApiException;
import io.quorate.control.resource.Attribute;
import io.quorate.control.resource.AttributeMap;
import io.quorate.control.resource.ValueType;
import io.quorate.control.trace.LogicalPath;
import io.quorate.fabric.pipeline.App;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/** Shows what the records make switches do, and waits for changes. */
final class FlowRoutes {

  private static final long INSTALL_SECONDS = 30;
  private static final Duration POLL = Duration.ofSeconds(25);

  private static final Attribute TIMEOUT =
      chosen("timeout", ValueType.number(0, 600), "In seconds; by default 30.");
  private static final Attribute AFTER =
      chosen("after", COUNT, "The revision that the client knows. Without it there is no wait.");

  private static final ValueType FLOW =
      ValueType.object(
          required("table", COUNT, ""),
          required("stage", STRING, "The app that owns the table."),
          required("text", STRING, "In the syntax of ovs-ofctl."));

  private static final Attribute PACKET =
      chosen("packet", ValueType.TEXT, "Required. Like tcp,nw_dst=10.1.0.7,tp_dst=22.");

  private static final ValueType STEP =
      ValueType.object(
          required("table", COUNT, ""),
          required("stage", STRING, ""),
          required("flow", STRING.orNull(), "Null if none matches."));

  private static final ValueType OUTPUT =
      ValueType.object(
          required("kind", ValueType.oneOf("port", "tunnel", "physical", "controller"), ""),
          required("interface", STRING.orNull(), ""),
          required("to", STRING, "A port's id, a switch, a physical network, or a reason."),
          required("packet", STRING, ""));

  private static final ValueType HOP =
      ValueType.object(
          required("switch", STRING, ""),
          required("interface", STRING, "Where the packet enters."),
          required("steps", listOf(STEP), ""),
          required("outputs", listOf(OUTPUT), ""));

  private static final ValueType PATH =
      ValueType.object(
          required("packet", STRING, "As it is sent."),
          required("hops", listOf(HOP), ""),
          required("summary", STRING, "One line."));

  private final ControlCore core;

  FlowRoutes(ControlCore core) {
    this.core = core;
  }

  List<ApiRoute> routes() {
    return List.of(
        new ApiRoute("GET", "/v2.0/ports/{id}/path", "Follows a packet from the port.", this::path)
            .withQuery(List.of(PACKET))
            .giving(200, wrapped("path", PATH))
            .forProjects()
            .failing(404),
        new ApiRoute(
                "GET",
                "/v2.0/switches/{name}/flows",
                "Lists the flows it should hold.",
                this::flows)
            .giving(200, wrapped("flows", listOf(FLOW)))
            .failing(404),
        new ApiRoute(
                "GET",
                "/v2.0/installed",
                "Waits until all switches that are not lost have installed all changes so far.",
                this::installed)
            .withQuery(List.of(TIMEOUT))
            .giving(200, wrapped("installed", ValueType.FLAG))
            .failing(504)
            .forProjects(),
        new ApiRoute(
                "GET",
                "/v2.0/changes",
                "Gives the store's revision once it has changed, or after 25 seconds.",
                this::changes)
            .withQuery(List.of(AFTER))
            .giving(200, wrapped("revision", COUNT))
            .forProjects());
  }

  /** The transaction only makes sure that this controller has seen all changes. */
  private CompletableFuture<?> flows(ApiCall call) {
    return core.transact(edit -> SwitchRoutes.known(edit, call))
        .thenApply(known -> AttributeMap.of("flows", flows(known.name())));
  }

  private List<AttributeMap> flows(String switchName) {
    Map<Integer, String> stages = new TreeMap<>();
    for (App each : core.stages()) {
      stages.put(each.table(), each.name());
    }
    return core.desired(switchName).flows().stream()
        .map(flow ->
            AttributeMap.of("table", flow.table())
                .with("stage", stages.getOrDefault(flow.table(), ""))
                .with("text", flow.toString()))
        .toList();
  }

  private CompletableFuture<?> path(ApiCall call) {
    String packet =
        (String) call.value(PACKET).orElseThrow(() -> ApiException.malformed("packet is required"));
    Policy ports = new Policy(call.caller(), NeutronModule.PORTS);
    return core.transact(edit -> ports.getOwn(edit, call.variable(0)))
        .thenApply(port -> follow(port.id(), packet))
        .thenApply(
            path -> call.caller().isAdmin() ? path : MemberPath.of(path, core.records(), ports))
        .thenApply(path -> AttributeMap.of("path", path));
  }

  private LogicalPath follow(String port, String packet) {
    try {
      return LogicalPath.follow(core.records(), core::desired, core.stages(), port, packet);
    } catch (IllegalArgumentException e) {
      throw ApiException.invalid(String.valueOf(e.getMessage()));
    }
  }

  private CompletableFuture<?> installed(ApiCall call) {
    Duration timeout = Duration.ofSeconds((Long) call.value(TIMEOUT).orElse(INSTALL_SECONDS));
    return core.awaitInstalled(timeout)
        .thenApply(behind -> {
          if (!behind.isEmpty()) {
            throw new ApiException(
                504,
                "NotInstalled",
                call.caller().isAdmin()
                    ? "these switches have not installed all changes: " + String.join(", ", behind)
                    : "not all changes are installed yet");
          }
          return AttributeMap.of("installed", true);
        });
  }

  private CompletableFuture<?> changes(ApiCall call) {
    return core.awaitChange((Long) call.value(AFTER).orElse(-1L), POLL)
        .thenApply(revision -> AttributeMap.of("revision", revision));
  }
}
