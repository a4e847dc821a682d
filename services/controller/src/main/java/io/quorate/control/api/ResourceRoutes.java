package io.quorate.control.api;

import static io.quorate.control.api.OpenApi.reference;
import static io.quorate.control.api.OpenApi.wrapped;
import static io.quorate.control.resource.Attribute.chosen;
import static io.quorate.control.resource.Attribute.required;
import static io.quorate.control.resource.ValueType.listOf;

import io.quorate.base.text.Printable;
import io.quorate.control.access.Policy;
import io.quorate.control.core.ControlCore;
import io.quorate.control.core.StoreUnavailableException;
import io.quorate.control.records.Edit;
import io.quorate.control.resource.ApiException;
import io.quorate.control.resource.AttributeMap;
import io.quorate.control.resource.ResourceAction;
import io.quorate.control.resource.ResourceType;
import io.quorate.control.resource.ValueType;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The routes of one type of resource. Each request is one transaction. */
final class ResourceRoutes {

  /** So that one request cannot hold the controller's thread for long. */
  private static final int BULK_MAX = 2_000;

  private static final ValueType TAGS =
      ValueType.object(required("tags", listOf(ValueType.TEXT), ""));

  private final ResourceType type;
  private final List<ResourceType> types;
  private final ControlCore core;
  private final String all;
  private final String one;
  private final String noun;

  ResourceRoutes(ResourceType type, List<ResourceType> types, ControlCore core) {
    this.type = type;
    this.types = types;
    this.core = core;
    this.all = path(type);
    this.one = all + "/{id}";
    this.noun = "the " + type.name().replace('_', ' ');
  }

  static String path(ResourceType type) {
    return "/v2.0/" + type.collection().replace('_', '-');
  }

  List<ApiRoute> routes() {
    return Stream.of(
            ofCollection(), ofResource(), ofTags(), type.actions().stream().map(this::of).toList())
        .flatMap(List::stream)
        .map(route -> type.defaultQuota().isPresent() ? route.forProjects() : route)
        .toList();
  }

  private List<ApiRoute> ofCollection() {
    ValueType page =
        ValueType.object(
            required(type.collection(), listOf(reference(type.name())), ""),
            chosen(type.collection() + "_links", listOf(OpenApi.LINK), "If there is a limit."));
    return List.of(
        new ApiRoute("GET", all, "Lists the " + type.collection() + ".", this::list)
            .withQuery(ResourceListing.PARAMETERS)
            .withQuery(ResourceFilter.parameters(type))
            .giving(200, page.schema())
            .failing(404),
        new ApiRoute("POST", all, "Creates " + noun + ", or several: all or none.", this::create)
            .taking(oneOrMany(type.name() + "_create"))
            .giving(201, oneOrMany(type.name()))
            .failing(404, 409));
  }

  private AttributeMap oneOrMany(String schema) {
    return AttributeMap.of(
        "oneOf",
        List.of(
            wrapped(type.name(), reference(schema)),
            wrapped(type.collection(), listOf(reference(schema)))));
  }

  private List<ApiRoute> ofResource() {
    AttributeMap shown = wrapped(type.name(), reference(type.name()));
    return List.of(
        new ApiRoute("GET", one, "Shows " + noun + ", if it passes the filters.", this::show)
            .withQuery(List.of(ResourceListing.FIELDS))
            .withQuery(ResourceFilter.parameters(type))
            .giving(200, shown)
            .failing(404),
        change("PUT", one, "Changes the given attributes of " + noun + ".", this::update)
            .taking(wrapped(type.name(), reference(type.name() + "_update")))
            .giving(200, shown),
        change("DELETE", one, "Deletes " + noun + ".", this::delete));
  }

  private List<ApiRoute> ofTags() {
    String tags = one + "/tags";
    String tag = tags + "/{tag}";
    return List.of(
        new ApiRoute("GET", tags, "Lists its tags.", call -> core.transact(e -> tags(e, call)))
            .giving(200, TAGS.schema())
            .failing(404),
        retag("PUT", tags, "Replaces its tags.", (_, call) -> call.body(TAGS).texts("tags"))
            .taking(TAGS.schema())
            .giving(200, TAGS.schema()),
        retag("DELETE", tags, "Removes all its tags.", (_, _) -> List.of()),
        new ApiRoute("GET", tag, "Checks for a tag.", this::findTag).failing(404),
        retag("PUT", tag, "Adds a tag.", ResourceRoutes::with).giving(201, null),
        retag("DELETE", tag, "Removes a tag.", ResourceRoutes::without));
  }

  private ApiRoute of(ResourceAction action) {
    return change(
            "PUT",
            one + "/" + action.name(),
            action.description(),
            (edit, call) ->
                policy(call).act(edit, call.variable(0), action, call.body(action.request())))
        .taking(action.request().schema())
        .giving(200, action.answer().schema());
  }

