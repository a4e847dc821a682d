package io.quorate.sim.invariant;

import io.quorate.fabric.breach.Invariant;
import io.quorate.fabric.observe.LogCursor;
import io.quorate.fabric.observe.Observer;
import io.quorate.fabric.observe.ValueText;
import io.quorate.fabric.observe.ViolationSink;
import io.quorate.paxos.Effect;
import io.quorate.paxos.Value;
import io.quorate.paxos.machine.Execution.Outcome;
import java.util.LinkedHashMap;

/**
 * Sessions are kept for as long as there is room: the most recently used ones in the log, up to the
 * size of the session table. A request in such a session with a new, higher sequence number is
 * executed, whatever came between. Follows the log through the first member to deliver each
 * position.
 */
public final class SessionsKept implements Observer {

  /** A session's highest sequence, and the number of its last use among those of all sessions. */
  private record Use(long highest, long number) {}

  private final int sessionsMax;
  private final long leapMax;
  private final ViolationSink report;

  /** By session, the one unused for longest first. */
  private final LinkedHashMap<Long, Use> sessions = new LinkedHashMap<>();

  private long uses;

  private final LogCursor cursor = new LogCursor();

  /**
   * @param sessionsMax that a replica remembers
   * @param leapMax how far above what it has used a session may go on
   */
  public SessionsKept(int sessionsMax, long leapMax, ViolationSink report) {
    this.sessionsMax = sessionsMax;
    this.leapMax = leapMax;
    this.report = report;
  }

  @Override
  public void delivered(int node, Effect.Deliver delivery) {
    if (cursor.advance(delivery) && delivery.outcome() != Outcome.NOOP) {
      used(node, delivery);
    }
  }

  private void used(int node, Effect.Deliver delivery) {
    Value value = delivery.value();
    Use last = sessions.remove(value.session());
    Long highest = last == null ? null : last.highest();
    long ahead = highest == null ? 0 : value.sequence() - highest;
    boolean executed =
        switch (delivery.outcome()) {
          case EXECUTED, RECONFIGURED, REJECTED -> true;
          case REPEATED, STALE, EXPIRED, NOOP -> false;
        };
    if (last != null && ahead > 0 && ahead <= leapMax && !executed) {
      report.violation(
          Invariant.SESSIONS_KEPT
              .broken(
                  ("node %s %s: %s; but its session must still be known, since the table has room for %s"
                          + " sessions, %s should be in it, and only %s of them were used since this one")
                      .formatted(
                          node,
                          ValueText.fate(delivery.outcome()),
                          ValueText.of(value),
                          sessionsMax,
                          sessions.size() + 1,
                          usedSince(last)))
              .by(node)
              .about(value));
    }
    if (highest != null || executed) {
      long now = highest == null || (executed && ahead > 0) ? value.sequence() : highest;
      sessions.put(value.session(), new Use(now, uses++));
    }
    if (sessions.size() > sessionsMax) {
      sessions.pollFirstEntry();
    }
  }

  private long usedSince(Use use) {
    return sessions.values().stream().filter(each -> each.number() > use.number()).count();
  }
}
