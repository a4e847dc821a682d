package io.quorate.fabric.switchcontrol;

import io.quorate.fabric.PaxosGroup;

/**
 * Decides when an idle member slows its clock, so that an idle group wakes its machines less often.
 * Heartbeats and timeouts stretch together. Followers slow down before their leader, and any event
 * other than a heartbeat or its acknowledgement ends the rest.
 *
 * <p>Without leases only liveness depends on clocks. A follower that wakes alone still hears a
 * resting leader within two thirds of its shortest election timeout.
 */
final class Rest {

  /** A hung leader of a resting group is replaced so many times later. */
  private static final int SLOWDOWN_MAX = 4;

  /** How many of the longest election timeouts a member is idle before it rests. */
  private static final int FOLLOWER_TIMEOUTS = 16;

  private static final int LEADER_TIMEOUTS = 24;

  private final int slowdown;
  private final long timeoutTicks;
  private long idleTicks;

  Rest(PaxosGroup group) {
    long fitting = 2L * group.electionTicksMin() / (3L * group.heartbeatTicks());
    this.slowdown = group.reads().lease().isOn() ? 1 : Math.clamp(fitting, 1, SLOWDOWN_MAX);
    this.timeoutTicks = group.electionTicksMax();
  }

  void ticked() {
    idleTicks++;
  }

  void end() {
    idleTicks = 0;
  }

  /** How many times longer than usual a tick now takes. */
  int slowdown(boolean leads) {
    return idleTicks < timeoutTicks * (leads ? LEADER_TIMEOUTS : FOLLOWER_TIMEOUTS) ? 1 : slowdown;
  }
}
