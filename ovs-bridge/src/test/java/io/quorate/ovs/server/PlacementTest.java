package io.quorate.ovs.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.ovs.port.Affinity;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

final class PlacementTest {

  @Test
  void loopsAndServersGetDifferentHalvesOfTheAllowedProcessors() {
    assertThat(Placement.LOOPS.processors(4, 5, 7)).containsExactly(5);
    assertThat(Placement.SERVERS.processors(4, 5, 7)).containsExactly(7);
    assertThat(Placement.LOOPS.processors(9, 0, 1, 2, 3, 4)).containsExactly(0, 1);
    assertThat(Placement.SERVERS.processors(9, 0, 1, 2, 3, 4)).containsExactly(2, 3, 4);
  }

  @Test
  void nothingIsPlacedOnOneProcessorOrOnOneForEachSwitch() {
    for (Placement each : Placement.values()) {
      assertThat(each.processors(4, 3)).containsExactly(3);
      assertThat(each.processors(4, 0, 1, 2, 3)).containsExactly(0, 1, 2, 3);
    }
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void onlyTheCallingThreadIsKeptOnAProcessor() throws Exception {
    int[] before = Affinity.allowed();
    int last = before[before.length - 1];
    FutureTask<int[]> kept =
        new FutureTask<>(() -> Affinity.keepOn(last) ? Affinity.allowed() : new int[0]);

    Thread.ofPlatform().start(kept);

    assertThat(kept.get()).containsExactly(last);
    assertThat(Affinity.allowed()).isEqualTo(before);
  }
}
