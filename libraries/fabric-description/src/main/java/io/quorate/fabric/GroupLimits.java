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

  /** The default of {@code in-flight} when {@code batch} is set. */
  static final int IN_FLIGHT_WITH_BATCHES = 64;

  public static final GroupLimits DEFAULT =
      new GroupLimits(
          Limits.DEFAULT.sessionsMax(),
          Limits.DEFAULT.inFlightSlots(),
          Limits.DEFAULT.batchValues());

  /** Reads them from the {@code paxos:} table of a fabric file. */
  static GroupLimits read(Fields fields) {
    Entry sessions = fields.get("sessions");
    Entry inFlight = fields.get("in-flight");
    Entry batch = fields.get("batch");
    int otherwise = batch == null ? DEFAULT.inFlightSlots : IN_FLIGHT_WITH_BATCHES;
    return new GroupLimits(
        sessions == null
            ? DEFAULT.sessionsMax
            : (int) Units.count(sessions, "sessions", 1, SESSIONS_MOST),
        inFlight == null
            ? otherwise
            : (int) Units.count(inFlight, "slots", 1, Limits.WINDOW_SLOTS_MOST),
        batch == null
            ? DEFAULT.batchValues
            : (int) Units.count(batch, "values", 1, Limits.BATCH_VALUES_MOST));
  }

  public GroupLimits withPipeline(int slotsInFlight, int valuesInEach) {
    return new GroupLimits(sessionsMax, slotsInFlight, valuesInEach);
  }

  public GroupLimits withSessionsMax(int sessions) {
    return new GroupLimits(sessions, inFlightSlots, batchValues);
  }
}
