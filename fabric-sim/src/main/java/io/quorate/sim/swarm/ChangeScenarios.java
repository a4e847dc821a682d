package io.quorate.sim.swarm;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.PaxosGroup;
import io.quorate.fabric.Tenant;
import io.quorate.fabric.fault.Change;
import io.quorate.fabric.fault.Fault;
import io.quorate.paxos.Durability;
import io.quorate.paxos.Quorums;
import java.util.List;

/**
 * Draws reconfigurations of groups with spare members. Most replace one member; some add, remove or
 * demote one, or give a whole configuration with random quorums. A change may be impossible when
 * its time comes.
 */
final class ChangeScenarios {

  private final FaultRandom random;
  private final List<PaxosGroup> groups;

  ChangeScenarios(Fabric fabric, FaultRandom random) {
    this.random = random;
    this.groups =
        fabric.services().stream().map(Tenant::group).filter(PaxosGroup::hasReserve).toList();
  }

  /** True if there is a group that could be changed. */
  boolean arePossible() {
    return !groups.isEmpty();
  }

  Fault draw() {
    PaxosGroup group = random.pick(groups);
    List<String> order = random.shuffled(group.members());
    List<String> one = order.subList(0, 1);
    List<String> other = order.subList(1, 2);
    List<String> none = List.of();
    Change change =
        switch (random.below(8)) {
          case 0 -> new Change.Steps(one, none, none);
          case 1 -> new Change.Steps(none, one, none);
          case 2 -> new Change.Steps(none, other, one);
          case 3 -> whole(group, order);
          default -> new Change.Steps(one, other, none);
        };
    return new Fault.Reconfigure(group.id(), change);
  }

  private Change whole(PaxosGroup group, List<String> order) {
    int least = Math.min(order.size(), group.durability() == Durability.VOLATILE ? 3 : 1);
    int votes = least + random.below(order.size() - least + 1);
    int learns = 1 + random.below(order.size());
    int phase2 = 1 + random.below(votes);
    Quorums drawn = new Quorums(votes, votes - phase2 + 1, phase2);
    boolean fits = group.durability() == Durability.DURABLE || drawn.recovery() < votes;
    Quorums quorums = fits ? drawn : Quorums.majority(votes);
    return new Change.Whole(
        order.subList(0, votes),
        order.subList(order.size() - learns, order.size()),
        quorums.phase1(),
        quorums.phase2());
  }
}
