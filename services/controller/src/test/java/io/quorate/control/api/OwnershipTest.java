package io.quorate.control.api;

import static io.quorate.control.api.ApiFixture.networkOf;
import static io.quorate.control.api.ApiFixture.path;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.control.access.Caller;
import io.quorate.control.resource.AttributeMap;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Whose a resource is that the controller or an administrator makes. Red has a private network. */
final class OwnershipTest {

  private static final Caller OPS = new Caller("ops", Caller.Role.ADMIN);
  private static final Caller RED = new Caller("red", Caller.Role.MEMBER);
  private static final Caller GREEN = new Caller("green", Caller.Role.MEMBER);

  private final ApiFixture api = new ApiFixture();
  private final AttributeMap inside = api.as(RED).subnet("10.1.0.0/24", "");

  /** An external subnet of green's. */
  private AttributeMap outside() {
    return api.as(Caller.ADMINISTRATOR)
        .subnet("192.0.2.0/24", "'router:external':true,'project_id':'green'");
  }

  private AttributeMap quota(String project, String type) {
    return api.get("quotas/" + project + "/details").is(200).object("quota").object(type);
  }

  @Test
  void theExternalNetworksProjectSeesButCannotChangeThePortsOfGatewaysAndFloatingAddresses() {
    AttributeMap outside = outside();
    api.as(RED).router(outside);
    api.create("floatingip", "'floating_network_id':@", networkOf(outside));

    assertThat(api.list("port", "")).isEmpty();
    assertThat(api.as(GREEN).list("port", ""))
        .hasSize(2)
        .allSatisfy(port -> {
          assertThat(port).containsEntry("project_id", "").containsEntry("tenant_id", "");
          api.put("port", port, "'admin_state_up':false").is(403);
          api.call("PUT", path("port", port) + "/tags/a", "").is(403);
          api.delete("port", port).isError(409, "ServicePortInUse");
        });
    assertThat(api.as(OPS).list("port", "project_id=")).hasSize(2);
  }

  @Test
  void thePortsOfGatewaysAndFloatingAddressesCountForNoQuota() {
    AttributeMap outside = outside();
    api.call("PUT", "quotas/green", "{'quota':{'port':1}}").is(200);
    api.as(RED).router(outside);
    api.create("floatingip", "'floating_network_id':@", networkOf(outside));

    assertThat(quota("red", "port")).containsEntry("used", 0L);
    api.as(GREEN).create("port", "'network_id':@", api.create("network", ""));
  }

  @Test
  void anInterfaceBelongsToItsRoutersProject() {
    AttributeMap router = api.as(OPS).create("router", "'project_id':'green'");

    AttributeMap answer =
        api.act(router, "add_router_interface", "{'subnet_id':@}", inside).is(200);

    AttributeMap port = api.as(RED).show("port", AttributeMap.of("id", answer.get("port_id")));
    assertThat(List.of(answer, port)).allMatch(each -> each.text("project_id").equals("green"));
    api.put("port", port, "'admin_state_up':false").is(403);
  }

  @Test
  void aPortThatARouterTakesKeepsItsProject() {
    AttributeMap port = api.port(inside);
    AttributeMap router = api.as(OPS).create("router", "");

    assertThat(api.act(router, "add_router_interface", "{'port_id':@}", port).is(200))
        .containsEntry("project_id", "red");
  }

  @Test
  void anAdministratorsPortBelongsToTheTokensProjectAndHasItsDefaultGroup() {
    AttributeMap port = api.as(OPS).port(inside);
    AttributeMap group = AttributeMap.of("id", port.texts("security_groups").getFirst());

    assertThat(List.of(port, api.show("security_group", group)))
        .allMatch(each -> each.text("project_id").equals("ops"));
    api.as(RED).put("port", port, "'security_groups':[],'port_security_enabled':false").is(403);
    api.delete("port", port).is(204);
  }

  @Test
  void withATokenWithoutAProjectAPartBelongsToThatOfItsWhole() {
    assertThat(api.as(Caller.ADMINISTRATOR).port(inside)).containsEntry("project_id", "red");
  }

  @Test
  void anAdministratorPlugsAnotherProjectIntoAPrivateNetworkWhichStaysHiddenFromIt() {
    AttributeMap port =
        api.as(OPS).create("port", "'network_id':@,'project_id':'green'", networkOf(inside));

    api.as(GREEN).update("port", port, "'name':'balancer'");
    api.put("port", port, "'allowed_address_pairs':[{'ip_address':'10.1.0.1'}]").is(403);
    api.post("port", "'network_id':@", networkOf(inside)).is(404);
    assertThat(api.list("network", "")).isEmpty();
    assertThat(api.list("subnet", "")).isEmpty();
  }

