package io.quorate.control.neutron;

import static io.quorate.control.api.ApiFixture.addresses;
import static io.quorate.control.api.ApiFixture.networkOf;
import static io.quorate.control.api.ApiFixture.path;
import static io.quorate.control.api.ApiFixture.text;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.control.api.ApiFixture;
import io.quorate.control.resource.AttributeMap;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class RoutersTest {

  private static final String ADD = "add_router_interface";
  private static final String REMOVE = "remove_router_interface";

  private final ApiFixture api = new ApiFixture();
  private final AttributeMap outside = api.subnet("192.0.2.0/24", "'router:external':true");
  private final AttributeMap inside = api.subnet("10.0.0.0/24", "");
  private final AttributeMap router = api.router(outside, inside);

  private AttributeMap portOf(String owner) {
    return api.list("port", "device_id=" + router.id() + "&device_owner=network:router_" + owner)
        .getFirst();
  }

  private static String routes(String... hops) {
    return "'routes':"
        + IntStream.range(0, hops.length)
            .mapToObj(i -> "{'destination':'9." + i + ".0.0/16','nexthop':'" + hops[i] + "'}")
            .toList();
  }

  @Test
  void aRouterHasAPortForItsGatewayAndForEachSubnet() {
    assertThat(router.object("external_gateway_info"))
        .containsEntry("enable_snat", true)
        .containsEntry("external_fixed_ips", portOf("gateway").get("fixed_ips"));
    assertThat(addresses(portOf("gateway"))).containsExactly("192.0.2.2");
    assertThat(addresses(portOf("interface"))).containsExactly("10.0.0.1");
    assertThat(portOf("interface"))
        .containsEntry("port_security_enabled", false)
        .containsEntry("security_groups", List.of())
        .containsEntry("status", "ACTIVE");

    api.update("router", router, "'admin_state_up':false");
    assertThat(portOf("interface")).containsEntry("status", "DOWN");
  }

  @Test
  void itsPortsChangeAndGoOnlyThroughIt() {
    api.delete("port", portOf("interface")).isError(409, "ServicePortInUse");
    api.put("port", portOf("gateway"), "'device_owner':''").isError(409, "ServicePortInUse");
    api.put("port", portOf("interface"), "'fixed_ips':[]").isError(409, "ServicePortInUse");
    api.update("port", portOf("interface"), "'name':'lan'");
    api.put("network", networkOf(outside), "'router:external':false")
        .isError(409, "ExternalNetworkInUse");
    api.delete("router", router).isError(409, "RouterInUse");

    api.act(router, REMOVE, "{'port_id':@}", portOf("interface")).is(200);
    api.delete("router", router).is(204);
    assertThat(api.list("port", "")).isEmpty();
  }

  @Test
  void aGatewayKeepsItsAddressUntilAnotherIsAskedFor() {
    String gateway = text("'external_gateway_info':{'network_id':@,", networkOf(outside));
    AttributeMap port = portOf("gateway");

    assertThat(
            api.update("router", router, gateway + "'enable_snat':false}")
                .object("external_gateway_info"))
        .containsEntry("enable_snat", false);
    assertThat(portOf("gateway")).isEqualTo(port);
    AttributeMap moved =
        api.update(
            "router", router, gateway + "'external_fixed_ips':[{'ip_address':'192.0.2.9'}]}");
    assertThat(addresses(api.show("port", port))).containsExactly("192.0.2.9");
    assertThat(moved.object("external_gateway_info").toString()).contains("192.0.2.9");

    assertThat(api.update("router", router, "'external_gateway_info':{}"))
        .containsEntry("external_gateway_info", null);
    api.get(path("port", port)).isError(404, "PortNotFound");
  }

  @Test
  void aGatewayNeedsAnExternalNetworkWithAddressesOfItsOwn() {
    String gateway = "'external_gateway_info':{'network_id':@}";
    AttributeMap overlapping = api.subnet("10.0.0.0/8", "'router:external':true");
    AttributeMap empty = api.create("network", "'router:external':true");

    assertThat(api.put("router", router, gateway, networkOf(inside)).isError(400, "BadRequest"))
        .contains("not external");
    assertThat(api.put("router", router, gateway, empty).isError(400, "BadRequest"))
        .contains("no subnet");
    assertThat(
            api.put("router", router, gateway, networkOf(overlapping)).isError(400, "BadRequest"))
        .contains("overlaps");
    assertThat(addresses(portOf("gateway"))).containsExactly("192.0.2.2");
  }

  @Test
  void wrongInterfacesAreRefused() {
    AttributeMap other = api.create("router", "");

    api.act(router, ADD, "{'subnet_id':@}", inside).isError(400, "BadRequest");
    api.act(router, ADD, "{'subnet_id':@}", api.subnet("10.0.0.128/25", ""))
        .isError(400, "BadRequest");
    api.act(router, ADD, "{'subnet_id':@}", api.subnet("192.0.0.0/16", ""))
        .isError(400, "BadRequest");
    api.act(router, ADD, "{}").isError(400, "BadRequest");
    api.act(other, ADD, "{'subnet_id':@}", inside).isError(409, "IpAddressAlreadyAllocated");
    api.act(other, ADD, "{'port_id':@}", portOf("interface")).isError(409, "PortInUse");
    api.act(other, REMOVE, "{'subnet_id':@}", inside)
        .isError(404, "RouterInterfaceNotFoundForSubnet");
    api.act(other, REMOVE, "{'port_id':@}", portOf("interface"))
        .isError(404, "RouterInterfaceNotFound");
    api.act(router, REMOVE, "{'port_id':@}", portOf("gateway"))
        .isError(404, "RouterInterfaceNotFound");
    api.act(router, REMOVE, "{'port_id':@,'subnet_id':@}", portOf("interface"), outside)
        .isError(409, "SubnetMismatchForPort");
  }

  @Test
  void aSecondRouterJoinsASubnetByAPort() {
    AttributeMap second = api.create("router", "");
    AttributeMap port = api.port(inside);

    assertThat(api.act(second, ADD, "{'port_id':@}", port).is(200))
        .containsEntry("id", second.id())
        .containsEntry("port_id", port.id())
        .containsEntry("subnet_ids", List.of(inside.id()));
    assertThat(api.show("port", port))
        .containsEntry("device_id", second.id())
        .containsEntry("security_groups", List.of());
  }

  @Test
  void aNextHopIsANeighbourAndStaysOne() {
    api.put("router", router, routes("10.9.9.9")).isError(400, "InvalidRoutes");
    api.put("router", router, routes("10.0.0.1")).isError(400, "InvalidRoutes");
    api.update("router", router, routes("10.0.0.9", "192.0.2.9"));

    api.act(router, REMOVE, "{'subnet_id':@}", inside).isError(409, "RouterInterfaceInUseByRoute");
    api.put("router", router, "'external_gateway_info':null")
        .isError(409, "RouterInterfaceInUseByRoute");
    api.update("router", router, "'external_gateway_info':null,'routes':null");
    api.act(router, REMOVE, "{'subnet_id':@}", inside).is(200);
  }

  @Test
  void routesAreAddedAndRemovedWithoutReadingThem() {
    String one = "{'router':{" + routes("10.0.0.9") + "}}";
    api.act(router, "add_extraroutes", "{'router':{" + routes("10.0.0.9", "10.0.0.8") + "}}")
        .is(200);

    assertThat(api.act(router, "add_extraroutes", one).is(200).object("router").objects("routes"))
        .hasSize(2);
    assertThat(
            api.act(router, "add_extraroutes", one.replace(".0.9", ".0.7"))
                .isError(400, "InvalidRoutes"))
        .contains("multipath");
    api.act(router, "remove_extraroutes", one).is(200);
    assertThat(
            api.act(router, "remove_extraroutes", one).is(200).object("router").objects("routes"))
        .containsExactly(AttributeMap.of("destination", "9.1.0.0/16").with("nexthop", "10.0.0.8"));
  }
}
