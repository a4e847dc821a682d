package io.quorate.fabric.run;

import static io.quorate.fabric.run.Story.scenario;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.TestFabrics;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** More clients than a group has slots or sessions: an outage makes them all retry together. */
final class CrowdStoriesTest {

  private static final long MS = 1_000_000;

  /** Returns the virtual time from the end of the outage to the last answer. */
  private static long drainNs(Fabric fabric, String workload) {
    return scenario(fabric)
        .asking(workload + ",think=0ms")
        .at("0ms", "link-down: WAN0-S1", "for: 300ms")
        .lasting("0.3s")
        .isFine()
        .count(Figure.DRAIN_NS);
  }

  private static Fabric with(String fabric, String... settings) {
    return TestFabrics.changed(
        fabric, "paxos:\n", "paxos:\n  " + String.join("\n  ", settings) + "\n");
  }

  /** In step, four of the sixty would get through every 160 ms. */
  @ParameterizedTest
  @ValueSource(strings = {"wan-three", "wan-three-kv"})
  void retriesAreSpreadSoThatASmallWindowServesEveryone(String fabric) {
    assertThat(drainNs(with(fabric, "window: 4", "batch: 1"), "clients=20")).isLessThan(800 * MS);
  }

  /** Each client that gets through evicts a session, and so raises the horizon for the others. */
  @Test
  void clientsOfEvictedSessionsDoNotLockEachOtherOut() {
    assertThat(drainNs(with("wan-three", "sessions: 1"), "clients=20")).isLessThan(500 * MS);
  }

  /** Twenty elections and ten retries take 3 s here, which is too short for this many. */
  @Tag("slow")
  @Test
  void aBacklogMayTakeAsLongAsTheGroupNeedsToServeIt() {
    Fabric slow = with("wan-three", "window: 4", "batch: 1", "disk: {sync: 15ms}");

    assertThat(drainNs(slow, "clients=100,keys=100,timeout-max=60ms")).isGreaterThan(3000 * MS);
  }
}
