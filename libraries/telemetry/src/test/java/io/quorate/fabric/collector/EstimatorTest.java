package io.quorate.fabric.collector;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.base.random.SeededRandom;
import io.quorate.fabric.export.CollectorChannel;
import io.quorate.fabric.export.FlowId;
import io.quorate.fabric.export.IpfixEncoder;
import io.quorate.fabric.export.Sample;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

final class EstimatorTest {
  private static final int DRAWS = 20_000;

  @Test
  void theIntervalHoldsTheTruthNineteenTimesInTwenty() {
    SeededRandom random = new SeededRandom(1);
    int packetsHeld = 0;
    int bytesHeld = 0;
    for (int draw = 0; draw < DRAWS; draw++) {
      int oneIn = 2 << random.nextInt(12);
      long frames = 4 * random.nextLong(30L * oneIn / 4, 200L * oneIn / 4);
      double scale = -1 / Math.log1p(-1.0 / oneIn);
      Estimator estimator = new Estimator();
      for (long at = (long) (random.nextExponential() * scale);
          at < frames;
          at += 1 + (long) (random.nextExponential() * scale)) {
        estimator.add(1, at % 4 == 0 ? 1500 : 100, oneIn);
      }
      packetsHeld += estimator.packets().contains((double) frames) ? 1 : 0;
      bytesHeld += estimator.bytes().contains(450.0 * frames) ? 1 : 0;
    }
    System.out.printf(
        "of %d intervals, %d hold the packets and %d the bytes%n", DRAWS, packetsHeld, bytesHeld);
    assertThat(100.0 * packetsHeld / DRAWS).isBetween(94.0, 96.0);
    assertThat(100.0 * bytesHeld / DRAWS).isBetween(94.0, 96.0);
  }

  @Test
  void unsampledTrafficIsExactAndEachSampleHasItsOwnWeight() {
    Estimator estimator = new Estimator();
    estimator.add(3, 300, 1);
    assertThat(estimator.bytes()).isEqualTo(new Estimate(300, 300, 300));
    estimator.add(1, 100, 64);
    assertThat(estimator.packets().value()).isEqualTo(67);
  }

  @Tag("long")
  @Test
  void flowsPastTheLimitAreSummedInOneRow() {
    Collector collector = new Collector(Collector.Grouping.FLOW);
    IpfixEncoder encoder = new IpfixEncoder();
    Sample sample =
        new Sample(new Sample.Key("10.0.0.1", "", FlowId.ANY, "", Sample.Layer.FRAME), 1, 60, 1);
    for (int point = 0; point < FlowTotals.FLOWS_MAX + 5; point++) {
      collector.accept(0, CollectorChannel.IPFIX_EXPORTER, encoder.message(1, point, sample, 0));
    }
    List<Collector.Row> rows = collector.endInterval();
    assertThat(rows.size()).isEqualTo(FlowTotals.FLOWS_MAX + 1);
    assertThat(rows.getFirst().traffic().samples()).isEqualTo(5);
  }
}
