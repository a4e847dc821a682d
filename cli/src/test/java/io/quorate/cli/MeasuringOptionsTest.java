package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code --warm-up} and {@code --interval} in the simulator. */
final class MeasuringOptionsTest {

  private static final String RUN =
      "run wan-three-kv --workload kv:rate=2000 --duration 50ms --warm-up 20ms --interval 10ms ";

  private static Invocation typed(String line) {
    return Invocation.of((Object[]) line.split(" ", -1));
  }

  @Test
  void aReplayHasTheFiguresOfItsRun(@TempDir Path temp) throws IOException {
    Path place = temp.resolve("run");

    Map<String, String> run = JsonValues.of(typed(RUN + "--json --out " + place).out());
    Map<String, String> again = JsonValues.of(Invocation.of("replay", place, "--json").out());

    long startNs = Long.parseLong(run.getOrDefault("/load-start-ns", "0"));
    assertThat(run)
        .containsEntry("/measured/from-ns", "" + (startNs + 20_000_000))
        .containsEntry("/overloaded", "false")
        .containsKeys("/over-time/answers/4", "/latency-ns/mean", "/offered-per-second");
    assertThat(Files.readAllLines(place.resolve("requests.csv")))
        .hasSize(1 + Integer.parseInt(run.getOrDefault("/operations", "")));
    run.keySet().removeIf(key -> key.equals("/directory") || key.equals("/replay-command"));
    assertThat(again).containsAllEntriesOf(run);
  }

  @Test
  void theCommandThatRepeatsARunHasThem() {
    assertThat(typed(RUN + "--no-out").field("run it again"))
        .endsWith("--warm-up 20ms --interval 10ms");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "wan-three --duration 1s --warm-up 1s|leaves nothing to measure",
        "wan-three --interval 799us|more than 10,000 intervals; write at least 800us",
        "wan-three --interval 0s|more than 10,000 intervals",
        "wan-three --duration 1s --interval 2s|is longer than the run",
        "campus --warm-up 1s|has no clients whose requests could be measured"
      })
  void whatCannotBeMeasuredIsRefused(String arguments, String message) {
    Invocation run = typed("run --no-out " + arguments);

    assertThat(run.exitCode()).isEqualTo(2);
    assertThat(run.err()).contains(message).hasLineCount(1);
  }
}
