package io.quorate.fabric.sampling;

import io.quorate.fabric.collector.Estimate;
import java.util.Locale;

/**
 * A collector's estimate for one sampler, over all its switches, beside the true count.
 *
 * @param oneIn the rate that the switches really used
 */
public record SamplerResult(
    String name, double oneIn, long samples, Estimate packets, long counted) {

  public String text() {
    String rate = String.format(Locale.ROOT, "%.2f", oneIn).replace(".00", "");
    return "%s samples of 1 in %s; %s frames estimated, %s counted"
        .formatted(samples, rate, packets.text(0), counted);
  }
}
