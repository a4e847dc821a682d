package io.quorate.fabric.sampling;

import io.quorate.base.random.SeededRandom;
import io.quorate.fabric.export.Sflow;
import io.quorate.fabric.export.SflowEncoder;
import org.jspecify.annotations.Nullable;

/**
 * Takes one frame in N. The skip count is geometric, which equals an independent draw for each
 * frame.
 */
final class Sampler {
  /** Further samples within a second are counted as drops. */
  static final int SAMPLES_PER_SECOND_MAX = 100_000;

  final Selection selection;
  private final SeededRandom random;
  private long skip;
  private long pool;
  private int sequence;
  private int drops;
  private long second;
  private int takenThisSecond;

  /** Pool, sequence number and drops all begin at {@code start}. */
  Sampler(Selection selection, SeededRandom random, int start) {
    this.selection = selection;
    this.random = random;
    this.pool = start;
    this.sequence = start;
    this.drops = start;
    this.skip = nextSkip();
  }

  /** Counts a frame; returns the sampler's state if the frame is to be exported, else null. */
  SflowEncoder.@Nullable Source offer(long nowNs) {
    pool++;
    if (skip-- > 0) {
      return null;
    }
    skip = nextSkip();
    if (second != nowNs / 1_000_000_000) {
      second = nowNs / 1_000_000_000;
      takenThisSecond = 0;
    }
    if (++takenThisSecond > SAMPLES_PER_SECOND_MAX) {
      drops++;
      return null;
    }
    return new SflowEncoder.Source(
        Sflow.entity(selection.id()), ++sequence, selection.rule().oneIn(), (int) pool, drops);
  }

  private long nextSkip() {
    return (long) (random.nextExponential() / -StrictMath.log1p(-1.0 / selection.rule().oneIn()));
  }

  long pool() {
    return pool;
  }
}
