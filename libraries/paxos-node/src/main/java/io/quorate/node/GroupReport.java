package io.quorate.node;

import io.quorate.paxos.Ballot;
import io.quorate.trunk.config.Address;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * A group's state in detail, as one member knows it.
 *
 * @param clusterId tells the group from any other with the same name
 * @param ballot the highest ballot that this member has promised
 * @param chosenSlot every slot below this one is known to be chosen
 * @param appliedSlot every slot below this one is applied here
 * @param logBytes what the group keeps in this node's log
 * @param snapshotBytes the size of this member's snapshot; 0 if it has none
 * @param members by ascending id, including those that are coming and going
 */
public record GroupReport(
    int clusterId,
    Ballot ballot,
    long chosenSlot,
    long appliedSlot,
    long logBytes,
    long snapshotBytes,
    List<Member> members) {

  /** A member's part in the group. */
  public enum Role {
    LEADER,
    FOLLOWER,
    /** It does not vote. */
    LEARNER
  }

  /** How a member's state last compared with that of the reporting member. */
  public enum Comparison {
    /** They have not been compared, or cannot be. */
    UNKNOWN,
    EQUAL,
    DIFFERENT
  }

  /**
   * One member.
   *
   * @param address where the reporting node looks for it; empty if it knows no address
   * @param connected whether the reporting node has a connection to it, or is that node
   * @param progress the slot below which it has every command; empty if it has not told the leader
   *     within an election timeout
   */
  public record Member(
      int id,
      Optional<Address> address,
      Role role,
      boolean connected,
      OptionalLong progress,
      Comparison comparison) {}

  public GroupReport {
    members = List.copyOf(members);
  }
}
