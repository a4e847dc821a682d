package io.quorate.fabric.run;

import static io.quorate.fabric.run.Story.scenario;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.TestFabrics;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What the summary says about clients that have waited. */
@Tag("slow")
final class LongWaitStoriesTest {
  /** The lines about a run in which the faults, separated by ampersands, act for 1.5 s. */
  private static List<String> longWaits(Fabric fabric, String faults) {
    Story story = scenario(fabric).asking("clients=1,think=50ms").lasting("1.8s");
    for (String fault : faults.split("&", -1)) {
      story.at("100ms", fault, "for: 1500ms");
    }
    return SimulatedReport.of(story.scenario(), story.isFine())
        .text()
        .lines()
        .filter(line -> line.contains("long wait"))
        .toList();
  }

  private static Fabric withBfd(String interval) {
    return TestFabrics.changed("wan-three", "bfd: 100ms", "bfd: " + interval);
  }

  @ParameterizedTest
  @ValueSource(strings = {"isolate: S2", "pause: S2", "loss: {link: S1-S2, probability: 100%}"})
  void bfdIsAdvisedWhereItHelps(String fault) {
    assertThat(longWaits(withBfd("no"), fault))
        .singleElement()
        .asString()
        .contains("a quorum was up", "S2", "add `bfd: 100ms`");
    assertThat(longWaits(TestFabrics.shipped("wan-three"), fault))
        .allMatch(line -> line.matches(".* [23]\\d\\d ms from .* three intervals"));
    assertThat(longWaits(withBfd("2s"), fault))
        .singleElement()
        .asString()
        .contains("only after three intervals");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '#',
      quoteCharacter = '~',
      value = {
        "crash: S1 & crash: h9 # no path to it (crash S1)",
        "isolate: S1 # (partition S1 | WAN0 S2 S3)",
        "link-down: c1-WAN0 # (link-down c1-WAN0)",
        "isolate: S2 & isolate: S3 # its members could not reach each other",
        "crash: WAN0 # own switch was not (crash WAN0)",
        "crash: S2 & disk-full: S3 # no quorum was up: 1 of 3 voters",
        "crash: S3 & pause: h1 & pause: h2 & pause: h3 & pause: h4 & pause: h5 & pause: h6 # too few service hosts",
        "delay: {link: WAN0-S1, extra: 500ms} # slow to answer during delay WAN0-S1",
      })
  void anotherCauseIsNamedWithoutBfd(String faults, String cause) {
    assertThat(longWaits(TestFabrics.shipped("wan-three"), faults))
        .singleElement()
        .asString()
        .contains(cause)
        .doesNotContain("bfd");
  }

  @Test
  void aFaultThatKeepsNobodyWaitingGetsNoLine() {
    assertThat(longWaits(TestFabrics.shipped("wan-three"), "isolate: S3")).isEmpty();
  }
}
