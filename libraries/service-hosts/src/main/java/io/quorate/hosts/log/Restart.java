package io.quorate.hosts.log;

import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * The state of an unfinished restart of all servers from a copy of one host's data files. During
 * the restart the log accepts no request or clock tick, so the files reflect every request that a
 * client has seen answered.
 *
 * <p>Each log entry carries this state. So all members agree on the state, even members whose logs
 * begin later.
 *
 * @param point the offset of the log entry that began the restart, which also identifies the files
 * @param slot the Paxos slot of that entry
 * @param storedAt a bit for each member that has stored the files
 * @param isStarted true once a server has started from the files
 * @param startNs the time with which the new servers begin; 0 for the log's time
 */
public record Restart(
    RestartMark.Plan plan, long point, long slot, long storedAt, boolean isStarted, long startNs) {
  static final int BYTES = RestartMark.Plan.BYTES + 3 * Long.BYTES + 1;

  /**
   * Applies a Paxos value that begins, advances or cancels a restart of all servers. Returns the
   * log's clock, which also holds the restart's state. The value was ordered at this offset and
   * slot.
   */
  public static LogEntry.Clock apply(
      LogEntry.Clock clock, RestartMark mark, long offset, long slot) {
    Restart before = clock.restart();
    Restart after =
        switch (mark) {
          case RestartMark.Plan plan ->
              before == null ? new Restart(plan, offset, slot, 0, false, 0) : before;
          case RestartMark.Progress news ->
              before != null && before.slot == news.slot() ? before.after(news) : before;
          case RestartMark.Amendment terms ->
              before != null && before.plan.seed().low() == terms.formerSeed()
                  ? before.under(terms)
                  : before;
        };
    if (after != null && after.isStored() && after.isStarted) {
      return after.firstClock(clock.timeNs());
    }
    return new LogEntry.Clock(clock.timeNs(), clock.seed(), clock.revision(), clock.base(), after);
  }

  private @Nullable Restart after(RestartMark.Progress news) {
    return switch (news.stage()) {
      case STORED ->
          new Restart(plan, point, slot, storedAt | (1L << news.node()), isStarted, startNs);
      case STARTED -> new Restart(plan, point, slot, storedAt, true, startNs);
      case CANCELLED -> null;
    };
  }

  private Restart under(RestartMark.Amendment terms) {
    RestartMark.Plan amended =
        new RestartMark.Plan(
            plan.source(), plan.copies(), plan.isHeld(), terms.seed(), terms.revision());
    return new Restart(amended, point, slot, storedAt, false, terms.timeNs());
  }

  /** The time, random seed and version of deterministic mode that restarted servers begin with. */
  public LogEntry.Clock firstClock(long timeNs) {
    return new LogEntry.Clock(
        startNs == 0 ? timeNs : startNs, plan.seed(), plan.revision(), point, null);
  }

  public boolean isStoredAt(int node) {
    return (storedAt & (1L << node)) != 0;
  }

  /** True once the required number of switches have stored the files for the new servers. */
  public boolean isStored() {
    return Long.bitCount(storedAt) >= plan.copies();
  }

  ByteBuffer put(ByteBuffer out) {
    return plan.put(out)
        .putLong(point)
        .putLong(slot)
        .putLong(storedAt)
        .put((byte) (isStarted ? 1 : 0));
  }

  /** An entry has {@code startNs} in its header. */
  static Restart get(ByteBuffer in, long startNs) {
    return new Restart(
        RestartMark.Plan.get(in), in.getLong(), in.getLong(), in.getLong(), in.get() != 0, startNs);
  }
}
