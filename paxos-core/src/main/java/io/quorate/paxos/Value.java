package io.quorate.paxos;

import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a slot is filled with: opaque bytes of a client, named by session and sequence, several of
 * these as a batch, or a no-op that fills a gap or a range of slots.
 *
 * <p>The bytes belong to the value once it is made: nobody changes them afterwards.
 */
public sealed class Value {

  // A value's kind is its class: a field for it would make every value eight bytes longer.

  private static final class Noop extends Value {
    Noop(int slots) {
      super(0, slots - 1, NO_BYTES);
    }

    @Override
    public int slots() {
      return (int) sequence() + 1;
    }
  }

  /**
   * Encodes its values only when somebody needs the bytes, and keeps them until their delivery, so
   * that the leader need not decode its own batch. Replicas on several threads may share it.
   */
  private static final class Batch extends Value {
    private final int length;
    private volatile @Nullable List<Value> parts;
    private volatile byte[] encoded;

    Batch(byte[] encoded) {
      super(0, 0, NO_BYTES);
      this.length = encoded.length;
      this.encoded = encoded;
    }

    Batch(List<Value> parts) {
      super(0, 0, NO_BYTES);
      this.length = BatchFormat.length(parts);
      this.encoded = NO_BYTES;
      this.parts = parts;
    }

    @Override
    public int length() {
      return length;
    }

    @Override
    public List<Value> parts() {
      List<Value> held = parts;
      if (held == null) {
        return BatchFormat.read(encoded);
      }
      if (encoded.length > 0) {
        parts = null; // It is being delivered, and the log need not hold both forms.
      }
      return held;
    }

    @Override
    public byte[] bytes() {
      List<Value> held = parts;
      if (held != null && encoded.length == 0) {
        encoded = BatchFormat.write(held);
      }
      return encoded;
    }
  }

  private static final class Change extends Value {
    Change(long session, long sequence, byte[] bytes) {
      super(session, sequence, bytes);
    }
  }

  private static final byte[] NO_BYTES = {};

  /** Fills a slot for which no client's value is known. */
  public static final Value NOOP = new Noop(1);

  private final long session;
  private final long sequence;
  private final byte[] bytes;

  private Value(long session, long sequence, byte[] bytes) {
    this.session = session;
    this.sequence = sequence;
    this.bytes = bytes;
  }

  /**
   * A no-op that fills its own slot and those that follow. Its sequence is the number of the
   * latter.
   *
   * @param slots 1 to {@value Limits#WINDOW_SLOTS_MOST}
   */
  public static Value noop(long slots) {
    if (slots < 1 || slots > Limits.WINDOW_SLOTS_MOST) {
      throw new IllegalArgumentException("a no-op for " + slots + " slots");
    }
    return slots == 1 ? NOOP : new Noop((int) slots);
  }

  /**
   * A client's value.
   *
   * @param session client id
   * @param sequence number of the request within its session
   * @param bytes opaque; not copied, so the caller gives them away
   */
  public static Value of(long session, long sequence, byte[] bytes) {
    return new Value(session, sequence, bytes);
  }

  /**
   * Several values in one slot, to be executed one after the other.
   *
   * @param values at least two, of clients
   */
  public static Value batch(List<Value> values) {
    assert values.size() > 1 : "a batch of " + values.size();
    return new Batch(List.copyOf(values));
  }

  /**
   * Several values in one slot.
   *
   * @param bytes as {@code BatchFormat} writes them, and not otherwise; not copied
   */
  public static Value batch(byte[] bytes) {
    assert BatchFormat.isWellFormed(bytes, 0, bytes.length) : "not a batch";
    return new Batch(bytes);
  }

  public boolean isBatch() {
    return this instanceof Batch;
  }

  /** The values that the slot stands for, in the order in which they are executed. */
  public List<Value> parts() {
    return List.of(this);
  }

  /**
   * A change of the group's configuration; a client like any other asks for it.
   *
   * @param session client id
   * @param sequence number of the request within its session
   * @param bytes the configuration as {@code ConfigurationFormat} writes it; not copied
   */
  public static Value change(long session, long sequence, byte[] bytes) {
    return new Change(session, sequence, bytes);
  }

  /** The consecutive slots that it fills: 1, except for a range. */
  public int slots() {
    return 1;
  }

  /** True for a no-op that fills several slots. */
  public boolean isRange() {
    return slots() > 1;
  }

  public boolean isNoop() {
    return this instanceof Noop;
  }

  /** True if it is the group's next configuration, and not a command for the service. */
  public boolean isChange() {
    return this instanceof Change;
  }

  public long session() {
    return session;
  }

  public long sequence() {
    return sequence;
  }

  /** The number of {@link #bytes}. */
  public int length() {
    return bytes.length;
  }

  /** The value's own bytes, not a copy; read only. */
  public byte[] bytes() {
    return bytes;
  }

  @Override
  public final boolean equals(@Nullable Object other) {
    return this == other
        || (other instanceof Value that
            && getClass() == that.getClass()
            && session == that.session
            && sequence == that.sequence
            && Arrays.equals(bytes(), that.bytes()));
  }

  @Override
  public final int hashCode() {
    long name = (session * 0xc2b2ae3d27d4eb4fL + sequence) * 0x9e3779b185ebca87L;
    return (int) (name >>> 32) + Arrays.hashCode(bytes());
  }

  @Override
  public final String toString() {
    if (isNoop()) {
      return isRange() ? "noop for " + slots() + " slots" : "noop";
    }
    return isBatch()
        ? "batch " + parts()
        : Long.toHexString(session) + ":" + sequence + " " + text();
  }

  private String text() {
    if (isChange()) {
      Configuration next = ConfigurationFormat.read(bytes);
      return "change to " + (next == null ? "nothing" : next);
    }
    for (byte b : bytes) {
      if (b < ' ' || b > '~') {
        return "0x" + HexFormat.of().formatHex(bytes);
      }
    }
    return "'" + new String(bytes, java.nio.charset.StandardCharsets.US_ASCII) + "'";
  }
}
