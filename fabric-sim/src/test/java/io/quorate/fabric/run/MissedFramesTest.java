package io.quorate.fabric.run;

import static io.quorate.fabric.run.Story.scenario;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** A fault of particular frames counts only if one of them comes. */
final class MissedFramesTest {

  private static Story dropping(String frames) {
    return scenario("wan-three")
        .asking("clients=1,think=10ms")
        .lasting("0.1s")
        .at("10ms", "frames: {link: S1-S2, drop: [" + frames + "]}");
  }

  @Test
  void aFrameThatNeverComesIsLeftOut() {
    Story story = dropping("S1/900000");
    RunResult run = story.run();

    assertThat(run.count(Figure.FAULTS)).isZero();
    assertThat(run.outcome()).isEqualTo(RunResult.Outcome.UNKNOWN);
    assertThat(SimulatedReport.of(story.scenario(), run).text()).contains("1 of 1 fault");
  }

  @Test
  void oneFrameOfEitherEndIsEnough() {
    assertThat(dropping("S1/900000, S2/1").isFine().count(Figure.FAULTS)).isEqualTo(1);
  }
}
