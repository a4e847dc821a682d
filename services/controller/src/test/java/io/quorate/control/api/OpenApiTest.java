package io.quorate.control.api;

import static io.quorate.control.api.ApiFixture.networkOf;
import static io.quorate.control.api.ApiFixture.path;
import static io.quorate.control.api.ApiFixture.text;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.base.json.JsonText;
import io.quorate.control.apps.LogicalNetworks;
import io.quorate.control.resource.AttributeMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The fixture holds every answer to the document; this makes sure that nothing is left out. */
final class OpenApiTest {

  private final ApiFixture api = new ApiFixture(new LogicalNetworks());
  private final AttributeMap paths = api.document.object("paths");

  /** Sends a body that the document allows. */
  private AttributeMap send(String method, String path, String body, AttributeMap... resources) {
    String template = api.template(ApiRequest.of(method, "/v2.0/" + path, "")).orElseThrow();
    AttributeMap operation = paths.object(template).object(method.toLowerCase(Locale.ROOT));
    assertThat(api.violations(operation.object("requestBody"), text(body, resources))).isEmpty();
    ApiAnswer answer = api.call(method, path, body, resources);
    assertThat(answer.status()).as(answer.body()).isBetween(200, 201);
    return answer.json();
  }

  private AttributeMap exercise(String type, String fields, AttributeMap... resources) {
    String body = "{'" + type + "':{" + fields + "}}";
    api.delete(type, send("POST", path(type), body, resources).object(type)).is(204);
    AttributeMap made =
        send("POST", path(type), "{'" + type + "s':[{" + fields + "}]}", resources)
            .objects(type + "s")
            .getFirst();
    String at = path(type, made);
    assertThat(made.keySet()).isEqualTo(schema(type).object("properties").keySet());
    assertThat(api.list(type, "limit=9")).contains(api.show(type, made));
    send("PUT", at, "{'" + type + "':{'description':'changed'}}");
    send("PUT", at + "/tags", "{'tags':['a']}");
    api.call("PUT", at + "/tags/b", "").is(201);
    api.get(at + "/tags").is(200);
    api.get(at + "/tags/b").is(204);
    api.call("DELETE", at + "/tags/b", "").is(204);
    api.call("DELETE", at + "/tags", "").is(204);
    return made;
  }

  private AttributeMap schema(String name) {
    return api.document.object("components").object("schemas").object(name);
  }

  @Tag("slow")
  @Test
  void everyOperationOfTheDocumentWorksAsDescribed() {
    exercise("physical_network", "'name':'wire'");
    exercise("physical_port", "'physical_network':'wire','interface':'eth1'");
    AttributeMap outside = exercise("network", "'router:external':true");
    exercise("subnet", "'network_id':@,'cidr':'192.0.2.0/24'", outside);
    AttributeMap inside = api.subnet("10.0.0.0/24", "");
    AttributeMap port = exercise("port", "'network_id':@", networkOf(inside));
    String router =
        path("router", exercise("router", "'external_gateway_info':{'network_id':@}", outside));
    send("PUT", router + "/add_router_interface", "{'subnet_id':@}", inside);
    send("PUT", router + "/add_extraroutes", "{'router':{'routes':[]}}");
    send("PUT", router + "/remove_extraroutes", "{'router':{'routes':[]}}");
    send("PUT", router + "/remove_router_interface", "{'subnet_id':@}", inside);
    exercise("floatingip", "'floating_network_id':@", outside);
    AttributeMap group = exercise("security_group", "");
    exercise("security_group_rule", "'security_group_id':@,'direction':'ingress'", group);
    send("PUT", "quotas/red", "{'quota':{'port':3}}");
    api.call("DELETE", "quotas/red", "").is(204);
    FakeSwitch s1 = new FakeSwitch(api, "s1", port.id());
    for (String path :
        "/ /v2.0 /openapi.json /healthcheck /metrics extensions extensions/router switches switches/s1 switches/s1/flows controllers changes quotas quotas/red quotas/red/default quotas/red/details"
            .split(" ", -1)) {
      assertThat(api.get(path).status()).as(path).isEqualTo(200);
    }
    String trace = path("port", port) + "/path";
    assertThat(
            api.get(trace + "?packet=icmp,nw_dst=10.0.0.9").is(200).object("path").objects("hops"))
        .hasSize(1);
    api.get(trace + "?packet=colour").isInvalid();
    api.get(trace).isMalformed();
    api.core.disconnected(s1);
    api.call("DELETE", "switches/s1", "").is(204);

    Set<String> documented = new TreeSet<>();
    paths
        .keySet()
        .forEach(path -> paths.object(path).keySet().forEach(m -> documented.add(m + " " + path)));
    assertThat(api.succeeded).isEqualTo(documented);
  }

  @Test
  void whatTheDocumentForbidsInAnUpdateIsRefused() {
    AttributeMap port = api.port(api.subnet("10.0.0.0/24", ""));
    AttributeMap editable = schema("port_update").object("properties");

    for (String name : port.keySet()) {
      String body = JsonText.write(Map.of("port", AttributeMap.of(name, port.get(name))));
      assertThat(api.call("PUT", path("port", port), body).status())
          .as(name)
          .isEqualTo(editable.has(name) ? 200 : 400);
    }
  }

  @Test
  void theCheckFindsWhatDiffersFromTheDocument() {
    AttributeMap declared =
        paths.object("/v2.0/ports/{id}").object("get").object("responses").object("200");

    for (String wrong :
        List.of("'colour':1", "'name':1", "'status':'UP'", "'fixed_ips':[{'ip':''}]", "'id':'a'")) {
      assertThat(api.violations(declared, text("{'port':{" + wrong + "}}"))).as(wrong).hasSize(1);
    }
  }
}
