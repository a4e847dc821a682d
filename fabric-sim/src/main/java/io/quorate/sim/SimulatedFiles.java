package io.quorate.sim;

import io.quorate.base.random.SeededRandom;
import io.quorate.hosts.driver.HostFiles;
import io.quorate.hosts.driver.MemoryFiles;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A member's files on a disk that can be full, and that loses in a power cut all that {@link
 * HostFiles} allows.
 */
final class SimulatedFiles implements HostFiles {

  private static final int SECTOR_BYTES = 512;

  /** A sync takes up to 0.25 ms, or twice that, and so on up to an eighth of a second. */
  private static final long SYNC_NS = 250_000;

  private static final int SYNC_SCALES = 10;
  private static final int DAMAGES_MAX = 4;

  /** A power cut may lose a change that is one sector's write, and yet keep later changes. */
  private record Change(boolean isSector, Consumer<HostFiles> effect) {}

  private final Simulator simulator;
  private final SeededRandom random;
  private final boolean isBad;
  private final Runnable answered;

  private final MemoryFiles durable = new MemoryFiles();
  private final ArrayDeque<Change> unsynced = new ArrayDeque<>();

  /** By file, the length up to which it has room on a full disk too. */
  private final Map<String, Long> reserved = new TreeMap<>();

  private MemoryFiles present = new MemoryFiles();
  private long changes;
  private int fills;

  /**
   * The callback that kills the switch's process when an injected sync failure occurs. It returns
   * false if no process is running. Null while no failure is pending.
   */
  private @Nullable BooleanSupplier failure;

  /**
   * A disk that {@code isBad} damages synced bytes. {@code answered} runs after the callback of a
   * sync.
   */
  SimulatedFiles(Simulator simulator, SeededRandom random, boolean isBad, Runnable answered) {
    this.isBad = isBad;
    this.simulator = simulator;
    this.random = random;
    this.answered = answered;
  }

  private void change(boolean isSector, Consumer<HostFiles> effect) {
    effect.accept(present);
    unsynced.add(new Change(isSector, effect));
    changes++;
  }

  @Override
  public List<String> names() {
    return present.names();
  }

  @Override
  public long size(String name) {
    return present.size(name);
  }

  @Override
  public byte[] read(String name, long from, int bytesMax) {
    return present.read(name, from, bytesMax);
  }

  @Override
  public boolean append(String name, byte[] bytes) {
    return write(name, size(name), bytes);
  }

  @Override
  public boolean write(String name, long at, byte[] bytes) {
    if (fills > 0 && at + bytes.length > reserved.getOrDefault(name, -1L)) {
      reserved.remove(name);
      return false;
    }
    change(false, files -> files.append(name, new byte[0]));
    changeSectors(name, at, bytes);
    return true;
  }

  @Override
  public boolean reserve(String name, long bytes) {
    if (fills == 0) {
      reserved.merge(name, bytes, Math::max);
    }
    return fills == 0;
  }

  @Override
  public void rewrite(String name) {
    changeSectors(name, 0, read(name, 0, Integer.MAX_VALUE));
  }

  private void changeSectors(String name, long at, byte[] bytes) {
    for (int from = 0; from < bytes.length; ) {
      long place = at + from;
      int to = (int) Math.min(bytes.length, from + SECTOR_BYTES - place % SECTOR_BYTES);
      byte[] sector = Arrays.copyOfRange(bytes, from, to);
      change(true, files -> files.write(name, place, sector));
      from = to;
    }
  }

  @Override
  public void truncate(String name, long size) {
    if (size < size(name)) {
      reserved.remove(name);
    }
    change(false, files -> files.truncate(name, size));
  }

  @Override
  public void rename(String name, String newName) {
    change(false, files -> files.rename(name, newName));
  }

  @Override
  public void delete(String name) {
    reserved.remove(name);
    change(false, files -> files.delete(name));
  }

  @Override
  public void sync(Runnable done) {
    long covered = changes;
    simulator.after(
        1 + random.nextLong(SYNC_NS << random.nextInt(SYNC_SCALES)),
        () -> {
          boolean fails = failure != null && failure.getAsBoolean();
          failure = null;
          while (changes - unsynced.size() < covered) {
            Change next = unsynced.remove();
            if (!fails || !next.isSector()) {
              next.effect().accept(durable);
            }
          }
          if (!fails) {
            done.run();
          }
          answered.run();
        });
  }

  /**
   * Makes the next sync fail. As in Linux, the unsynced bytes can still be read, and no later sync
   * writes them.
   */
  void failNextSync(BooleanSupplier endProcess) {
    failure = endProcess;
  }

  /** Begins or ends a fault that fills the disk. */
  void fill(boolean on) {
    fills += on ? 1 : -1;
  }

  /** Replaces the disk by an empty one. */
  void lose() {
    durable.names().forEach(durable::delete);
    unsynced.clear();
    present = new MemoryFiles();
  }

  /** Changes a synced byte of any file, or cuts the file short there. */
  private void damage() {
    List<String> names = durable.names().stream().filter(each -> durable.size(each) > 0).toList();
    if (names.isEmpty()) {
      return;
    }
    String name = names.get(random.nextInt(names.size()));
    long at = random.nextLong(durable.size(name));
    if (random.nextInt(4) == 0) {
      durable.truncate(name, at);
    } else {
      durable.write(name, at, new byte[] {(byte) ~durable.read(name, at, 1)[0]});
    }
  }

  /** Damage shows only now, since the kernel had the files in its cache. */
  void cutPower() {
    int lostOneIn = 1 << random.nextInt(4);
    for (int left = random.nextBoolean() ? unsynced.size() : random.nextInt(unsynced.size() + 1);
        left > 0;
        left--) {
      Change next = unsynced.remove();
      if (!next.isSector() || random.nextInt(lostOneIn) > 0) {
        next.effect().accept(durable);
      }
    }
    unsynced.clear();
    for (int left = isBad ? random.nextInt(1 + DAMAGES_MAX) : 0; left > 0; left--) {
      damage();
    }
    present = new MemoryFiles();
    durable.names().forEach(name -> present.append(name, durable.read(name, 0, Integer.MAX_VALUE)));
  }
}
