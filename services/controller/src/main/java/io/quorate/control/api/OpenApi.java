package io.quorate.control.api;

import static io.quorate.control.resource.Attribute.required;

import io.quorate.control.resource.Attribute;
import io.quorate.control.resource.AttributeMap;
import io.quorate.control.resource.ResourceType;
import io.quorate.control.resource.ValueType;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Describes routes and resources in OpenAPI 3.1. */
final class OpenApi {

  static final ValueType STRING = ValueType.described(AttributeMap.of("type", "string"));

  static final ValueType LINK =
      ValueType.object(required("rel", STRING, ""), required("href", STRING, ""));

  private static final ValueType ERROR =
      ValueType.object(
          required("type", STRING, "A name like Neutron's."),
          required("message", STRING, "One line for people."),
          required("detail", STRING, "Empty."));

  /** What any route can give. */
  private static final List<Integer> COMMON_ERRORS = List.of(400, 401, 403, 413, 415, 500, 503);

  private OpenApi() {}

  static ValueType reference(String schema) {
    return ValueType.described(AttributeMap.of("$ref", "#/components/schemas/" + schema));
  }

  /** The schema of an object with one field. */
  static AttributeMap wrapped(String name, ValueType type) {
    return ValueType.object(required(name, type, "")).schema();
  }

  static AttributeMap document(List<ApiRoute> routes, List<ResourceType> types) {
    Map<String, AttributeMap> paths = new TreeMap<>();
    for (ApiRoute route : routes) {
      paths
          .computeIfAbsent(route.path, _ -> new AttributeMap())
          .put(route.method.toLowerCase(Locale.ROOT), operation(route));
    }
    AttributeMap schemas = AttributeMap.of("NeutronError", wrapped("NeutronError", ERROR));
    for (ResourceType type : types) {
      schemas
          .with(type.name(), type.schema())
          .with(type.name() + "_create", type.createSchema())
          .with(type.name() + "_update", type.updateSchema());
    }
    AttributeMap token =
        AttributeMap.of("type", "apiKey").with("in", "header").with("name", "X-Auth-Token");
    AttributeMap schemes =
        AttributeMap.of("token", token)
            .with("bearer", AttributeMap.of("type", "http").with("scheme", "bearer"));
    List<AttributeMap> security =
        List.of(
            AttributeMap.of("token", List.of()),
            AttributeMap.of("bearer", List.of()),
            new AttributeMap());
    return AttributeMap.of("openapi", "3.1.0")
        .with("info", AttributeMap.of("title", "Quorate's controller").with("version", "2.0"))
        .with("security", security)
        .with("paths", paths)
        .with("components", AttributeMap.of("schemas", schemas).with("securitySchemes", schemes));
  }

  private static AttributeMap operation(ApiRoute route) {
    AttributeMap responses =
        AttributeMap.of("" + route.status, response("Success.", route.mediaType, route.answer));
    TreeSet<Integer> errors = new TreeSet<>(COMMON_ERRORS);
    errors.addAll(route.errors);
    AttributeMap error = reference("NeutronError").schema();
    errors.forEach(
        status -> responses.put("" + status, response(meaning(status), ApiResponse.JSON, error)));
    AttributeMap operation =
        AttributeMap.of("summary", route.summary).with("parameters", parameters(route));
    if (route.request != null) {
      operation.put(
          "requestBody",
          AttributeMap.of("required", true)
              .with("content", content(ApiResponse.JSON, route.request)));
    }
    return operation.with("responses", responses);
  }

  private static List<AttributeMap> parameters(ApiRoute route) {
    List<AttributeMap> all = new ArrayList<>();
    for (String name : route.variables()) {
      all.add(parameter(required(name, STRING, ""), "path").with("required", true));
    }
    route.parameters.forEach(each -> all.add(parameter(each, "query")));
    if (route.isConditional) {
      all.add(parameter(Attribute.chosen("If-Match", STRING, "revision_number=N"), "header"));
    }
    return all;
  }

  private static AttributeMap parameter(Attribute attribute, String place) {
    AttributeMap parameter = AttributeMap.of("name", attribute.name()).with("in", place);
    if (!attribute.description().isEmpty()) {
      parameter.put("description", attribute.description());
    }
    return parameter.with("schema", attribute.type().schema());
  }

  private static AttributeMap response(
      String description, String mediaType, @Nullable AttributeMap schema) {
    AttributeMap response = AttributeMap.of("description", description);
    return schema == null ? response : response.with("content", content(mediaType, schema));
  }

  private static AttributeMap content(String mediaType, AttributeMap schema) {
    return AttributeMap.of(mediaType, AttributeMap.of("schema", schema));
  }

  private static String meaning(int status) {
    return switch (status) {
      case 400 -> "The request is wrong.";
      case 401 -> "The token is missing or wrong.";
      case 403 -> "It comes from another origin, or the token's role or project does not allow it.";
      case 404 -> "Something that it names does not exist.";
      case 409 -> "Something is taken or in use, or a quota is reached.";
      case 412 -> "The resource has another revision.";
      case 413 -> "The body or the transaction is too large.";
      case 415 -> "The body is not application/json.";
      case 503 -> "The store is full, it or Keystone does not answer, or no VLAN tag is free.";
      case 504 -> "The time is over.";
      default -> "The server or a module has failed.";
    };
  }
}
