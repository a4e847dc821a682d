package io.quorate.fabric.campaign;

import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A campaign on other machines. It hands out consecutive ranges of seeds and adds up their results
 * in order, so the report is that of {@link Soak}, however the seeds were divided. It keeps a few
 * results for each core, and nothing for each seed.
 */
public final class RemoteSoak {

  /** Machines that run ranges of seeds, and run a range again if they lose it. */
  public interface Workers {

    /** How many ranges can run at once, as far as is known; at least 1. */
    int cores();

    void submit(SeedRange seeds);

    /** The result of a submitted range, or null if none arrives within about a second. */
    @Nullable SoakPart poll() throws InterruptedException;
  }

  /** A range should take this long: that hides the cost of sending it, and little can be lost. */
  private static final double RANGE_NS = 5e9;

  /** Ranges that may be submitted or wait for a lower one, for each core. */
  private static final int AHEAD_MAX = 64;

  /** How long the ranges that are under way are waited for when the time is up. */
  private static final long GRACE_NS = 60_000_000_000L;

  private final Workers workers;
  private final SeedRange seeds;
  private final SoakTally tally = new SoakTally();
  private final TreeMap<Long, SoakPart> early = new TreeMap<>();
  private final long startNs = System.nanoTime();
  private int running;
  private long submitted;
  private long counted;
  private long rangeSize = 1;
  private boolean hasFailure;

  private RemoteSoak(Workers workers, SeedRange seeds) {
    this.workers = workers;
    this.seeds = seeds;
  }

  /** As {@link Soak#run}, also when the calling thread is interrupted. */
  public static SoakPart run(
      Workers workers, SeedRange seeds, long limitNs, SoakProgress progress) {
    RemoteSoak soak = new RemoteSoak(workers, seeds);
    try {
      soak.runAll(limitNs, progress);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    return soak.tally.part(seeds, soak.elapsedNs());
  }

  private void runAll(long limitNs, SoakProgress progress) throws InterruptedException {
    while (!tally.hasFailed() && elapsedNs() - GRACE_NS < limitNs) {
      while (maySubmit() && elapsedNs() < limitNs) {
        submit();
      }
      if (running == 0) {
        return;
      }
      SoakPart part = workers.poll();
      if (part != null) {
        count(part);
      }
      progress.show(new SoakProgress.Status(counted, seeds.size(), elapsedNs(), running));
    }
  }

  /** Each core has a second range waiting, so that it never idles. */
  private boolean maySubmit() {
    return submitted < seeds.size()
        && !hasFailure
        && running < 2 * workers.cores()
        && running + early.size() < AHEAD_MAX * workers.cores();
  }

  /** The last ranges are smaller, so that all cores finish together. */
  private void submit() {
    long size = Math.clamp((seeds.size() - submitted) / (2L * workers.cores()), 1, rangeSize);
    long first = seeds.first() + submitted;
    workers.submit(new SeedRange(first, first + size - 1));
    submitted += size;
    running++;
  }

  private void count(SoakPart part) {
    if (part.failure() == null && part.done() != part.seeds().size()) {
      throw new IllegalStateException("a worker ran " + part.done() + " of " + part.seeds());
    }
    running--;
    hasFailure |= part.failure() != null;
    long fitting = (long) (RANGE_NS * part.done() / Math.max(1, part.elapsedNs()));
    rangeSize = Math.clamp(fitting, 1, Math.max(rangeSize, 4 * part.done()));
    early.put(part.seeds().first(), part);
    while (!tally.hasFailed() && !early.isEmpty() && early.firstKey() == seeds.first() + counted) {
      SoakPart next = early.pollFirstEntry().getValue();
      tally.add(next);
      counted += next.done();
    }
  }

  private long elapsedNs() {
    return System.nanoTime() - startNs;
  }
}
