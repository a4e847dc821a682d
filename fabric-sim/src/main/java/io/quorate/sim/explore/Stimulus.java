package io.quorate.sim.explore;

/**
 * What happens to a member in one step.
 *
 * @param argument a message's number in {@link LocalStates}, the number of a request, a read or a
 *     change, a successor's id, the number of records that a rollback keeps, or 0
 * @param cut how many of the step's acts are carried out before the member crashes, or {@link
 *     #WHOLE}
 */
record Stimulus(int member, Kind kind, int argument, int cut) {
  static final int WHOLE = -1;

  enum Kind {
    START,
    RECEIVE,
    REQUEST,
    RETRY,
    READ,
    CHANGE,
    HAND_OVER,
    TIMEOUT,
    TICK,
    CRASH,
    LOST_DISK,
    ROLLBACK,
    /** The member does not notice this one. */
    LOSS;

    /** True if it is numbered, or takes turns, across the group. */
    boolean isCounted() {
      return this == REQUEST || this == READ || this == CHANGE || this == TICK;
    }

    /** True if it comes from a client or the operator, and the member may refuse it. */
    boolean isAsked() {
      return this == REQUEST
          || this == RETRY
          || this == READ
          || this == CHANGE
          || this == HAND_OVER;
    }

    boolean stops() {
      return this == CRASH || this == LOST_DISK || this == ROLLBACK;
    }
  }

  Stimulus(int member, Kind kind, int argument) {
    this(member, kind, argument, WHOLE);
  }

  Stimulus cutAfter(int acts) {
    return new Stimulus(member, kind, argument, acts);
  }
}
