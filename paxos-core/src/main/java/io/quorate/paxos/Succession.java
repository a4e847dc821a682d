package io.quorate.paxos;

/**
 * Leader preferences for unequal members, such as a switch that is quick and may reboot, and a
 * server that is slow and steady. The backup has the shortest election timeout, so it is the first
 * to become a candidate. The preferred leader gets the leadership back once it has followed
 * steadily for {@code steadyTicks}.
 *
 * <p>This affects only liveness. Every leader wins its ballot by phase 1, so members with different
 * successions would still agree.
 *
 * @param preferred node id of the preferred leader; 0 for none
 * @param backup node id of the member that times out first; 0 for none
 * @param steadyTicks ticks for which the preferred leader must have followed before it is handed
 *     the lead; 0 for never
 */
public record Succession(int preferred, int backup, int steadyTicks) {

  /** All members are alike. */
  public static final Succession NONE = new Succession(0, 0, 0);

  public Succession {
    if (steadyTicks < 0 || (steadyTicks > 0 && preferred == 0)) {
      throw new IllegalArgumentException(
          "cannot hand back to node "
              + preferred
              + " after "
              + steadyTicks
              + " ticks: that needs a preferred leader and a positive time");
    }
    if (preferred != 0 && preferred == backup) {
      throw new IllegalArgumentException("node " + backup + " cannot be its own backup");
    }
  }
}
