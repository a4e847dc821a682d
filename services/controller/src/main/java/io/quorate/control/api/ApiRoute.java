package io.quorate.control.api;

import io.quorate.base.json.JsonText;
import io.quorate.control.access.Caller;
import io.quorate.control.resource.Attribute;
import io.quorate.control.resource.AttributeMap;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** One method on one path: what the OpenAPI document says of it, and what answers it. */
final class ApiRoute {

  final String method;
  final String path;
  final String summary;
  final List<Attribute> parameters = new ArrayList<>();
  final List<Integer> errors = new ArrayList<>();
  @Nullable AttributeMap request;
  @Nullable AttributeMap answer;
  int status = 204;
  boolean isConditional;
  String mediaType = ApiResponse.JSON;

  /** The least role that may use it. */
  Caller.Role role = Caller.Role.ADMIN;

  /** Gives the answer's body, which is ignored if the route declares none. */
  final Function<ApiCall, CompletableFuture<?>> handler;

  private final List<String> segments;

  /** A segment of the path that is in braces matches any. */
  ApiRoute(
      String method, String path, String summary, Function<ApiCall, CompletableFuture<?>> handler) {
    this.method = method;
    this.path = path;
    this.summary = summary;
    this.handler = handler;
    this.segments = ApiCall.segments(path);
  }

  /** Other parameters in the query are refused. */
  ApiRoute withQuery(List<Attribute> more) {
    parameters.addAll(more);
    return this;
  }

  ApiRoute taking(AttributeMap schema) {
    request = schema;
    return this;
  }

  ApiRoute giving(int success, @Nullable AttributeMap schema) {
    status = success;
    answer = schema;
    return this;
  }

  /** Statuses besides those that any route can give. */
  ApiRoute failing(Integer... statuses) {
    errors.addAll(List.of(statuses));
    return this;
  }

  /** Readers may GET it, and members may use any method. Its handler must heed their project. */
  ApiRoute forProjects() {
    role = method.equals("GET") ? Caller.Role.READER : Caller.Role.MEMBER;
    return this;
  }

  /** Its handler gives the text of the answer, in Prometheus's format. */
  ApiRoute asText() {
    mediaType = "text/plain; version=0.0.4; charset=utf-8";
    return this;
  }

  String body(Object value) {
    if (answer == null) {
      return "";
    }
    return mediaType.equals(ApiResponse.JSON) ? JsonText.write(value) : value.toString();
  }

  /** It heeds If-Match. */
  ApiRoute conditional() {
    isConditional = true;
    return failing(412);
  }

  List<String> variables() {
    return segments.stream()
        .filter(ApiRoute::isVariable)
        .map(each -> each.substring(1, each.length() - 1))
        .toList();
  }

  /** The values of the variables, if a path is this route's. */
  Optional<List<String>> match(List<String> given) {
    if (given.size() != segments.size()) {
      return Optional.empty();
    }
    List<String> values = new ArrayList<>();
    for (int i = 0; i < given.size(); i++) {
      if (isVariable(segments.get(i))) {
        values.add(given.get(i));
      } else if (!segments.get(i).equals(given.get(i))) {
        return Optional.empty();
      }
    }
    return Optional.of(values);
  }

  private static boolean isVariable(String segment) {
    return segment.startsWith("{");
  }
}
