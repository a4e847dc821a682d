package io.quorate.base.index;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class SequenceMapTest {

  @Test
  void agreesWithAnOrdinaryMapOnDenseAndExtremeKeys() {
    SplittableRandom random = new SplittableRandom(1);
    long[] centres = {0, Long.MAX_VALUE, 1L << 40};
    SequenceMap<Integer> map = new SequenceMap<>();
    Map<Long, Integer> expected = new LinkedHashMap<>();
    for (int i = 0; i < 20_000; i++) {
      long key = centres[random.nextInt(centres.length)] + random.nextInt(-1_000, 1_000);
      assertThat(map.putIfAbsent(key, i)).isEqualTo(expected.putIfAbsent(key, i));
      if (random.nextInt(4) == 0) {
        map.put(key, null);
        expected.remove(key);
      }
    }
  }
}
