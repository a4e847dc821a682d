package io.quorate.ovs.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.base.file.TextFile;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.FabricFile;
import io.quorate.fabric.fault.Fault;
import io.quorate.fabric.fault.FaultFile;
import io.quorate.fabric.fault.FaultSchedule;
import io.quorate.fabric.fault.TimedFault;
import io.quorate.hosts.driver.HostEvent;
import io.quorate.ovs.switchprocess.HostNotes;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class HostVerdictTest {

  private static final Fabric FABRIC =
      FabricFile.read(TestFabric.SHIPPED.resolve("wan-three.yaml"));
  private static final long ORIGIN_NS = 7_000_000_000L;

  /** The event happens after two seconds. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          CONTRADICTED | h1 | at: 1s, reboot: h1                            | false
          CONTRADICTED | h1 | at: 1s, loss: {link: h1-S1, probability: 10%} | false
          CONTRADICTED | h1 | at: 3s, reboot: h1                            | true
          CONTRADICTED | h1 | at: 1s, reboot: h2                            | true
          CONTRADICTED | h1 | at: 1s, crash: S1                             | true
          RESTARTED    | h1 | at: 1s, crash: h1                             | false
          RESTARTED    | h1 | at: 1s, pause: h1                             | true
          SPLIT        | '' | at: 1s, reboot: h2                            | false
          SPLIT        | '' | at: 1s, link-down: S1-S2                      | true
          VARIED       | '' | at: 1s, crash: S1                             | false
          MISSED       | h1 | at: 1s, crash: S1                             | false
          UNPROVEN     | h1 | at: 1s, crash: S1                             | true
          IN_DOUBT     | h1 | at: 1s, crash: S1                             | false
          """)
  void onlyAnEarlierFaultOfTheHostOrItsLinkExplainsAFinding(
      HostEvent.Kind kind, String host, String fault, boolean isViolation) {
    HostNotes.Event event = new HostNotes.Event(ORIGIN_NS + 2_000_000_000L, kind, host, "its text");
    FaultSchedule faults =
        FaultFile.parse(new TextFile("faults.yaml", "faults: [{" + fault + "}]"), FABRIC);

    HostVerdict verdict =
        HostVerdict.of(
            FABRIC,
            List.of(),
            new HostNotes(List.of(event), Map.of()),
            faults.faults(),
            ORIGIN_NS,
            Long.MAX_VALUE);

    assertThat(verdict.violations()).isEqualTo(isViolation ? List.of("its text") : List.of());
  }

  @Test
  void aRestartAfterTheEndOfTheRunIsReportedOnlyIfAFaultCausedIt() {
    List<HostNotes.Event> restarts =
        Stream.of("h1", "h2")
            .map(host -> new HostNotes.Event(ORIGIN_NS + 30, HostEvent.Kind.RESTARTED, host, ""))
            .toList();
    TimedFault late = new TimedFault(20, 0, new Fault.HostReboot("h2"));

    HostVerdict verdict =
        HostVerdict.of(
            FABRIC,
            List.of(),
            new HostNotes(restarts, Map.of()),
            List.of(late),
            ORIGIN_NS,
            ORIGIN_NS + 10);

    assertThat(verdict.notes().events()).map(HostNotes.Event::host).containsExactly("h2");
    assertThat(verdict.violations()).isEmpty();
  }
}
