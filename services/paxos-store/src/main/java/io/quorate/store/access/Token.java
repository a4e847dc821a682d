package io.quorate.store.access;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.ByteString;
import io.quorate.store.proto.User;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.random.RandomGenerator;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;

/**
 * Proves that a user has shown the current password. It is signed with a replicated key, so every
 * member accepts it, also after a restart, and none has to remember it.
 *
 * @param expiresAt in seconds since 1970
 */
public record Token(String user, long expiresAt, String signature) {

  private static final String ALGORITHM = "HmacSHA256";
  private static final int KEY_BYTES = 32;
  private static final Base64.Encoder BASE64 = Base64.getUrlEncoder().withoutPadding();

  /** A random key for signing. */
  public static ByteString newKey(RandomGenerator random) {
    byte[] key = new byte[KEY_BYTES];
    random.nextBytes(key);
    return ByteString.copyFrom(key);
  }

  public static Token issue(User user, long expiresAt, ByteString key) {
    try {
      Mac mac = Mac.getInstance(ALGORITHM);
      mac.init(new SecretKeySpec(key.toByteArray(), ALGORITHM));
      String signed = expiresAt + "." + user.getPasswordRevision() + "." + user.getName();
      return new Token(
          user.getName(), expiresAt, BASE64.encodeToString(mac.doFinal(signed.getBytes(UTF_8))));
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("every Java has " + ALGORITHM, e);
    }
  }

  /** Null if the text is not a token. */
  public static @Nullable Token parse(String text) {
    String[] parts = text.split("\\.", -1);
    try {
      return parts.length != 3
          ? null
          : new Token(
              new String(Base64.getUrlDecoder().decode(parts[0]), UTF_8),
              Long.parseLong(parts[1]),
              parts[2]);
    } catch (IllegalArgumentException _) {
      return null;
    }
  }

  /** Does not look at the time, which only the member that takes a request knows. */
  boolean isValidFor(User owner, ByteString key) {
    return MessageDigest.isEqual(
        signature.getBytes(UTF_8), issue(owner, expiresAt, key).signature().getBytes(UTF_8));
  }

  public String text() {
    return BASE64.encodeToString(user.getBytes(UTF_8)) + "." + expiresAt + "." + signature;
  }
}
