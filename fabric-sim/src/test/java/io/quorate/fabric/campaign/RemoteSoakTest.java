package io.quorate.fabric.campaign;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.base.random.SeededRandom;
import io.quorate.fabric.run.Figure;
import io.quorate.fabric.run.RunResult.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class RemoteSoakTest {

  /** Answers in random order. Each seed takes a millisecond and has as many slots as its number. */
  private static final class Cluster implements RemoteSoak.Workers {
    private final List<SeedRange> running = new ArrayList<>();
    private final SeededRandom random = new SeededRandom(1);
    private final List<Long> failing;
    private int ranges;

    Cluster(Long... failing) {
      this.failing = List.of(failing);
    }

    @Override
    public int cores() {
      return 8;
    }

    @Override
    public void submit(SeedRange seeds) {
      ranges++;
      running.add(seeds);
      assertThat(running).hasSizeLessThanOrEqualTo(2 * cores());
    }

    @Override
    public SoakPart poll() {
      SeedRange seeds = running.remove(random.nextInt(running.size()));
      Long failed =
          failing.stream()
              .filter(seed -> seed >= seeds.first() && seed <= seeds.last())
              .findFirst()
              .orElse(null);
      long last = failed == null ? seeds.last() : failed;
      long done = last - seeds.first() + 1;
      return new SoakPart(
          seeds,
          done,
          Map.of(Outcome.FINE, done),
          List.of(),
          Map.of(Figure.SLOTS, (seeds.first() + last) * done / 2),
          Map.of(),
          Map.of(),
          Map.of(),
          failed == null ? null : new SoakReport.Failure(failed, List.of()),
          done * 1_000_000,
          last,
          1);
    }
  }

  private static SoakReport soak(Cluster cluster, long last, long limitNs) {
    return RemoteSoak.run(cluster, new SeedRange(0, last), limitNs, _ -> {}).report();
  }

  @Test
  void tenMillionSeedsAreEachCountedOnceInAFewThousandRanges() {
    Cluster cluster = new Cluster();

    SoakReport report = soak(cluster, 10_000_000, Soak.UNLIMITED);

    assertThat(report.done()).isEqualTo(10_000_001);
    assertThat(report.total(Figure.SLOTS)).isEqualTo(10_000_000L * 10_000_001 / 2);
    assertThat(cluster.ranges).isLessThan(3_000);
  }

  @Test
  void theLowestFailureEndsItWhicheverIsFoundFirst() {
    for (long seed = 0; seed < 50_000; seed += 997) {
      SoakReport report =
          soak(new Cluster(seed, seed + 300, seed + 5_000), 10_000_000, Soak.UNLIMITED);

      assertThat(report.failure()).isEqualTo(new SoakReport.Failure(seed, List.of()));
      assertThat(report.total(Figure.SLOTS)).isEqualTo(seed * (seed + 1) / 2);
    }
  }

  @Test
  void noRangeStartsWhenTheTimeIsUp() {
    assertThat(soak(new Cluster(), 100, 0).done()).isZero();
  }
}
