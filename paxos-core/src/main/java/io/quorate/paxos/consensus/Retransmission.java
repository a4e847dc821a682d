package io.quorate.paxos.consensus;

import io.quorate.paxos.Timing;
import java.util.BitSet;
import java.util.function.LongToIntFunction;

/**
 * Decides which proposals a leader sends again. A proposal that is only queued must not be
 * repeated, because each copy lengthens the queue.
 *
 * <p>A proposal that has been open for an interval counts as lost if a later slot is chosen. If no
 * slot is delivered any more, the leader repeats the first few proposals and the last one, like the
 * tail loss probe of RFC 8985. After a loss, the last one is then chosen before those in between.
 * If they are chosen first, they were only late, and the interval doubles.
 */
final class Retransmission {

  /** The most ACCEPTs of short values that are repeated at once. */
  private static final int REPEAT_SLOTS = 64;

  /** The first open slots that a probe repeats. */
  private static final int PROBED_SLOTS = 3;

  /** Even the longest interval lets a leader try again before it steps down. */
  private static final int INTERVALS_IN_AN_ELECTION = 4;

  /** Intervals in a row without a late proposal, after which the interval is short again. */
  private static final int CALM_INTERVALS = 8;

  private static final long NONE = -1;

  private final Learner learner;
  private final int shortestTicks;
  private final int longestTicks;

  /** The members whose pre-votes have come in this interval. */
  private final BitSet askers = new BitSet();

  private int intervalTicks;
  private int ticksLeft;
  private int calmIntervals;

  /** The learner's next slot at the last tick, and the ticks for which it has not moved. */
  private long deliveredBelow;

  private int stalledTicks;

  /** The leader's next slot when this interval began. */
  private long proposedBelow;

  /** Open slots below this one count as lost, and those below the other have been repeated. */
  private long lostBelow;

  private long repeatedBelow;

  /** The last slot of the probe that is under way, and the first that it has left out. */
  private long probed = NONE;

  private long spared = NONE;

  /** {@code nextSlot} is the first that the leader may give out. */
  Retransmission(Timing timing, Learner learner, long nextSlot) {
    this.learner = learner;
    this.shortestTicks = timing.retransmitTicks();
    this.longestTicks =
        Math.max(shortestTicks, timing.electionTicksMax() / INTERVALS_IN_AN_ELECTION);
    this.intervalTicks = shortestTicks;
    this.ticksLeft = shortestTicks;
    this.deliveredBelow = learner.nextSlot();
    this.proposedBelow = nextSlot;
  }

  /**
   * One tick.
   *
   * @param nextSlot the slot that the leader's next value will get
   * @param repeat sends the ACCEPT of a slot again, and returns its weight
   */
  void tick(long nextSlot, LongToIntFunction repeat) {
    boolean isStalled = deliveredBelow == learner.nextSlot();
    stalledTicks = isStalled ? Math.min(stalledTicks + 1, longestTicks) : 0;
    deliveredBelow = learner.nextSlot();
    if (--ticksLeft > 0) {
      goOn(repeat);
      return;
    }
    long lateBelow = proposedBelow;
    long lastChosen = lastChosen(nextSlot);
    beginInterval(nextSlot);
    repeatBelow(Math.min(lateBelow, lastChosen), repeat);
    if (stalledTicks >= intervalTicks / 2) {
      probe(lastChosen + 1, lateBelow, repeat);
    }
  }

  private void beginInterval(long nextSlot) {
    boolean isCalm = learner.nextSlot() >= proposedBelow;
    calmIntervals = isCalm ? Math.min(calmIntervals + 1, CALM_INTERVALS) : 0;
    intervalTicks = calmIntervals == CALM_INTERVALS ? shortestTicks : intervalTicks;
    ticksLeft = intervalTicks;
    proposedBelow = nextSlot;
    askers.clear();
  }

  /** The highest slot that is chosen or delivered. */
  private long lastChosen(long nextSlot) {
    long slot = nextSlot - 1;
    while (isOpen(slot)) {
      slot--;
    }
    return slot;
  }

  private boolean isOpen(long slot) {
    return slot >= learner.nextSlot() && learner.chosen(slot) == null;
  }

  /** No slot in this range is chosen. The last goes first, so that its votes come first. */
  private void probe(long first, long end, LongToIntFunction repeat) {
    boolean isLong = end - first > PROBED_SLOTS + 1;
    probed = isLong ? end - 1 : NONE;
    spared = first + PROBED_SLOTS;
    if (isLong) {
      var _ = repeat.applyAsInt(probed);
    }
    for (long slot = first; slot < (isLong ? spared : end); slot++) {
      var _ = repeat.applyAsInt(slot);
    }
  }

  /** False if {@link #goOn} has nothing to wait for. */
  boolean isUnderWay() {
    return probed != NONE || repeatedBelow < lostBelow;
  }

  /** Acts on what has been chosen. A backlog of lost proposals goes as fast as it is voted for. */
  void goOn(LongToIntFunction repeat) {
    if (probed != NONE && !isOpen(probed)) {
      long end = probed;
      probed = NONE;
      repeatBelow(end, repeat);
    } else if (probed != NONE && !isOpen(spared)) {
      probed = NONE;
      intervalTicks = Math.min(2 * intervalTicks, longestTicks);
    } else if (repeatedBelow < lostBelow && learner.nextSlot() >= repeatedBelow) {
      repeatBelow(lostBelow, repeat);
    }
  }

  /**
   * Takes the pre-vote of the member with this index. Its second in one interval shows that the
   * leader's clock is the slower one, so all open slots are repeated now.
   */
  void onPreVote(int member, long nextSlot, LongToIntFunction repeat) {
    if (askers.get(member)) {
      askers.clear();
      proposedBelow = nextSlot;
      probed = NONE;
      repeatBelow(nextSlot, repeat);
    } else {
      askers.set(member);
    }
  }

  /** Counts the open slots below this one as lost, and repeats the first of them. */
  private void repeatBelow(long end, LongToIntFunction repeat) {
    lostBelow = end;
    long slot = learner.nextSlot();
    for (int left = REPEAT_SLOTS; slot < end && left > 0; slot++) {
      left -= isOpen(slot) ? repeat.applyAsInt(slot) : 0;
    }
    repeatedBelow = slot;
  }
}
