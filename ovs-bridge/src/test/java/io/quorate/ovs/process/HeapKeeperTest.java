package io.quorate.ovs.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class HeapKeeperTest {

  private long usedMiB;
  private final List<Long> collectedAtMiB = new ArrayList<>();

  private void growWith(long liveMiB) {
    HeapKeeper keeper =
        new HeapKeeper(
            512L << 20,
            () -> usedMiB << 20,
            () -> {
              collectedAtMiB.add(usedMiB);
              usedMiB = liveMiB;
            });
    usedMiB = liveMiB;
    for (int step = 0; step < 20; step++) {
      usedMiB += 100;
      keeper.check();
    }
  }

  @Test
  void aSmallHeapIsCollectedAtHalfAGibibyte() {
    growWith(10);
    assertThat(collectedAtMiB).containsExactly(610L, 610L, 610L);
  }

  @Test
  void aLargeHeapIsCollectedWhenItHasDoubled() {
    growWith(800);
    assertThat(collectedAtMiB).containsExactly(900L, 1700L, 1700L);
  }
}
