package io.quorate.fabric.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fabric.report.LostFrames.Cause;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class LostFramesTest {

  @Test
  void aLargeFabricGetsALineForEachCauseWithItsWorstPlaces() {
    LostFrames lost = new LostFrames();
    for (int i = 1; i <= 100; i++) {
      lost.add(Cause.LINK_QUEUE, "C->T" + i, i);
    }
    lost.add(Cause.HOST_QUEUE, "h1", 2);
    lost.add(Cause.HOST, "h1", 0);

    assertThat(lost.line().texts())
        .containsExactly(
            "5050 in a full queue of a link: C->T100 (100), C->T99 (99), C->T98 (98) and 97 other places",
            "2 in a full queue of a host: h1");
    assertThat(lost.line().fields())
        .containsEntry("frames-lost", 5052L)
        .containsEntry("frames-lost-by-cause", Map.of("link-queue", 5050L, "host-queue", 2L));
  }

  @Test
  void aRunCountsOnlyItsOwnLossesAlsoOfAProcessThatWasRestarted() {
    LostFrames before = new LostFrames();
    before.add(Cause.SWITCH_QUEUE, "S1", 10);
    before.add(Cause.SWITCH_QUEUE, "S2", 10);
    before.add(Cause.SWITCH_QUEUE, "S3", 10);
    LostFrames after = new LostFrames();
    after.add(Cause.SWITCH_QUEUE, "S1", 12);
    after.add(Cause.SWITCH_QUEUE, "S2", 3);
    after.add(Cause.SWITCH_QUEUE, "S3", 10);

    assertThat(after.since(before).by(Cause.SWITCH_QUEUE)).isEqualTo(Map.of("S1", 2L, "S2", 3L));
  }
}
