package io.quorate.ovs.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.base.file.TextFile;
import io.quorate.fabric.fault.FaultFile;
import io.quorate.fabric.fault.FaultSchedule;
import io.quorate.fabric.report.RunOutcome;
import io.quorate.fixture.Patience;
import io.quorate.openflow.OpenFlowSwitch;
import io.quorate.openflow.OpenFlowVersion;
import io.quorate.openflow.SwitchFlow;
import io.quorate.openflow.SwitchSettings;
import io.quorate.ovs.Live;
import io.quorate.ovs.switchprocess.Claims;
import io.quorate.ovs.topology.LinkMode;
import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Clients' packets find whoever leads, on their way through whatever switch. */
@Tag("long")
@Live(openVSwitch = true)
final class LeaderChangeTest {

  private static final SwitchSettings SETTINGS =
      SwitchSettings.of(List.of(OpenFlowVersion.V13), Patience.LIMIT);

  @Test
  void aSwitchWhoseProcessIsDeadIsPointedToWhoeverLeadsNow() throws IOException {
    try (TestFabric standing =
        TestFabric.killable("wan-three-kv.yaml", LinkMode.DIRECT, "S1", "S2", "S3")) {
      String leader = leader(standing);
      try (OpenFlowSwitch its =
          OpenFlowSwitch.connect(
              UnixDomainSocketAddress.of(standing.live.openFlowSocket(leader)), SETTINGS)) {
        its.awaitConnected();
        List<SwitchFlow> led = withoutClaims(its);

        standing.processes.kill(leader);

        Patience.until(
            "the flows of " + leader + " stay as they were", () -> !withoutClaims(its).equals(led));
      }
      standing.processes.startSwitch(leader);
      Patience.until("nobody leads", standing.processes::isLed);
      LiveResult result = standing.run(Asked.MOST, FaultSchedule.NONE, Asked.SOME);
      assertThat(result.problems()).isEmpty();
      assertThat(result.outcome()).isEqualTo(RunOutcome.FINE);
    }
  }

  @Test
  void aSilentMemberIsFoundByItsRoleAndTheWaitIsExplained(@TempDir Path folder) throws IOException {
    String shipped = Files.readString(TestFabric.SHIPPED.resolve("wan-three.yaml"));
    Path file =
        Files.writeString(folder.resolve("fabric.yaml"), shipped.replace("bfd: 100ms", "bfd: no"));
    try (TestFabric standing = TestFabric.killable(file.toString(), LinkMode.EMULATED)) {
      String text =
          "faults: [{at: 0s, clock-jump: {on: S2, ahead: 1 ticks}}, {at: 1s, isolate: previous, for: 3s}]";
      LiveResult result =
          standing.run(
              Asked.MOST,
              FaultFile.parse(new TextFile("roles", text), standing.live.fabric()),
              Asked.forSeconds(5));
      LiveRunTest.assertFine(result);
      assertThat(result.figures().get("roles")).contains("previous at 1s: partition S2 |");
      assertThat(result.figures().get("long wait")).contains("silent link", "bfd: 100ms");
    }
  }

  private static String leader(TestFabric standing) {
    String[] found = {""};
    Patience.until(
        "nobody leads",
        () -> {
          for (String member : standing.live.fabric().group().members()) {
            boolean leads = standing.processes.status(member).instance(0).leads();
            found[0] = leads ? member : found[0];
          }
          return !found[0].isEmpty();
        });
    return found[0];
  }

  private static List<SwitchFlow> withoutClaims(OpenFlowSwitch of) {
    return of.readFlows().stream().filter(flow -> !Claims.isClaim(flow)).toList();
  }
}
