package io.quorate.fabric.collector;

import io.quorate.fabric.export.Sample;
import java.util.ArrayList;
import java.util.List;

/**
 * The Horvitz-Thompson estimator of packets and bytes. Each sample is weighted by its own rate, so
 * the rate may change at any time.
 */
public final class Estimator {
  private long samples;
  private double packets;
  private double packetVariance;
  private double bytes;
  private double byteVariance;

  /** The squares of the sampled packets' sizes, from which a later rate gives the variance. */
  private double squares;

  private boolean lacksRate;
  private boolean lacksPackets;
  private boolean lacksBytes;

  /** Adds sampled packets, which are taken to be of equal size. */
  public void add(long count, long totalBytes, double oneIn) {
    double size = (double) totalBytes;
    add(count, size, count > 1 ? size * size / count : size * size, oneIn);
  }

  void add(Sample sample, double oneIn) {
    add(sample.packets(), sample.bytes(), oneIn);
    lacksPackets |= sample.counts() == Sample.Counts.ONLY_BYTES;
    lacksBytes |= sample.counts() == Sample.Counts.ONLY_PACKETS;
  }

  /** Adds samples that were all summed at a rate of 1, at their real rate. */
  void add(Estimator unweighted, double oneIn, boolean known) {
    add(unweighted.samples, unweighted.bytes, unweighted.squares, oneIn);
    addGaps(unweighted);
    lacksRate |= !known;
  }

  private void add(long count, double totalBytes, double totalSquares, double oneIn) {
    double variance = oneIn * (oneIn - 1);
    addSamples(count);
    packets += oneIn * count;
    packetVariance += variance * count;
    bytes += oneIn * totalBytes;
    byteVariance += variance * totalSquares;
    squares += totalSquares;
  }

  public void add(Estimator other) {
    addSamples(other.samples);
    packets += other.packets;
    packetVariance += other.packetVariance;
    bytes += other.bytes;
    byteVariance += other.byteVariance;
    squares += other.squares;
    addGaps(other);
  }

  private void addSamples(long count) {
    samples += Math.min(count, Long.MAX_VALUE - samples);
  }

  private void addGaps(Estimator other) {
    lacksRate |= other.lacksRate;
    lacksPackets |= other.lacksPackets;
    lacksBytes |= other.lacksBytes;
  }

  public long samples() {
    return samples;
  }

  public Estimate packets() {
    Estimate known = Estimate.of(packets, packets == 0 ? 0 : packetVariance / packets);
    return lacksRate || lacksPackets ? known.orMore() : known;
  }

  public Estimate bytes() {
    Estimate known = Estimate.of(bytes, bytes == 0 ? 0 : byteVariance / bytes);
    return lacksRate || lacksBytes ? known.orMore() : known;
  }

  /** What some samples lacked, of {@code rate}, {@code packets} and {@code bytes}. */
  public List<String> unknown() {
    List<String> unknown = new ArrayList<>();
    if (lacksRate) {
      unknown.add("rate");
    }
    if (lacksPackets) {
      unknown.add("packets");
    }
    if (lacksBytes) {
      unknown.add("bytes");
    }
    return unknown;
  }
}
