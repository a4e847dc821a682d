package io.quorate.control.api;

import static io.quorate.control.api.ApiFixture.UNKNOWN;
import static io.quorate.control.api.ApiFixture.networkOf;
import static io.quorate.control.api.ApiFixture.path;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.base.json.JsonText;
import io.quorate.control.ControlModule;
import io.quorate.control.access.Caller;
import io.quorate.control.apps.LogicalNetworks;
import io.quorate.control.inventory.Overload;
import io.quorate.control.inventory.Ownership;
import io.quorate.control.inventory.TunnelWatch;
import io.quorate.control.neutron.NeutronModule;
import io.quorate.control.records.Edit;
import io.quorate.control.resource.Attribute;
import io.quorate.control.resource.AttributeMap;
import io.quorate.control.resource.ResourceType;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Two projects, red and blue, in a cloud with an external and a shared network. */
final class PolicyTest {

  private static final Caller RED = new Caller("red", Caller.Role.MEMBER);
  private static final Caller BLUE = new Caller("blue", Caller.Role.MEMBER);

  private final ApiFixture api = new ApiFixture(new LogicalNetworks());
  private final AttributeMap outside = api.subnet("192.0.2.0/24", "'router:external':true");
  private final AttributeMap common = api.subnet("10.9.0.0/24", "'shared':true");
  private final Map<String, AttributeMap> blue = tenant(BLUE);
  private final Map<String, AttributeMap> red = tenant(RED);

  /** One resource of each type. The fixture goes on as this caller. */
  private Map<String, AttributeMap> tenant(Caller member) {
    AttributeMap subnet = api.as(member).subnet("10.1.0.0/24", "");
    AttributeMap router = api.router(outside, subnet);
    AttributeMap port = api.port(subnet);
    AttributeMap group = api.create("security_group", "");
    return Map.of(
        "network", networkOf(subnet),
        "subnet", subnet,
        "router", router,
        "port", port,
        "floatingip",
            api.create(
                "floatingip", "'floating_network_id':@,'port_id':@", networkOf(outside), port),
        "security_group", group,
        "security_group_rule", group.objects("security_group_rules").getFirst());
  }

  private static AttributeMap of(Map<String, AttributeMap> tenant, String type) {
    return Objects.requireNonNull(tenant.get(type));
  }

  /** Puts in ids for words such as {@code $blue.port}, {@code $common} and {@code $outside}. */
  private String filled(String template) {
    String text =
        template
            .replace("$common.subnet", common.id())
            .replace("$common", networkOf(common).id())
            .replace("$outside", networkOf(outside).id())
            .replace("$BLUE.network", of(blue, "network").id().toUpperCase(Locale.ROOT));
    return Pattern.compile("\\$(red|blue)\\.(\\w+)")
        .matcher(text)
        .replaceAll(word -> of(word.group(1).equals("red") ? red : blue, word.group(2)).id());
  }

  @Test
  void anotherProjectsResourcesDoNotExistForAMember() {
    blue.forEach((type, theirs) -> {
      String at = path(type, theirs);
      String missing = api.get(path(type) + "/" + UNKNOWN).body();
      assertThat(
              List.of(
                  api.get(at),
                  api.get(at + "/tags"),
                  api.get(path(type) + "?sort_key=id&sort_dir=asc&marker=" + theirs.id()),
                  api.call("PUT", at + "/tags/a", ""),
                  api.put(type, theirs, "'description':'mine'"),
                  api.finish(api.start("DELETE", at, "", "revision_number=99")),
                  api.delete(type, theirs)))
          .containsOnly(new ApiAnswer(404, missing.replace(UNKNOWN, theirs.id())));
      assertThat(api.list(type, "id=" + theirs.id())).isEmpty();
      assertThat(api.list(type, "project_id=blue")).isEmpty();
      assertThat(api.list(type, "").stream().map(AttributeMap::id))
          .contains(of(red, type).id())
          .doesNotContain(theirs.id());
    });
  }

  @Test
  void aMemberSeesSharedAndExternalNetworksButNotWhatIsOnThem() {
    api.as(BLUE).port(common);
    api.as(RED);

    assertThat(api.list("network", "")).hasSize(3);
    assertThat(api.list("subnet", "").stream().map(AttributeMap::id))
        .containsExactlyInAnyOrder(common.id(), of(red, "subnet").id());
    assertThat(api.list("port", "")).allMatch(port -> port.text("project_id").equals("red"));
    assertThat(api.port(common)).containsEntry("project_id", "red");
  }

