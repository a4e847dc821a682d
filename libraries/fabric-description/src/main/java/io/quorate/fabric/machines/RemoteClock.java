package io.quorate.fabric.machines;

import java.util.Collections;
import java.util.Comparator;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Translates the times of another machine's monotonic clock into ours, with bounds. Each exchange
 * proves that the other clock was read between our sending and our receiving, however the delay was
 * shared between the two directions. Not thread-safe.
 */
public final class RemoteClock {
  /**
   * Each of two clocks may be slewed by 500 ppm (RFC 5905, MAXFREQ in appendix A.1.1). chrony's
   * default allows 83,333 ppm. The bounds hold then too, unless the slew reverses between two
   * exchanges; to allow for that would widen every operation by tens of milliseconds.
   */
  private static final long NS_PER_DRIFT_NS = 1_000;

  private record Exchange(long sentNs, long remoteNs, long receivedNs) {
    long driftNs(long atNs) {
      return Math.abs(atNs - remoteNs) / NS_PER_DRIFT_NS;
    }

    /** True if its bounds, widened by the drift, lie within those of the other. */
    boolean outdoes(Exchange other) {
      long atNs = other.remoteNs;
      return earliestNs(atNs) - driftNs(atNs) > other.sentNs
          && latestNs(atNs) + driftNs(atNs) < other.receivedNs;
    }

    long earliestNs(long atNs) {
      return atNs - remoteNs + sentNs;
    }

    long latestNs(long atNs) {
      return atNs - remoteNs + receivedNs;
    }
  }

  /** By the other clock's time. */
  private final TreeMap<Long, Exchange> exchanges = new TreeMap<>();

  /** Call it in the order of time. An exchange that says less than its neighbour is forgotten. */
  public void exchanged(long sentNs, long remoteNs, long receivedNs) {
    Exchange next = new Exchange(sentNs, remoteNs, receivedNs);
    while (!exchanges.isEmpty() && next.outdoes(exchanges.lastEntry().getValue())) {
      exchanges.pollLastEntry();
    }
    if (exchanges.isEmpty() || !exchanges.lastEntry().getValue().outdoes(next)) {
      exchanges.put(remoteNs, next);
    }
  }

  /** No later than our clock showed when the other one showed this time. */
  public long earliestNs(long remoteNs) {
    return around(remoteNs).mapToLong(each -> each.earliestNs(remoteNs)).min().orElseThrow()
        - driftNs(remoteNs);
  }

  /** No earlier than our clock showed when the other one showed this time. */
  public long latestNs(long remoteNs) {
    return around(remoteNs).mapToLong(each -> each.latestNs(remoteNs)).max().orElseThrow()
        + driftNs(remoteNs);
  }

  /** The best guess of what to add to the other clock's times, from the shortest exchange. */
  public long offsetNs() {
    Exchange best =
        Collections.min(
            exchanges.values(),
            Comparator.comparingLong(each -> each.receivedNs() - each.sentNs()));
    return best.sentNs() + (best.receivedNs() - best.sentNs()) / 2 - best.remoteNs();
  }

  /** Bounds that satisfy both neighbours hold for a steady drift of any rate. */
  private Stream<Exchange> around(long remoteNs) {
    return Stream.of(exchanges.floorEntry(remoteNs), exchanges.ceilingEntry(remoteNs))
        .filter(Objects::nonNull)
        .map(Map.Entry::getValue);
  }

  private long driftNs(long remoteNs) {
    return around(remoteNs).mapToLong(each -> each.driftNs(remoteNs)).min().orElseThrow();
  }
}
