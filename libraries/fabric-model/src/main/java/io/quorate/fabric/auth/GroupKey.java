package io.quorate.fabric.auth;

import io.quorate.base.file.BadFile;
import io.quorate.base.file.TextFile;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.security.GeneralSecurityException;
import java.util.HexFormat;
import java.util.Set;
import java.util.regex.Pattern;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/** The 128-bit key that all replicas and edges of a fabric share. It is never printed. */
public final class GroupKey {

  private static final Pattern DIGITS = Pattern.compile("[0-9a-fA-F]{32}");

  /** Separators between the bytes that a tool has printed, and around a line. */
  private static final Pattern BETWEEN = Pattern.compile("[\\s:-]+");

  private static final int TEXT_BYTES_MAX = 256;
  private static final String MEND =
      "create one with: (umask 077; od -An -N16 -tx1 /dev/urandom | tr -d ' ' > FILE)";

  private final long k0;
  private final long k1;

  private GroupKey(byte[] key) {
    ByteBuffer words = ByteBuffer.wrap(key).order(ByteOrder.LITTLE_ENDIAN);
    this.k0 = words.getLong();
    this.k1 = words.getLong();
  }

  /**
   * A key that is in no file.
   *
   * @throws IllegalArgumentException unless it has 16 bytes
   */
  public static GroupKey of(byte[] key) {
    if (key.length != 2 * Long.BYTES) {
      throw new IllegalArgumentException("a group key has 16 bytes, not " + key.length);
    }
    return new GroupKey(key);
  }

  /**
   * Reads a key: 32 hexadecimal digits, saved by any editor, with blanks or colons between them or
   * without.
   *
   * @throws BadFile if it is not a key, if anyone but the file's owner and group can read it, or if
   *     anyone but its owner can write it
   */
  public static GroupKey read(Path file) {
    String name = file.toString();
    byte[] text;
    try {
      checkPermissions(file);
      try (InputStream in = Files.newInputStream(file)) {
        text = in.readNBytes(TEXT_BYTES_MAX + 1);
      }
    } catch (IOException e) {
      throw BadFile.whole(name, "the group key cannot be read: " + e, MEND);
    }
    // Error messages must not quote the key.
    boolean whole = text.length <= TEXT_BYTES_MAX;
    String digits = whole ? BETWEEN.matcher(TextFile.of(name, text).text()).replaceAll("") : "";
    if (!DIGITS.matcher(digits).matches()) {
      throw BadFile.whole(name, "a group key must be exactly 32 hexadecimal digits", MEND);
    }
    return new GroupKey(HexFormat.of().parseHex(digits));
  }

  private static void checkPermissions(Path file) throws IOException {
    Set<PosixFilePermission> granted = Files.getPosixFilePermissions(file);
    if (granted.contains(PosixFilePermission.OTHERS_READ)
        || granted.contains(PosixFilePermission.OTHERS_WRITE)
        || granted.contains(PosixFilePermission.GROUP_WRITE)) {
      throw BadFile.whole(
          file.toString(),
          "other users can read or write the group key",
          "run chmod 600 on it, and create a new key if anyone may have read it");
    }
  }

  /** Tells keys apart, and reveals nothing of them. */
  public String fingerprint() {
    return HexFormat.of().toHexDigits((int) code(new byte[0]));
  }

  /** A secret of 32 bytes for another purpose, which reveals nothing of this key. */
  public byte[] derive(String purpose) {
    try {
      Mac mac = Mac.getInstance("HmacSHA256");
      mac.init(
          new SecretKeySpec(
              ByteBuffer.allocate(2 * Long.BYTES).putLong(k0).putLong(k1).array(),
              mac.getAlgorithm()));
      return mac.doFinal(purpose.getBytes(StandardCharsets.UTF_8));
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("this Java lacks HMAC-SHA256", e);
    }
  }

  long code(byte[] covered) {
    return SipHash.of(k0, k1, covered);
  }

  @Override
  public String toString() {
    return "GroupKey";
  }
}
