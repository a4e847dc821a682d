package io.quorate.fabric.sampling;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.base.random.SeededRandom;
import io.quorate.fabric.Sampling;
import io.quorate.fabric.export.Sflow;
import io.quorate.fabric.export.SflowEncoder;
import io.quorate.fabric.flow.Match;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class SamplerTest {
  private static Sampler sampler(int oneIn, int start) {
    return new Sampler(
        new Selection(
            1, new Sampling.Rule("a", "", 0, null, List.of(), oneIn, null, ""), Match.ANY),
        new SeededRandom(1),
        start);
  }

  @Test
  void skipCountsTakeOneInNWithoutAPeriod() {
    Sampler sampler = sampler(4, 0);
    int[] byPhase = new int[4];
    for (int frame = 0; frame < 160_000; frame++) {
      byPhase[frame % 4] += sampler.offer(0) == null ? 0 : 1;
    }
    assertThat(IntStream.of(byPhase)).allSatisfy(each -> assertThat(each).isBetween(9_700, 10_300));
  }

  @Test
  void poolDropsAndSequenceWrapAround() {
    Sampler sampler = sampler(1, -2);
    int limit = Sampler.SAMPLES_PER_SECOND_MAX;
    for (int frame = 0; frame < limit + 5; frame++) {
      sampler.offer(0);
    }
    assertThat(sampler.offer(1_000_000_000))
        .isEqualTo(new SflowEncoder.Source(Sflow.entity(1), limit - 1, 1, limit + 4, 3));
  }
}
