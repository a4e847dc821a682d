package io.quorate.control.apps;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

final class FlowBudgetTest {
  private final Cloud cloud = new Cloud("s1", "s2");

  @Test
  void theCountIsALittleAboveTheFlows() {
    int always = cloud.controller.desired("s1").flows().size();
    cloud.network("public", "flat", "203.0.113.0/24");
    cloud.group("g");
    cloud.rule("peers", "g", "ingress", "remote_group_id", "g");
    cloud.rule(
        "range", "g", "ingress", "protocol", "tcp", "port_range_min", 3, "port_range_max", 900);
    for (int n = 0; n < 4; n++) {
      cloud.network("n" + n, n == 0 ? "vlan" : "vxlan", "10.0." + n + ".0/24");
      cloud.router("r" + n, "n" + n);
      cloud.store("gateways/r" + n, new GatewayChoice("s1", null));
      cloud.gateway("r" + n, "public", 10 + n);
      cloud.route("r" + n, "10.9.0.0/16", "10.0." + n + ".2");
      for (int host = 2; host < 7; host++) {
        Machine vm = cloud.vm(n + "-" + host, "n" + n, host, "s" + (1 + host % 2), "g");
        cloud.floating("203.0.113.1" + n + host, "r" + n, vm);
      }
    }

    long flows = (long) cloud.controller.desired("s1").flows().size() - always;
    assertThat(new FlowCount(cloud.controller.records(), "s1").total())
        .isBetween(flows, flows * 5 / 4);
  }

  @Test
  @Tag("long")
  void aProjectWithTooManyRulesIsClosedAloneUntilItFitsAgain() {
    List<String> log = cloud.controller.keepReports();
    cloud.network("blue", "vxlan", "10.0.0.0/24");
    cloud.network("red", "vxlan", "10.0.1.0/24");
    cloud.group("open");
    cloud.rule("all", "open", "ingress");
    Machine client = cloud.vm("client", "blue", 2, "s1");
    Machine server = cloud.vm("server", "blue", 3, "s1", "open");
    cloud.group("partners");
    cloud.stopController();
    for (int n = 0; n < 6_500; n++) {
      cloud.rule(
          "p" + n,
          "partners",
          "ingress",
          "protocol",
          "tcp",
          "port_range_min",
          1,
          "port_range_max",
          65_535,
          "remote_ip_prefix",
          "198.18.%d.%d/32".formatted(n / 256, n % 256));
    }
    cloud.startController();
    Machine peer = cloud.vm("peer", "red", 2, "s2");
    Machine guest = cloud.vm("guest", "red", 3, "s1");
    cloud.put(
        "ports/guest",
        "project_id",
        "red",
        "port_security_enabled",
        true,
        "security_groups",
        List.of("partners"));

    assertThat(log).anyMatch(line -> line.matches("switch s1 has no room .*red.*"));
    assertThat(guest.udp(peer.ip(), 7, 9)).isEmpty();
    assertThat(client.udp(server.ip(), 7, 9)).hasSize(1);
    cloud.put("ports/server", "security_groups", List.of());
    assertThat(client.udp(server.ip(), 8, 9)).isEmpty();

    cloud.put("ports/guest", "security_groups", List.of("open"));
    cloud.advance(Duration.ofSeconds(1));
    assertThat(guest.udp(peer.ip(), 7, 9)).hasSize(1);
    assertThat(log.getLast()).isEqualTo("switch s1 has room for all projects again");
  }
}
