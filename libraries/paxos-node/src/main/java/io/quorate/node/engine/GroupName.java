package io.quorate.node.engine;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.regex.Pattern;

/**
 * The name of a group.
 *
 * @param key stands for the name in frames: the first 64 bits of its SHA-256
 */
public record GroupName(String text, long key) {

  private static final Pattern VALID = Pattern.compile("[A-Za-z0-9._-]{1,100}");

  /** Includes the key, because some file systems ignore case. */
  public String fileName() {
    return text + "-" + HexFormat.of().toHexDigits(key);
  }

  public static GroupName of(String text) {
    if (!VALID.matcher(text).matches()) {
      throw new IllegalArgumentException(
          "a group's name must be 1 to 100 ASCII letters, digits, dots, hyphens and underscores");
    }
    try {
      byte[] hash = MessageDigest.getInstance("SHA-256").digest(text.getBytes(UTF_8));
      return new GroupName(text, ByteBuffer.wrap(hash).getLong());
    } catch (NoSuchAlgorithmException e) {
      throw new AssertionError("every Java platform has SHA-256", e);
    }
  }
}