  @Test
  void aMemberIsRefusedWhatWouldReachBeyondItsProject() {
    String cases =
        """
        403 POST networks {'network':{'shared':true}}
        403 POST networks {'networks':[{},{'network':{'router:external':'True'}}]}
        403 POST networks {'network':{'provider:network_type':'flat','provider:physical_network':'p'}}
        400 POST networks {'network':{'tenant_id':'blue'}}
        403 PUT networks/$red.network {'network':{'shared':1}}
        403 PUT networks/$common {'network':{'name':'mine'}}
        403 PUT networks/$outside/tags {'tags':['mine']}
        403 DELETE subnets/$common.subnet
        403 GET networks?provider:segmentation_id=1
        403 GET ports?sort_key=quorate:switch&sort_dir=asc
        404 POST subnets {'subnet':{'network_id':'$BLUE.network','cidr':'10.1.0.0/24'}}
        403 POST subnets {'subnet':{'network_id':'$common','cidr':'10.2.0.0/24'}}
        404 POST ports {'port':{'network_id':'$blue.network'}}
        403 POST ports {'port':{'network_id':'$outside'}}
        403 POST ports {'port':{'network_id':'$common','fixed_ips':[{'ip_address':'10.9.0.1'}]}}
        403 POST ports {'port':{'network_id':'$common','mac_address':'02:00:00:00:00:01'}}
        403 POST ports {'port':{'network_id':'$common','port_security_enabled':false}}
        403 POST ports {'port':{'network_id':'$common','device_owner':'network:dhcp'}}
        403 POST ports {'port':{'network_id':'$common','allowed_address_pairs':[{'ip_address':'0.0.0.0/0'}]}}
        404 PUT ports/$red.port {'port':{'security_groups':['$blue.security_group']}}
        400 PUT ports/$red.port {'port':{'device_owner':'network:router_interface','device_id':'$blue.router'}}
        403 PUT ports/$red.port {'port':{'binding:host_id':'s1'}}
        403 PUT ports/$red.port {'port':{'mac_address':'02:00:00:00:00:01'}}
        403 PUT ports/$red.port {'port':{'name':'$blue.port'}}
        404 GET ports/$blue.port/path?packet=icmp
        404 POST routers {'router':{'external_gateway_info':{'network_id':'$blue.network'}}}
        403 POST routers {'router':{'external_gateway_info':{'network_id':'$outside','enable_snat':false}}}
        403 PUT routers/$red.router {'router':{'external_gateway_info':{'network_id':'$outside','external_fixed_ips':[{'ip_address':'192.0.2.99'}]}}}
        404 PUT routers/$red.router/add_router_interface {'subnet_id':'$blue.subnet'}
        404 PUT routers/$red.router/add_router_interface {'port_id':'$blue.port'}
        403 PUT routers/$red.router/add_router_interface {'subnet_id':'$common.subnet'}
        404 PUT routers/$blue.router/remove_router_interface {'subnet_id':'$blue.subnet'}
        403 POST floatingips {'floatingip':{'floating_network_id':'$outside','floating_ip_address':'192.0.2.99'}}
        404 PUT floatingips/$red.floatingip {'floatingip':{'port_id':'$blue.port'}}
        404 POST security-group-rules {'security_group_rule':{'security_group_id':'$blue.security_group','direction':'ingress'}}
        404 POST security-group-rules {'security_group_rule':{'security_group_id':'$red.security_group','direction':'ingress','remote_group_id':'$blue.security_group'}}
        403 GET physical-networks
        403 POST physical-ports {'physical_port':{'physical_network':'p','interface':'eth0'}}
        403 GET switches
        403 GET switches/s1/flows
        403 GET controllers
        403 GET quotas
        403 GET quotas/blue/details
        403 PUT quotas/red {'quota':{'port':-1}}
        """;
    long revision = api.core.revision();

    for (String line : cases.lines().toList()) {
      String[] words = (filled(line) + " ").split(" ", 4);
      assertThat(api.call(words[1], words[2], words[3].strip()).status())
          .as(line)
          .isEqualTo(Integer.parseInt(words[0]));
    }

    assertThat(api.core.revision()).isEqualTo(revision);
  }

