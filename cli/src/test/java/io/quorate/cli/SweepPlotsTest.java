package io.quorate.cli;

import static io.quorate.cli.SweepTables.figure;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The plots of a sweep say what happened, and what they assume. */
@Tag("slow")
final class SweepPlotsTest {

  private static final String POD = "examples/experiments/pod.yaml --seeds 1 ";

  @TempDir private Path temp = Path.of("");

  private Invocation sweep(String options) {
    List<String> words = new ArrayList<>(List.of("sweep", "--out", temp + "/sweep"));
    words.addAll(List.of(options.split(" ")));
    return Invocation.of(words.toArray());
  }

  private String words(String plot) throws IOException {
    return Files.readString(temp.resolve("sweep/" + plot + ".svg"))
        .replaceAll("<[^>]*>", " ")
        .replaceAll("[\\s\\u00a0]+", " ");
  }

  private Path faults(String name, String entries) throws IOException {
    return Files.writeString(temp.resolve(name), "faults: [" + entries + "]");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          switches,hosts --vary cost.member=1us,10us --set cost.host=37us | 1us or 10us, send 0; on a host, receive 37us
          switches,hosts --vary clients=1 --set cost.member=0us           | 0, send 0; on a host, receive 10us
          switches,hosts --vary clients=1 --set cost.host=0us             | 10us, send 0; on a host, receive 10us
          switches,unreplicated --vary clients=1 --set service.delivery=packets | 10us, send 0; on a host, receive 10us
          switches --vary cost.host=0us,5us --set service.delivery=packets | 10us, send 0; on a host, receive 0 or 5us
          switches --vary cost.member=1us,2us,3us,4us,5us                 | from 1us to 5us
          """)
  void eachPlotNamesEveryCost(String options, String costs) throws IOException {
    var _ = sweep(POD + "--duration 20ms --interval 5ms --baseline " + options);

    for (String plot : List.of("throughput", "latency", "p99", "over-time")) {
      assertThat(words(plot))
          .contains(
              "Simulated costs: in a switch, receive %s, send 0; execute 0; hop 0; link 0; client 0."
                  .formatted(costs));
    }
  }

  @Test
  void thePlotOverTimeHasTheWarmUpAndTheFaults() throws IOException {
    Path crash = faults("crash.yaml", "{at: 50ms, crash: T1, for: 80ms}, {at: 150ms, reboot: T3}");

    Invocation call =
        sweep(
            POD
                + "--baseline switches --vary clients=1 --duration 200ms --interval 10ms --faults "
                + crash);

    assertThat(words("over-time"))
        .contains("Grey: crash T1 from 0.05 s to 0.13 s.", "Grey: reboot T3 at 0.15 s.")
        .doesNotContain("warm-up");
    assertThat(words("throughput")).containsPattern("A warm-up of 0\\.02\\d* s is left out");
    double longestMs =
        figure(SweepTables.read(temp.resolve("sweep/points.csv")).getFirst(), "longest-wait-ms");
    assertThat(call.out()).contains("longest wait ms", " " + (int) longestMs + ".");
    assertThat(temp.resolve("sweep/index.html")).content().contains("longest wait ms");
  }

  @Test
  void aFaultThatNotAllRunsHaveAtOneTimeSaysSo() throws IOException {
    Path early = faults("early.yaml", "{at: 10ms, pause: T3, for: 10ms}");
    Path late = faults("late.yaml", "{at: 30ms, pause: T3, for: 10ms}");

    var _ =
        sweep(
            POD
                + "--baseline switches --duration 50ms --interval 5ms --vary faults=none,%s,%s"
                    .formatted(early, late));

    assertThat(words("over-time"))
        .contains("Grey: pause T3 at different times between 0.01 s and 0.04 s, in 2 of 3 runs.");
  }

  @Test
  void aCurveEndsWhereItsRunHasEnded() throws IOException {
    Invocation call =
        sweep(
            "wan-three-kv-leases --faults clock-runs-away --baseline switches --vary reads=98"
                + " --workload kv:clients=1,keys=1,think=1ms --duration 600ms --seeds 1..2"
                + " --interval 20ms");

    assertThat(call.exitCode()).isEqualTo(ExitCode.VIOLATION);
    var last = SweepTables.read(temp.resolve("sweep/over-time.csv")).getLast();
    assertThat(figure(last, "to-s")).isBetween(0.3, 0.58);
    assertThat(figure(last, "answers-per-second")).isPositive();
  }
}
