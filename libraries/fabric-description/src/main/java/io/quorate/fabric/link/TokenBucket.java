package io.quorate.fabric.link;

import io.quorate.fabric.Link;
import java.util.PriorityQueue;

/**
 * A link as Linux shapes it with htb and netem. A frame leaves at once unless the bucket is in
 * debt, and costs only its own bytes. It keeps its place in the queue until it arrives, because
 * netem's limit counts the frames that it delays.
 */
public final class TokenBucket implements Transmitter {

  private final long bitsPerSecond;
  private final long burstNs;
  private final int framesMax;
  private final PriorityQueue<Long> arrivalsNs = new PriorityQueue<>();

  /** When the bucket will be full again. */
  private long fullNs = Long.MIN_VALUE / 2;

  public TokenBucket(Link link) {
    this.bitsPerSecond = link.bitsPerSecond();
    this.burstNs = refillNs(link.burstBytes());
    this.framesMax = link.queueFrames();
  }

  private long refillNs(int bytes) {
    return bitsPerSecond == 0 ? 0 : Math.ceilDiv(bytes * 8_000_000_000L, bitsPerSecond);
  }

  @Override
  public long departureNs(long nowNs, int frameBytes) {
    if (!hasRoom(nowNs)) {
      return FULL;
    }
    long departureNs = Math.max(nowNs, fullNs - burstNs);
    fullNs = Math.max(fullNs, departureNs) + refillNs(frameBytes);
    return departureNs;
  }

  /** The frame that was just accepted has its place until then. */
  void holdUntil(long arrivalNs) {
    arrivalsNs.add(arrivalNs);
  }

  @Override
  public int waiting(long nowNs) {
    while (!arrivalsNs.isEmpty() && arrivalsNs.element() <= nowNs) {
      arrivalsNs.remove();
    }
    return arrivalsNs.size();
  }

  @Override
  public boolean hasRoom(long nowNs) {
    return waiting(nowNs) < framesMax;
  }

  @Override
  public void clear() {
    arrivalsNs.clear();
    fullNs = Long.MIN_VALUE / 2;
  }
}
