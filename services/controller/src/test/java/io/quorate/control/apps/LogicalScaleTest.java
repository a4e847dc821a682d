package io.quorate.control.apps;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.control.inventory.InterfaceRecord;
import io.quorate.fabric.plan.FlowBook.Entries;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

final class LogicalScaleTest {

  /** Networks of ten ports on two switches, with a router for each ten of them. */
  private static Cloud cloud(int networks, String... groups) {
    Cloud cloud = new Cloud("s1", "s2");
    cloud.stopController();
    cloud.group("default");
    cloud.rule("peers", "default", "ingress", "remote_group_id", "default");
    for (int n = 0; n < networks; n++) {
      cloud.network("n" + n, "vxlan", "10.0." + n + ".0/24");
      if (n % 10 == 0) {
        cloud.router("r" + n / 10);
      }
      cloud.attach("r" + n / 10, "n" + n, 1);
      for (int host = 2; host < 12; host++) {
        String id = "n" + n + "-" + host;
        cloud.port(id, "n" + n, host, "", "", List.of(groups));
        cloud.store(
            new InterfaceRecord(
                "s" + (1 + host % 2), id, 200 + 10 * n + host, id, false, true, ""));
      }
    }
    cloud.startController();
    return cloud;
  }

  /** What the apps read, and the entries that they change, for one more port. */
  private static List<Integer> costOfAPort(Cloud cloud, String... groups) {
    cloud.updates.clear();
    long before = cloud.controller.reads();
    cloud.vm("new", "n0", 99, "s1", groups);
    int entries =
        cloud.updates.stream()
            .mapToInt(it -> it.add().flows().size() + it.remove().flows().size())
            .sum();
    return List.of((int) (cloud.controller.reads() - before), entries);
  }

  @Test
  @Tag("long")
  void twoThousandPortsFitAndOneMoreCostsWhatItDoesAmongTwoHundred() {
    for (String[] groups : List.of(new String[0], new String[] {"default"})) {
      Cloud large = cloud(200, groups);
      int flows = large.controller.desired("s1").flows().size();
      assertThat(flows).isBetween(8_000, groups.length == 0 ? 12_000 : 21_000);
      List<Integer> cost = costOfAPort(large, groups);
      assertThat(cost).isEqualTo(costOfAPort(cloud(20, groups), groups));
      assertThat(cost.getLast()).isBetween(5, 25);
    }
  }

  @Test
  void aSwitchHoldsNothingOfNetworksThatItDoesNotNeed() {
    Cloud cloud = new Cloud("s1", "s2");
    Entries empty = cloud.wires.box("s2").entries();
    cloud.network("blue", "vxlan", "10.0.0.0/24");
    cloud.network("red", "vlan", "10.0.1.0/24");
    cloud.group("g");
    cloud.router("r", "blue");
    cloud.store("gateways/r", new GatewayChoice("s1", null));
    cloud.attach("r", "red", 1);
    cloud.vm("a", "red", 2, "s1", "g");
    Machine b = cloud.vm("b", "blue", 2, "s2", "g");
    assertThat(cloud.wires.box("s2").entries().flows()).hasSizeGreaterThan(empty.flows().size());
    cloud.plug(b, "s1");
    assertThat(cloud.wires.box("s2").entries()).isEqualTo(empty);
  }

  @Test
  void nothingStaysBehindADeletedTenant() {
    Cloud cloud = new Cloud("s1", "s2");
    List<Entries> empty = cloud.wires.boxes.values().stream().map(Wires.Box::entries).toList();
    cloud.network("public", "flat", "203.0.113.0/24");
    cloud.network("blue", "vxlan", "10.0.0.0/24");
    cloud.router("r", "blue");
    cloud.gateway("r", "public", 10);
    cloud.group("g");
    cloud.rule("peers", "g", "ingress", "remote_group_id", "g");
    Machine a = cloud.vm("a", "blue", 2, "s1", "g");
    cloud.floating("203.0.113.50", "r", cloud.vm("b", "blue", 3, "s2", "g"));
    assertThat(a.udp(cloud.machine("outside", "public", 1).ip(), 7, 9)).hasSize(1);
    List.of("floatingips/203.0.113.50", "ports/a", "ports/b", "ports/r-blue", "ports/r-gateway")
        .forEach(cloud::remove);
    assertThat(cloud.wires.boxes.values()).extracting(Wires.Box::entries).isEqualTo(empty);
  }

  @Test
  void aBroadcastReachesMorePortsThanOneEntryNames() {
    Cloud cloud = new Cloud("s1");
    cloud.stopController();
    cloud.network("blue", "vxlan", "10.0.0.0/16");
    List<Machine> all =
        IntStream.range(2, 302).mapToObj(n -> cloud.vm("vm" + n, "blue", n, "s1")).toList();
    cloud.startController();
    all.getFirst().resolve("10.0.9.9");
    assertThat(all.subList(1, all.size())).allMatch(vm -> vm.received.size() == 1);
    assertThat(cloud.controller.desired("s1").flows())
        .allMatch(flow -> flow.actions().size() < all.size());
  }
}
