package io.quorate.fabric.auth;

import io.quorate.fabric.packet.Ethernet;
import io.quorate.paxos.message.MessageSizes;
import io.quorate.paxos.wire.AuthField;
import io.quorate.paxos.wire.Decoder;
import io.quorate.paxos.wire.EtherType;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.util.List;
import javax.crypto.Cipher;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;

/**
 * Encrypts the value of a sealed message with AES-256 in counter mode. All values are encrypted,
 * because the servers' seed travels in many: in ticks, restart marks, votes of a promise, repairs,
 * and at any offset of a copied packet log.
 *
 * <p>As in SIV (RFC 5297), the counter starts from the code of the clear message. So a message
 * keeps its length, and no sender has to remember a nonce across a crash. The checksum would reveal
 * 32 bits of the value. It is sent as zero, which also marks the message as encrypted. Not
 * thread-safe.
 */
public final class FrameCipher {

  private static final int AT = Ethernet.HEADER_BYTES;
  private static final int SLOT = AT + 20;
  private static final int SEQUENCE = AT + 36;
  private static final int VALUE = AT + MessageSizes.HEADER;
  private static final int CHECKSUM = VALUE - Integer.BYTES;

  /** The counter's low bits, which number the blocks of one value. */
  private static final int BLOCK_BITS = 16;

  private final SecretKeySpec secret;
  private final List<Integer> groups;
  private final Cipher cipher;

  /** {@code groups} are the ids of those Paxos groups whose messages only switches read. */
  public FrameCipher(GroupKey key, List<Integer> groups) {
    this.secret = new SecretKeySpec(key.derive("frames"), "AES");
    this.groups = List.copyOf(groups);
    try {
      this.cipher = Cipher.getInstance("AES/CTR/NoPadding");
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("this Java lacks AES", e);
    }
  }

  /** A copy of a frame with one sealed message, or the frame itself if it has nothing to hide. */
  public byte[] encrypted(byte[] frame) {
    if (!hasValue(frame)) {
      return frame;
    }
    byte[] copy = converted(frame);
    ByteBuffer.wrap(copy).putInt(CHECKSUM, 0);
    return copy;
  }

  /** A copy whose code must still be checked; null if the untrusted frame is not encrypted. */
  public byte @Nullable [] decrypted(byte[] frame) {
    if (!hasValue(frame) || ByteBuffer.wrap(frame).getInt(CHECKSUM) != 0) {
      return null;
    }
    byte[] copy = converted(frame);
    AuthField.put(Ethernet.type(copy), copy, AT, AuthField.get(copy, AT));
    return copy;
  }

  private boolean hasValue(byte[] frame) {
    return Ethernet.isWhole(frame)
        && EtherType.of(Ethernet.type(frame)) != null
        && AuthField.messageEnd(frame, AT, frame.length) > VALUE
        && groups.contains(Decoder.group(frame, AT, frame.length));
  }

  private byte[] converted(byte[] frame) {
    // Among billions of messages, two have the same code. Their slots or sequences still differ.
    ByteBuffer header = ByteBuffer.wrap(frame);
    long number = header.getLong(SLOT) + header.getLong(SEQUENCE);
    ByteBuffer counter = ByteBuffer.allocate(2 * Long.BYTES);
    counter.putLong(AuthField.get(frame, AT)).putLong(number << BLOCK_BITS);
    byte[] copy = frame.clone();
    try {
      cipher.init(Cipher.ENCRYPT_MODE, secret, new IvParameterSpec(counter.array()));
      int length = AuthField.messageEnd(frame, AT, frame.length) - VALUE;
      var _ = cipher.doFinal(frame, VALUE, length, copy, VALUE);
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("this Java lacks AES-256", e);
    }
    return copy;
  }
}
