package io.quorate.fabric.sampling;

import io.quorate.fabric.collector.Collector;
import io.quorate.fabric.collector.Estimate;
import io.quorate.fabric.collector.Estimator;

/** Sums up what a collector has of one sampler. */
public final class SamplerResults {

  private SamplerResults() {}

  public static SamplerResult of(Collector collector, String name, double oneIn, long counted) {
    Estimator sum = new Estimator();
    collector.totals().stream()
        .filter(row -> (row.key().sampler() + "/").startsWith(name + "/"))
        .forEach(row -> sum.add(row.traffic()));
    return new SamplerResult(
        name,
        oneIn,
        sum.samples(),
        sum.samples() == 0 ? Estimate.of(0, oneIn - 1) : sum.packets(),
        counted);
  }
}
