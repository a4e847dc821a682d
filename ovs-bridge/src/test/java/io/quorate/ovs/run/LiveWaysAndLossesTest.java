package io.quorate.ovs.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.LIST;
import static org.assertj.core.api.InstanceOfAssertFactories.MAP;

import io.quorate.fabric.fault.FaultSchedule;
import io.quorate.fabric.flow.CountedFlow;
import io.quorate.fabric.flow.Field;
import io.quorate.fabric.tally.FlowsFile;
import io.quorate.fabric.tally.SwitchTally;
import io.quorate.ovs.Live;
import io.quorate.ovs.topology.LinkMode;
import io.quorate.paxos.wire.EtherType;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A live run takes the shortest way, counts what its links lose, and names what it ignores. */
@Tag("long")
@Live(openVSwitch = true)
final class LiveWaysAndLossesTest {

  private static final String WORKLOAD = "kv:clients=4,requests=40,reads=0,timeout=100ms";

  /** A is as near to the clients as the leader B, and comes first. */
  private static String fabric(Path folder) throws IOException {
    String text =
        """
        fabric: bad-wire
        service: {delivery: state machine}
        switches: [E, A, B, C]
        hosts: [{client: c1, on: E, loss: 5%}]
        links: [{between: [E, A]}, {between: [E, B]}, {between: [A, B]}, {between: [B, C]}]
        paxos: {members: [A, B, C], leader: B, heartbeat: 50 ticks, election: 20000..40000 ticks}
        """;
    return Files.writeString(folder.resolve("bad-wire.yaml"), text).toString();
  }

  @Test
  void requestsGoStraightToTheLeaderAndTheLinksLossIsCounted(@TempDir Path folder)
      throws IOException {
    try (TestFabric standing = new TestFabric(fabric(folder), LinkMode.EMULATED)) {
      LiveResult result = standing.run(Asked.MOST, FaultSchedule.NONE, WORKLOAD);

      assertThat(result.problems()).isEmpty();
      assertThat(result.numbers().get("frames-lost-by-cause"))
          .asInstanceOf(MAP)
          .containsKey("link-loss");
      assertThat(result.figures().get("frames lost")).contains("c1->E");
      assertThat(result.numbers().get("ignored")).asInstanceOf(LIST).isEmpty();
      List<SwitchTally> counted = FlowsFile.read(standing.lastRun(), Set.of("E", "A", "B", "C"));
      assertThat(requestsAt("B", counted)).isGreaterThanOrEqualTo(160);
      assertThat(requestsAt("A", counted)).isZero();
    }
  }

  private static long requestsAt(String name, List<SwitchTally> counted) {
    return counted.stream()
        .filter(each -> each.switchName().equals(name))
        .flatMap(each -> each.flows().stream())
        .filter(each -> each.flow().match().has(Field.ETH_TYPE))
        .filter(each -> each.flow().match().value(Field.ETH_TYPE) == EtherType.CLIENT.code())
        .mapToLong(CountedFlow::packets)
        .sum();
  }

  @Test
  void directLinksLoseNothingAndSaySo(@TempDir Path folder) throws IOException {
    try (TestFabric standing = new TestFabric(fabric(folder), LinkMode.DIRECT)) {
      LiveResult result = standing.run(Asked.MOST, FaultSchedule.NONE, WORKLOAD);

      assertThat(result.numbers().get("ignored")).asInstanceOf(LIST).containsExactly("hosts.loss");
      assertThat(result.numbers().get("frames-lost-by-cause"))
          .asInstanceOf(MAP)
          .doesNotContainKey("link-loss");
    }
  }
}