  @Test
  void aMemberMaySendBackDefaultsAndWhatItHasRead() {
    api.create("network", "'shared':false,'router:external':false,'project_id':'red'");
    AttributeMap guest =
        api.create(
            "port",
            filled(
                "'network_id':'$common','port_security_enabled':true,'fixed_ips':[{'subnet_id':'$common.subnet'}]"));
    api.update(
        "port",
        guest,
        "'name':'a','allowed_address_pairs':[],'fixed_ips':"
            + JsonText.write(guest.get("fixed_ips")));
    AttributeMap router = of(red, "router");
    api.update(
        "router",
        router,
        "'external_gateway_info':" + JsonText.write(router.get("external_gateway_info")));

    api.put("port", guest, "'security_groups':[],'port_security_enabled':false").is(403);
    api.put("port", guest, "'device_owner':'network:dhcp'").is(403);
  }

  @Test
  void noAnswerTellsAMemberOfSwitchesOrSegments() {
    String routes =
        api.act(of(red, "router"), "add_extraroutes", "{'router':{'routes':[]}}").body();
    assertThat(routes).contains("routes").doesNotContain("quorate:");
    red.forEach((type, own) ->
        assertThat(
                List.of(own, api.show(type, own), api.update(type, own, ""), api.list(type, ""))
                    .toString())
            .doesNotContain("provider:", "quorate:", "binding:host_id", "binding:vif"));
  }

  @Test
  void aReaderChangesNothing() {
    api.as(new Caller("red", Caller.Role.READER));

    red.forEach((type, own) -> {
      api.show(type, own);
      api.put(type, own, "").is(403);
      api.delete(type, own).is(403);
      api.post(type, "").is(403);
      api.call("PUT", path(type, own) + "/tags/a", "").is(403);
      api.call("PUT", path(type, own) + "/tags", "{'tags':['a']}").is(403);
      api.call("DELETE", path(type, own) + "/tags/a", "").is(403);
      api.call("DELETE", path(type, own) + "/tags", "").is(403);
      assertThat(api.call("POST", path(type, own) + "/tags", "{'tags':['a']}").status())
          .isIn(403, 405);
    });
  }

  @Test
  void eachProjectHasADefaultGroupThatOnlyAnAdministratorDeletes() {
    List<AttributeMap> groups =
        api.as(new Caller("green", Caller.Role.MEMBER)).list("security_group", "");

    assertThat(groups).extracting(group -> group.get("project_id")).containsExactly("green");
    api.delete("security_group", groups.getFirst())
        .isError(409, "SecurityGroupCannotRemoveDefault");
    api.as(Caller.ADMINISTRATOR).delete("security_group", groups.getFirst()).is(204);
  }

  @Tag("slow")
  @Test
  void aMembersPathShowsOnlyItsOwnPorts() {
    AttributeMap from = api.port(common);
    AttributeMap own = api.create("port", "'name':'mine','network_id':@", networkOf(common));
    AttributeMap theirs =
        api.as(Caller.ADMINISTRATOR)
            .create(
                "port",
                "'name':'theirs','port_security_enabled':false,'network_id':@",
                networkOf(common));
    new FakeSwitch(api, "rack7", from.id(), own.id(), theirs.id());
    api.as(RED);
    String to = path("port", from) + "/path?packet=icmp,nw_dst%3D";

    assertThat(api.get(to + ApiFixture.addresses(own).getFirst()).body())
        .contains("delivered to port mine", own.id())
        .doesNotContain("rack7", "tap", "table");
    assertThat(api.get(to + ApiFixture.addresses(theirs).getFirst()).body())
        .contains("delivered to a port of another project")
        .doesNotContain("theirs", theirs.id(), "rack7");
  }

  @Test
  void defaultQuotasBindMembersButNotAdministrators() {
    String routers = "{'routers':" + Collections.nCopies(10, "{}") + "}";
    assertThat(api.call("POST", "routers", routers).isError(409, "OverQuota"))
        .contains("['router']");
    assertThat(api.list("router", "")).hasSize(1);

    api.as(new Caller("red", Caller.Role.ADMIN)).call("POST", "routers", routers).is(201);

    api.as(RED).post("router", "").isError(409, "OverQuota");
    assertThat(api.get("quotas/red/details.json").is(200).object("quota").object("router"))
        .containsEntry("used", 11L)
        .containsEntry("limit", 10L);
    api.update("router", of(red, "router"), "'name':'still mine'");
    api.as(BLUE).create("router", "");
  }

