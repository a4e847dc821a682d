package io.quorate.paxos.consensus;

import io.quorate.paxos.ReplicaConfig;
import io.quorate.paxos.Succession;
import io.quorate.paxos.Timing;
import java.util.random.RandomGenerator;

/**
 * The election timer. Its timeout is drawn again for each leader and each candidacy, so that rival
 * candidates drift apart.
 */
public final class FailureDetector {

  private static final int PARTS_BITS = 10;
  private static final int FORGETTING_BITS = 12;
  private static final int USUAL_TIMES = 3;
  private static final int USUAL_MOST = 4;

  private static final int BACK_OFF_MAX = 3;

  private final Timing timing;
  private final int leastTicks;
  private final int mostTicks;
  private final RandomGenerator random;
  private int silentTicks;
  private int patienceTicks;
  private int backOff;
  private boolean heardAnybody = true;

  /**
   * The longest recent gap between a leader's messages, in fractions of a tick; it decays slowly.
   */
  private int broken;

  /** Uses the election timeouts of the timing. */
  FailureDetector(Timing timing, RandomGenerator random) {
    this(timing, timing.electionTicksMin(), timing.electionTicksMax(), random);
  }

  /**
   * @param leastTicks the shortest election timeout, overriding the timing
   * @param mostTicks the longest one
   */
  private FailureDetector(Timing timing, int leastTicks, int mostTicks, RandomGenerator random) {
    this.timing = timing;
    this.leastTicks = leastTicks;
    this.mostTicks = mostTicks;
    this.random = random;
    rearm();
  }

  /** The timer of a member. The backup of a {@link Succession} times out before all others. */
  public static FailureDetector of(ReplicaConfig config, RandomGenerator random) {
    Timing timing = config.timing();
    int backup = config.succession().backup();
    int least = timing.electionTicksMin();
    int most = timing.electionTicksMax();
    if (backup == config.self()) {
      most = least;
    } else if (backup != 0) {
      least = Math.min(most, least + 2 * timing.retransmitTicks());
    }
    return new FailureDetector(timing, least, most, random);
  }

  /** Restarts the timer: a leader was heard, or a candidate is making progress. */
  void heard() {
    if (silentTicks > 0) {
      broken = Math.max(silentTicks << PARTS_BITS, broken - (broken >> FORGETTING_BITS));
    }
    silentTicks = 0;
  }

  /**
   * The adaptive timeout: a multiple of the longest recent gap, so that a busy machine keeps its
   * leader.
   */
  private int usualTicks() {
    return Math.min(USUAL_TIMES * (broken >> PARTS_BITS), USUAL_MOST * timing.electionTicksMax());
  }

  /** True if a leader was heard so recently that no member can have timed out. */
  boolean hearsLeader() {
    return silentTicks < Math.max(timing.electionTicksMin(), usualTicks());
  }

  /** True if a leader was heard within the shortest election timeout. */
  boolean hasJustHeard() {
    return silentTicks < timing.electionTicksMin();
  }

  /** Starts a new wait, of a newly drawn length. */
  void rearm() {
    silentTicks = 0;
    int spread = mostTicks - leastTicks + 1;
    // A plain remainder: its bias is below 2^-24 for such spreads, and it is the same on every JDK.
    int drawn = leastTicks + (random.nextInt() >>> 1) % spread;
    patienceTicks = drawn << backOff;
  }

  /**
   * This node starts a pre-vote. If no message has arrived since its last one, it may be able to
   * send but not to receive, and each attempt disturbs the others. So it waits twice as long before
   * the next, up to 2<sup>{@value #BACK_OFF_MAX}</sup> times.
   */
  void beganPreVote() {
    backOff = heardAnybody ? 0 : Math.min(backOff + 1, BACK_OFF_MAX);
    heardAnybody = false;
    rearm();
  }

  /** Notes a message of any kind from any member. */
  void heardMember() {
    heardAnybody = true;
    if (backOff > 0) {
      backOff = 0;
      rearm();
    }
  }

  /** Takes back one tick of silence. */
  void extend() {
    silentTicks = Math.max(0, silentTicks - 1);
  }

  /** The ticks that can pass before the timeout. */
  int quietTicks() {
    return Math.max(0, Math.max(patienceTicks, usualTicks()) - silentTicks - 1);
  }

  /** Counts a tick; returns true at the timeout. */
  boolean tick() {
    silentTicks++;
    return silentTicks >= Math.max(patienceTicks, usualTicks());
  }
}
