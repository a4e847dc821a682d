package io.quorate.node.membership;

import io.quorate.node.RefusedException.Reason;
import io.quorate.node.commands.Request;
import io.quorate.node.engine.GroupContext;
import io.quorate.paxos.Replica;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a group from growing to where its founders could not find it after losing their disks.
 * {@link Discovery} would then consider it new, and create a second one.
 *
 * <p>One founder prevents that if it creates no group by itself, or if it asks a majority of the
 * voters, which then must all have lost their disks. Each founder knows only its own settings, so a
 * sole founder refuses to grow, and one of several warns.
 */
public final class CreationGuard {

  private final GroupContext group;
  private final Replica replica;
  private final List<Integer> founders;

  /** The additions that may not be in the roster yet, by node. */
  private final Map<Integer, Request> admitted = new TreeMap<>();

  public CreationGuard(GroupContext group, Replica replica, List<Integer> founders) {
    this.replica = replica;
    this.group = group;
    this.founders = founders;
  }

  /** Returns true if a node may become a voter here, and otherwise refuses the request. */
  public boolean admits(Request request, int newcomer, Roster roster) {
    if (founders.size() > 1 || roster.isVoter(newcomer)) {
      return true;
    }
    admitted.values().removeIf(Request::isDone);
    Set<Integer> members = new TreeSet<>(roster.voters());
    members.addAll(admitted.keySet());
    members.removeAll(group.peers().configured()); // Those that are coming may only count against.
    members.addAll(voters());
    members.add(newcomer);
    if (wouldOverlook(members)) {
      request.fail(
          Reason.INVALID_CHANGE,
          "with an empty disk this node would create a second group: list node %s under its peers, or set auto-create: no"
              .formatted(newcomer));
      return false;
    }
    admitted.put(newcomer, request);
    return true;
  }

  /** What to report if the group has outgrown this founder's file; otherwise null. */
  public @Nullable String warning() {
    return wouldOverlook(voters())
        ? "with empty disks the founders %s would create a second group: list the members %s under this node's peers, or set auto-create: no"
            .formatted(founders, voters())
        : null;
  }

  /** Only these count: a node that was added may never have come. */
  private List<Integer> voters() {
    return replica.configuration().acceptors();
  }

  private boolean wouldOverlook(Collection<Integer> members) {
    Set<Integer> peers = group.peers().configured();
    long asked = members.stream().filter(id -> id == group.self() || peers.contains(id)).count();
    return group.node().config().autoCreate()
        && founders.contains(group.self())
        && 2 * asked <= members.size();
  }
}
