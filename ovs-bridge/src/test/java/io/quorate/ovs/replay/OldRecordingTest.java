package io.quorate.ovs.replay;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fabric.report.RunOutcome;
import io.quorate.fabric.tally.SlotLog;
import io.quorate.fabric.trace.TimelineWriter;
import io.quorate.ovs.run.LiveReport;
import java.io.StringWriter;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Recordings of earlier releases are read to their end, and their messages are shown. */
final class OldRecordingTest {

  @Tag("slow")
  @ParameterizedTest
  @ValueSource(ints = {2, 3, 4, 5, 6, 7, 8})
  void everyInputIsReadAndNoneIsExecuted(int format) throws URISyntaxException {
    Path folder =
        Path.of(
            Objects.requireNonNull(getClass().getResource("/recording-format-" + format)).toURI());
    StringWriter timeline = new StringWriter();

    ReplayedRun run =
        ReplayedRun.of(
            folder.resolve("fabric.yaml"), folder, SlotLog.NONE, new TimelineWriter(timeline));

    assertThat(run.instances()).isNotEmpty().allMatch(each -> each.inputs() > 0 && each.agrees());
    assertThat(run.isFine()).as("nothing has checked the recordings").isFalse();
    assertThat(LiveReport.ofReplay(run, "0.1").outcome()).isEqualTo(RunOutcome.UNKNOWN);
    if (format <= 5) {
      assertThat(timeline.toString())
          .as("the fifth request")
          .contains("\"peer\":\"S1\",\"slot\":4,");
    }
  }

  @Test
  void clocksOfFormat1GiveEachRecordingItsOffset() throws URISyntaxException {
    Path inputs =
        Path.of(Objects.requireNonNull(getClass().getResource("/machine-format-1/inputs")).toURI());

    assertThat(RecordingClocks.read(inputs))
        .isEqualTo(Map.of("S1-0-1.inputs", 0L, "S2-0-1.inputs", -86_400_000_000_123L));
  }
}
