package io.quorate.fabric.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.TestFabrics;
import io.quorate.fabric.app.Workload;
import io.quorate.fabric.report.IgnoredSettings.Circumstance;
import io.quorate.fabric.report.IgnoredSettings.Driver;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class IgnoredSettingsTest {

  private static final Fabric ODD =
      TestFabrics.parse(
          "fabric: bad-wire",
          "service: {delivery: state machine}",
          "switches: [E, A, B, C]",
          "hosts: [{client: c1, on: E, latency: 100us}]",
          "links: [{between: [E, A], loss: 5%}, {between: [A, B], queue: 9}, {between: [A, C]}]",
          "paxos: {members: [A, B, C], disk: {sync: 1ms}}",
          "cost: {member: 10us}",
          "controller: {latency: 5ms}");

  private static Line line(Driver driver, Fabric fabric, String workload, Circumstance... given) {
    Workload parsed = Workload.parse(workload);
    return new IgnoredSettings(driver, fabric, parsed, parsed.protocol(), Set.of(given)).line();
  }

  private static List<String> names(Line line) {
    return ((List<?>) line.fields().getOrDefault("ignored", List.of("none")))
        .stream().map(String::valueOf).toList();
  }

  @Test
  void directLinksIgnoreWhatTheFileSaysOfLinks() {
    Line direct = line(Driver.LIVE_RUN, ODD, "kv", Circumstance.DIRECT_LINKS);

    assertThat(names(direct))
        .containsExactlyInAnyOrder(
            "links.loss",
            "links.queue",
            "hosts.latency",
            "cost",
            "controller.latency",
            "paxos.disk");
    assertThat(direct.texts()).singleElement().asString().contains("the links are direct");
  }

  @Test
  void eachDriverNamesOnlyWhatItIgnores() {
    assertThat(names(line(Driver.LIVE_RUN, ODD, "kv")))
        .containsExactly("cost", "controller.latency", "paxos.disk");
    assertThat(names(line(Driver.SIMULATOR, ODD, "kv:sharing=2")))
        .containsExactly("controller.latency");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "wan-three | kv:sharing=2,keys=9 | workload.sharing",
        "wan-three | redis:timeout=1s | workload.timeout",
        "wan-three | redis:timeout-max=1s | workload.timeout-max",
        "wan-three | dns:reads=10,keys=9,bytes=9 | workload.reads workload.bytes",
        "wan-three | kv:reads=100,cas=9 | workload.cas",
        "campus | kv:clients=9,think=5ms | workload.clients workload.think",
        "controller | kv:clients=9 | workload.clients"
      })
  void aSettingOfTheWorkloadIsNamedWhereItHasNoEffect(
      String fabric, String workload, String expected) {
    assertThat(names(line(Driver.SIMULATOR, TestFabrics.shipped(fabric), workload)))
        .containsExactly(expected.split(" ", -1));
  }

  @Test
  void optionsOfDeterministicModeAreNamedOutsideIt() {
    Fabric fabric = TestFabrics.shipped("wan-three");

    assertThat(names(line(Driver.LIVE_UP, fabric, "kv", Circumstance.NO_SKIP)))
        .containsExactly("--no-skip");
    assertThat(
            names(
                line(
                    Driver.LIVE_UP,
                    fabric,
                    "kv",
                    Circumstance.NO_SKIP,
                    Circumstance.DETERMINISTIC)))
        .isEmpty();
  }

  @Test
  void aRunThatIgnoresNothingHasAnEmptyListAndNoLine() {
    Line line = line(Driver.SIMULATOR, TestFabrics.shipped("wan-three"), "kv:rate=100");

    assertThat(line.texts()).isEmpty();
    assertThat(names(line)).isEmpty();
  }
}