  @Test
  void anAdministratorGivesAProjectsPortTheGroupOfAnother() {
    AttributeMap group = api.as(OPS).create("security_group", "");

    AttributeMap port =
        api.create(
            "port",
            "'network_id':@,'project_id':'red','security_groups':[@]",
            networkOf(inside),
            group);

    assertThat(api.as(RED).update("port", port, "'name':'a'").texts("security_groups"))
        .containsExactly(group.id());
  }

  @Test
  void aNetworksProjectManagesTheSubnetThatAnAdministratorHasAdded() {
    AttributeMap subnet =
        api.as(OPS).create("subnet", "'network_id':@,'cidr':'10.2.0.0/24'", networkOf(inside));

    assertThat(api.as(RED).update("subnet", subnet, "'name':'a'"))
        .containsEntry("project_id", "ops");
    assertThat(quota("red", "subnet")).containsEntry("used", 1L);
    api.delete("subnet", subnet).is(204);
  }

  @Test
  void aGroupsProjectSeesAndDeletesTheRuleThatAnAdministratorHasAdded() {
    AttributeMap group = api.create("security_group", "");
    String type = "security_group_rule";
    AttributeMap rule =
        api.as(OPS).create(type, "'security_group_id':@,'direction':'ingress'", group);

    assertThat(rule).containsEntry("project_id", "ops");
    assertThat(api.as(RED).list(type, "")).contains(rule);
    api.delete(type, rule).is(204);
  }

  @Test
  void anAdministratorsListMakesTheDefaultGroupOfTheProjectThatItFiltersBy() {
    assertThat(api.as(OPS).list("security_group", "project_id=green"))
        .extracting(group -> group.get("name"))
        .containsExactly("default");
    assertThat(api.list("security_group_rule", "tenant_id=grey")).hasSize(4);
  }

  @Test
  void noOtherListMakesTheDefaultGroupOfAnotherProject() {
    assertThat(api.list("security_group", "project_id=green")).isEmpty();
    assertThat(api.list("security_group_rule", "project_id=green")).isEmpty();
    assertThat(api.as(OPS).list("security_group", "project_id=%20")).isEmpty();

    assertThat(api.list("security_group", ""))
        .extracting(group -> group.get("project_id"))
        .containsExactlyInAnyOrder("red", "ops");
  }

  @Test
  void subnetsAreFilteredByWhetherTheirNetworkIsShared() {
    AttributeMap common = api.as(OPS).subnet("10.9.0.0/24", "'shared':true");

    assertThat(api.as(RED).list("subnet", "shared=true"))
        .containsExactly(api.show("subnet", common));
    assertThat(api.list("subnet", "shared=False")).containsExactly(inside);
  }

  @Test
  void checkLimitRefusesAQuotaBelowWhatIsUsedUnlessItIsForced() {
    String set = "{'quota':{'router':7,'network':%d,'check_limit':true%s}}";

    assertThat(api.as(OPS).call("PUT", "quotas/red", set.formatted(0, "")).isMalformed())
        .contains("uses 1 networks");
    assertThat(quota("red", "router")).containsEntry("limit", 10L);

    api.call("PUT", "quotas/red", set.formatted(1, "")).is(200);
    api.call("PUT", "quotas/red", set.formatted(-1, "")).is(200);
    api.call("PUT", "quotas/red", set.formatted(0, ",'force':true")).is(200);
    assertThat(quota("red", "network")).containsEntry("limit", 0L);
  }

  @Test
  void aRequestWithoutAnyQuotaGivesAProjectNoneOfItsOwn() {
    api.as(OPS).call("PUT", "quotas/red", "{'quota':{'force':true}}").is(200);

    assertThat(api.get("quotas").is(200).objects("quotas")).isEmpty();
  }

  @Test
  void theQuotasThatEveryNeutronHasAreKept() {
    api.as(OPS).call("PUT", "quotas/red", "{'quota':{'subnetpool':-1,'rbac_policy':10}}").is(200);

    assertThat(quota("red", "subnetpool")).containsEntry("limit", -1L);
    assertThat(quota("red", "rbac_policy")).containsEntry("limit", 10L).containsEntry("used", 0L);
  }
}
