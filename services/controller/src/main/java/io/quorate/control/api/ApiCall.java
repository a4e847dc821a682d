package io.quorate.control.api;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorate.base.json.JsonText;
import io.quorate.base.text.Printable;
import io.quorate.control.access.Caller;
import io.quorate.control.resource.ApiException;
import io.quorate.control.resource.Attribute;
import io.quorate.control.resource.AttributeMap;
import io.quorate.control.resource.ValueType;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A request, taken apart for the route that it matches. */
final class ApiCall {

  private static final Pattern REVISION = Pattern.compile("\"?revision_number=([0-9]{1,18})\"?");

  private final ApiRequest request;
  private final List<String> variables;
  private final Map<String, List<String>> query = new LinkedHashMap<>();

  ApiCall(ApiRequest request, ApiRoute route, List<String> variables) {
    this.request = request;
    this.variables = variables;
    int mark = request.target().indexOf('?');
    for (String pair : parts(mark < 0 ? "" : request.target().substring(mark + 1), "&")) {
      String[] sides = pair.split("=", 2);
      query
          .computeIfAbsent(decoded(sides[0]), _ -> new ArrayList<>())
          .add(sides.length > 1 ? decoded(sides[1]) : "");
    }
    for (String name : query.keySet()) {
      if (route.parameters.stream().noneMatch(each -> each.name().equals(name))) {
        throw ApiException.malformed(
            "the parameter " + Printable.quoted(name) + " is not supported here");
      }
    }
  }

  static String path(String target) {
    return target.split("\\?", 2)[0];
  }

  /** The decoded segments of a path. As in Neutron, it may end in ".json". */
  static List<String> segments(String target) {
    String path = path(target);
    boolean hasSuffix = path.endsWith(".json") && !path.contains("/tags/");
    return parts(hasSuffix ? path.substring(0, path.lastIndexOf('.')) : path, "/").stream()
        .map(each -> decoded(each.replace("+", "%2B")))
        .toList();
  }

  static List<String> parts(String text, String separator) {
    return Arrays.stream(text.split(separator, -1)).filter(each -> !each.isEmpty()).toList();
  }

  private static String decoded(String text) {
    try {
      return URLDecoder.decode(text, UTF_8);
    } catch (IllegalArgumentException _) {
      throw ApiException.malformed(Printable.quoted(text) + " is not percent-encoded correctly");
    }
  }

  Caller caller() {
    return request.caller();
  }

  String origin() {
    return request.origin();
  }

  /** The value of one of the path's variables. */
  String variable(int position) {
    return variables.get(position);
  }

  /** All values of a parameter. */
  List<String> values(String name) {
    return query.getOrDefault(name, List.of());
  }

  /** The checked value of a parameter that may be given once. */
  Optional<Object> value(Attribute parameter) {
    List<String> values = values(parameter.name());
    if (values.size() > 1) {
      throw ApiException.malformed(parameter.name() + " is given twice");
    }
    return values.stream().findFirst().map(text -> checked(parameter, text));
  }

  static Object checked(Attribute parameter, String text) {
    try {
      return Objects.requireNonNullElse(parameter.type().check(text), "");
    } catch (IllegalArgumentException e) {
      throw ApiException.malformed("invalid " + parameter.name() + ": " + e.getMessage());
    }
  }

  /** This request's address, for the page before or after a resource. */
  String link(String marker, boolean isBackwards) {
    Map<String, List<String>> next = new LinkedHashMap<>(query);
    next.put("marker", List.of(marker));
    next.put("page_reverse", isBackwards ? List.of("True") : List.of());
    List<String> pairs = new ArrayList<>();
    next.forEach((name, values) ->
        values.forEach(
            v -> pairs.add(URLEncoder.encode(name, UTF_8) + "=" + URLEncoder.encode(v, UTF_8))));
    return origin() + path(request.target()) + "?" + String.join("&", pairs);
  }

  AttributeMap body() {
    try {
      if (JsonText.parse(request.body()) instanceof Map<?, ?> object) {
        return AttributeMap.from(object);
      }
    } catch (IllegalArgumentException e) {
      throw new ApiException(400, "MalformedRequestBody", String.valueOf(e.getMessage()));
    }
    throw new ApiException(400, "MalformedRequestBody", "the body must be a JSON object");
  }

  AttributeMap body(ValueType type) {
    try {
      return (AttributeMap) Objects.requireNonNull(type.check(body()));
    } catch (IllegalArgumentException e) {
      throw ApiException.malformed(String.valueOf(e.getMessage()));
    }
  }

  /** Refuses the request if If-Match asks for another revision of a resource. */
  void requireMatch(AttributeMap resource) {
    String condition = Objects.requireNonNullElse(request.ifMatch(), "*").strip();
    if (condition.equals("*")) {
      return;
    }
    Matcher wanted = REVISION.matcher(condition);
    if (!wanted.matches()) {
      throw ApiException.malformed("If-Match must have the form revision_number=3");
    }
    long current = resource.number("revision_number");
    if (Long.parseLong(wanted.group(1)) != current) {
      throw new ApiException(
          412,
          "RevisionNumberConstraintFailed",
          "If-Match asks for revision " + wanted.group(1) + ", but the current one is " + current);
    }
  }
}
