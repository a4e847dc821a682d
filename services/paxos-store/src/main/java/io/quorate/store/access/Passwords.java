package io.quorate.store.access;

import com.google.protobuf.ByteString;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.random.RandomGenerator;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;

/** Hashes by PBKDF2 (RFC 8018), stored as the count of rounds, the salt and the result. Slow. */
public final class Passwords {

  private static final String ALGORITHM = "PBKDF2WithHmacSHA256";
  private static final int SALT_BYTES = 16;
  private static final int HASH_BYTES = 32;

  /** The costs are those of bcrypt, which etcd uses: each step doubles the work. */
  public static final int COST_MIN = 4;

  public static final int COST_MAX = 31;
  public static final int USUAL_COST = 10;

  private static final long ROUNDS_AT_USUAL_COST = 200_000;

  private final int newRounds;

  /** New hashes get this cost. A stored one is checked at its own. */
  public Passwords(int cost) {
    this.newRounds = rounds(cost);
  }

  static int rounds(int cost) {
    assert cost >= COST_MIN && cost <= COST_MAX : cost;
    return (int) Math.min((ROUNDS_AT_USUAL_COST << cost) >> USUAL_COST, Integer.MAX_VALUE);
  }

  public ByteString hash(String password, RandomGenerator random) {
    byte[] salt = new byte[SALT_BYTES];
    random.nextBytes(salt);
    return ByteString.copyFrom(hash(password, newRounds, salt));
  }

  /** Takes as long for an empty hash, which nothing matches, so as not to reveal who exists. */
  public boolean matches(String password, ByteString stored) {
    byte[] salt = new byte[SALT_BYTES];
    int rounds = newRounds;
    if (!stored.isEmpty()) {
      ByteBuffer fields = stored.asReadOnlyByteBuffer();
      rounds = fields.getInt();
      fields.get(salt);
    }
    return MessageDigest.isEqual(hash(password, rounds, salt), stored.toByteArray());
  }

  private static byte[] hash(String password, int rounds, byte[] salt) {
    PBEKeySpec input = new PBEKeySpec(password.toCharArray(), salt, rounds, HASH_BYTES * Byte.SIZE);
    try {
      byte[] hash = SecretKeyFactory.getInstance(ALGORITHM).generateSecret(input).getEncoded();
      return ByteBuffer.allocate(Integer.BYTES + SALT_BYTES + HASH_BYTES)
          .putInt(rounds)
          .put(salt)
          .put(hash)
          .array();
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("every Java has " + ALGORITHM, e);
    }
  }
}
