package io.quorate.control.api;

import static io.quorate.control.api.ApiFixture.path;
import static io.quorate.control.api.ApiFixture.text;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.control.ControlModule;
import io.quorate.control.access.Caller;
import io.quorate.control.apps.LogicalNetworks;
import io.quorate.control.inventory.Binding;
import io.quorate.control.resource.AttributeMap;
import io.quorate.control.resource.ResourceType;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class WebApiTest {

  private final ApiFixture api = new ApiFixture();
  private final AttributeMap network = api.create("network", "");
  private final String at = path("network", network);

  private ApiAnswer conditional(String method, String body, String ifMatch) {
    return api.finish(api.start(method, at, text(body), ifMatch));
  }

  @Test
  void aChangeRaisesTheRevisionAndTheTimeButARepetitionDoesNot() {
    api.get("changes?after=" + api.core.revision()).is(200);

    AttributeMap named = api.update("network", network, "'name':'blue'");
    assertThat(named)
        .containsEntry("revision_number", 2L)
        .containsEntry("created_at", "2026-01-02T03:04:05Z")
        .containsEntry("updated_at", "2026-01-02T03:04:30Z");
    assertThat(api.update("network", network, "'name':'blue','is_default':false")).isEqualTo(named);
  }

  @Test
  void ofTwoClientsWithTheSameRevisionOneWins() {
    conditional("PUT", "{'network':{'name':'a'}}", "revision_number=1").is(200);
    conditional("PUT", "{'network':{'name':'b'}}", "revision_number=1")
        .isError(412, "RevisionNumberConstraintFailed");
    conditional("DELETE", "", "revision_number=1").is(412);
    conditional("DELETE", "", "2").isMalformed();

    assertThat(api.show("network", network)).containsEntry("name", "a");
    conditional("DELETE", "", "revision_number=2").is(204);
  }

  @Test
  void tagsAreChangedOneByOneOrTogether() {
    api.call("PUT", at + "/tags", "{'tags':['a','b','a']}").is(200);
    api.call("PUT", at + "/tags/c+%2Fd.json", "").is(201);
    api.call("DELETE", at + "/tags/a", "").is(204);
    api.call("DELETE", at + "/tags/a", "").isError(404, "TagNotFound");
    api.call("PUT", at + "/tags/a,b", "").isMalformed();

    assertThat(api.get(at + "/tags").is(200).texts("tags")).containsExactly("b", "c+/d.json");
    api.call("DELETE", at + "/tags", "").is(204);
    api.get(at + "/tags/b").is(404);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          GET | networks/blue | `` | 404 | NetworkNotFound
          GET | networks/a%2Fb/tags | `` | 404 | NetworkNotFound
          GET | security-group-rules/x | `` | 404 | SecurityGroupRuleNotFound
          GET | trunks | `` | 404 | HTTPNotFound
          GET | extensions/qos | `` | 404 | HTTPNotFound
          PATCH | networks | `` | 405 | HTTPMethodNotAllowed
          POST | networks | `` | 400 | MalformedRequestBody
          POST | networks | [] | 400 | MalformedRequestBody
          POST | networks | {'network':{'name':'a','name':'b'}} | 400 | MalformedRequestBody
          POST | networks | {'network':{'mtu':99999999999999999999}} | 400 | MalformedRequestBody
          POST | networks | {'name':'a'} | 400 | HTTPBadRequest
          POST | networks | {'networks':[]} | 400 | HTTPBadRequest
          POST | networks | {'networks':[null]} | 400 | HTTPBadRequest
          POST | networks | {'network':{},'networks':[{}]} | 400 | HTTPBadRequest
          POST | networks | {'network':{'name':'\\ud800'}} | 400 | HTTPBadRequest
          POST | networks?name=a | {'network':{}} | 400 | HTTPBadRequest
          """)
  void aWrongRequestGetsNeutronsError(
      String method, String path, String body, int status, String type) {
    api.call(method, path, body).isError(status, type);
  }

  @Test
  void aTransactionThatIsTooLargeChangesNothing() {
    String item = "{'name':'" + "n".repeat(255) + "'}";

    api.call("POST", "networks", "{'networks':" + Collections.nCopies(2_000, item) + "}")
        .isError(413, "HTTPRequestEntityTooLarge");
    assertThat(api.list("network", "")).hasSize(1);
  }

  @Test
  void withoutTheStoreNothingIsAnsweredFromMemory() {
    api.loop.isStoreDown = true;

    api.get(at).isError(503, "ServiceUnavailable");
    api.post("network", "").isError(503, "ServiceUnavailable");
  }

  @Test
  void aLongPollEndsWithTheNextChange() {
    long revision = api.get("changes").is(200).number("revision");
    CompletableFuture<ApiAnswer> poll = api.start("GET", "changes?after=" + revision, "", null);
    assertThat(poll).isNotDone();

    api.create("network", "");
    assertThat(poll).isDone();
    assertThat(poll.join().is(200).number("revision")).isGreaterThan(revision);
  }

  @Test
  void aPortsStatusFollowsItsSwitchAndItsOwnState() {
    AttributeMap port = api.create("port", "'name':'vm','network_id':@", network);
    FakeSwitch s1 = new FakeSwitch(api, "s1", "vm");
    assertThat(api.show("port", port))
        .containsEntry("status", "ACTIVE")
        .containsEntry("quorate:switch", "s1");
    AttributeMap shown = api.get("switches/s1").is(200).object("switch");
    assertThat(shown).containsEntry("status", "UP").containsEntry("controller", "c1");
    assertThat(shown.objects("interfaces").getFirst()).containsEntry("port_id", port.id());
    assertThat(api.get("controllers").is(200).objects("controllers"))
        .containsExactly(AttributeMap.of("name", "c1").with("switches", List.of("s1")));

    api.update("network", network, "'admin_state_up':false");
    assertThat(api.list("port", "status=DOWN")).hasSize(1);
    api.update("network", network, "'admin_state_up':true");
    api.call("DELETE", "switches/s1", "").isError(409, "SwitchInUse");
    api.get("installed").is(200);

    api.core.disconnected(s1);
    assertThat(api.get("installed?timeout=1").isError(504, "NotInstalled")).endsWith(": s1");
    assertThat(api.show("port", port)).containsEntry("status", "DOWN");
    api.call("DELETE", "switches/s1", "").is(204);
    assertThat(api.show("port", port)).containsEntry("quorate:switch", null);
    api.get("switches/s1/flows").isError(404, "SwitchNotFound");
  }

  @Test
  void noInterfaceGetsARoutersPort() {
    AttributeMap subnet = api.subnet("10.0.0.0/24", "");
    String port =
        api.act(api.create("router", ""), "add_router_interface", "{'subnet_id':@}", subnet)
            .is(200)
            .text("port_id");

    new FakeSwitch(api, "s1", port);
    assertThat(api.core.records().under(Binding.PREFIX)).isEmpty();
  }

  private static ControlModule module(ResourceType type) {
    return new ControlModule() {
      @Override
      public List<ResourceType> resources() {
        return List.of(type);
      }
    };
  }

  @ParameterizedTest
  @ValueSource(strings = {"port", "switch", "binding", "extension"})
  void aModuleCannotTakeANameInUse(String name) {
    assertThatThrownBy(() -> new ApiFixture(module(ResourceType.of(name))))
        .hasMessageContaining("is taken");
  }

  @Test
  void aModuleThatFailsChangesNothingAndStopsNothing() {
    ControlModule failing =
        module(
            ResourceType.of("policy")
                .onWrite((edit, _) -> {
                  edit.put("policies/half", Map.of());
                  throw new IllegalStateException("a bug");
                }));
    ApiFixture other = new ApiFixture(failing);

    ApiResponse answer =
        other.finish(
            other.api.handle(ApiRequest.of("POST", "/v2.0/policies", text("{'policy':{}}"))));
    assertThat(
            new ApiAnswer(answer.status(), answer.body()).isError(500, "HTTPInternalServerError"))
        .contains("a bug");
    assertThat(other.get("policies").is(200).objects("policies")).isEmpty();
  }

  @Test
  void aFloatingAddressIsActiveOnlyIfItsGatewayHasALinkToTheExternalNetwork() {
    ApiFixture cloud = new ApiFixture(new LogicalNetworks());
    AttributeMap outside =
        cloud.subnet(
            "192.0.2.0/24",
            "'router:external':true,'provider:network_type':'flat','provider:physical_network':'p'");
    AttributeMap inside = cloud.subnet("10.0.0.0/24", "");
    cloud.router(outside, inside);
    AttributeMap port = cloud.port(inside);
    AttributeMap floating =
        cloud.create(
            "floatingip",
            "'floating_network_id':@,'port_id':@",
            ApiFixture.networkOf(outside),
            port);
    new FakeSwitch(cloud, "s1", port.id(), "");
    assertThat(cloud.show("floatingip", floating)).containsEntry("status", "DOWN");
    cloud.create("physical_port", "'physical_network':'p','interface':'tap1'");
    assertThat(cloud.show("floatingip", floating)).containsEntry("status", "ACTIVE");
  }

  @Test
  void theMetersAreInPrometheussFormatAndNeedNoStore() {
    new FakeSwitch(api, "s1");
    api.get("networks/none").is(404);
    api.loop.isStoreDown = true;

    assertThat(api.get("/metrics").body().lines())
        .allMatch(line ->
            line.matches(
                "# HELP \\w+ .+|# TYPE \\w+ (gauge|counter)|\\w+(\\{\\w+=\"\\w+\"})? \\d+"))
        .contains(
            "# TYPE quorate_control_answers_total counter",
            "quorate_control_answers_total{code=\"404\"} 1",
            "quorate_control_resources{type=\"network\"} 1",
            "quorate_control_switches{status=\"UP\"} 1");
    api.as(new Caller("red", Caller.Role.MEMBER)).get("/metrics").is(403);
  }
}
