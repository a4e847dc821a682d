package io.quorate.ovs.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.base.file.TextFile;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.FabricFile;
import io.quorate.fabric.client.BrokenConnection;
import io.quorate.fabric.fault.FaultFile;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ConnectionVerdictTest {

  private static final Fabric FABRIC =
      FabricFile.read(TestFabric.SHIPPED.resolve("../examples/servers/redis/fabric.yaml"));
  private static final long SECOND_NS = 1_000_000_000;
  private static final long ORIGIN_NS = 700 * SECOND_NS;

  /** For a connection of a client at WAN0 that has lasted from 10 s to 60 s. */
  private static List<String> problems(String fault, long resetForSaves, String reason) {
    TextFile file = new TextFile("faults.yaml", "faults: [{" + fault + "}]");
    BrokenConnection broken =
        new BrokenConnection(
            "c1", "c1.0", ORIGIN_NS + 10 * SECOND_NS, ORIGIN_NS + 60 * SECOND_NS, reason);
    return new ConnectionVerdict(
            FABRIC, FaultFile.parse(file, FABRIC).faults(), ORIGIN_NS, resetForSaves)
        .problems(List.of(broken));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          at: 20s, for: 1s, crash: WAN0          | true
          at: 1s, for: 10s, crash: WAN0          | false
          at: 1s, for: 58s, disk-full: S1        | false
          at: 20s, for: 35s, crash: S1           | false
          at: 20s, for: 35s, pause: S3           | false
          at: 20s, for: 35s, link-down: WAN0-S1  | false
          at: 20s, for: 35s, pause: S1           | true
          at: 1s, for: 1s, crash: WAN0           | false
          at: 70s, for: 1s, crash: WAN0          | false
          at: 20s, for: 5s, crash: S1            | false
          at: 20s, for: 35s, crash: h1           | false
          at: 20s, for: 5s, pause: WAN0          | false
          at: 20s, for: 35s, pause: WAN0         | true
          at: 55s, for: 35s, link-down: WAN0-S1  | false
          """)
  void onlyARestartOfItsEdgeOrALongOutageExplainsABreak(String fault, boolean explains) {
    assertThat(problems(fault, 0, "reset")).hasSize(explains ? 0 : 1);
  }

  @Test
  void faultsMayCutAnEdgeOffTogether() {
    String both = "at: 20s, for: 35s, crash: S1}, {at: 20s, for: 35s, link-down: WAN0-S2";

    assertThat(problems(both, 0, "reset")).isEmpty();
  }

  @Test
  void aSaveExplainsAResetButNothingExplainsWrongBytes() {
    assertThat(problems("at: 20s, reboot: h1", 1, "reset")).isEmpty();
    assertThat(problems("at: 20s, crash: WAN0", 1, "unexpected answer: +OK"))
        .singleElement()
        .asString()
        .contains("c1.0 at 60.0 s: unexpected answer");
  }
}
