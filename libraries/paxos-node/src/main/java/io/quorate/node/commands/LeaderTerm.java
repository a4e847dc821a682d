package io.quorate.node.commands;

import io.quorate.node.engine.ByteReader;
import io.quorate.node.engine.ByteWriter;

/**
 * The latest run of slots that one leader has filled, and the logged time; replicated.
 *
 * <p>A leader starts its clock when it has applied the first slot of its term, and puts a reading
 * into each later slot. Readings count only within their term. So every reading of a term was taken
 * before the clock of the next one started, and no real time counts twice, even if slots of several
 * leaders alternate in the log.
 */
public final class LeaderTerm {

  static final long NONE = -1;

  /** The {@link ReplicaSession} of the leader's {@link Sequencer}; 0 before the first term. */
  private long leader;

  private long firstSlot = NONE;
  private long startMs;
  private long timeMs;

  /** The time before the first term of a group that continues another's. */
  static LeaderTerm at(long timeMs) {
    LeaderTerm term = new LeaderTerm();
    term.startMs = timeMs;
    term.timeMs = timeMs;
    return term;
  }

  /** Names the term. */
  long firstSlot() {
    return firstSlot;
  }

  boolean isLedBy(long session) {
    return leader == session;
  }

  public long timeMs() {
    return timeMs;
  }

  /** Notes which leader has filled the slot that is about to be applied. */
  void enter(long slot, long session) {
    if (session != leader) {
      leader = session;
      firstSlot = slot;
      startMs = timeMs;
    }
  }

  void advance(Command.Clock reading) {
    if (reading.term() == firstSlot) {
      timeMs = Math.max(timeMs, startMs + reading.elapsedMs());
    }
  }

  void write(ByteWriter out) {
    out.putLong(leader).putLong(firstSlot).putLong(startMs).putLong(timeMs);
  }

  static LeaderTerm read(ByteReader in) {
    LeaderTerm term = new LeaderTerm();
    term.leader = in.getLong();
    term.firstSlot = in.getLong();
    term.startMs = in.getNonNegativeLong();
    term.timeMs = in.getNonNegativeLong();
    return term;
  }
}
