package io.quorate.operations.server;

import io.quorate.operations.OperationFailure;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.HexFormat;
import javax.crypto.AEADBadTagException;
import javax.crypto.Cipher;
import javax.crypto.Mac;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * Encrypts and authenticates images, which hold a server's secrets and are restored by root.
 *
 * <p>Format 1 is the line {@code quorate image 1}, 32 random bytes, and chunks of 16 KiB under
 * AES-256-GCM. The key is the HMAC-SHA256 of the line and those bytes under the fabric's secret. A
 * chunk's nonce is its number. The last chunk is shorter than the others, so a missing end shows.
 */
final class ImageSeal {

  static final int CHUNK_BYTES = 16 << 10;
  static final int TAG_BYTES = 16;

  private static final byte[] FORMAT = "quorate image 1\n".getBytes(StandardCharsets.US_ASCII);
  private static final int RANDOM_BYTES = 32;
  private static final int NONCE_BYTES = 12;
  private static final String HMAC = "HmacSHA256";

  private final SecretKeySpec secret;

  ImageSeal(byte[] secret) {
    this.secret = new SecretKeySpec(secret, HMAC);
  }

  /**
   * Derives a separate encryption key for the named purpose, so that a file encrypted for one
   * purpose is rejected when it is read for another purpose.
   */
  ImageSeal derive(String purpose) {
    return new ImageSeal(
        (purpose + " " + HexFormat.of().formatHex(secret.getEncoded()))
            .getBytes(StandardCharsets.US_ASCII));
  }

  static byte[] randomBytes() {
    byte[] bytes = new byte[RANDOM_BYTES];
    new SecureRandom().nextBytes(bytes);
    return bytes;
  }

  void seal(InputStream plain, OutputStream sealed) throws IOException {
    byte[] salt = randomBytes();
    sealed.write(FORMAT);
    sealed.write(salt);
    convert(Cipher.ENCRYPT_MODE, salt, plain, sealed);
  }

  /** Writes only bytes that are authentic. They are the whole image only if this method returns. */
  void open(InputStream sealed, OutputStream plain) throws IOException {
    if (!Arrays.equals(sealed.readNBytes(FORMAT.length), FORMAT)) {
      throw new OperationFailure("the image is damaged, or a later release has written it");
    }
    convert(Cipher.DECRYPT_MODE, sealed.readNBytes(RANDOM_BYTES), sealed, plain);
  }

  private void convert(int mode, byte[] salt, InputStream from, OutputStream to)
      throws IOException {
    int leastBytes = mode == Cipher.DECRYPT_MODE ? TAG_BYTES : 0;
    byte[] chunk = new byte[CHUNK_BYTES + leastBytes];
    byte[] converted = new byte[CHUNK_BYTES + TAG_BYTES];
    try {
      Mac mac = Mac.getInstance(HMAC);
      mac.init(secret);
      mac.update(FORMAT);
      SecretKeySpec key = new SecretKeySpec(mac.doFinal(salt), "AES");
      Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
      int length = chunk.length;
      for (long number = 0; length == chunk.length; number++) {
        length = from.readNBytes(chunk, 0, chunk.length);
        if (length < leastBytes) {
          throw new OperationFailure("the image is damaged: its end is missing");
        }
        byte[] nonce = ByteBuffer.allocate(NONCE_BYTES).putLong(number).array();
        cipher.init(mode, key, new GCMParameterSpec(TAG_BYTES * Byte.SIZE, nonce));
        to.write(converted, 0, cipher.doFinal(chunk, 0, length, converted));
      }
    } catch (AEADBadTagException e) {
      throw new OperationFailure("the image is damaged, or was sealed with another key", e);
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("this Java lacks AES-GCM", e);
    }
  }
}
