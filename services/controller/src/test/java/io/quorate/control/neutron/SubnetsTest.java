package io.quorate.control.neutron;

import static io.quorate.control.api.ApiFixture.UNKNOWN;
import static io.quorate.control.api.ApiFixture.addresses;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.control.api.ApiAnswer;
import io.quorate.control.api.ApiFixture;
import io.quorate.control.resource.AttributeMap;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class SubnetsTest {

  private final ApiFixture api = new ApiFixture();
  private final AttributeMap network = api.create("network", "");

  private ApiAnswer post(String fields) {
    return api.post("subnet", "'network_id':@," + fields, network);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          'cidr':'10.0.0.77/24' | 10.0.0.0/24 10.0.0.1 [10.0.0.2-10.0.0.254]
          'cidr':'10.0.0.0/24','gateway_ip':null | 10.0.0.0/24 null [10.0.0.1-10.0.0.254]
          'cidr':'10.0.0.0/24','gateway_ip':'10.0.0.254' | 10.0.0.0/24 10.0.0.254 [10.0.0.1-10.0.0.253]
          'cidr':'10.0.0.0/24','gateway_ip':'10.0.0.9' | 10.0.0.0/24 10.0.0.9 [10.0.0.1-10.0.0.8, 10.0.0.10-10.0.0.254]
          'cidr':'192.168.0.0/30' | 192.168.0.0/30 192.168.0.1 [192.168.0.2-192.168.0.2]
          'cidr':'10.0.0.0/31','enable_dhcp':false | 10.0.0.0/31 10.0.0.0 [10.0.0.1-10.0.0.1]
          'cidr':'10.0.0.5/32','enable_dhcp':false | 10.0.0.5/32 null [10.0.0.5-10.0.0.5]
          'cidr':'128.0.0.0/2','allocation_pools':[] | 128.0.0.0/2 128.0.0.1 []
          """)
  void gatewayAndPoolsFollowFromThePrefix(String fields, String expected) {
    AttributeMap subnet = post(fields).is(201).object("subnet");
    List<String> pools =
        subnet.objects("allocation_pools").stream()
            .map(p -> p.get("start") + "-" + p.get("end"))
            .toList();

    assertThat(subnet.get("cidr") + " " + subnet.get("gateway_ip") + " " + pools)
        .isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          'cidr':'fd00::/64' | IPv6 is not supported
          'ip_version':6,'cidr':'10.0.0.0/24' | IPv6 is not supported
          'cidr':'10.0.0.0/24','dns_nameservers':['::1'] | IPv6 is not supported
          'cidr':'10.0.0.0/33' | /0 to /32
          'cidr':'10.0.0.0' | expected a prefix
          'cidr':'010.0.0.0/8' | 010.0.0.0
          'cidr':'0.0.0.0/0' | contains 0.0.0.0
          'cidr':'224.1.0.0/24' | multicast
          'cidr':'10.0.0.0/31' | at most /30
          'name':'a' | cidr is required
          'cidr':'10.0.0.0/24','gateway_ip':'10.0.0.255' | not a host address
          'cidr':'10.0.0.0/24','dns_nameservers':['1.1.1.1','1.1.1.1'] | given twice
          'cidr':'10.0.0.0/24','host_routes':[{'destination':'9.0.0.1/8','nexthop':'10.0.0.9'}] | write 9.0.0.0/8
          """)
  void aWrongSubnetIsRefusedWithItsCause(String fields, String cause) {
    assertThat(post(fields).is(400).toString()).contains(cause);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          9 8 | 400 | InvalidAllocationPool
          2 255 | 400 | OutOfBoundsAllocationPool
          1 9 | 409 | GatewayConflictWithAllocationPools
          9 20 2 9 | 409 | OverlappingAllocationPools
          """)
  void poolsAreCheckedAtCreationAndLater(String ends, int status, String type) {
    String pools =
        ends.replaceAll("(\\d+) (\\d+)", "{'start':'10.0.0.$1','end':'10.0.0.$2'}")
            .replace(' ', ',');
    String field = "'allocation_pools':[" + pools + "]";

    post("'cidr':'10.0.0.0/24'," + field).isError(status, type);
    api.put("subnet", post("'cidr':'10.0.0.0/24'").is(201).object("subnet"), field)
        .isError(status, type);
  }

  @Test
  void subnetsOverlapOnlyInDifferentNetworks() {
    AttributeMap subnet = post("'cidr':'10.0.0.0/16'").is(201).object("subnet");

    assertThat(post("'cidr':'10.0.7.0/24'").isInvalid()).contains(subnet.id());
    AttributeMap red = api.subnet("10.0.0.0/16", "'project_id':'red'");
    assertThat(red).containsEntry("project_id", "red");
    assertThat(addresses(api.port(red))).isEqualTo(addresses(api.port(subnet)));
    assertThat(api.put("subnet", subnet, "'cidr':'10.0.0.0/8'").isMalformed())
        .contains("cannot be changed");
    api.post("subnet", "'cidr':'10.0.0.0/8','network_id':'" + UNKNOWN + "'")
        .isError(404, "NetworkNotFound");
  }

  @Test
  void theGatewayStaysWhileARouterHasIt() {
    AttributeMap subnet = post("'cidr':'10.0.0.0/24'").is(201).object("subnet");
    AttributeMap router = api.create("router", "");
    api.act(router, "add_router_interface", "{'subnet_id':@}", subnet).is(200);

    api.put("subnet", subnet, "'gateway_ip':null").isError(409, "GatewayIpInUse");
    api.act(router, "remove_router_interface", "{'subnet_id':@}", subnet).is(200);
    assertThat(api.update("subnet", subnet, "'gateway_ip':null")).containsEntry("gateway_ip", null);
    api.act(router, "add_router_interface", "{'subnet_id':@}", subnet).isError(400, "BadRequest");
  }
}
