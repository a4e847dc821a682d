package io.quorate.fabric.run;

import java.util.List;
import java.util.Set;

/**
 * What a member did in answer to one event, as far as that shows without knowing its protocol. What
 * waits for the disk is a step of its own, with the cause of the step that saved.
 *
 * @param member its node id
 * @param message the type of the Paxos message that it received, if any; all frames of a user's
 *     protocol have the same
 * @param wasSynced true if the step waited for the disk
 * @param receivers the other members to which it sent
 * @param follows the leader that it named, 0 for none, or {@link #UNCHANGED}
 * @param marks what else it did
 */
public record MemberStep(
    int member,
    Cause cause,
    String message,
    boolean wasSynced,
    boolean saves,
    List<Integer> receivers,
    boolean decides,
    int follows,
    Set<Mark> marks) {
  public static final int UNCHANGED = -1;

  /** What a step answers. */
  public enum Cause {
    START,
    TIMER,
    MESSAGE,
    REQUEST,
    /** A link that changed, or an operator. */
    OTHER
  }

  /** What a step has to do with a protocol's features. */
  public enum Mark {
    TAKES_A_SNAPSHOT,
    RESTORES,
    GETS_A_READ,
    DECIDES_VOTERS,
    /** Several frames go to one member. */
    SENDS_IN_PARTS
  }

  public boolean sends() {
    return !receivers.isEmpty();
  }
}
