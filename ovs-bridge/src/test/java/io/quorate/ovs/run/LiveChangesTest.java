package io.quorate.ovs.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fabric.fault.Change;
import io.quorate.fabric.fault.Fault;
import io.quorate.fabric.fault.FaultFile;
import io.quorate.fabric.fault.FaultSchedule;
import io.quorate.fabric.fault.TimedFault;
import io.quorate.fabric.packet.MacAddress;
import io.quorate.fabric.plan.Addressing;
import io.quorate.fixture.Patience;
import io.quorate.openflow.OpenFlowSwitch;
import io.quorate.openflow.OpenFlowVersion;
import io.quorate.ovs.Live;
import io.quorate.ovs.topology.LinkMode;
import io.quorate.paxos.wire.EtherType;
import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Groups that change on real switches, under load: by the same fault files as in the simulator. */
@Tag("long")
@Live(openVSwitch = true)
final class LiveChangesTest {

  private static final long MS = 1_000_000;
  private static final Path FAULTS = Path.of(System.getProperty("quorate.root", ".."), "faults");

  @Test
  void aSwitchThatDiedIsReplacedAndTakesItsPlaceAgain() throws IOException {
    try (TestFabric standing =
        TestFabric.killable("wan-three-standby-kv.yaml", LinkMode.EMULATED, "S2")) {
      FaultSchedule faults =
          FaultFile.read(FAULTS.resolve("replace-a-switch.yaml"), standing.live.fabric());

      LiveResult result = standing.run(Asked.MOST, faults, Asked.forSeconds(3));

      LiveRunTest.assertFine(result);
      assertThat(result.figures())
          .containsEntry("changes", "2 in force, 0 impossible, 0 not settled");
    }
  }

  @Test
  void theLeaderLeavesAndFlowsAndHostsFollow() throws IOException {
    try (TestFabric standing = new TestFabric("wan-three-standby.yaml", LinkMode.EMULATED)) {
      assertThat(hearsProposals(standing, "S1")).isTrue();
      assertThat(hearsProposals(standing, "S4")).isFalse();
      Change change = new Change.Steps(List.of("S1"), List.of("S4"), List.of());

      LiveResult result =
          standing.run(
              Asked.MOST,
              new FaultSchedule(
                  List.of(new TimedFault(1_000 * MS, 0, new Fault.Reconfigure(1, change)))),
              Asked.forSeconds(2));

      LiveRunTest.assertFine(result);
      assertThat(LiveRunTest.hosts(result).notServed()).containsExactlyInAnyOrder("h1", "h5");
      assertThat(LiveRunTest.hosts(result).givenUp())
          .as("S4 came when all was remembered")
          .isEmpty();
      Patience.until("S4 hears no proposals", () -> hearsProposals(standing, "S4"));
      Patience.until("S1 hears proposals yet", () -> !hearsProposals(standing, "S1"));
    }
  }

  /** True if the switch has the flow by which its member is sent ACCEPT. */
  private static boolean hearsProposals(TestFabric standing, String switchName) {
    int node = standing.live.fabric().group().node(switchName);
    String type = "dl_type=0x" + Integer.toHexString(EtherType.ACCEPT.code());
    String to = "dl_dst=" + MacAddress.format(Addressing.ofNode(1, node));
    try (OpenFlowSwitch asked =
        OpenFlowSwitch.connect(
            UnixDomainSocketAddress.of(standing.live.openFlowSocket(switchName)),
            List.of(OpenFlowVersion.V13),
            Patience.LIMIT)) {
      return asked.readFlows().stream()
          .flatMap(each -> each.flow().stream())
          .map(flow -> flow.toString())
          .anyMatch(flow -> flow.contains(type) && flow.contains(to));
    }
  }
}
