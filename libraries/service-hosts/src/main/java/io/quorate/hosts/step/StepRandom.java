package io.quorate.hosts.step;

import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.util.random.RandomGenerator;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;

/**
 * The random numbers of a {@link SteppedServer}: HMAC-SHA256 of a step's number and a counter,
 * keyed by the seed. They do not depend on earlier steps, which a loaded server has not run.
 */
final class StepRandom implements RandomGenerator {

  private static final String ALGORITHM = "HmacSHA256";

  private final Step.Seed seed;

  /** Null until a number is drawn, since many programs draw none. */
  private @Nullable Mac mac;

  private ByteBuffer block = ByteBuffer.allocate(0);
  private long step;
  private long blocks;

  StepRandom(Step.Seed seed) {
    this.seed = seed;
  }

  boolean hasSeed(Step.Seed other) {
    return seed.equals(other);
  }

  void begin(long number) {
    step = number;
    blocks = 0;
    block.limit(0);
  }

  @Override
  public long nextLong() {
    if (!block.hasRemaining()) {
      mac = mac == null ? keyed() : mac;
      block = ByteBuffer.wrap(mac.doFinal(bytes(step, blocks++)));
    }
    return block.getLong();
  }

  private Mac keyed() {
    try {
      Mac keyed = Mac.getInstance(ALGORITHM);
      keyed.init(new SecretKeySpec(bytes(seed.high(), seed.low()), ALGORITHM));
      return keyed;
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("every JDK has " + ALGORITHM, e);
    }
  }

  private static byte[] bytes(long first, long second) {
    return ByteBuffer.allocate(2 * Long.BYTES).putLong(first).putLong(second).array();
  }
}
