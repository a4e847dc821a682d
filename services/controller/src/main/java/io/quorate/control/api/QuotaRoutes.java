package io.quorate.control.api;

import static io.quorate.control.api.OpenApi.STRING;
import static io.quorate.control.api.OpenApi.wrapped;
import static io.quorate.control.resource.Attribute.chosen;
import static io.quorate.control.resource.Attribute.optional;
import static io.quorate.control.resource.Attribute.required;

import io.quorate.control.access.Caller;
import io.quorate.control.access.Quotas;
import io.quorate.control.core.ControlCore;
import io.quorate.control.records.Edit;
import io.quorate.control.records.RecordSet;
import io.quorate.control.resource.ApiException;
import io.quorate.control.resource.Attribute;
import io.quorate.control.resource.AttributeMap;
import io.quorate.control.resource.ResourceType;
import io.quorate.control.resource.ValueType;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;

/** Neutron's quotas. Members read their project's, and administrators set any. */
final class QuotaRoutes {

  private static final String ALL = "/v2.0/quotas";
  private static final String ONE = ALL + "/{project}";
  private static final ValueType LIMIT = ValueType.number(Quotas.UNLIMITED, Integer.MAX_VALUE);
  private static final ValueType DETAILS =
      ValueType.object(
          required("limit", LIMIT, ""),
          required("used", SwitchRoutes.COUNT, ""),
          required("reserved", SwitchRoutes.COUNT, "Always 0."));

  /** Every Neutron has quotas for these, so clients that set all quotas name them. None is used. */
  private static final List<ResourceType> UNSUPPORTED =
      List.of(
          ResourceType.of("rbac_policy").forMembers(0),
          ResourceType.of("subnetpool").forMembers(0));

  private static final Attribute CHECK =
      optional("check_limit", ValueType.FLAG, false, "Refuses a quota below what is used.");
  private static final Attribute FORCE =
      optional("force", ValueType.FLAG, false, "Overrides check_limit.");

  private final List<ResourceType> types;
  private final ControlCore core;
  private final ValueType limits;
  private final ValueType change;

  QuotaRoutes(List<ResourceType> types, ControlCore core) {
    List<String> names = types.stream().map(ResourceType::name).toList();
    this.types =
        Stream.concat(types.stream(), UNSUPPORTED.stream().filter(it -> !names.contains(it.name())))
            .filter(type -> type.defaultQuota().isPresent())
            .toList();
    this.core = core;
    this.limits = byType(LIMIT);
    this.change = byType(LIMIT, CHECK, FORCE);
  }

  private ValueType byType(ValueType value, Attribute... more) {
    return ValueType.object(
        Stream.concat(types.stream().map(type -> chosen(type.name(), value, "")), Stream.of(more))
            .toList());
  }

  List<ApiRoute> routes() {
    ValueType listed =
        byType(LIMIT, required("project_id", STRING, ""), required("tenant_id", STRING, ""));
    return List.of(
        new ApiRoute(
                "GET",
                ALL,
                "Lists the projects that have quotas of their own.",
                _ -> core.transact(this::list))
            .giving(200, wrapped("quotas", ValueType.listOf(listed))),
        route(
                "GET",
                ONE,
                "Shows a project's quotas; -1 is no limit.",
                (edit, call) -> limits(edit, project(call)))
            .giving(200, wrapped("quota", limits))
            .forProjects(),
        route(
                "GET",
                ONE + "/default",
                "Shows the default quotas.",
                (_, _) -> each(type -> type.defaultQuota().orElseThrow()))
            .giving(200, wrapped("quota", limits))
            .forProjects(),
        route("GET", ONE + "/details", "Shows how much of them is used.", this::details)
            .giving(200, wrapped("quota", byType(DETAILS)))
            .forProjects(),
        route("PUT", ONE, "Sets the given quotas.", this::set)
            .taking(wrapped("quota", change))
            .giving(200, wrapped("quota", limits)),
        route("DELETE", ONE, "Gives the project the default quotas again.", QuotaRoutes::reset));
  }

  private ApiRoute route(
      String method, String path, String summary, BiFunction<Edit, ApiCall, AttributeMap> quota) {
    return new ApiRoute(
        method,
        path,
        summary,
        call -> core.transact(edit -> AttributeMap.of("quota", quota.apply(edit, call))));
  }

  private static String project(ApiCall call) {
    String project = call.variable(0);
    if (!project.equals(call.caller().project())) {
      call.caller().require(Caller.Role.ADMIN, "see another project's quotas");
    }
    return ApiCall.checked(required("project", ValueType.TEXT, ""), project).toString();
  }

  private AttributeMap each(Function<ResourceType, Object> value) {
    AttributeMap all = new AttributeMap();
    types.forEach(type -> all.put(type.name(), value.apply(type)));
    return all;
  }

  private AttributeMap limits(RecordSet records, String project) {
    return each(type -> Quotas.limit(records, type, project));
  }

  private AttributeMap list(RecordSet records) {
    return AttributeMap.of(
        "quotas",
        Quotas.projects(records).stream()
            .map(id -> limits(records, id).with("project_id", id).with("tenant_id", id))
            .toList());
  }

  private AttributeMap details(RecordSet records, ApiCall call) {
    String project = project(call);
    return each(type ->
        AttributeMap.of("limit", Quotas.limit(records, type, project))
            .with("used", Quotas.used(records, type, project))
            .with("reserved", 0));
  }

  private AttributeMap set(Edit edit, ApiCall call) {
    String project = project(call);
    AttributeMap given = call.body(ValueType.object(required("quota", change, ""))).object("quota");
    if (given.flag(CHECK.name()) && !given.flag(FORCE.name())) {
      types.stream()
          .filter(type -> given.has(type.name()))
          .forEach(type -> requireRoom(edit, type, project, given.number(type.name())));
    }
    given.keySet().removeAll(List.of(CHECK.name(), FORCE.name()));
    Quotas.set(edit, project, given);
    return limits(edit, project);
  }

  private static void requireRoom(
      RecordSet records, ResourceType type, String project, long limit) {
    long used = Quotas.used(records, type, project);
    if (limit != Quotas.UNLIMITED && limit < used) {
      throw ApiException.malformed(
          "the project uses %s %s, which is more than %s; force the quota to set it anyway"
              .formatted(used, type.collection(), limit));
    }
  }

  private static AttributeMap reset(Edit edit, ApiCall call) {
    Quotas.reset(edit, project(call));
    return new AttributeMap();
  }
}
