package io.quorate.fabric;

import java.util.List;
import java.util.stream.IntStream;

/**
 * A full-duplex link between two nodes; both directions have the same properties.
 *
 * @param name unique; by default {@code A-B}
 * @param a one end
 * @param b the other end
 * @param latency propagation delay, drawn for each frame
 * @param bitsPerSecond bandwidth; 0 = not limited
 * @param queueFrames frames that may wait for transmission in one direction; a further one is
 *     dropped
 * @param loss probability that a frame is lost, 0..1, without any fault injected
 * @param backup true if routes use it only where no other path exists
 * @param bfdIntervalNs time between the BFD packets (RFC 5880) by which its ends notice that the
 *     link has stopped carrying frames; 0 for none
 * @param burstBytes size of the token bucket that limits the bandwidth as Linux's {@code tc} does;
 *     0 for a wire, on which every frame takes time
 */
public record Link(
    String name,
    String a,
    String b,
    Latency latency,
    long bitsPerSecond,
    int queueFrames,
    double loss,
    boolean backup,
    long bfdIntervalNs,
    int burstBytes) {

  public Link {
    Checks.within("burst of link " + name, burstBytes, 0, Integer.MAX_VALUE);
    Checks.within("BFD interval of link " + name, bfdIntervalNs, 0, Long.MAX_VALUE);
    Checks.within("bits per second of link " + name, bitsPerSecond, 0, Long.MAX_VALUE);
    Checks.within("frames in the queue of link " + name, queueFrames, 1, Integer.MAX_VALUE);
    if (!(loss >= 0 && loss <= 1)) {
      throw new IllegalArgumentException("loss of link " + name + ": " + loss + " is not in 0..1");
    }
  }

  /** A wire without BFD. */
  public Link(
      String name,
      String a,
      String b,
      Latency latency,
      long bitsPerSecond,
      int queueFrames,
      double loss,
      boolean backup) {
    this(name, a, b, latency, bitsPerSecond, queueFrames, loss, backup, 0, 0);
  }

  /** This link with another latency, bandwidth and loss. */
  public Link with(Latency otherLatency, long otherBitsPerSecond, double otherLoss) {
    return new Link(
        name,
        a,
        b,
        otherLatency,
        otherBitsPerSecond,
        queueFrames,
        otherLoss,
        backup,
        bfdIntervalNs,
        burstBytes);
  }

  /**
   * Those of the keys latency, bandwidth, queue, loss and burst that differ from a file's defaults.
   */
  public List<String> changedKeys(boolean isOfHost) {
    LinkFields usual = isOfHost ? LinkFields.OF_HOST : LinkFields.BETWEEN_SWITCHES;
    List<?> own = List.of(latency, bitsPerSecond, queueFrames, loss, burstBytes);
    List<?> defaults =
        List.of(
            usual.latency(),
            usual.bitsPerSecond(),
            usual.queueFrames(),
            usual.loss(),
            usual.burstBytes());
    return IntStream.range(0, own.size())
        .filter(i -> !own.get(i).equals(defaults.get(i)))
        .mapToObj(LinkFields.KEYS::get)
        .toList();
  }

  /** True if those keys have the values of a link for which a file names none. */
  public boolean hasDefaultProperties() {
    LinkFields own = LinkFields.of(this);
    return own.equals(LinkFields.BETWEEN_SWITCHES) || own.equals(LinkFields.OF_HOST);
  }
}
