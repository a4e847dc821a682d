package io.quorate.fabric;

import io.quorate.base.file.Entry;
import io.quorate.base.file.Fields;
import io.quorate.base.file.Units;
import io.quorate.paxos.Limits;

/**
 * The resource limits of a group's replicas.
 *
 * @param sessionsMax sessions remembered; the least recently used is evicted first, and its client
 *     is notified
 * @param inFlightSlots slots that a leader has proposed and not delivered at once
 * @param batchValues values that wait and then share a slot
 */
public record GroupLimits(int sessionsMax, int inFlightSlots, int batchValues) {

  public GroupLimits {
    Checks.within("sessions remembered", sessionsMax, 1, Integer.MAX_VALUE);
    Checks.within("slots in flight", inFlightSlots, 1, Integer.MAX_VALUE);
    Checks.within("values in a slot", batchValues, 1, Limits.BATCH_VALUES_MOST);
  }

  /** The most sessions that a file may configure. */
  static final int SESSIONS_MOST = 1 << 24;

  /** No batches, and no limit on the slots in flight. */
  public static final GroupLimits PLAIN =
      new GroupLimits(
          Limits.DEFAULT.sessionsMax(),
          Limits.DEFAULT.inFlightSlots(),
          Limits.DEFAULT.batchValues());

  /** The default of {@code batch}. */
  private static final int BATCH_VALUES = 64;

  /** Reads them from the {@code paxos:} table of a fabric file. */
  static GroupLimits read(Fields fields, int windowSlots) {
    Entry sessions = fields.get("sessions");
    Entry inFlight = fields.get("in-flight");
    Entry batch = fields.get("batch");
    int values =
        batch == null
            ? BATCH_VALUES
            : (int) Units.count(batch, "values", 1, Limits.BATCH_VALUES_MOST);
    return new GroupLimits(
        sessions == null
            ? PLAIN.sessionsMax
            : (int) Units.count(sessions, "sessions", 1, SESSIONS_MOST),
        inFlight == null
            ? usualInFlight(values, windowSlots)
            : (int) Units.count(inFlight, "slots", 1, Limits.WINDOW_SLOTS_MOST),
        values);
  }

  /** Requests wait for each other only if the limit is below the window. */
  private static int usualInFlight(int batchValues, int windowSlots) {
    return batchValues == 1 ? PLAIN.inFlightSlots : Math.max(2, windowSlots / 2);
  }

  /** True if these are the batches of a file that names neither of their two keys. */
  boolean hasUsualBatches(int windowSlots) {
    return batchValues == BATCH_VALUES && inFlightSlots == usualInFlight(batchValues, windowSlots);
  }

  public GroupLimits withoutBatches() {
    return withPipeline(PLAIN.inFlightSlots, PLAIN.batchValues);
  }

  public GroupLimits withPipeline(int slotsInFlight, int valuesInEach) {
    return new GroupLimits(sessionsMax, slotsInFlight, valuesInEach);
  }

  public GroupLimits withSessionsMax(int sessions) {
    return new GroupLimits(sessions, inFlightSlots, batchValues);
  }
}
