package io.quorate.ovs.switchprocess;

import io.quorate.ovs.topology.Deployment;
import io.quorate.ovs.topology.TopologyException;
import io.quorate.ovs.topology.Wait;
import io.quorate.ovs.xdp.KernelClock;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.VarHandle;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Lets other processes withdraw a switch's cache before they change its tables, whether its owner
 * runs, is paused or is dead. They share a mapped file, whose times are the kernel's.
 *
 * <p>The owner opens the cache only for a short lease. It writes the lease's end and then checks
 * that no change has begun since it read the tables. Another process counts its change and then
 * waits for the lease's end. So at least one of the two sees the other. Thread-safe.
 */
public final class CacheLease {

  /** A paused owner delays a change by at most this. */
  static final long LEASE_NS = 50_000_000;

  /** The version of tables that are being changed. */
  static final long CHANGING = -1;

  /** A process that dies during a change blocks the cache for this long. */
  static final long CHANGE_MAX_NS = 10_000_000_000L;

  private static final VarHandle LONG = ValueLayout.JAVA_LONG.varHandle();
  private static final long LEASE_END = 0;
  private static final long BEGUN = 8;
  private static final long ENDED = 16;
  private static final long BEGUN_AT = 24;
  private static final long FILE_BYTES = 32;

  private final MemorySegment shared;

  /** The unfinished changes that the owner has stopped waiting for. */
  private long abandoned;

  /** Opens the file, or creates it. */
  CacheLease(Path file) {
    try (FileChannel channel =
        FileChannel.open(
            file, StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
      shared = channel.map(FileChannel.MapMode.READ_WRITE, 0, FILE_BYTES, Arena.ofAuto());
    } catch (IOException e) {
      throw new TopologyException("cannot open " + file + ": " + e.getMessage(), e);
    }
  }

  /** For root: runs a change of a switch's tables while its cache, if it has one, is withdrawn. */
  public static void change(Deployment live, String switchName, Runnable change) {
    change(live, switchName, open -> Privileges.withTheirFiles(live, open), change);
  }

  /** The same for the process of another switch. */
  static void changeAsPeer(Deployment live, String switchName, Runnable change) {
    change(live, switchName, Runnable::run, change);
  }

  private static void change(
      Deployment live, String switchName, Executor asOwner, Runnable change) {
    Path file = new SwitchFiles(live, switchName).cacheLease();
    if (Files.exists(file)) {
      AtomicReference<CacheLease> lease = new AtomicReference<>();
      asOwner.execute(() -> lease.set(new CacheLease(file)));
      Objects.requireNonNull(lease.get()).change(change);
    } else {
      change.run();
    }
  }

  void change(Runnable change) {
    set(BEGUN_AT, KernelClock.at(System.nanoTime()));
    LONG.getAndAdd(shared, BEGUN, 1L);
    try {
      var _ =
          Wait.atMost(
              Duration.ofSeconds(1), () -> get(LEASE_END) < KernelClock.at(System.nanoTime()));
      change.run();
    } finally {
      LONG.getAndAdd(shared, ENDED, 1L);
    }
  }

  /** For the owner, before it reads the tables: their version, or {@link #CHANGING}. */
  long version() {
    return versionAt(System.nanoTime());
  }

  /** The end of a change counts too, because its process may only have been paused. */
  synchronized long versionAt(long nowNs) {
    long ended = get(ENDED);
    long begun = get(BEGUN);
    long unfinished = begun - ended;
    if (unfinished < abandoned || KernelClock.at(nowNs) - get(BEGUN_AT) > CHANGE_MAX_NS) {
      abandoned = unfinished;
    }
    return unfinished == abandoned ? begun + ended : CHANGING;
  }

  /** True if the owner may keep a cache of this version open until then. */
  boolean extend(long version, long untilNs) {
    set(LEASE_END, KernelClock.at(untilNs));
    return get(BEGUN) + get(ENDED) == version;
  }

  /** The owner has shut the cache. */
  void release() {
    set(LEASE_END, 0);
  }

  private long get(long at) {
    return (long) LONG.getVolatile(shared, at);
  }

  private void set(long at, long value) {
    LONG.setVolatile(shared, at, value);
  }
}
