package io.quorate.sim.nemesis;

import io.quorate.fabric.run.MemberStep;

/**
 * A kind of moment: the shape of a step, and how early under its leader it comes.
 *
 * @param receivers 0, 1, or 2 for more
 */
record Situation(
    Sighting.Role role,
    MemberStep.Cause cause,
    String message,
    boolean wasSynced,
    boolean saves,
    int receivers,
    boolean decides,
    int repeats) {

  static Situation of(MemberStep step, Sighting.Role role, int repeats) {
    return new Situation(
        role,
        step.cause(),
        step.message(),
        step.wasSynced(),
        step.saves(),
        Math.min(2, step.receivers().size()),
        step.decides(),
        repeats);
  }
}
