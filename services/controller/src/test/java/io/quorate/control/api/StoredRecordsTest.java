package io.quorate.control.api;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.toMap;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.control.access.Caller;
import io.quorate.control.apps.LogicalNetworks;
import io.quorate.control.resource.AttributeMap;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A store of each format, with a key and its record on each line; never write those files again.
 * Router r1 joins blue (VXLAN: vm-1 on s1, vm-2 on s2), green (VLAN: vm-3 on s1) and public (flat).
 * Format 2 also has the project red, with a quota of two networks, and one network.
 */
@ParameterizedClass
@ValueSource(ints = {1, 2})
final class StoredRecordsTest {

  private final int format;
  private final Map<String, String> stored;
  private final ApiFixture api;

  StoredRecordsTest(int format) throws IOException {
    this.format = format;
    try (InputStream in =
        StoredRecordsTest.class.getResourceAsStream("format-" + format + ".txt")) {
      stored =
          new String(Objects.requireNonNull(in).readAllBytes(), UTF_8)
              .lines()
              .map(line -> line.split(" ", 2))
              .collect(toMap(pair -> pair[0], pair -> pair[1]));
    }
    api = new ApiFixture(stored, new LogicalNetworks());
  }

  private AttributeMap named(String type, String name) {
    return api.list(type, "name=" + name).getFirst();
  }

  private List<String> ids(String type) {
    return stored.keySet().stream()
        .filter(key -> key.startsWith(type + "s/"))
        .map(key -> key.substring(key.indexOf('/') + 1))
        .toList();
  }

  @Test
  void theApiListsEveryResource() {
    for (String type :
        List.of(
            "network",
            "subnet",
            "port",
            "router",
            "floatingip",
            "security_group",
            "security_group_rule",
            "physical_network",
            "physical_port")) {
      assertThat(api.list(type, "").stream().map(AttributeMap::id))
          .as(type)
          .isNotEmpty()
          .containsExactlyInAnyOrderElementsOf(ids(type));
    }
    assertThat(api.get("switches").is(200).objects("switches")).hasSize(2);
    assertThat(named("port", "vm-2").text("quorate:switch")).isEqualTo("s2");
    assertThat(named("router", "r1").text("quorate:switch")).isEqualTo("s1");
  }

  private AttributeMap follow(String packet) {
    String from = ApiFixture.path("port", named("port", "vm-1"));
    return api.get(from + "/path?packet=" + packet.replace("=", "%3D")).is(200).object("path");
  }

  @Test
  void theFlowsSwitchRouteFilterAndTranslate() {
    assertThat(follow("icmp,icmp_type=8,nw_dst=10.1.0.3").text("summary"))
        .isEqualTo("delivered to port vm-2 on s2");
    assertThat(follow("tcp,nw_dst=10.2.0.2,tp_dst=22").text("summary"))
        .isEqualTo("delivered to port vm-3 on s1");
    assertThat(follow("tcp,nw_dst=10.2.0.2,tp_dst=80").text("summary")).startsWith("dropped");
    AttributeMap hop = follow("icmp,icmp_type=8,nw_dst=198.51.100.99").objects("hops").getFirst();
    assertThat(hop.objects("outputs").getFirst().text("packet")).contains("nw_src=198.51.100.3");
  }

  @Test
  void allocationGoesOnAfterTheLastAddress() {
    api.delete("port", named("port", "vm-2")).is(204);
    AttributeMap port = api.create("port", "'network_id':@", named("network", "blue"));
    assertThat(ApiFixture.addresses(port)).containsExactly("10.1.0.4");
  }

  @Test
  void anInterfaceStaysWithThePortThatItHadFoundByName() {
    AttributeMap port = named("port", "vm-2");
    AttributeMap blue = named("network", "blue");

    api.update("port", port, "'name':'renamed'");
    AttributeMap namesake = api.create("port", "'name':'vm-2','network_id':@", blue);
    assertThat(api.show("port", port)).containsEntry("quorate:switch", "s2");

    api.delete("port", port).is(204);
    assertThat(api.show("port", namesake)).containsEntry("quorate:switch", null);
  }

  @Test
  void itsResourcesBelongToTheProjectDefaultAndCountForItsQuotas() {
    api.as(new Caller("default", Caller.Role.MEMBER));

    assertThat(api.list("network", "")).hasSize(3);
    assertThat(api.get("quotas/default/details").is(200).object("quota").object("network"))
        .containsEntry("used", 3L);
  }

  @Test
  void aProjectKeepsItsQuotaAndWhatItHasUsed() {
    api.as(new Caller("red", Caller.Role.MEMBER));

    assertThat(api.get("quotas/red/details").is(200).object("quota").object("network"))
        .containsEntry("limit", format == 1 ? 100L : 2L)
        .containsEntry("used", format == 1 ? 0L : 1L);
  }

  @Test
  void thePortsOfItsGatewayAndFloatingAddressBelongToNoProject() {
    api.as(new Caller("default", Caller.Role.MEMBER));

    assertThat(api.list("port", "network_id=" + named("network", "public").id()))
        .hasSize(2)
        .allSatisfy(port -> {
          assertThat(stored.get("ports/" + port.id())).contains("\"project_id\":\"default\"");
          assertThat(port).containsEntry("project_id", "");
          api.put("port", port, "'admin_state_up':false").is(403);
        });
    assertThat(api.get("quotas/default/details").is(200).object("quota").object("port"))
        .containsEntry("used", 5L);
  }
}
