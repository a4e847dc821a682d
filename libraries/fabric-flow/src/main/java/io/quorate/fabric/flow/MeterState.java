package io.quorate.fabric.flow;

/**
 * The buckets of a meter, one for each band, as the userspace datapath of Open vSwitch has them:
 * filled by the millisecond, in thousandths of a frame or in bits.
 */
final class MeterState {
  private static final long NS_PER_MS = 1_000_000;

  private final Meter meter;
  private final long[] full;
  private final long[] buckets;
  private long filledMs;

  MeterState(Meter meter, long nowNs) {
    this.meter = meter;
    this.full =
        meter.bands().stream()
            .mapToLong(band -> 1000 * (band.burst() == 0 ? band.rate() : band.burst()))
            .toArray();
    this.buckets = full.clone();
    this.filledMs = nowNs / NS_PER_MS;
  }

  Meter meter() {
    return meter;
  }

  /** Takes a frame out of the buckets; false if one of them has too little. */
  boolean passes(int frameBytes, long nowNs) {
    long nowMs = nowNs / NS_PER_MS;
    long volume = meter.unit() == Meter.Unit.PKTPS ? 1000 : frameBytes * 8L;
    boolean passes = true;
    for (int i = 0; i < buckets.length; i++) {
      long rate = meter.bands().get(i).rate();
      long elapsedMs = Math.min(nowMs - filledMs, full[i] / rate + 1);
      buckets[i] = Math.min(full[i], buckets[i] + elapsedMs * rate);
      if (buckets[i] >= volume) {
        buckets[i] -= volume;
      } else {
        passes = false;
      }
    }
    filledMs = nowMs;
    return passes;
  }
}
