package io.quorate.node.log;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Objects;

/**
 * What a log knows of a group beside its records. Stored as 8 bytes of base sequence, 4 bytes of
 * name length, the name in UTF-8, and the metadata.
 *
 * @param baseSequence the group's entries below it are released
 */
@SuppressWarnings("ArrayRecordComponent") // Never compared.
record Descriptor(long baseSequence, String name, byte[] metadata) {

  byte[] encode() {
    byte[] text = name.getBytes(StandardCharsets.UTF_8);
    return ByteBuffer.allocate(Long.BYTES + Integer.BYTES + text.length + metadata.length)
        .putLong(baseSequence)
        .putInt(text.length)
        .put(text)
        .put(metadata)
        .array();
  }

  static Descriptor decode(ByteBuffer in) {
    long baseSequence = in.getLong();
    String name = new String(take(in, in.getInt()), StandardCharsets.UTF_8);
    return new Descriptor(baseSequence, name, take(in, in.remaining()));
  }

  private static byte[] take(ByteBuffer in, int length) {
    Objects.checkFromIndexSize(0, length, in.remaining());
    byte[] bytes = new byte[length];
    in.get(bytes);
    return bytes;
  }
}
