package io.quorate.ovs.xdp;

import io.quorate.base.disk.UncheckedIo;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;

/**
 * The kernel's own monotonic clock, which BPF programs read. {@link System#nanoTime} differs from
 * it by the offset of the process's time namespace; see time_namespaces(7).
 */
public final class KernelClock {

  /** A kernel without time namespaces lacks this file. */
  private static final Path OFFSETS = Path.of("/proc/self/timens_offsets");

  private static final long OFFSET_NS =
      Files.exists(OFFSETS) ? offsetNs(UncheckedIo.get(() -> Files.readString(OFFSETS))) : 0;

  private KernelClock() {}

  /** The first line has the name of the monotonic clock, seconds and nanoseconds. */
  static long offsetNs(String offsets) {
    String[] words = offsets.split("\\s+", -1);
    return TimeUnit.SECONDS.toNanos(Long.parseLong(words[1])) + Long.parseLong(words[2]);
  }

  /** What the clock shows at this {@link System#nanoTime}. */
  public static long at(long nanoTime) {
    return nanoTime - OFFSET_NS;
  }
}
