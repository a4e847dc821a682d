package io.quorate.ovs.port;

import static io.quorate.ovs.port.Native.INT;
import static io.quorate.ovs.port.Native.LONG;
import static java.lang.foreign.ValueLayout.ADDRESS;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.util.Arrays;
import java.util.BitSet;

/** The processors on which the calling thread may run; see sched_setaffinity(2). Linux only. */
public final class Affinity {

  private static final MethodHandle GET =
      Native.function("sched_getaffinity", INT, INT, LONG, ADDRESS);
  private static final MethodHandle SET =
      Native.function("sched_setaffinity", INT, INT, LONG, ADDRESS);

  /** Enough for the 8,192 processors that Linux supports. */
  private static final int MASK_WORDS = 128;

  private Affinity() {}

  /** Their numbers, in ascending order; none if the system does not tell. */
  public static int[] allowed() {
    try (Arena arena = Arena.ofConfined()) {
      MemorySegment mask = arena.allocate(LONG, MASK_WORDS);
      return call(GET, arena, mask)
          ? BitSet.valueOf(mask.toArray(LONG)).stream().toArray()
          : new int[0];
    }
  }

  /** Keeps the thread, and those that it starts later, on these processors; false if refused. */
  public static boolean keepOn(int... processors) {
    try (Arena arena = Arena.ofConfined()) {
      MemorySegment mask = arena.allocate(LONG, MASK_WORDS);
      BitSet bits = new BitSet();
      Arrays.stream(processors).forEach(bits::set);
      mask.copyFrom(MemorySegment.ofArray(bits.toLongArray()));
      return call(SET, arena, mask);
    }
  }

  private static boolean call(MethodHandle function, Arena arena, MemorySegment mask) {
    MemorySegment state = Native.newState(arena);
    return Native.call(() -> (int) function.invokeExact(state, 0, mask.byteSize(), mask)) == 0;
  }
}
