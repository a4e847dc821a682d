package io.quorate.fabric.flow;

import java.util.List;

/**
 * A limit on how much goes through the flows that name it ({@code meter:N}). Traffic above the rate
 * of a band is dropped.
 *
 * @param id 1..0xffff0000
 * @param unit what rates and bursts count
 * @param bands in the order given, at least one
 */
public record Meter(long id, Unit unit, List<Band> bands) {
  /** Highest id. */
  public static final long ID_MAX = 0xffff_0000L;

  /** What rates and bursts count. */
  public enum Unit {
    /** Kilobits per second. */
    KBPS,
    /** Frames per second. */
    PKTPS
  }

  /**
   * A rate beyond which frames are dropped.
   *
   * @param rate in the meter's unit, from 1
   * @param burst the burst size, in the same unit; 0 = one second's worth
   */
  public record Band(long rate, long burst) {}

  public Meter {
    bands = List.copyOf(bands);
  }

  /** In {@code ovs-ofctl} syntax; reads back equal. */
  @Override
  public String toString() {
    boolean burst = bands.stream().anyMatch(band -> band.burst() != 0);
    StringBuilder text = new StringBuilder("meter=" + id + ",");
    text.append(unit == Unit.KBPS ? "kbps" : "pktps")
        .append(burst ? ",burst" : "")
        .append(",bands=");
    for (int i = 0; i < bands.size(); i++) {
      text.append(i == 0 ? "" : ",").append("type=drop,rate=").append(bands.get(i).rate());
      text.append(burst ? ",burst_size=" + bands.get(i).burst() : "");
    }
    return text.toString();
  }
}
