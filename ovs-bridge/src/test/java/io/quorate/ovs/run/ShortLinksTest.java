package io.quorate.ovs.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.base.file.TextFile;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.FabricFile;
import io.quorate.fabric.fault.FaultFile;
import io.quorate.fabric.fault.FaultSchedule;
import io.quorate.fabric.report.Line;
import io.quorate.ovs.topology.LinkMode;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ShortLinksTest {

  /** The links between the members are short. */
  private static Fabric fabric(String ofClient) {
    String text =
        """
        fabric: near
        service: {delivery: state machine}
        switches: [E, A, B, C]
        hosts: [{client: c1, on: E, %s}]
        links:
          - {between: [E, A]}
          - {between: [A, B], latency: 30us}
          - {between: [B, C], latency: 30us}
        paxos: {members: [A, B, C], leader: A}
        """
            .formatted(ofClient);
    return FabricFile.parse(new TextFile("near.yaml", text));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          latency: 15us..50us                          | true
          bandwidth: 40Gbit/s                          | true
          latency: 15us..51us                          | false
          latency: {shape: exponential, mean: 20us}    | false
          loss: 1%                                     | false
          bandwidth: 100Mbit/s                         | false
          queue: 8 frames                              | false
          """)
  void aLinkIsDirectOnlyIfItDoesNothingButDelayBriefly(String ofClient, boolean isDirect) {
    List<String> direct = ShortLinks.of(fabric(ofClient), FaultSchedule.NONE);

    assertThat(direct.contains("c1-E")).isEqualTo(isDirect);
    assertThat(direct).contains("A-B", "B-C").doesNotContain("E-A");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      textBlock =
          """
          pause: A                              ; c1-E A-B B-C
          link-down: A-B                        ; c1-E B-C
          link-down: c1-E                       ; A-B B-C
          partition: {from: [C], to: [A, B]}        ; c1-E A-B
          partition: {from: [leader], to: [follower]}     ; c1-E
          """)
  void aLinkThatAFaultMayHitIsEmulated(String fault, String direct) {
    Fabric fabric = fabric("latency: 20us");
    FaultSchedule faults =
        FaultFile.parse(
            new TextFile("faults.yaml", "faults: [{at: 1s, for: 1s, " + fault + "}]"), fabric);

    assertThat(ShortLinks.of(fabric, faults)).containsExactlyInAnyOrder(direct.split(" "));
  }

  @Test
  void theSummaryNamesTheIgnoredDelaysEvenIfTheyAreDefaults() {
    Fabric fabric = fabric("latency: 20us");

    Line line = new LiveSettings(fabric, LinkMode.EMULATED, List.of("c1-E", "A-B"), null).ignored();

    assertThat(line.texts())
        .singleElement()
        .asString()
        .contains("hosts.latency", "links.latency", "c1-E, A-B", "--links emulated");
  }
}
