package io.quorate.operations.members;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.base.file.BadFile;
import io.quorate.base.file.TextFile;
import io.quorate.base.file.YamlFile;
import io.quorate.fabric.FabricFile;
import io.quorate.fabric.fault.Fault;
import io.quorate.ovs.Live;
import io.quorate.ovs.link.LinkControl;
import io.quorate.ovs.run.LiveNetwork;
import io.quorate.ovs.run.TestNetwork;
import io.quorate.ovs.topology.LinkMode;
import io.quorate.ovs.topology.LiveFabric;
import io.quorate.ovs.topology.RunFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Switches, links and hosts that come and go on Open vSwitch. */
@Live(
    openVSwitch = true,
    programs = {"ping", "udhcpc"})
@Tag("long")
final class LiveTopologyTest {
  private static final String APPS =
      """
      pipeline:
        classifier: {goto: DHCP}
        DHCP: {goto: L2, config: {pools: [{server: 10.0.0.99/8, range: 10.0.0.100-10.0.0.100}]}}
        L2: {goto: ARP}
        ARP:
      """;

  private static final String LINE =
      """
      fabric: lab
      switches: [S3, S1, S2]
      links: [{between: [S2, S3]}, {between: [S1, S2]}]
      hosts: [{host: old, on: S3}, {host: a, on: S1}, {host: b, on: S2}]
      """
          + APPS;

  /** Host d has two links. */
  private static final String GROWN =
      """
      fabric: lab
      switches:
        - S1
        - S2
        - S4
      links: [{between: [S4, S1]}, {between: [S4, S2]}, {between: [S1, S2]}]
      hosts:
        - {host: c, on: S4, ip: dhcp}
        - {host: d, on: [S1, S2]}
        - {host: b, on: S2}
        - {host: a, on: S1}
      """
          + APPS;

  private static List<String> reload(TestNetwork network, String text) {
    LiveFabric live = LiveFabric.open(network.live.runDirectory());
    return LiveReload.apply(
        live,
        FabricFile.parseChanged(YamlFile.parse(new TextFile("lab.yaml", text)), live.fabric()));
  }

  @ParameterizedTest
  @EnumSource(LinkMode.class)
  void othersLoseNoPacket(LinkMode links) throws IOException, InterruptedException {
    try (TestNetwork network = new TestNetwork(LINE, links)) {
      new LiveNetwork(network.live, _ -> {}).start();
      network.awaitPing("a", "10.0.0.3");
      Process server = network.live.startOn("old", "server", List.of("sleep", "600"));
      Process ping = network.live.startOn("a", "ping", List.of("ping", "-i0.01", "10.0.0.3"));

      assertThatThrownBy(() -> reload(network, GROWN + "flows: ['add-flow S3 actions=drop']"))
          .isInstanceOf(BadFile.class);
      network.awaitPing("a", "10.0.0.1");

      assertThat(reload(network, GROWN))
          .contains("removed switch S3", "removed host old", "added switch S4", "added link S4-S1");
      network.awaitPing("a", "10.0.0.100");
      network.awaitPing("d", "10.0.0.100");
      server.waitFor();
      assertThat(network.live.hostNamespace("old")).doesNotExist();
      if (links == LinkMode.EMULATED) {
        try (LinkControl control = network.live.linkControl()) {
          control.begin(new Fault.Loss("c-S4", 1));
          assertThat(network.attempt("a", "ping -c1 -W0.3 10.0.0.100").exit()).isOne();
        }
      }

      // The port of c passes to another host.
      reload(
          network,
          GROWN
              .replace("- S4", "- {name: S4, ports: {3: e}}")
              .replace("c, on: S4, ip: dhcp", "e, on: S4, ip: 10.0.0.9"));
      network.awaitPing("a", "10.0.0.9");
      reload(network, LINE.replace("old,", "old, ip: 10.0.0.1,"));
      network.awaitPing("a", "10.0.0.1");
      assertThat(network.ovs("ovs-vsctl list-br").lines()).containsExactly("S1", "S2", "S3");

      assertNoGap(RunFile.LOGS.in(network.live.runDirectory()).resolve("ping.log"));
      ping.destroy();
    }
  }

  private static void assertNoGap(Path log) throws IOException {
    List<String> numbers =
        Files.readAllLines(log).stream()
            .filter(line -> line.endsWith(" ms") || line.contains("DUP"))
            .map(line -> line.replaceAll(".*icmp_seq=(\\d+).*", "$1"))
            .toList();
    assertThat(numbers).hasSizeGreaterThan(10).doesNotHaveDuplicates();
    assertThat(numbers.getLast()).isEqualTo(Integer.toString(numbers.size()));
  }
}
