package io.quorate.fabric.run;

import static io.quorate.fabric.run.Story.scenario;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A DNS server behind switches that order its packets. */
@Tag("slow")
final class DnsStoriesTest {

  @Tag("long")
  @Test
  void queriesAreRetriedAndAnsweredRightlyWhileTheLeaderChanges() {
    RunResult result =
        scenario("wan-three")
            .speaking("dns:keys=1000,think=5ms")
            .lasting("1s")
            .at("100ms", "reboot: S1")
            .run();

    assertThat(result.violations()).isEmpty();
    assertThat(result.outcome()).isEqualTo(RunResult.Outcome.FINE);
    assertThat(result.count(Figure.ANSWERED)).isGreaterThan(200);
    assertThat(result.count(Figure.RETRIES)).isPositive();
  }
}
