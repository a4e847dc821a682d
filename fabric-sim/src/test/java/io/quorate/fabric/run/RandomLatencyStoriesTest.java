package io.quorate.fabric.run;

import static io.quorate.fabric.run.Measured.MS;
import static io.quorate.fabric.run.Measured.US;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.TestFabrics;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A lone server, which takes no time, behind three links of which one has a random latency. */
final class RandomLatencyStoriesTest {

  private static long medianNs(String client, String trunk, String server, int rate) {
    Fabric fabric =
        TestFabrics.parse(
            "fabric: line",
            "service: {delivery: packets}",
            "paxos: {members: [R], disk: {sync: 1us}}",
            "switches: [C, R]",
            "hosts:",
            "  - {client: c1, on: C, latency: " + client + "}",
            "  - {service-host: h1, on: R, latency: " + server + "}",
            "links: [{between: [C, R], latency: " + trunk + "}]");
    long durationNs = 1_500_000 * MS / rate;
    Scenario scenario = Measured.scenario(fabric, "timeout=200ms,rate=" + rate, "", durationNs, 1);
    return Measured.run(scenario).measurement(scenario).latencyNs(50);
  }

  @ParameterizedTest
  @CsvSource({"1ms..9ms, 50us, 50us", "50us, 1ms..9ms, 50us", "50us, 50us, 1ms..9ms"})
  void theRoundTripUnderLoadIsThatOfTheFile(String client, String trunk, String server) {
    assertThat(medianNs(client, trunk, server, 5_000)).isCloseTo(10_200 * US, withinPercentage(10));
  }

  @Test
  void framesWaitForEachOtherOnlyIfTheFileAsks() {
    assertThat(medianNs("50us", "1ms..9ms in order", "50us", 5_000)).isGreaterThan(14 * MS);
  }
}
