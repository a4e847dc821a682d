package io.quorate.control.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.control.ControlModule;
import io.quorate.control.access.Caller;
import io.quorate.control.core.ControlCore;
import io.quorate.control.neutron.NeutronModule;
import io.quorate.control.resource.AttributeMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A controller in memory, and a client that holds each answer to the OpenAPI document. In bodies a
 * single quote stands for a double one, and each {@code @} for the id of the next resource given.
 */
public final class ApiFixture {

  public static final String UNKNOWN = "00000000-0000-4000-8000-000000000000";

  final ControlCore core;
  final AttributeMap document;

  /** The operations that have succeeded, like {@code get /v2.0/ports}. */
  final Set<String> succeeded = new TreeSet<>();

  final ApiLoop loop;
  final WebApi api;
  private final AttributeMap paths;
  private final SchemaCheck check;
  private Caller caller = Caller.ADMINISTRATOR;

  public ApiFixture(ControlModule... more) {
    this(Map.of(), more);
  }

  ApiFixture(Map<String, String> stored, ControlModule... more) {
    loop = new ApiLoop(stored);
    List<ControlModule> modules =
        Stream.concat(Stream.of(new NeutronModule()), Stream.of(more)).toList();
    core = new ControlCore("c1", modules, loop, loop);
    api = new WebApi(modules, core);
    finish(core.start());
    document =
        ApiAnswer.parse(finish(api.handle(ApiRequest.of("GET", "/openapi.json", ""))).body());
    paths = document.object("paths");
    check = new SchemaCheck(document.object("components").object("schemas"));
  }

  public <T> T finish(CompletableFuture<T> future) {
    return loop.finish(future);
  }

  /** Makes the following requests with the token of this caller. */
  public ApiFixture as(Caller next) {
    caller = next;
    return this;
  }

  public ControlCore core() {
    return core;
  }

  public static String text(String template, AttributeMap... resources) {
    String text = template.replace('\'', '"');
    for (AttributeMap each : resources) {
      text = text.replaceFirst("@", '"' + each.id() + '"');
    }
    return text;
  }

  /** Sends a request without waiting for the answer. */
  public CompletableFuture<ApiAnswer> start(
      String method, String path, String body, @Nullable String ifMatch) {
    String target = path.startsWith("/") ? path : "/v2.0/" + path;
    ApiRequest request = new ApiRequest(method, target, body, ifMatch, "http://localhost", caller);
    return api.handle(request).thenApply(response -> checked(request, response));
  }

  public ApiAnswer call(String method, String path, String body, AttributeMap... resources) {
    return finish(start(method, path, text(body, resources), null));
  }

  private ApiAnswer checked(ApiRequest request, ApiResponse response) {
    ApiAnswer answer = new ApiAnswer(response.status(), response.body());
    assertThat(answer.status()).as("%s: %s", request, answer).isNotEqualTo(500);
    String method = request.method().toLowerCase(Locale.ROOT);
    Optional<String> path = template(request).filter(each -> paths.object(each).has(method));
    if (path.isEmpty()) {
      assertThat(answer.status()).as("undocumented %s", request).isIn(400, 404, 405);
      return answer;
    }
    AttributeMap responses = paths.object(path.get()).object(method).object("responses");
    assertThat(responses).as("%s: %s", request, answer).containsKey("" + answer.status());
    AttributeMap declared = responses.object("" + answer.status());
    assertThat(declared.has("content")).isEqualTo(!answer.body().isEmpty());
    if (!answer.body().isEmpty()) {
      assertThat(declared.object("content")).containsOnlyKeys(response.mediaType());
    }
    if (declared.has("content") && response.mediaType().equals(ApiResponse.JSON)) {
      assertThat(violations(declared, answer.body())).as("%s", request).isEmpty();
    }
    if (answer.status() < 300) {
      succeeded.add(method + " " + path.get());
    }
    return answer;
  }

  /** Of a body against a request body or a response of the document. */
  List<String> violations(AttributeMap declared, String body) {
    AttributeMap schema = declared.object("content").object("application/json").object("schema");
    return check.violations(schema, ApiAnswer.parse(body), "body");
  }

  Optional<String> template(ApiRequest request) {
    List<String> given = parts(ApiCall.path(request.target()));
    return paths.keySet().stream().filter(each -> matches(parts(each), given)).findFirst();
  }

  private static List<String> parts(String path) {
    return ApiCall.parts(path.endsWith(".json") ? path.replace(".json", "") : path, "/");
  }

  private static boolean matches(List<String> template, List<String> given) {
    boolean matches = template.size() == given.size();
    for (int i = 0; matches && i < given.size(); i++) {
      matches = template.get(i).startsWith("{") || template.get(i).equals(given.get(i));
    }
    return matches;
  }

  public static String path(String type) {
    return type.replace('_', '-') + "s";
  }

  public static String path(String type, AttributeMap resource) {
    return path(type) + "/" + resource.id();
  }

  public ApiAnswer get(String path) {
    return call("GET", path, "");
  }

  public ApiAnswer post(String type, String fields, AttributeMap... resources) {
    return call("POST", path(type), "{'" + type + "':{" + fields + "}}", resources);
  }

  public AttributeMap create(String type, String fields, AttributeMap... resources) {
    return post(type, fields, resources).is(201).object(type);
  }

  public ApiAnswer put(String type, AttributeMap which, String fields, AttributeMap... resources) {
    return call("PUT", path(type, which), "{'" + type + "':{" + fields + "}}", resources);
  }

  public AttributeMap update(
      String type, AttributeMap which, String fields, AttributeMap... resources) {
    return put(type, which, fields, resources).is(200).object(type);
  }

  public ApiAnswer delete(String type, AttributeMap which) {
    return call("DELETE", path(type, which), "");
  }

  public AttributeMap show(String type, AttributeMap which) {
    return get(path(type, which)).is(200).object(type);
  }

  public List<AttributeMap> list(String type, String query) {
    return get(path(type) + "?" + query).is(200).objects(type + "s");
  }

  /** A subnet on a new network. */
  public AttributeMap subnet(String cidr, String networkFields) {
    return create(
        "subnet", "'network_id':@,'cidr':'" + cidr + "'", create("network", networkFields));
  }

  public static AttributeMap networkOf(AttributeMap subnet) {
    return AttributeMap.of("id", subnet.get("network_id"));
  }

  public AttributeMap port(AttributeMap subnet) {
    return create("port", "'network_id':@", networkOf(subnet));
  }

  public static List<String> addresses(AttributeMap port) {
    return port.objects("fixed_ips").stream().map(each -> each.text("ip_address")).toList();
  }

  public ApiAnswer act(AttributeMap router, String action, String body, AttributeMap... resources) {
    return call("PUT", path("router", router) + "/" + action, body, resources);
  }

  /** A router between an external subnet and others. */
  public AttributeMap router(AttributeMap outside, AttributeMap... inside) {
    AttributeMap router =
        create("router", "'external_gateway_info':{'network_id':@}", networkOf(outside));
    for (AttributeMap each : inside) {
      act(router, "add_router_interface", "{'subnet_id':@}", each).is(200);
    }
    return router;
  }
}
