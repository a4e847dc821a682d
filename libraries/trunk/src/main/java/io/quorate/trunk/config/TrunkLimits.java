package io.quorate.trunk.config;

import java.time.Duration;

/**
 * The bounds of a trunk.
 *
 * @param messageBytes the longest payload; a connection uses the smaller of its two ends' limits
 * @param queueBytes how much may wait for one peer; an empty queue accepts any one message
 * @param lowWaterBytes a peer becomes writable again when its queue falls to this
 * @param highWaterBytes a peer stops being writable when its queue reaches this
 * @param peers the most peers, configured or admitted
 * @param endpoints the most endpoints that autobind may bind
 * @param deadAfter how long a peer may be silent before it is down
 */
public record TrunkLimits(
    int messageBytes,
    long queueBytes,
    long lowWaterBytes,
    long highWaterBytes,
    int peers,
    int endpoints,
    Duration deadAfter) {

  /** The highest possible {@link #messageBytes}. */
  public static final int MESSAGE_BYTES_MAX = 256 << 20;

  /** The lowest possible {@link #deadAfter}. */
  public static final Duration DEAD_AFTER_MIN = Duration.ofMillis(100);

  /** Messages of 4 MiB, queues of 16 MiB, 256 peers, 1,024 endpoints, 3 seconds. */
  public static final TrunkLimits DEFAULT =
      new TrunkLimits(4 << 20, 16 << 20, 512 << 10, 1 << 20, 256, 1024, Duration.ofSeconds(3));

  public TrunkLimits {
    require(
        messageBytes > 0 && messageBytes <= MESSAGE_BYTES_MAX,
        "message must be between 1B and 256MiB");
    require(
        lowWaterBytes >= 0 && lowWaterBytes < highWaterBytes, "low-water must be below high-water");
    require(highWaterBytes <= queueBytes, "high-water must not exceed queue");
    require(peers > 0 && endpoints > 0, "peers and endpoints must be at least 1");
    require(
        deadAfter.compareTo(DEAD_AFTER_MIN) >= 0 && deadAfter.compareTo(Duration.ofHours(1)) <= 0,
        "dead-after must be between 100ms and 1h");
  }

  private static void require(boolean condition, String problem) {
    if (!condition) {
      throw new IllegalArgumentException(problem);
    }
  }

  public TrunkLimits withMessageBytes(int messageBytes) {
    return new TrunkLimits(
        messageBytes, queueBytes, lowWaterBytes, highWaterBytes, peers, endpoints, deadAfter);
  }

  /** Also sets the water marks, to 1/32 and 1/16 of the queue. */
  public TrunkLimits withQueueBytes(long queueBytes) {
    return new TrunkLimits(
        messageBytes,
        queueBytes,
        queueBytes / 32,
        Math.ceilDiv(queueBytes, 16),
        peers,
        endpoints,
        deadAfter);
  }

  public TrunkLimits withWaterMarks(long lowWaterBytes, long highWaterBytes) {
    return new TrunkLimits(
        messageBytes, queueBytes, lowWaterBytes, highWaterBytes, peers, endpoints, deadAfter);
  }

  public TrunkLimits withPeers(int peers) {
    return new TrunkLimits(
        messageBytes, queueBytes, lowWaterBytes, highWaterBytes, peers, endpoints, deadAfter);
  }

  public TrunkLimits withEndpoints(int endpoints) {
    return new TrunkLimits(
        messageBytes, queueBytes, lowWaterBytes, highWaterBytes, peers, endpoints, deadAfter);
  }

  public TrunkLimits withDeadAfter(Duration deadAfter) {
    return new TrunkLimits(
        messageBytes, queueBytes, lowWaterBytes, highWaterBytes, peers, endpoints, deadAfter);
  }
}
