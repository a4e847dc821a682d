package io.quorate.paxos;

/**
 * Leader preferences for unequal members, such as a switch that is quick and may reboot, and a
 * server that is slow and steady. The backup has the shortest election timeout, so it stands first;
 * the preferred leader is handed the lead back when it has followed steadily for so long.
 *
 * <p>This affects only liveness. Every leader wins its ballot by phase 1, so members with different
 * successions would still agree.
 *
 * @param preferred node id of the leader that is wanted; 0 for none
 * @param backup node id of the member that stands first; 0 for none
 * @param steadyTicks ticks for which the preferred leader must have followed before it is handed
 *     the lead; 0 for never
 */
public record Succession(int preferred, int backup, int steadyTicks) {

  /** All members are alike. */
  public static final Succession NONE = new Succession(0, 0, 0);

  public Succession {
    if (steadyTicks < 0 || (steadyTicks > 0 && preferred == 0)) {
      throw new IllegalArgumentException(
          "hand back to " + preferred + " after " + steadyTicks + " ticks");
    }
    if (preferred != 0 && preferred == backup) {
      throw new IllegalArgumentException("node " + backup + " cannot be its own backup");
    }
  }
}
