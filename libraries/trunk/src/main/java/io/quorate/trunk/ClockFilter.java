package io.quorate.trunk;

import io.quorate.trunk.wire.Heartbeat;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Comparator;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/**
 * Estimates a peer's clock as NTP does (RFC 5905, sections 8 and 10): of the last eight exchanges,
 * the one with the shortest round trip was disturbed least by queues.
 */
final class ClockFilter {

  private static final int SAMPLES = 8;

  private final Queue<ClockSample> samples = new ArrayDeque<>();
  private volatile @Nullable ClockSample best;

  void add(Heartbeat heartbeat, long transmitMicros, long arrivalMicros) {
    long outward = heartbeat.receiveMicros() - heartbeat.originMicros();
    long back = arrivalMicros - transmitMicros;
    if (outward + back < 0) {
      return; // A clock was set during the exchange.
    }
    if (samples.size() == SAMPLES) {
      samples.remove();
    }
    samples.add(new ClockSample((outward - back) / 2, outward + back));
    best = Collections.min(samples, Comparator.comparingLong(ClockSample::roundTripMicros));
  }

  @Nullable ClockSample best() {
    return best;
  }
}
