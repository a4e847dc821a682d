package io.quorate.control.neutron;

import static io.quorate.control.api.ApiFixture.networkOf;
import static io.quorate.control.api.ApiFixture.path;
import static io.quorate.control.api.ApiFixture.text;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.control.api.ApiFixture;
import io.quorate.control.resource.AttributeMap;
import org.junit.jupiter.api.Test;

final class FloatingIpsTest {

  private static final String TYPE = "floatingip";

  private final ApiFixture api = new ApiFixture();
  private final AttributeMap outside = api.subnet("192.0.2.0/29", "'router:external':true");
  private final AttributeMap inside = api.subnet("10.0.0.0/24", "");
  private final AttributeMap router = api.router(outside, inside);
  private final AttributeMap port = api.port(inside);
  private final String from = text("'floating_network_id':@", networkOf(outside));
  private final AttributeMap floating = api.create(TYPE, from + ",'port_id':@", port);

  @Test
  void itLeadsToItsPortThroughTheRouterAndMoves() {
    assertThat(floating)
        .containsEntry("floating_ip_address", "192.0.2.3")
        .containsEntry("fixed_ip_address", "10.0.0.2")
        .containsEntry("router_id", router.id())
        .containsEntry("status", "DOWN");
    assertThat(api.update(TYPE, floating, "'description':'web'"))
        .containsEntry("port_id", port.id());
    assertThat(api.update(TYPE, floating, "'port_id':@", api.port(inside)))
        .containsEntry("fixed_ip_address", "10.0.0.3");
    assertThat(api.update(TYPE, floating, "'port_id':null"))
        .containsEntry("fixed_ip_address", null)
        .containsEntry("router_id", null);
  }

  @Test
  void itHoldsItsAddressByAPortUntilItIsDeleted() {
    AttributeMap holder = api.list("port", "device_id=" + floating.id()).getFirst();
    String same = from + ",'floating_ip_address':'192.0.2.3'";
    api.post(TYPE, same).isError(409, "IpAddressAlreadyAllocated");
    api.delete("port", holder).isError(409, "ServicePortInUse");

    api.delete(TYPE, floating).is(204);
    api.get(path(TYPE, floating)).isError(404, "FloatingIPNotFound");
    api.create(TYPE, same);
  }

  @Test
  void neitherItNorARouterTakesTheAddressOfTheExternalGateway() {
    api.post(TYPE, from + ",'floating_ip_address':'192.0.2.1'").isError(400, "BadRequest");
    api.put(
            "router",
            router,
            "'external_gateway_info':{'network_id':@,"
                + "'external_fixed_ips':[{'ip_address':'192.0.2.1'}]}",
            networkOf(outside))
        .isError(400, "BadRequest");
    api.put("subnet", outside, "'gateway_ip':'192.0.2.3','allocation_pools':[]")
        .isError(409, "GatewayIpInUse");
  }

  @Test
  void aFurtherExternalSubnetMustNotOverlapWhatItsRoutersReach() {
    api.post("subnet", "'network_id':@,'cidr':'10.0.0.0/25'", networkOf(outside))
        .isError(400, "BadRequest");
    api.create("subnet", "'network_id':@,'cidr':'10.0.1.0/25'", networkOf(outside));
  }

  @Test
  void aRefusedRequestLeaksNoAddress() {
    AttributeMap unrouted = api.port(api.subnet("10.1.0.0/24", ""));
    for (int i = 0; i < 3; i++) {
      api.post(TYPE, from + ",'port_id':@", unrouted)
          .isError(404, "ExternalGatewayForFloatingIPNotFound");
      api.create(TYPE, from + ",'subnet_id':@", outside);
    }
    api.post(TYPE, from).isError(409, "IpAddressGenerationFailure");
  }

  @Test
  void wrongAssociationsAreRefused() {
    AttributeMap twice =
        api.create(
            "port",
            "'network_id':@,'fixed_ips':[{'subnet_id':@},{'subnet_id':@}]",
            networkOf(inside),
            inside,
            inside);
    AttributeMap elsewhere = api.subnet("198.51.100.0/24", "'router:external':true");

    api.post(TYPE, from + ",'port_id':@", port).isError(409, "FloatingIPPortAlreadyAssociated");
    api.post(TYPE, from + ",'port_id':@", twice).isError(400, "BadRequest");
    api.post(TYPE, from + ",'port_id':@,'fixed_ip_address':'10.0.0.2'", twice)
        .isError(400, "BadRequest");
    api.post(TYPE, from + ",'fixed_ip_address':'10.0.0.2'").isError(400, "BadRequest");
    api.post(TYPE, "'floating_network_id':@", networkOf(inside)).isError(400, "BadRequest");
    api.post(TYPE, "'floating_network_id':@,'port_id':@", networkOf(elsewhere), port)
        .isError(404, "ExternalGatewayForFloatingIPNotFound");
    api.create(TYPE, from + ",'port_id':@,'fixed_ip_address':'10.0.0.4'", twice);
  }

  @Test
  void whatItNeedsStaysUntilItsPortGoes() {
    api.put("router", router, "'external_gateway_info':{}")
        .isError(409, "RouterExternalGatewayInUseByFloatingIp");
    api.act(router, "remove_router_interface", "{'subnet_id':@}", inside)
        .isError(409, "RouterInterfaceInUseByFloatingIP");
    api.put("port", port, "'fixed_ips':[{'ip_address':'10.0.0.9'}]").isError(409, "PortInUse");

    api.delete("port", port).is(204);
    assertThat(api.show(TYPE, floating))
        .containsEntry("port_id", null)
        .containsEntry("revision_number", 2L);
    api.update("router", router, "'external_gateway_info':{}");
  }
}
