package io.quorate.sim;

import io.quorate.base.program.LogDisk;
import io.quorate.base.random.SeededRandom;
import io.quorate.fabric.DiskModel;
import io.quorate.fabric.link.LatencyDraw;
import io.quorate.fabric.time.EventTarget;
import io.quorate.node.log.Disk;
import io.quorate.node.log.MemoryDisk;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * The disk of a switch's replica or of a node: a {@link MemoryDisk} whose syncs take virtual time,
 * and on which faults act. A replica uses it as a {@link LogDisk}, a node through {@link #content}.
 */
public final class SimulatedDisk implements LogDisk, EventTarget {

  /** The limit for several faults together. */
  private static final long SLOWNESS_MAX = 1_000_000;

  private static final long NOTHING_LOST = Long.MAX_VALUE;

  private record Sync(long dueNs, Runnable completion) {}

  private final Simulator simulator;
  private final DiskModel model;
  private final SeededRandom random;
  private final LatencyDraw latency;
  private final Executor completions;
  private MemoryDisk content = new MemoryDisk(this::beginSync);
  private @Nullable DiskOwner owner;

  /** The owner knows that all below this offset is durable. */
  private long reported;

  /** The active faults: how many fill the disk, and by how much each of the others slows it. */
  private int fills;

  private final List<Integer> slowed = new ArrayList<>();
  private long slowness = 1;

  /** The sync in progress. */
  private @Nullable Sync sync;

  /** Counts the times that a sync was scheduled; only the last event is valid. */
  private long dues;

  /** The offset from which durable bytes are missing until they are put back. */
  private long lostFrom = NOTHING_LOST;

  private @Nullable MemoryDisk image;
  private @Nullable MemoryDisk aside;

  SimulatedDisk(Simulator simulator, DiskModel model, SeededRandom random) {
    this(simulator, model, random, Runnable::run);
  }

  /** A sync takes effect when its time is over and {@code completions} has run it. */
  public SimulatedDisk(
      Simulator simulator, DiskModel model, SeededRandom random, Executor completions) {
    this.simulator = simulator;
    this.model = model;
    this.random = random;
    this.latency = LatencyDraw.of(model.sync(), random);
    this.completions = completions;
  }

  void attach(DiskOwner whom) {
    owner = whom;
  }

  /** The disk as a node uses it; another object after the disk was replaced or damaged. */
  public Disk content() {
    return hasLostBytes() ? content.copyBelow(lostFrom) : content;
  }

  @Override
  public long start() {
    return content.start();
  }

  private long end() {
    return Math.min(content.end(), lostFrom);
  }

  @Override
  public byte[] read() {
    return content.read(start(), end());
  }

  /** A starting replica makes what it keeps durable, which takes no time here. */
  @Override
  public void cut(long at) {
    assert at >= start() && at <= end() : "cut at " + at + " of " + start() + ".." + end();
    content.cut(Math.max(at, durable()));
    reportDurable();
  }

  @Override
  public long durable() {
    return content.durable();
  }

  private void reportDurable() {
    if (durable() > reported && owner != null) {
      owner.durable(reported, content.read(reported, durable()));
    }
    reported = durable();
  }

  @Override
  public void trim(long below) {
    assert below <= durable() : "trimmed to " + below + ", durable below " + durable();
    content.trim(below);
  }

  @Override
  public boolean append(byte[] more) {
    boolean appended = hasRoom(more.length) && content.append(more, more.length);
    if (appended && owner != null) {
      owner.written(content.end(), more);
    }
    return appended;
  }

  @Override
  public boolean hasRoom(long more) {
    return !isFull() && end() - start() + more <= model.capacityBytes();
  }

  @Override
  public void sync(Runnable done) {
    content.sync(() -> {
      reportDurable();
      if (owner != null) {
        owner.synced(done);
      }
    });
  }

  private void beginSync(Runnable completion) {
    schedule(new Sync(simulator.nowNs() + latency.nextNs() * slowness, completion));
  }

  private void schedule(Sync next) {
    sync = next;
    dues++;
    simulator.at(next.dueNs(), this, dues, null);
  }

  @Override
  public void act(long code, @Nullable Object payload) {
    Sync now = sync;
    if (now != null && code == dues) {
      sync = null;
      completions.execute(now.completion());
    }
  }

  // ---------------------------------------------------------------- faults

  /** Cuts the power; see {@link MemoryDisk#crash}. */
  public void crash() {
    sync = null;
    if (!hasLostBytes()) {
      content.crash(random);
    }
  }

  /** Stops the writer; see {@link MemoryDisk#tear}. */
  public void tear() {
    sync = null;
    if (!hasLostBytes()) {
      content.tear(random);
    }
  }

  /** Hides some of the durable bytes until {@link #putBack}. The writer has stopped. */
  public void lose() {
    content.cut(durable());
    lostFrom = durable() == start() ? NOTHING_LOST : random.nextLong(start(), durable());
  }

  public boolean hasLostBytes() {
    return lostFrom != NOTHING_LOST;
  }

  public void putBack() {
    lostFrom = NOTHING_LOST;
  }

  /** Replaces the disk with an empty one, which has the same owner and the same faults. */
  public void clear() {
    replaceOwn(new MemoryDisk(this::beginSync));
  }

  /** Remembers what is durable. */
  public void takeImage() {
    image = Objects.requireNonNullElse(aside, content).copy();
  }

  /** Goes back to the image. The writer has stopped. */
  public void putImageBack() {
    if (image != null) {
      replaceOwn(image);
      image = null;
    }
  }

  /**
   * Puts the disk aside with what is durable, and goes on with one that {@code prepare} has
   * written. The writer has stopped.
   */
  public void setAside(Runnable prepare) {
    MemoryDisk own = content.copy();
    int fillsNow = fills;
    clear();
    fill(-fillsNow);
    prepare.run();
    cut(end());
    fill(fillsNow);
    aside = own;
  }

  /** Goes back to the disk that was put aside. The writer has stopped. */
  public void takeBack() {
    replace(Objects.requireNonNull(aside));
    aside = null;
  }

  /** A fault strikes the owner's own disk, also while that is put aside. */
  private void replaceOwn(MemoryDisk other) {
    if (aside == null) {
      replace(other);
    } else {
      aside = other;
    }
  }

  private void replace(MemoryDisk other) {
    sync = null;
    lostFrom = NOTHING_LOST;
    content.close();
    content = other;
    reported = durable();
    content.fill(isFull());
  }

  /** Begins (1) or ends (-1) a fault that fills the disk. */
  public void fill(int change) {
    fills += change;
    assert fills >= 0 : "a disk has room again once";
    content.fill(isFull());
  }

  /** True while a fault fills the disk. */
  public boolean isFull() {
    return fills > 0;
  }

  /** Begins or ends a fault that makes syncs so many times as slow, the one in progress too. */
  public void slow(int times, boolean on) {
    if (on) {
      slowed.add(times);
    } else {
      slowed.remove(Integer.valueOf(times));
    }
    long before = slowness;
    slowness = slowed.stream().mapToLong(Integer::longValue).reduce(1, SimulatedDisk::slower);
    if (sync != null && slowness != before) {
      long leftNs = (sync.dueNs() - simulator.nowNs()) / before * slowness;
      schedule(new Sync(simulator.nowNs() + leftNs, sync.completion()));
    }
  }

  private static long slower(long once, long again) {
    return Math.min(once * again, SLOWNESS_MAX);
  }
}
