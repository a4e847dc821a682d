package io.quorate.sim.nemesis;

import io.quorate.fabric.run.MemberStep;

/**
 * A step, and what it means for the leadership.
 *
 * @param role of the member after the step
 * @param bid 1 if the member asks all others for the lead after a timeout, 2 if it then asks again
 *     in answer to them, as after a pre-vote; 0 for any other step
 * @param wins true if the member has become the leader
 * @param repeats steps of the same shape since a member last won, up to a limit
 */
record Sighting(MemberStep step, Role role, int bid, boolean wins, int repeats) {
  enum Role {
    FOLLOWER,
    CANDIDATE,
    LEADER
  }

  int member() {
    return step.member();
  }

  boolean bids() {
    return bid > 0;
  }

  boolean leaderDecides() {
    return role == Role.LEADER && step.decides();
  }

  /** True if a member other than the leader sends in answer to a message. */
  boolean replies() {
    return role != Role.LEADER && step.cause() == MemberStep.Cause.MESSAGE && step.sends();
  }

  /** The kind of moment, which is the same whichever member takes the step. */
  Situation situation() {
    return Situation.of(step, role, repeats);
  }
}
