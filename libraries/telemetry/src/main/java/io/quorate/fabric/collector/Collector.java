package io.quorate.fabric.collector;

import io.quorate.fabric.export.DatagramDecoder;
import io.quorate.fabric.export.DatagramSink;
import io.quorate.fabric.export.Endpoint;
import io.quorate.fabric.export.ObservationPeriod;
import io.quorate.fabric.export.Sample;
import io.quorate.fabric.export.Statistic;
import java.util.List;

/**
 * Sums the samples of sFlow, NetFlow and IPFIX datagrams, for the current interval and in total.
 * Not thread-safe.
 */
public final class Collector implements DatagramSink {

  /** What a row stands for. */
  public enum Grouping {
    FLOW,
    SAMPLER
  }

  public record Row(Sample.Key key, Estimator traffic) {}

  private final Grouping grouping;
  private final DatagramDecoder decoder = new DatagramDecoder(this::add);
  private final FlowTotals interval = new FlowTotals(decoder.statistics());
  private final FlowTotals total = new FlowTotals(decoder.statistics());

  public Collector(Grouping grouping) {
    this.grouping = grouping;
  }

  public DatagramDecoder decoder() {
    return decoder;
  }

  @Override
  public void accept(long timeNs, Endpoint sender, byte[] datagram) {
    decoder.accept(timeNs, sender, datagram);
  }

  @Override
  public void observed(long startNs, long endNs) {
    decoder.observed(startNs, endNs);
  }

  private void add(Sample sample) {
    if (sample.counts() != Sample.Counts.BOTH) {
      decoder.statistics().add(Statistic.RECORDS_WITH_ONE_COUNT, 1);
    }
    interval.add(grouping == Grouping.FLOW ? sample.key() : sample.key().anyFlow(), sample);
  }

  /** Ends the current interval and returns its rows, most packets first. */
  public List<Row> endInterval() {
    List<Row> rows = interval.rows();
    total.takeAll(interval);
    return rows;
  }

  /** Ends the current interval and returns the rows of all intervals together. */
  public List<Row> totals() {
    total.takeAll(interval);
    return total.rows();
  }

  /** The time that the datagrams given to {@link #accept} cover; zero if it cannot be told. */
  public Estimate seconds() {
    ObservationPeriod.Seconds seconds = decoder.observation().seconds();
    return new Estimate(seconds.value(), seconds.low(), seconds.high());
  }
}
