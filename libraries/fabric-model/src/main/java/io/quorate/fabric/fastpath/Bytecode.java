package io.quorate.fabric.fastpath;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.LongBuffer;
import java.util.Objects;

/** The compiled {@code phase2.c}, and what a loader must give it. */
public final class Bytecode {

  /** The constant that stands for the address of the shared memory. */
  public static final long MEMORY = 0x5150_0001_0000_0000L;

  /** The constant that stands for the journal, a ring buffer. */
  public static final long JOURNAL = 0x5150_0002_0000_0000L;

  public static final int MEMORY_BYTES = SharedMemory.BYTES;

  /** Room for {@link FastPath#AHEAD_SLOTS_MAX} entries of the greatest length. */
  public static final int JOURNAL_BYTES = 1 << 17;

  /** The opcode that loads a constant of 64 bits, and takes two instructions' room. */
  public static final int LOAD_WIDE = 0x18;

  private Bytecode() {}

  /** The instructions of RFC 9669, for a little-endian processor. */
  public static long[] read() {
    try (InputStream in =
        Objects.requireNonNull(Bytecode.class.getResourceAsStream("phase2.bpf"))) {
      LongBuffer words =
          ByteBuffer.wrap(in.readAllBytes()).order(ByteOrder.LITTLE_ENDIAN).asLongBuffer();
      long[] code = new long[words.remaining()];
      words.get(code);
      return code;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The constant of the {@link #LOAD_WIDE} at this index. */
  public static long constant(long[] code, int index) {
    return code[index] >>> 32 | code[index + 1];
  }
}
