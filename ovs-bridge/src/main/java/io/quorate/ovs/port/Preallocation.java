package io.quorate.ovs.port;

import static io.quorate.ovs.port.Native.INT;
import static io.quorate.ovs.port.Native.LONG;
import static java.lang.foreign.ValueLayout.ADDRESS;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.nio.file.Path;

/** Gives a file blocks beyond its end, by fallocate(2). */
public final class Preallocation {

  private static final MethodHandle OPEN = Native.variadic("open", 2, INT, ADDRESS, INT);
  private static final MethodHandle FALLOCATE =
      Native.function("fallocate", INT, INT, INT, LONG, LONG);
  private static final MethodHandle STATX =
      Native.function("statx", INT, INT, ADDRESS, INT, INT, ADDRESS);

  private static final int WRITE_ONLY_CLOSE_ON_EXEC = 1 | 0x80000;
  private static final int KEEP_SIZE = 1;
  private static final int AT_FDCWD = -100;
  private static final int STATX_BLOCKS = 0x400;
  private static final int STATX_BYTES = 256;
  private static final int BLOCKS_AT = 48;
  private static final int BLOCK_BYTES = 512;

  private Preallocation() {}

  /**
   * Allocates the file from its size up to {@code end}. False if there is no room, or if the file
   * system reports success and allocates nothing, as ZFS does.
   */
  public static boolean allocate(Path file, long size, long end) {
    try (Arena arena = Arena.ofConfined()) {
      MemorySegment state = Native.newState(arena);
      MemorySegment name = arena.allocateFrom(file.toString());
      MemorySegment about = arena.allocate(STATX_BYTES, Long.BYTES);
      int descriptor =
          Native.call(() -> (int) OPEN.invokeExact(state, name, WRITE_ONLY_CLOSE_ON_EXEC));
      if (descriptor < 0) {
        return false;
      }
      boolean isAllocated =
          Native.call(() ->
              (int) FALLOCATE.invokeExact(state, descriptor, KEEP_SIZE, size, end - size) == 0
                  && (int) STATX.invokeExact(state, AT_FDCWD, name, 0, STATX_BLOCKS, about) == 0);
      Libc.close(state, descriptor);
      return isAllocated && about.get(LONG, BLOCKS_AT) * BLOCK_BYTES >= end;
    }
  }
}
