package io.quorate.fabric;

import java.time.Duration;

/**
 * The settings that links between switches and host links share.
 *
 * @param <B> the builder itself
 */
abstract class WireBuilder<B> extends Draft {

  abstract B self();

  /** Propagation delay, always the same. */
  public B latency(Duration delay) {
    put("latency", delay);
    return self();
  }

  /** Propagation delay, drawn evenly between these for each frame. */
  public B latency(Duration least, Duration most) {
    put("latency", text(least) + ".." + text(most));
    return self();
  }

  /** Propagation delay, drawn for each frame. */
  public B latency(Latency drawn) {
    put("latency", drawn);
    return self();
  }

  /** Bandwidth in each direction; 0 is not limited. */
  public B bitsPerSecond(long bits) {
    put("bandwidth", bits == 0 ? "unlimited" : bits + "bit/s");
    return self();
  }

  /** Frames that may wait in each direction; a further one is dropped. */
  public B queueFrames(int frames) {
    put("queue", frames);
    return self();
  }

  /** Limits the bandwidth with a token bucket of this size, as Linux's {@code tc} does. */
  public B burstBytes(int bytes) {
    put("burst", bytes + " bytes");
    return self();
  }

  /** Probability that a frame is lost, 0 to 1, with no fault injected. */
  public B loss(double probability) {
    putShare("loss", probability);
    return self();
  }
}
