package io.quorate.ovs.replay;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fabric.tally.SlotLog;
import io.quorate.fabric.trace.TimelineWriter;
import java.io.StringWriter;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A member's recordings of five requests by earlier versions. Format 2 lacks the starts of syncs.
 */
final class OldRecordingTest {

  @Tag("slow")
  @ParameterizedTest
  @ValueSource(
      strings = {
        "/recording-format-2",
        "/recording-format-3",
        "/recording-format-4",
        "/recording-format-5"
      })
  void replaysToItsRecordedDigests(String name) throws URISyntaxException {
    Path folder = Path.of(Objects.requireNonNull(getClass().getResource(name)).toURI());

    StringWriter timeline = new StringWriter();
    ReplayedRun run =
        ReplayedRun.of(
            folder.resolve("fabric.yaml"), folder, SlotLog.NONE, new TimelineWriter(timeline));
    ReplayReport report = run.instances().getFirst();

    assertThat(run.instances()).extracting(ReplayReport::difference).containsOnlyNulls();
    assertThat(report.digests()).isPositive();
    assertThat(report.nextSlot()).isEqualTo(5);
    assertThat(timeline.toString())
        .contains("\"slot\":4,\"text\":\"delivered: executed\"", "\"peer\":\"S1\",\"slot\":4,");
  }

  /** An edge's recordings of three requests. With format 7 its digest depends on the wall clock. */
  @Tag("slow")
  @ParameterizedTest
  @ValueSource(strings = {"/recording-format-6", "/recording-format-7"})
  void anEdgeReplaysToItsRecordedDigest(String name) throws URISyntaxException {
    Path folder = Path.of(Objects.requireNonNull(getClass().getResource(name)).toURI());

    ReplayReport report =
        ReplayedRun.of(folder.resolve("fabric.yaml"), folder).instances().getFirst();

    assertThat(report.difference()).isNull();
    assertThat(report.digests()).isPositive();
  }

  /** Release 0.6.0 recorded three connections in deterministic mode. */
  @Tag("slow")
  @Test
  void aMemberOfFormat8ReplaysToItsRecordedDigests() throws URISyntaxException {
    Path folder =
        Path.of(Objects.requireNonNull(getClass().getResource("/recording-format-8")).toURI());

    assertThat(ReplayedRun.of(folder.resolve("fabric.yaml"), folder).instances())
        .hasSize(1)
        .allMatch(each -> each.difference() == null && each.digests() > 0);
  }

  /** The start of that recording of format 5, and then the leader's JOIN once more. */
  @Tag("slow")
  @Test
  void aLateJoinStillEndsTheTrustInARecordingOfFormat5() throws URISyntaxException {
    Path folder =
        Path.of(Objects.requireNonNull(getClass().getResource("/recording-format-5")).toURI());

    ReplayedRun run =
        ReplayedRun.of(
            folder.resolve("fabric.yaml"),
            folder.resolve("late-join"),
            SlotLog.NONE,
            new TimelineWriter(new StringWriter()));
    ReplayReport report = run.instances().getFirst();

    assertThat(report.difference()).isNull();
    assertThat(report.digests()).isPositive();
  }

  @Test
  void clocksOfFormat1GiveEachRecordingItsOffset() throws URISyntaxException {
    Path inputs =
        Path.of(Objects.requireNonNull(getClass().getResource("/machine-format-1/inputs")).toURI());

    assertThat(RecordingClocks.read(inputs))
        .isEqualTo(Map.of("S1-0-1.inputs", 0L, "S2-0-1.inputs", -86_400_000_000_123L));
  }
}
