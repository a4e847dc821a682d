package io.quorate.fabric.link;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.quorate.base.random.SeededRandom;
import io.quorate.fabric.Latency;
import io.quorate.fabric.Link;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A link has the latency and the bandwidth that its description gives. */
final class MediumTest {
  private static final long MS = 1_000_000;
  private static final int FRAMES = 40_000;

  private final List<Long> arrivalsNs = new ArrayList<>();

  static Stream<Latency> shapes() {
    return Stream.of(
        new Latency.Uniform(MS, 9 * MS),
        new Latency.Normal(5 * MS, 2 * MS, 3 * MS),
        new Latency.Exponential(MS, 3 * MS));
  }

  private static Medium medium(Latency latency, boolean ofServiceHost) {
    Link link = new Link("l", "a", "b", latency, 0, 1, 0, false);
    return new Medium(new SeededRandom(1), link, "a->b", ofServiceHost);
  }

  private static Medium shaped(long latencyNs, long bitsPerSecond, int queueFrames, double loss) {
    Latency latency = new Latency.Constant(latencyNs);
    Link link = new Link("l", "a", "b", latency, bitsPerSecond, queueFrames, loss, false, 0, 1_600);
    return new Medium(new SeededRandom(1), link, "a->b", false);
  }

  private void send(Medium medium, int frames, int bytes, long fromNs, long gapNs) {
    for (int i = 0; i < frames; i++) {
      if (medium.admit(fromNs + i * gapNs, bytes) == null) {
        medium.carry(new byte[bytes], (arrivalNs, _, _) -> arrivalsNs.add(arrivalNs));
      }
    }
  }

  private void hasTheDistribution(Latency latency, boolean ofServiceHost, long gapNs) {
    arrivalsNs.clear();
    send(medium(latency, ofServiceHost), FRAMES, 0, 0, gapNs);
    long[] seen = new long[FRAMES];
    Arrays.setAll(seen, i -> arrivalsNs.get(i) - i * gapNs);
    Arrays.sort(seen);
    LatencyDraw draw = LatencyDraw.of(latency, new SeededRandom(2));
    long[] wanted = LongStream.generate(draw::nextNs).limit(FRAMES).sorted().toArray();
    for (int percent : List.of(1, 10, 25, 50, 75, 90, 99)) {
      int at = FRAMES / 100 * percent;
      assertThat(seen[at]).as("p%s", percent).isCloseTo(wanted[at], within(wanted[at] / 12));
    }
  }

  @ParameterizedTest
  @MethodSource("shapes")
  void aRandomLatencyHasItsDistributionAtEveryLoad(Latency latency) {
    for (long gapNs : List.of(100 * MS, MS, 1_000L)) {
      hasTheDistribution(latency, false, gapNs);
    }
  }

  @ParameterizedTest
  @MethodSource("shapes")
  void aServiceHostsLinkHasTheDistributionAndKeepsItsOrder(Latency latency) {
    for (long gapNs : List.of(100 * MS, 7 * MS, MS)) {
      hasTheDistribution(latency, true, gapNs);
      assertThat(arrivalsNs).isSorted();
    }
  }

  @Test
  void theEndOfADelayReordersNothing() {
    Medium medium = medium(new Latency.Constant(MS), false);
    medium.impose(new Impairment.Delay(5 * MS));
    send(medium, 1, 60, 0, 0);
    medium.lift(new Impairment.Delay(5 * MS));
    send(medium, 2, 60, MS, 10 * MS);

    assertThat(arrivalsNs).containsExactly(6 * MS, 6 * MS, 12 * MS);
  }

  @Test
  void aTokenBucketDelaysNoFrameAtALowLoad() {
    send(shaped(0, 1_000_000, 1_000, 0), 3, 1_500, 0, 20 * MS);

    assertThat(arrivalsNs).containsExactly(0L, 20 * MS, 40 * MS);
  }

  @Test
  void aTokenBucketPassesItsBurstAndThenItsRate() {
    send(shaped(0, 1_000_000, 1_000, 0), 4, 1_000, 0, 0);

    assertThat(arrivalsNs).containsExactly(0L, 0L, 3_200_000L, 11_200_000L);
  }

  @Test
  void aLostFrameCostsNoTokens() {
    send(shaped(0, 1_000_000, 1_000, 0.9), 1_000, 1_000, 0, 0);

    assertThat(arrivalsNs.getLast()).isLessThan(8 * MS * arrivalsNs.size());
  }

  @Test
  void theQueueOfATokenBucketCountsTheFramesThatAreDelayed() {
    send(shaped(10 * MS, 0, 2, 0), 12, 100, 0, MS);

    assertThat(arrivalsNs).containsExactly(10 * MS, 11 * MS, 20 * MS, 21 * MS);
  }
}
