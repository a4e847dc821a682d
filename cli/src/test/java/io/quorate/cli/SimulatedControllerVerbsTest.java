package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fixture.Timelines;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The verbs on a fabric that runs the controller. */
final class SimulatedControllerVerbsTest {
  private static final String FABRIC = "controller";

  @TempDir private Path temp = Path.of("");

  @Tag("long")
  @Test
  void aRunIsKeptAndReplayed() throws IOException {
    Path place = temp.resolve("run");

    Invocation run =
        Invocation.of("run", FABRIC, "--faults", "random", "--duration", "4s", "--out", place);
    Invocation replay = Invocation.of("replay", place);

    assertThat(run.field("invariants")).as(run.err()).isEqualTo("all held");
    assertThat(Timelines.text(place)).contains("POST /v2.0/physical-networks");
    assertThat(replay.field("replay")).startsWith("the same digest");
  }

  @Tag("long")
  @Test
  void aSoakSaysWhatItHasChecked() {
    Invocation soak = Invocation.of("soak", FABRIC, "--seeds", "0..1", "--duration", "4s");

    assertThat(soak.field("verdicts")).as(soak.err()).startsWith("2 fine");
    assertThat(soak.field("after healing")).contains("flows compared");
  }

  @ParameterizedTest
  @CsvSource({
    "live run controller, is not supported on live fabrics",
    "run controller --workload kv:keys=1, has a workload of its own",
    "run controller --faults random --knobs, has no settings to randomize"
  })
  void whatDoesNotApplyIsRefused(String command, String complaint) {
    Invocation refused = Invocation.of((Object[]) command.split(" "));

    assertThat(refused.exitCode()).isEqualTo(ExitCode.BAD_INPUT);
    assertThat(refused.err()).hasLineCount(1).contains(complaint);
  }
}
