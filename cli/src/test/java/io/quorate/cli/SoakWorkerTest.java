package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.base.json.JsonRecords;
import io.quorate.base.json.JsonText;
import io.quorate.fabric.campaign.SeedRange;
import io.quorate.fabric.campaign.Soak;
import io.quorate.fabric.campaign.SoakPart;
import java.io.OutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

@Tag("long")
final class SoakWorkerTest {

  /** A worker has none of the files that a fabric file names, such as its pipeline. */
  @ParameterizedTest
  @ValueSource(strings = {"campus-paxos", "wan-three-store"})
  void aWorkerRunsWhatThisMachineRuns(String fabric) {
    OutputStream nowhere = OutputStream.nullOutputStream();
    Console console = Console.of(nowhere, nowhere, Invocation.ROOT);
    ScenarioOptions options =
        CommandLine.populateCommand(new ScenarioOptions(), "--duration=300ms");
    Scenarios scenarios = options.read(console, fabric, ScenarioOptions.RANDOM, true);
    SeedRange seeds = new SeedRange(1, 1);
    SoakWorker.Request request =
        new SoakWorker.Request(SoakTask.of(console, scenarios, true, options), seeds);

    String answer = new SoakWorker().apply(JsonText.write(request));

    assertThat(JsonRecords.of(SoakPart.class, JsonText.object(answer)).totals())
        .isNotEmpty()
        .isEqualTo(
            SoakPart.run(scenarios.bySeed(), seeds, 1, options.budget(), Soak.UNLIMITED, _ -> {})
                .totals());
  }
}
