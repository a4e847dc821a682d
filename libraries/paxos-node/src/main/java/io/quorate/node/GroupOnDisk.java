package io.quorate.node;

import java.util.List;
import java.util.Optional;

/**
 * What a data directory holds of a group. Of several survivors, the one with the highest {@code
 * appliedSlot + votedSlots} has lost least.
 *
 * @param members the nodes that the group is meant to have, ascending
 * @param voters those of them that vote
 * @param snapshotSlot the first slot that the snapshot does not cover; 0 without one
 * @param appliedSlot every slot below it is known to be chosen
 * @param votedSlots the later slots for which this member has a value, which may have been chosen
 * @param problem why the group cannot be read; then only its name is known
 */
public record GroupOnDisk(
    String name,
    int clusterId,
    int format,
    List<Integer> members,
    List<Integer> voters,
    long snapshotSlot,
    long appliedSlot,
    int votedSlots,
    long snapshotBytes,
    long logBytes,
    Optional<String> problem) {

  public GroupOnDisk {
    members = List.copyOf(members);
    voters = List.copyOf(voters);
  }

  static GroupOnDisk unreadable(String name, String problem) {
    return new GroupOnDisk(name, 0, 0, List.of(), List.of(), 0, 0, 0, 0, 0, Optional.of(problem));
  }
}
