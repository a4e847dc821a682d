package io.quorate.control.neutron;

import static io.quorate.control.api.ApiFixture.networkOf;
import static io.quorate.control.api.ApiFixture.path;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.control.api.ApiFixture;
import io.quorate.control.resource.AttributeMap;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class NetworksTest {

  private static final String VLAN = "'provider:network_type':'vlan'";
  private static final String FLAT = "'provider:network_type':'flat'";
  private static final String ON_WIRE = ",'provider:physical_network':'wire'";

  private final ApiFixture api = new ApiFixture();

  private Object segment(String fields) {
    return api.create("network", fields).number("provider:segmentation_id");
  }

  @Test
  void aNetworkHasNeutronsDefaults() {
    assertThat(api.create("network", ""))
        .containsEntry("name", "")
        .containsEntry("admin_state_up", true)
        .containsEntry("status", "ACTIVE")
        .containsEntry("provider:network_type", "vxlan")
        .containsEntry("provider:physical_network", null)
        .containsEntry("mtu", 1450L)
        .containsEntry("router:external", false)
        .containsEntry("shared", false)
        .containsEntry("port_security_enabled", true)
        .containsEntry("subnets", List.of())
        .containsEntry("project_id", "default")
        .containsEntry("tenant_id", "default")
        .containsEntry("revision_number", 1L);
  }

  @Test
  void numbersAndVnisAreNotReusedSoonAndSkipThoseTaken() {
    api.delete("network", api.create("network", "")).is(204);
    assertThat(segment("'provider:network_type':'vxlan','provider:segmentation_id':'2'"))
        .isEqualTo(2L);

    assertThat(api.create("network", ""))
        .containsEntry("provider:segmentation_id", 3L)
        .containsEntry("quorate:number", 3L);
    api.post("network", "'provider:network_type':'vxlan','provider:segmentation_id':3")
        .isError(409, "TunnelIdInUse");
  }

  @Test
  void tagsComeFromThePhysicalNetworksRangesInACycle() {
    api.post("network", VLAN).isError(503, "NoNetworkAvailable");
    AttributeMap wire =
        api.create("physical_network", "'name':'wire','vlan_ranges':[{'start':7,'end':8}]");
    AttributeMap first = api.create("network", VLAN);
    assertThat(first)
        .containsEntry("provider:physical_network", "wire")
        .containsEntry("mtu", 1500L);
    api.delete("network", first).is(204);

    assertThat(List.of(segment(VLAN + ON_WIRE), segment(VLAN))).containsExactly(8L, 7L);
    api.post("network", VLAN).isError(503, "NoNetworkAvailable");
    api.post("network", VLAN + ON_WIRE + ",'provider:segmentation_id':7")
        .isError(409, "VlanIdInUse");
    api.create("network", VLAN + ",'provider:physical_network':'b','provider:segmentation_id':7");
    api.delete("physical_network", wire).isError(409, "PhysicalNetworkInUse");
    api.post("physical_network", "'name':'wire'").isError(409, "PhysicalNetworkExists");
    api.put("physical_network", wire, "'vlan_ranges':[{'start':9,'end':8}]").isInvalid();
  }

  @Test
  void aPhysicalNetworkHasOneFlatNetwork() {
    api.create("network", FLAT + ON_WIRE);

    api.post("network", FLAT + ON_WIRE).isError(409, "FlatNetworkInUse");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          'provider:network_type':'flat' | needs provider:physical_network
          'provider:segmentation_id':5 | needs provider:network_type
          'provider:network_type':'local','provider:segmentation_id':5 | cannot have
          'provider:network_type':'vxlan','provider:physical_network':'a' | cannot have
          'provider:network_type':'vlan','provider:segmentation_id':5 | needs provider:physical
          'provider:network_type':'vlan','provider:physical_network':'a','provider:segmentation_id':4095 | 4094
          'provider:network_type':'gre' | local or flat or vlan or vxlan
          'mtu':1500 | at most 1450
          'mtu':67 | from 68
          'vlan_transparent':true | only false is supported
          'qos_policy_id':null | "qos_policy_id" is not supported
          'nmae':'a' | did you mean "name"?
          'name':null | expected a string
          'status':'ACTIVE' | read-only
          'project_id':'a','tenant_id':'b' | must be equal
          """)
  void aWrongNetworkIsRefusedWithItsCause(String fields, String cause) {
    assertThat(api.post("network", fields).is(400).toString()).contains(cause);
    assertThat(api.list("network", "")).isEmpty();
  }

  @Test
  void theUnderlaysMtuBoundsThatOfTunnels() {
    AttributeMap underlay = api.create("physical_network", "'name':'underlay','mtu':9000");
    AttributeMap network = api.create("network", "");
    assertThat(network).containsEntry("mtu", 8950L);

    api.put("physical_network", underlay, "'mtu':8999").isError(409, "PhysicalNetworkInUse");
    api.delete("physical_network", underlay).isError(409, "PhysicalNetworkInUse");
    api.update("network", network, "'mtu':'1450'");
    api.delete("physical_network", underlay).is(204);
  }

  @Test
  void anInterfaceLeadsToOnePhysicalNetwork() {
    String eth1 = "'physical_network':'wire','interface':'eth1'";
    AttributeMap onS1 = api.create("physical_port", eth1 + ",'switch':'s1'");
    api.create("physical_port", eth1 + ",'switch':'s2'");

    api.post("physical_port", eth1).isError(409, "PhysicalPortExists");
    api.put("physical_port", onS1, "'switch':'s2'").isError(409, "PhysicalPortExists");
    api.update("physical_port", onS1, "'physical_network':'other'");
  }

  @Test
  void aNetworkGoesWithItsSubnetsOnceItHasNoPorts() {
    AttributeMap subnet = api.subnet("10.0.0.0/24", "");
    AttributeMap network = api.show("network", networkOf(subnet));
    AttributeMap port = api.port(subnet);
    assertThat(network)
        .containsEntry("subnets", List.of(subnet.id()))
        .containsEntry("revision_number", 2L);

    assertThat(api.delete("network", network).isError(409, "NetworkInUse")).contains(port.id());
    api.delete("subnet", subnet).isError(409, "SubnetInUse");
    api.delete("port", port).is(204);
    api.delete("network", network).is(204);

    api.get(path("subnet", subnet)).isError(404, "SubnetNotFound");
    api.delete("network", network).isError(404, "NetworkNotFound");
    assertThat(api.core().records().under("cursors/").keySet())
        .containsExactly("cursors/networks", "cursors/security_groups", "cursors/vnis");
  }

  @Test
  void aNetworkStaysSharedWhileAnotherProjectHasAPortOnIt() {
    AttributeMap network = api.create("network", "'tenant_id':'red','shared':true");
    api.create("port", "'network_id':@,'project_id':'blue'", network);

    api.put("network", network, "'shared':false").isError(409, "InvalidSharedSetting");
  }
}
