package io.quorate.node;

import io.quorate.paxos.Replica;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a group from growing to where its founders could not find it after losing their disks.
 * {@link Discovery} would then take it for new, and create a second one.
 *
 * <p>One founder prevents that if it creates no group by itself, or if it asks a majority of the
 * voters, which then must all have lost their disks. Each founder knows only its own settings, so a
 * sole founder refuses to grow, and one of several warns.
 */
final class CreationGuard {

  private final GroupContext group;
  private final Replica replica;
  private final List<Integer> founders;

  CreationGuard(GroupContext group, Replica replica, List<Integer> founders) {
    this.replica = replica;
    this.group = group;
    this.founders = founders;
  }

  /** Why a node must not be added here; null if it may. */
  @Nullable String objectionTo(int newcomer, Roster roster) {
    List<Integer> members = new ArrayList<>(voters());
    members.add(newcomer);
    return founders.size() == 1 && !roster.contains(newcomer) && wouldOverlook(members)
        ? "with an empty disk this node would create a second group: list node %d under its peers, or set auto-create: no"
            .formatted(newcomer)
        : null;
  }

  /** What to report if the group has outgrown this founder's file; otherwise null. */
  @Nullable String warning() {
    return wouldOverlook(voters())
        ? "with empty disks the founders %s would create a second group: list the members %s under this node's peers, or set auto-create: no"
            .formatted(founders, voters())
        : null;
  }

  /** Only these count: a node that was added may never have come. */
  private List<Integer> voters() {
    return replica.configuration().acceptors();
  }

  private boolean wouldOverlook(List<Integer> members) {
    Set<Integer> peers = group.peers().configured();
    long asked = members.stream().filter(id -> id == group.self() || peers.contains(id)).count();
    return group.node().config().autoCreate()
        && founders.contains(group.self())
        && 2 * asked <= members.size();
  }
}
