package io.quorate.node;

import java.util.List;
import java.util.Optional;

/**
 * What one node knows of a group. It may be out of date, so it cannot serve as a lock.
 *
 * @param self this node's id
 * @param leader the leader's id; 0 if none is known
 * @param voters the members that vote, ascending; empty until the group is found or created
 * @param learners the members that do not vote, because they are catching up or have not been
 *     promoted; ascending
 * @param format the format that the group uses; 0 until the group is found or created
 * @param problem what keeps this member from working or puts it at risk, for the operator
 */
public record GroupStatus(
    int self,
    int leader,
    List<Integer> voters,
    List<Integer> learners,
    int format,
    Optional<String> problem) {

  public GroupStatus {
    voters = List.copyOf(voters);
    learners = List.copyOf(learners);
  }

  /** True if this node believes that it leads. */
  public boolean isLeader() {
    return leader == self;
  }
}
