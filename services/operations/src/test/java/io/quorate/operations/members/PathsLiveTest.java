package io.quorate.operations.members;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fabric.TransportPort;
import io.quorate.fabric.fault.Fault;
import io.quorate.fabric.fault.FaultSchedule;
import io.quorate.fabric.fault.TimedFault;
import io.quorate.fabric.reach.ReachProbe;
import io.quorate.fixture.Patience;
import io.quorate.ovs.Live;
import io.quorate.ovs.host.KernelProber;
import io.quorate.ovs.host.Listeners;
import io.quorate.ovs.run.Asked;
import io.quorate.ovs.run.LinkFaultInjector;
import io.quorate.ovs.run.LiveNetwork;
import io.quorate.ovs.run.LiveResult;
import io.quorate.ovs.run.LiveRunTest;
import io.quorate.ovs.run.TestFabric;
import io.quorate.ovs.run.TestNetwork;
import io.quorate.ovs.topology.LinkMode;
import io.quorate.ovs.topology.Scratch;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The fabrics with parallel links, on Open vSwitch. */
@Live(
    openVSwitch = true,
    programs = {"udhcpc", "ping"})
@Tag("long")
final class PathsLiveTest {

  @Test
  void theCampusServesForwardsAndSamples() throws IOException {
    try (TestFabric campus = new TestFabric("campus-paxos.yaml", LinkMode.EMULATED)) {
      new LiveNetwork(campus.live, _ -> {}).start();
      FaultSchedule wipe =
          new FaultSchedule(List.of(new TimedFault(500_000_000, 0, new Fault.FlowWipe("east"))));

      LiveResult result = campus.run(Asked.MOST, wipe, "kv:requests=100");

      LiveRunTest.assertFine(result);
      assertThat(result.figures()).containsEntry("expect", "holds");
      assertThat(result.figures().get("sampler votes")).matches("[1-9].*");
      assertThat(result.figures().get("sampler web")).matches("[1-9].*");

      String changed =
          Files.readString(Scratch.file("campus-paxos"))
              .replace("name: web,", "name: www,")
              .replace("table: 16, on", "table: 20, on")
              .replace("{vlan: 20, address: 10.0.2.1/24}", "{vlan: 20, address: 10.0.2.2/24}");
      assertThat(LiveReload.apply(campus.live, TestNetwork.parse(changed)))
          .anyMatch(line -> line.matches("core: \\d+ changes"))
          .contains("core: samplers [votes, www]");
    }
  }

  @Test
  void trafficIsSpreadAndBypassesSilentLinks() throws IOException {
    String yaml = Files.readString(Scratch.file("leaf-spine-plain"));
    try (TestNetwork network = new TestNetwork(yaml, LinkMode.EMULATED);
        LinkFaultInjector links = new LinkFaultInjector(network.live);
        Listeners _ = new Listeners(network.live)) {
      new LiveNetwork(network.live, _ -> {}).start();
      awaitConnections(network);
      String bond = network.live.names().bridge("db");
      for (String port :
          List.of("L1 1", "L1 2", "L1 3", "L1 5", "L1 6", bond + " 1", bond + " 2")) {
        long before = sent(network, port);
        Patience.until(
            port + " carries no connection",
            () -> connects(network) && sent(network, port) > before + 20);
      }

      for (String link : List.of("L1-P1", "L2-P2", "db-L1", "web-L2")) {
        links.apply(new Fault.Loss(link, 1), true);
      }

      awaitConnections(network);
      network.awaitPing("a", network.live.fabric().host("web").ip());
    }
  }

  private static void awaitConnections(TestNetwork network) {
    Patience.until("some connections fail", () -> connects(network));
  }

  /** True if forty connections in a row, which take all paths, succeed. */
  private static boolean connects(TestNetwork network) {
    List<ReachProbe> probe =
        List.of(new ReachProbe("b", "db", new TransportPort(TransportPort.Protocol.TCP, 5432)));
    return IntStream.range(0, 40)
        .noneMatch(_ -> KernelProber.answered(network.live, probe, 500).isEmpty());
  }

  /** The frames that a port, given as {@code BRIDGE NUMBER}, has sent. */
  private static long sent(TestNetwork network, String port) {
    String counters = network.ovs("ovs-ofctl dump-ports " + port);
    return Long.parseLong(counters.replaceAll("(?s).*tx pkts=(\\d+).*", "$1"));
  }
}
