package io.quorate.fabric.explore;

/**
 * What happens to a member in one step.
 *
 * @param argument a message's number in {@link LocalStates}, a request's number, or 0
 * @param cut how many of the step's acts are carried out before the member crashes, or {@link
 *     #WHOLE}
 */
record Stimulus(int member, Kind kind, int argument, int cut) {
  static final int WHOLE = -1;

  enum Kind {
    START,
    RECEIVE,
    REQUEST,
    TIMEOUT,
    CRASH,
    /** The member does not notice this one. */
    LOSS
  }

  Stimulus(int member, Kind kind, int argument) {
    this(member, kind, argument, WHOLE);
  }

  Stimulus cutAfter(int acts) {
    return new Stimulus(member, kind, argument, acts);
  }
}
