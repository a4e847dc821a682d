package io.quorate.sim.network;

import static io.quorate.sim.network.Campus.MS;
import static io.quorate.sim.network.Campus.differences;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.observe.Violation;
import io.quorate.fabric.reach.ReachProbe;
import io.quorate.sim.ControllerListener.Message;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Hosts, switches and the controller channel of a plain network. */
final class NetworkTest {

  private static void cutAll(Network network, boolean on) {
    network.fabric().switches().values().forEach(node -> node.cutController(on));
  }

  private static List<String> watch(Network network, Message wanted) {
    List<String> seen = new ArrayList<>();
    network
        .channels()
        .watch((node, kind, description) -> {
          if (kind == wanted) {
            seen.add(node + " " + description.get());
          }
        });
    return seen;
  }

  @Test
  void withoutAPipelineSwitchesLearnOverASpanningTree() {
    Fabric ring =
        Fabric.builder("ring")
            .switches("S1", "S2", "S3")
            .link("S1", "S2")
            .link("S2", "S3")
            .link("S3", "S1")
            .hosts("S2", "a")
            .hosts("S3", "b")
            .build();

    assertThat(PingAll.of(ring, 1, ReachProbe.all(ring), _ -> {}).reachability().summary())
        .isEqualTo("2 of 2 probes answered");
  }

  @Test
  void switchingArpDnatAndRoutingGoOnWithTheChannelCut() {
    Network network = Campus.started();
    cutAll(network, true);

    assertThat(differences(network)).isEmpty();
  }

  @Test
  void aHostWithoutAGatewayReachesOnlyItsSubnet() {
    assertThat(differences(Campus.started("11/24, gateway: 10.0.1.1", "11/24")))
        .contains("h1 does not reach web")
        .doesNotContain("h1 does not reach h3");
  }

  @Test
  void aClosedPortIsNotReached() {
    assertThat(differences(Campus.started("listen: tcp/8080", "listen: tcp/80")))
        .hasSize(3)
        .allMatch(each -> each.endsWith("10.0.9.9 on tcp/80"));
  }

  @Test
  void aLeaseTakesTwoRoundTripsOfTheChannel() {
    Network network =
        new Network(Campus.edited("links:", "controller: {latency: 10ms}\nlinks:"), 1);
    network.powerOn();
    network.switchNode("west").delayController(40 * MS);

    network.runFor(39 * MS);
    assertThat(network.hostsWithoutAddress()).containsExactly("h2", "h3", "g1", "g2");
    network.runFor(160 * MS);
    assertThat(network.hostsWithoutAddress()).containsExactly("h3", "g2");
    network.runFor(10 * MS);
    assertThat(network.hostsWithoutAddress()).isEmpty();
  }

  @Test
  void leasesAreRenewedByUnicastAndExpireWithoutTheController() {
    Network network = Campus.started("lease: 1h", "lease: 20s");
    List<String> packetIns = watch(network, Message.PACKET_IN);

    network.runFor(45_000 * MS);
    assertThat(packetIns)
        .filteredOn(each -> each.contains("tp_dst=67"))
        .hasSize(16)
        .noneMatch(each -> each.contains("255.255"));

    network.switchNode("west").cutController(true);
    network.runFor(20_000 * MS);
    assertThat(network.hostsWithoutAddress()).containsExactly("h3", "g2");

    network.switchNode("west").cutController(false);
    network.settle();
    assertThat(differences(network)).isEmpty();
  }

  @Test
  void aWipedSwitchGetsItsEntriesOnlyWhenTheChannelIsBack() {
    Network network = Campus.started();
    cutAll(network, true);
    network.switchNode("west").wipeFlows();
    assertThat(differences(network)).contains("h1 does not reach h3");

    cutAll(network, false);
    assertThat(differences(network)).isEmpty();
  }

  @Test
  void aLinkThatFailedDuringACutIsReportedOnReconnecting() {
    Network network = Campus.started();
    cutAll(network, true);
    network.cable("core-east").takeDown();
    assertThat(differences(network)).contains("h1 does not reach web");

    cutAll(network, false);
    assertThat(differences(network)).isEmpty();
  }

  @Test
  void aPausedSwitchReportsItsPortsWhenItResumes() {
    Network network = Campus.started();
    List<String> reports = watch(network, Message.PORT_STATUS);
    network.switchNode("east").pause();
    network.cable("core-east").takeDown();
    network.runFor(100 * MS);
    assertThat(reports).containsExactly("core port 1 down");

    network.switchNode("east").resume();
    network.settle();
    assertThat(reports).containsExactly("core port 1 down", "east port 1 down");
  }

  @Test
  void entriesThatTimeOutAreReported() {
    Network network = Campus.started("table: 16", "table: 16\n    config: {forget: 2s}");
    List<String> removed = watch(network, Message.FLOW_REMOVED);
    network.runFor(3_000 * MS);

    assertThat(removed).isNotEmpty().allMatch(each -> each.contains("table=16"));
  }

  @Test
  void aChangedConfigurationTravelsAsOneBundleToEachSwitch() {
    Network network = Campus.started();
    List<String> bundles = watch(network, Message.BUNDLE);
    network.channels().reconfigure(Campus.edited("10.0.9.9:80", "10.0.9.9:81"));
    network.settle();

    assertThat(bundles).hasSize(3).allMatch(each -> each.matches("\\w+ \\+\\d -\\d entries"));
    assertThat(differences(network)).contains("h1 does not reach 10.0.9.9 on tcp/80");
  }

  @Test
  void aForwardingLoopStopsTheNetwork() {
    Network network =
        Campus.started(
            "links:", "flows: ['add-flow core/east/west priority=65000,actions=flood']\nlinks:");

    assertThat(network.violations())
        .extracting(Violation::invariant)
        .containsOnly("no forwarding loop");
  }
}
