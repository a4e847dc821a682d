package io.quorate.control.api;

import io.quorate.base.text.Printable;
import io.quorate.control.ControlModule;
import io.quorate.control.core.ControlCore;
import io.quorate.control.core.StoreUnavailableException;
import io.quorate.control.core.TooLargeException;
import io.quorate.control.resource.ApiException;
import io.quorate.control.resource.AttributeMap;
import io.quorate.control.resource.ResourceType;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/** Answers requests by the routes of the modules' resources and by the controller's own. */
public final class WebApi {

  /** The collections that the controller keeps for itself. */
  private static final List<String> RESERVED =
      List.of("interfaces", "bindings", "owners", "gateways", "cursors", "counters");

  private static final List<String> UNSUPPORTED =
      ApiCall.parts(
          "address-groups address-scopes agents auto-allocated-topology availability_zones"
              + " qos rbac-policies segments subnetpools trunks",
          " ");

  private final List<ApiRoute> routes = new ArrayList<>();
  private final MonitoringRoutes monitoring;

  /** Throws {@link IllegalArgumentException} if two resources have the same name. */
  public WebApi(List<ControlModule> modules, ControlCore core) {
    List<ResourceType> types = modules.stream().flatMap(m -> m.resources().stream()).toList();
    monitoring = new MonitoringRoutes(types, core);
    routes.addAll(DiscoveryRoutes.of(types));
    routes.addAll(monitoring.routes());
    routes.addAll(new SwitchRoutes(core).routes());
    routes.addAll(new FlowRoutes(core).routes());
    for (ResourceType type : types) {
      String path = ResourceRoutes.path(type);
      if (RESERVED.contains(type.collection())
          || routes.stream().anyMatch(route -> route.path.equals(path))) {
        throw new IllegalArgumentException(
            "the name " + type.collection() + " is taken; give the module's resource another");
      }
      routes.addAll(new ResourceRoutes(type, types, core).routes());
    }
    // A module's own resource of that name goes first.
    if (types.stream().noneMatch(type -> type.collection().equals("quotas"))) {
      routes.addAll(new QuotaRoutes(types, core).routes());
    }
    routes.add(
        new ApiRoute(
                "GET",
                "/openapi.json",
                "Gives this document.",
                _ -> CompletableFuture.completedFuture(OpenApi.document(routes, types)))
            .giving(200, AttributeMap.of("type", "object"))
            .forProjects());
  }

  /**
   * True if a request's answer is small, and it may wait for long or must not wait for others.
   * Refuses a malformed path by {@link ApiException}.
   */
  public static boolean isWatching(String target) {
    return List.of("/v2.0/changes", "/v2.0/installed", "/healthcheck", "/metrics")
        .contains("/" + String.join("/", ApiCall.segments(target)));
  }

  /** Call it on the core's thread. The future never fails: an error is an answer too. */
  public CompletableFuture<ApiResponse> handle(ApiRequest request) {
    return CompletableFuture.completedFuture(request)
        .thenCompose(this::dispatch)
        .exceptionally(failure -> ApiResponse.of(refusal(failure)))
        .whenComplete((answer, _) -> monitoring.count(answer));
  }

  private CompletableFuture<ApiResponse> dispatch(ApiRequest request) {
    List<String> segments = ApiCall.segments(request.target());
    Set<String> allowed = new TreeSet<>();
    for (ApiRoute route : routes) {
      Optional<List<String>> variables = route.match(segments);
      if (variables.isPresent() && route.method.equals(request.method())) {
        request.caller().require(route.role, route.method + " " + route.path);
        return route
            .handler
            .apply(new ApiCall(request, route, variables.get()))
            .thenApply(body ->
                new ApiResponse(route.status, route.body(body), List.of(), route.mediaType));
      }
      variables.ifPresent(_ -> allowed.add(route.method));
    }
    String path = Printable.quoted(ApiCall.path(request.target()));
    if (allowed.isEmpty()) {
      boolean isNeutrons = segments.size() > 1 && UNSUPPORTED.contains(segments.get(1));
      String reason =
          isNeutrons ? " is a part of Neutron that is not supported" : " does not exist";
      throw new ApiException(404, "HTTPNotFound", path + reason + "; see /openapi.json");
    }
    String message = path + " takes only " + String.join(", ", allowed);
    String body = ApiResponse.of(new ApiException(405, "HTTPMethodNotAllowed", message)).body();
    return CompletableFuture.completedFuture(new ApiResponse(405, body, List.copyOf(allowed)));
  }

  private static ApiException refusal(Throwable failure) {
    String message = String.valueOf(failure.getMessage());
    return switch (failure) {
      case CompletionException wrapper -> refusal(Objects.requireNonNull(wrapper.getCause()));
      case ApiException refusal -> refusal;
      case TooLargeException _ -> new ApiException(413, "HTTPRequestEntityTooLarge", message);
      case StoreUnavailableException _ -> new ApiException(503, "ServiceUnavailable", message);
      default -> new ApiException(500, "HTTPInternalServerError", "internal error: " + failure);
    };
  }
}
