package io.quorate.paxos;

import io.quorate.paxos.message.MessageSizes;

/**
 * Bounds on what a replica holds and sends; the same on every member.
 *
 * @param messageBytesMax largest message on the wire, header included, {@value
 *     #MESSAGE_BYTES_LEAST} to {@value #LONG_MESSAGE_BYTES_MOST}; longer promises are paged
 * @param windowSlots slots held in memory, 1 to {@value #WINDOW_SLOTS_MOST}: a new one is refused
 *     while the slot a window below it may still be needed
 * @param sessionsMax sessions remembered; the one unused for longest, in log order, goes first
 * @param snapshotBytesMax largest snapshot that is fetched from another member
 * @param inFlightSlots slots that a leader has proposed and not delivered at once, at least 1;
 *     further requests wait. If it is at least the window, none waits
 * @param batchValues values that wait and then share a slot, 1 to {@value #BATCH_VALUES_MOST}.
 *     While two slots are in flight, a batch that is not full waits, until the next tick at most. A
 *     batch fits a message, and is shorter if a window of long ones would exceed 128 MiB
 * @param stepBytes bytes of state that one step writes for a checkpoint or a snapshot, at least 1;
 *     a machine that is not a {@link io.quorate.paxos.machine.PiecewiseStateMachine} writes all at
 *     once. Members may differ in this
 */
public record Limits(
    int messageBytesMax,
    int windowSlots,
    int sessionsMax,
    int snapshotBytesMax,
    int inFlightSlots,
    int batchValues,
    int stepBytes) {

  /** Enough for a promise with a short value. */
  public static final int MESSAGE_BYTES_LEAST = 256;

  /** The longest message of wire version 1. */
  public static final int MESSAGE_BYTES_MOST = MessageSizes.HEADER + MessageSizes.VALUE_MAX;

  /** The longest message of wire version 2. */
  public static final int LONG_MESSAGE_BYTES_MOST =
      MessageSizes.HEADER + MessageSizes.LONG_LENGTH + MessageSizes.LONG_VALUE_MAX;

  /** More than any switch could hold. */
  public static final int WINDOW_SLOTS_MOST = 1 << 24;

  /** Most values in a slot. */
  public static final int BATCH_VALUES_MOST = 1024;

  /**
   * Takes a fraction of a millisecond; a state of as many bytes as a snapshot may have by default
   * is written in 4,096 steps.
   */
  private static final int STEP_BYTES = 1 << 16;

  /** Most values that wait for a slot. */
  private static final int WAITING_MOST = 1 << 16;

  /**
   * Messages of 1500 bytes, 4,096 slots, 65,536 sessions, snapshots of 256 MiB, no batches.
   *
   * <p>That many slots of 64-byte values fit a processor's L2 cache. They suffice to order about as
   * many in a round trip: where the window is full, the leader asks at once how far the others have
   * come, and does not wait for its next heartbeat. A member that misses more than so many slots is
   * given a snapshot. Use a larger window where a round trip is long, where members may be away and
   * the state is large, or where, as in packet delivery, there is no snapshot of what the hosts
   * hold: fabrics take 65,536.
   */
  public static final Limits DEFAULT = new Limits(1500, 1 << 12, 1 << 16, 1 << 28);

  public Limits {
    if (messageBytesMax < MESSAGE_BYTES_LEAST || messageBytesMax > LONG_MESSAGE_BYTES_MOST) {
      throw new IllegalArgumentException(
          "the message size is %s bytes, but must be %s to %s"
              .formatted(messageBytesMax, MESSAGE_BYTES_LEAST, LONG_MESSAGE_BYTES_MOST));
    }
    if (windowSlots < 1 || windowSlots > WINDOW_SLOTS_MOST) {
      throw new IllegalArgumentException(
          "the window is %s slots, but must be 1 to %s".formatted(windowSlots, WINDOW_SLOTS_MOST));
    }
    if (sessionsMax < 1 || snapshotBytesMax < 1) {
      throw new IllegalArgumentException("sessionsMax and snapshotBytesMax must be at least 1");
    }
    if (stepBytes < 1) {
      throw new IllegalArgumentException("stepBytes is " + stepBytes + ", but must be at least 1");
    }
    if (inFlightSlots < 1 || batchValues < 1 || batchValues > BATCH_VALUES_MOST) {
      throw new IllegalArgumentException(
          "%s slots in flight with %s values each: slots must be at least 1, and values 1 to %s"
              .formatted(inFlightSlots, batchValues, BATCH_VALUES_MOST));
    }
  }

  /** Uses the default number of bytes per step. */
  public Limits(
      int messageBytesMax,
      int windowSlots,
      int sessionsMax,
      int snapshotBytesMax,
      int inFlightSlots,
      int batchValues) {
    this(
        messageBytesMax,
        windowSlots,
        sessionsMax,
        snapshotBytesMax,
        inFlightSlots,
        batchValues,
        STEP_BYTES);
  }

  /** Without batches, and with as many slots in flight as the window takes. */
  public Limits(int messageBytesMax, int windowSlots, int sessionsMax, int snapshotBytesMax) {
    this(messageBytesMax, windowSlots, sessionsMax, snapshotBytesMax, WINDOW_SLOTS_MOST, 1);
  }

  public Limits withMessageBytesMax(int bytes) {
    return new Limits(
        bytes, windowSlots, sessionsMax, snapshotBytesMax, inFlightSlots, batchValues, stepBytes);
  }

  /**
   * Makes messages just long enough for commands and results of this many bytes, at most {@value
   * MessageSizes#COMMAND_MAX}.
   */
  public Limits withValueBytesMax(int bytes) {
    return withMessageBytesMax(MessageSizes.ofMessage(MessageSizes.VOTE + bytes));
  }

  public Limits withWindowSlots(int slots) {
    return new Limits(
        messageBytesMax,
        slots,
        sessionsMax,
        snapshotBytesMax,
        inFlightSlots,
        batchValues,
        stepBytes);
  }

  public Limits withSessionsMax(int sessions) {
    return new Limits(
        messageBytesMax,
        windowSlots,
        sessions,
        snapshotBytesMax,
        inFlightSlots,
        batchValues,
        stepBytes);
  }

  public Limits withSnapshotBytesMax(int bytes) {
    return new Limits(
        messageBytesMax, windowSlots, sessionsMax, bytes, inFlightSlots, batchValues, stepBytes);
  }

  /** Sets the slots in flight, and the values per slot. */
  public Limits withPipeline(int slotsInFlight, int valuesInEach) {
    return new Limits(
        messageBytesMax,
        windowSlots,
        sessionsMax,
        snapshotBytesMax,
        slotsInFlight,
        valuesInEach,
        stepBytes);
  }

  public Limits withStepBytes(int bytes) {
    return new Limits(
        messageBytesMax,
        windowSlots,
        sessionsMax,
        snapshotBytesMax,
        inFlightSlots,
        batchValues,
        bytes);
  }

  /** Values that may wait for a slot: as many as those in flight could hold. */
  public int waitingMax() {
    boolean bounded = inFlightSlots < windowSlots;
    return bounded ? (int) Math.min(WAITING_MOST, (long) inFlightSlots * batchValues) : 0;
  }

  /** Largest value, in bytes, that fits a promise page alone, and so every message. */
  public int valueBytesMax() {
    int inVersion2 = messageBytesMax - MessageSizes.HEADER - MessageSizes.LONG_LENGTH;
    return Math.max(MessageSizes.pageBytes(messageBytesMax), inVersion2) - MessageSizes.VOTE;
  }
}
