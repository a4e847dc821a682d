package io.quorate.fabric.run;

import io.quorate.fabric.fault.GroupRoles;
import io.quorate.paxos.Ballot;
import io.quorate.paxos.Configuration;
import io.quorate.sim.SimulatedInstance;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.IntConsumer;
import java.util.function.LongSupplier;

/** Tracks the leader with the highest ballot, and the times at which leaders were lost. */
final class LeaderWatch {

  private final LongSupplier nowNs;
  private final Runnable lost;
  private final IntConsumer led;
  private final Set<Ballot> elections = new LinkedHashSet<>();
  private final List<Long> lossesNs = new ArrayList<>();

  /** The node that came to lead last, in the highest ballot; 0 once it has stopped. */
  private int leading;

  /**
   * The node that became leader with the highest ballot so far. It is remembered while the node is
   * paused, because the node may resume as leader.
   */
  private int latest;

  private long leadingBallot = Ballot.NONE;

  /**
   * @param lost is told when the group has lost its leader
   * @param led is told which node has come to lead
   */
  LeaderWatch(LongSupplier nowNs, Runnable lost, IntConsumer led) {
    this.nowNs = nowNs;
    this.lost = lost;
    this.led = led;
  }

  /**
   * A node's view of the leader has changed.
   *
   * @return true if it has been elected
   */
  boolean changed(int node, int leader, Ballot ballot, boolean isPaxos) {
    // Without terms, several members may lead at once, and the last to say so counts.
    boolean hasNoTerms = !isPaxos && ballot.round() == 0 && elections.isEmpty();
    if (leader == node && (hasNoTerms ? node != leading : ballot.packed() > leadingBallot)) {
      stopped(hasNoTerms ? 0 : leading);
      leading = node;
      latest = node;
      leadingBallot = ballot.packed();
      led.accept(node);
    } else if (leader != node) {
      stopped(node);
    }
    boolean elected = leader == node && ballot.round() > 0;
    if (elected) {
      elections.add(ballot);
    }
    return elected;
  }

  /** The node leads no more, if it was the one that did. */
  void stopped(int node) {
    if (node != 0 && node == leading) {
      leading = 0;
      lost.run();
      lossesNs.add(nowNs.getAsLong());
    }
  }

  /**
   * Returns the current leader and followers. A deposed leader that still claims to lead is
   * neither.
   */
  GroupRoles roles(List<SimulatedInstance> members, Configuration configuration) {
    String leader = null;
    List<String> followers = new ArrayList<>();
    for (SimulatedInstance each : members.stream().filter(SimulatedInstance::isUp).toList()) {
      if (each.claimsToLead()) {
        leader = each.node() == latest ? each.name() : leader;
      } else if (configuration.acceptors().contains(each.node())) {
        followers.add(each.name());
      }
    }
    return new GroupRoles(leader, followers);
  }

  /** Leaders that came to lead by an election, the first leader not counted. */
  int elections() {
    return elections.size();
  }

  /** The times at which a leader was lost, ascending. */
  List<Long> lossesNs() {
    return lossesNs;
  }
}
