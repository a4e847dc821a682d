package io.quorate.control.api;

import static io.quorate.control.api.OpenApi.STRING;
import static io.quorate.control.api.OpenApi.wrapped;
import static io.quorate.control.resource.Attribute.required;
import static io.quorate.control.resource.ValueType.listOf;
import static java.util.concurrent.CompletableFuture.completedFuture;

import io.quorate.base.text.Printable;
import io.quorate.control.resource.ApiException;
import io.quorate.control.resource.Attribute;
import io.quorate.control.resource.AttributeMap;
import io.quorate.control.resource.ResourceType;
import io.quorate.control.resource.ValueType;
import java.util.List;
import java.util.function.Function;

/** How clients find out what the server offers. */
final class DiscoveryRoutes {

  /** Neutron's names for what is supported beyond its core. */
  private static final List<String> EXTENSIONS =
      ApiCall.parts(
          "allowed-address-pairs binding empty-string-filtering ext-gw-mode external-net extraroute"
              + " extraroute-atomic filter-validation ip-substring-filtering net-mtu"
              + " net-mtu-writable pagination port-security port-security-groups-filtering"
              + " project-id provider quota-check-limit quota_details quotas"
              + " revision-if-match router security-group sort-key-validation"
              + " sorting standard-attr-description standard-attr-revisions standard-attr-tag"
              + " standard-attr-timestamp",
          " ");

  private static final Attribute LINKS = required("links", listOf(OpenApi.LINK), "");

  private static final ValueType VERSION =
      ValueType.object(required("id", STRING, ""), required("status", STRING, ""), LINKS);

  private static final ValueType COLLECTION =
      ValueType.object(required("name", STRING, ""), required("collection", STRING, ""), LINKS);

  private static final ValueType EXTENSION =
      ValueType.object(
          required("alias", STRING, ""),
          required("name", STRING, ""),
          required("description", STRING, ""),
          required("updated", STRING, "The same for all."),
          LINKS);

  private DiscoveryRoutes() {}

  static List<ApiRoute> of(List<ResourceType> types) {
    return List.of(
        get(
            "/",
            "Lists the API's versions.",
            "versions",
            listOf(VERSION),
            c -> List.of(version(c))),
        get(
            "/v2.0",
            "Lists the collections.",
            "resources",
            listOf(COLLECTION),
            call -> types.stream().map(type -> collection(type, call)).toList()),
        get(
            "/v2.0/extensions",
            "Lists Neutron's extensions that are supported.",
            "extensions",
            listOf(EXTENSION),
            _ -> EXTENSIONS.stream().map(DiscoveryRoutes::extension).toList()),
        get(
                "/v2.0/extensions/{alias}",
                "Shows an extension.",
                "extension",
                EXTENSION,
                call -> extension(call.variable(0)))
            .failing(404));
  }

  private static ApiRoute get(
      String path, String summary, String field, ValueType type, Function<ApiCall, Object> value) {
    return new ApiRoute(
            "GET",
            path,
            summary,
            call -> completedFuture(AttributeMap.of(field, value.apply(call))))
        .giving(200, wrapped(field, type))
        .forProjects();
  }

  private static AttributeMap version(ApiCall call) {
    return AttributeMap.of("id", "v2.0")
        .with("status", "CURRENT")
        .with("links", self(call, "/v2.0/"));
  }

  private static AttributeMap collection(ResourceType type, ApiCall call) {
    return AttributeMap.of("name", type.name())
        .with("collection", type.collection())
        .with("links", self(call, ResourceRoutes.path(type)));
  }

  private static List<AttributeMap> self(ApiCall call, String path) {
    return List.of(AttributeMap.of("rel", "self").with("href", call.origin() + path));
  }

  private static AttributeMap extension(String alias) {
    if (!EXTENSIONS.contains(alias)) {
      throw new ApiException(
          404, "HTTPNotFound", "the extension " + Printable.quoted(alias) + " is not supported");
    }
    return AttributeMap.of("alias", alias)
        .with("name", alias)
        .with("description", "")
        .with("updated", "2026-01-01T00:00:00-00:00")
        .with("links", List.of());
  }
}
