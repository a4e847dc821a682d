package io.quorate.fabric.run;

import static io.quorate.fabric.run.Story.scenario;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fabric.switchcontrol.SwitchInstance.FastPathCounts;
import java.util.function.ToLongFunction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("slow")
final class FastPathTest {

  private static final long SECOND_NS = 1_000_000_000;

  /** Links are slow here, so the second copy of most proposals is left to the process. */
  @Tag("long")
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          crash: S1
          crash: S2
          pause: S3
          loss: {link: S1-S2, probability: 30%}
          reordering: {link: S1-S2, probability: 50%, hold: 5ms}
          """)
  void afterAFaultTheProgramSendsMostMessagesAgain(String fault) {
    Scenario scenario =
        scenario("wan-three-volatile")
            .asking("askers=1,clients=1,reads=0")
            .lasting("2s")
            .at("100ms", fault, "for: 300ms")
            .scenario();
    RunContext run = new RunContext(scenario, Outputs.NONE);
    run.start();
    run.simulator.runUntil(SECOND_NS);
    long frames = -sum(run, FastPathCounts::frames);
    long ahead = -sum(run, FastPathCounts::ahead);

    run.simulator.runUntil(2 * SECOND_NS);

    frames += sum(run, FastPathCounts::frames);
    ahead += sum(run, FastPathCounts::ahead);
    assertThat(run.violations).isEmpty();
    assertThat(frames).isGreaterThan(500);
    assertThat(ahead).isBetween(frames / 2, frames);
  }

  private static long sum(RunContext run, ToLongFunction<FastPathCounts> count) {
    return run.fabric.members(0).stream().map(each -> each.fastPathCounts()).mapToLong(count).sum();
  }
}
