package io.quorate.fabric.fastpath;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.LongBuffer;
import java.util.Arrays;
import java.util.Objects;
import java.util.stream.IntStream;

/**
 * The compiled {@code fastpath.c}, and what a loader must give it. Each of its functions takes the
 * frame and three numbers, and returns an int.
 */
public final class Bytecode {

  /** The constant that stands for the address of the shared memory. */
  public static final long MEMORY = 0x5150_0001_0000_0000L;

  /** The constant that stands for the ring buffer by which the program wakes the process. */
  public static final long BELL = 0x5150_0002_0000_0000L;

  /** The constant that must become 1 on a host's interface, and 0 on the Paxos port. */
  public static final long WATCHES = 0x5150_0003_0000_0000L;

  /** All that the program can address. */
  public static final int MEMORY_BYTES = (1 << 24) + (1 << 13);

  /** An untagged frame of this type only starts a run. */
  public static final int KICK_TYPE = 0x7aff;

  /** The longest frame that the journal takes. */
  public static final int FRAME_BYTES_MAX = 1_518;

  /** The opcode that loads a constant of 64 bits, and takes two instructions' room. */
  public static final int LOAD_WIDE = 0x18;

  /** The low half of an instruction that calls a function of the program. */
  public static final int CALL_OWN = 0x1085;

  private static final long[] CODE = load();

  /** Tells the memory of this program from that of another release. */
  public static final long FORMAT = Arrays.hashCode(CODE) | 1L;

  private Bytecode() {}

  private static long[] load() {
    try (InputStream in =
        Objects.requireNonNull(Bytecode.class.getResourceAsStream("fastpath.bpf"))) {
      LongBuffer words =
          ByteBuffer.wrap(in.readAllBytes()).order(ByteOrder.LITTLE_ENDIAN).asLongBuffer();
      long[] code = new long[words.remaining()];
      words.get(code);
      return code;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The instructions of RFC 9669, for a little-endian processor. */
  public static long[] read() {
    return CODE.clone();
  }

  /** Where the functions begin, ascending. */
  public static int[] functions() {
    IntStream called =
        IntStream.range(0, CODE.length)
            .filter(index -> (int) CODE[index] == CALL_OWN)
            .map(index -> index + 1 + (int) (CODE[index] >> 32));
    return IntStream.concat(IntStream.of(0), called).distinct().sorted().toArray();
  }

  /** The constant of the {@link #LOAD_WIDE} at this index. */
  public static long constant(long[] code, int index) {
    return code[index] >>> 32 | code[index + 1];
  }

  /** Lets each load of the constant load a number instead, or a map if {@code kind} is not 0. */
  public static void link(long[] code, long constant, long kind, long number) {
    for (int i = 0; i < code.length; i++) {
      if ((code[i] & 0xff) == LOAD_WIDE && constant(code, i) == constant) {
        code[i] |= kind << 12 | number << 32;
        code[i + 1] = 0;
      }
    }
  }
}