  @Test
  void requestsAtOnceDoNotExceedAQuotaTogether() {
    String four = "{\"routers\":[{},{},{},{}]}";
    var open = Stream.generate(() -> api.start("POST", "routers", four, null)).limit(4).toList();

    assertThat(open.stream().map(each -> api.finish(each).status()))
        .containsExactlyInAnyOrder(201, 201, 409, 409);
    assertThat(api.list("router", "")).hasSize(9);
  }

  @Test
  void aQuotaThatIsSetBindsEverybody() {
    api.as(Caller.ADMINISTRATOR)
        .call("PUT", "quotas/red", "{'quota':{'network':1,'router':-1,'security_group_rule':7}}")
        .is(200);

    api.post("network", "'project_id':'red'").isError(409, "OverQuota");
    api.as(RED).post("network", "").isError(409, "OverQuota");
    assertThat(api.post("security_group", "").isError(409, "OverQuota"))
        .contains("security_group_rule");
    api.call("POST", "routers", "{'routers':" + Collections.nCopies(20, "{}") + "}").is(201);

    api.as(Caller.ADMINISTRATOR).call("DELETE", "quotas/red", "").is(204);
    api.as(RED).create("network", "");
  }

  @Test
  void aModulesResourcesAreForAdministratorsUnlessItOpensThem() {
    ResourceType note =
        ResourceType.of("note", Attribute.belongsTo("network", NeutronModule.NETWORKS));
    ApiFixture cloud =
        new ApiFixture(
            new ControlModule() {
              @Override
              public List<ResourceType> resources() {
                return List.of(note.forMembers(1), ResourceType.of("knob"));
              }
            });
    AttributeMap theirs = cloud.as(BLUE).create("network", "");
    AttributeMap own = cloud.as(RED).create("network", "");

    cloud.post("knob", "").is(403);
    cloud.post("note", "'network':@", theirs).is(404);
    cloud.create("note", "'network':@", own);
    cloud.post("note", "'network':@", own).isError(409, "OverQuota");
  }

  @Test
  void aGatewayIsDownIfItsSwitchHasNoRoomForTheRoutersProject() {
    new FakeSwitch(api.as(Caller.ADMINISTRATOR), "s1");
    String key = Overload.key("s1");

    assertThat(redsGatewayAfter(edit -> edit.put(key, new Overload(List.of("default")))))
        .isEqualTo("ACTIVE");
    assertThat(redsGatewayAfter(edit -> edit.put(key, new Overload(List.of("red")))))
        .isEqualTo("DOWN");
  }

  @Test
  void aGatewayWithoutAControllerIsActiveOnlyWhileAWitnessHasOne() {
    new FakeSwitch(api.as(Caller.ADMINISTRATOR), "s1");
    List<String> s2 = List.of("s2");
    Consumer<Edit> lose =
        edit -> {
          edit.remove(Ownership.key("s1"));
          edit.put(
              TunnelWatch.key("s1"),
              new TunnelWatch(List.of(), s2, s2, true, false, TunnelWatch.Standing.MEMBER, 0));
        };
    Ownership owner = new Ownership("c2", 1, 1, true, 0);

    assertThat(redsGatewayAfter(lose)).isEqualTo("DOWN");
    assertThat(redsGatewayAfter(lose.andThen(edit -> edit.put(Ownership.key("s2"), owner))))
        .isEqualTo("ACTIVE");
  }

  /** The status of its port, before the controller has reviewed the change. */
  private String redsGatewayAfter(Consumer<Edit> change) {
    String port =
        api.list("port", "device_owner=network:router_gateway&device_id=" + of(red, "router").id())
            .getFirst()
            .id();
    ResourceType ports = NeutronModule.PORTS;
    return api.finish(
        api.core.transact(edit -> {
          change.accept(edit);
          return ports.show(edit, ports.get(edit, port)).text("status");
        }));
  }
}
