package io.quorate.store.keys;

import com.google.protobuf.ByteString;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The keys from one up to, but without, another. Keys are ordered as unsigned bytes. */
public final class KeyRange {

  public static final KeyRange ALL = new KeyRange(new byte[0], null);

  public static final Comparator<KeyRange> BY_START =
      Comparator.comparing(KeyRange::start, Arrays::compareUnsigned);

  private final byte[] start;
  private final byte @Nullable [] end;

  private KeyRange(byte[] start, byte @Nullable [] end) {
    this.start = start;
    this.end = end;
  }

  /** As requests name it: an empty end means the key alone, and a zero byte all keys from it on. */
  public static KeyRange of(ByteString key, ByteString end) {
    if (end.isEmpty()) {
      return only(key.toByteArray());
    }
    boolean isOpen = end.size() == 1 && end.byteAt(0) == 0;
    return new KeyRange(key.toByteArray(), isOpen ? null : end.toByteArray());
  }

  public static KeyRange only(byte[] key) {
    return new KeyRange(key, Arrays.copyOf(key, key.length + 1));
  }

  /** The end with which a request names all keys that begin with a prefix. */
  public static ByteString prefixEnd(ByteString prefix) {
    byte[] end = prefix.toByteArray();
    for (int i = end.length - 1; i >= 0; i--) {
      if (++end[i] != 0) {
        return ByteString.copyFrom(end, 0, i + 1);
      }
    }
    return ByteString.copyFrom(new byte[1]);
  }

  /** The lowest key; not to be changed. */
  public byte[] start() {
    return start;
  }

  public boolean startsAfter(byte[] key) {
    return Arrays.compareUnsigned(key, start) < 0;
  }

  public boolean endsBefore(byte[] key) {
    return end != null && Arrays.compareUnsigned(key, end) >= 0;
  }

  public boolean contains(byte[] key) {
    return !startsAfter(key) && !endsBefore(key);
  }

  public boolean isEmpty() {
    return endsBefore(start);
  }

  /** Whether ranges, which are sorted by their starts, have all its keys between them. */
  public boolean isCoveredBy(List<KeyRange> sorted) {
    byte[] uncovered = start;
    for (KeyRange next : sorted) {
      if (next.contains(uncovered)) {
        if (next.end == null || endsBefore(next.end)) {
          return true;
        }
        uncovered = next.end;
      }
    }
    return false;
  }

  public boolean isOneKey() {
    return end != null
        && end.length == start.length + 1
        && end[start.length] == 0
        && Arrays.equals(start, 0, start.length, end, 0, start.length);
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof KeyRange range
        && Arrays.equals(start, range.start)
        && Arrays.equals(end, range.end);
  }

  @Override
  public int hashCode() {
    return 31 * Arrays.hashCode(start) + Arrays.hashCode(end);
  }
}
