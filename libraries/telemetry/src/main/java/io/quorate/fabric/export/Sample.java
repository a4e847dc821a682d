package io.quorate.fabric.export;

import org.jspecify.annotations.Nullable;

/**
 * Sampled packets of one flow: an sFlow sample, or one direction of a NetFlow or IPFIX record.
 *
 * @param bytes of all the sampled packets together
 * @param oneIn the inverse of the sampling probability
 * @param counts which counts the agent gave; a missing one is 0
 * @param rate null if {@code oneIn} is final; otherwise {@code oneIn} is its present value
 */
public record Sample(
    Key key, long packets, long bytes, double oneIn, Counts counts, @Nullable Rate rate) {

  /** A sample with both counts and its own rate. */
  public Sample(Key key, long packets, long bytes, double oneIn) {
    this(key, packets, bytes, oneIn, Counts.BOTH, null);
  }

  /** Which of its two counts a sample has. */
  public enum Counts {
    BOTH,
    ONLY_PACKETS,
    ONLY_BYTES
  }

  /** Which bytes of a packet are counted. */
  public enum Layer {
    /** From the Ethernet header on, without the frame check sequence. */
    FRAME,
    /** From the IP header on. */
    IP,
    /** After the TCP or UDP header. */
    PAYLOAD
  }

  /**
   * What a collector sums by.
   *
   * @param agent its IP address
   * @param sampler its name, or else the sFlow data source or the IPFIX {@link #pointName}
   * @param dropped the reason; empty for packets that were not dropped
   */
  public record Key(String agent, String sampler, FlowId flow, String dropped, Layer layer) {

    // Written out, because a collector calls both for every sample.
    @Override
    public int hashCode() {
      return ((agent.hashCode() * 31 + sampler.hashCode()) * 31 + dropped.hashCode()) * 31
          + flow.hashCode();
    }

    @Override
    public boolean equals(Object other) {
      return other instanceof Key that
          && flow.equals(that.flow)
          && agent.equals(that.agent)
          && sampler.equals(that.sampler)
          && dropped.equals(that.dropped)
          && layer == that.layer;
    }

    /** The key of all flows of this sampler. */
    public Key anyFlow() {
      return new Key(agent, sampler, FlowId.ANY, dropped, layer);
    }
  }

  /** The name of an IPFIX sampler that exports none. */
  public static String pointName(long domain, long point) {
    return "point " + domain + ":" + point;
  }
}