  /** A route that changes one resource, if that has the revision which If-Match asks for. */
  private ApiRoute change(
      String method, String path, String summary, BiFunction<Edit, ApiCall, AttributeMap> change) {
    return new ApiRoute(
            method,
            path,
            summary,
            call ->
                core.transact(edit -> {
                  call.requireMatch(stored(edit, call));
                  return change.apply(edit, call);
                }))
        .conditional()
        .failing(404, 409);
  }

  private ApiRoute retag(
      String method,
      String path,
      String summary,
      BiFunction<List<String>, ApiCall, List<String>> change) {
    return change(
        method,
        path,
        summary,
        (edit, call) -> {
          List<String> next = change.apply(stored(edit, call).texts("tags"), call);
          policy(call).update(edit, call.variable(0), AttributeMap.of("tags", next));
          return tags(edit, call);
        });
  }

  private AttributeMap stored(Edit edit, ApiCall call) {
    return policy(call).get(edit, call.variable(0));
  }

  private Policy policy(ApiCall call) {
    return new Policy(call.caller(), type);
  }

  private CompletableFuture<?> list(ApiCall call) {
    ResourceListing listing = new ResourceListing(type, call);
    return core.transact(
            edit -> {
              listing.prepare(edit);
              return listing.read(edit);
            })
        .exceptionallyCompose(failure ->
            failure instanceof StoreUnavailableException store && store.isRefusal()
                ? core.transact(listing::read)
                : CompletableFuture.failedFuture(failure));
  }

  private CompletableFuture<?> show(ApiCall call) {
    ResourceFilter filter = new ResourceFilter(type, call);
    return core.transact(edit -> {
      AttributeMap resource = stored(edit, call);
      if (!filter.accepts(edit, resource)) {
        throw new ApiException(404, "HTTPNotFound", noun + " does not pass the filters");
      }
      return AttributeMap.of(type.name(), ResourceListing.show(type, edit, resource, call));
    });
  }

  private CompletableFuture<?> create(ApiCall call) {
    AttributeMap body = call.body();
    if (!(body.size() == 1 && body.get(type.collection()) instanceof List<?> items)) {
      List<Map<?, ?>> request = List.of(unwrapped(body));
      return core.transact(
          edit -> AttributeMap.of(type.name(), create(edit, call, request).getFirst()));
    }
    if (items.isEmpty() || items.size() > BULK_MAX) {
      throw ApiException.malformed(type.collection() + " must have 1 to " + BULK_MAX + " items");
    }
    List<Map<?, ?>> requests = items.stream().<Map<?, ?>>map(this::item).toList();
    return core.transact(edit -> AttributeMap.of(type.collection(), create(edit, call, requests)));
  }

  private List<AttributeMap> create(Edit edit, ApiCall call, List<Map<?, ?>> requests) {
    Policy policy = policy(call);
    return policy.create(edit, requests, types).stream()
        .map(each -> policy.show(edit, each))
        .toList();
  }

  /** Neutron takes the items of a list with and without a wrapper. */
  private Map<?, ?> item(@Nullable Object item) {
    if (!(item instanceof Map<?, ?> object)) {
      throw ApiException.malformed("each of " + type.collection() + " must be an object");
    }
    return object.get(type.name()) instanceof Map<?, ?> ? unwrapped(object) : object;
  }

  private Map<?, ?> unwrapped(Map<?, ?> body) {
    if (body.size() == 1 && body.get(type.name()) instanceof Map<?, ?> request) {
      return request;
    }
    throw ApiException.malformed("the body must have the form {\"" + type.name() + "\": {...}}");
  }

  private AttributeMap update(Edit edit, ApiCall call) {
    AttributeMap updated = policy(call).update(edit, call.variable(0), unwrapped(call.body()));
    return AttributeMap.of(type.name(), policy(call).show(edit, updated));
  }

  private AttributeMap delete(Edit edit, ApiCall call) {
    policy(call).delete(edit, call.variable(0));
    return new AttributeMap();
  }

  private AttributeMap tags(Edit edit, ApiCall call) {
    return AttributeMap.of("tags", stored(edit, call).get("tags"));
  }

  private CompletableFuture<?> findTag(ApiCall call) {
    return core.transact(edit -> without(stored(edit, call).texts("tags"), call));
  }

  private static List<String> with(List<String> tags, ApiCall call) {
    return Stream.concat(tags.stream(), Stream.of(call.variable(1))).distinct().toList();
  }

  private static List<String> without(List<String> tags, ApiCall call) {
    String tag = call.variable(1);
    if (!tags.contains(tag)) {
      throw new ApiException(404, "TagNotFound", "there is no tag " + Printable.quoted(tag));
    }
    return tags.stream().filter(each -> !each.equals(tag)).toList();
  }
}
