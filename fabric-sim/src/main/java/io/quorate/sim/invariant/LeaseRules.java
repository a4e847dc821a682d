package io.quorate.sim.invariant;

import io.quorate.fabric.breach.Invariant;
import io.quorate.fabric.observe.Observer;
import io.quorate.fabric.observe.ViolationSink;
import io.quorate.paxos.Ballot;
import io.quorate.paxos.message.Message;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A member that has answered a heartbeat on which the leader may build a lease honours that lease:
 * for the lease's ticks on its own clock it promises and supports no other member, does not become
 * a candidate, and grants no other leader a lease. Only a leader that has handed its ballot over is
 * owed nothing.
 *
 * <p>Most violations are harmless, because other members honour the lease; this observer detects
 * them long before a read is stale.
 */
public final class LeaseRules implements Observer {

  /** A heartbeat that asks for an answer of its own. */
  private record Heartbeat(Ballot ballot, long round) {}

  private static final class Follower {
    final Map<Heartbeat, Long> heard = new LinkedHashMap<>();
    long ticks;
    @Nullable Ballot pledged;
    long boundBelow;
  }

  private final Follower[] followers;

  /** By node, the last ballot that it has handed over; null if none. */
  private final @Nullable Ballot[] handedOver;

  private final int leaseTicks;
  private final ViolationSink report;

  /**
   * @param members of the group
   * @param leaseTicks for which a member is bound
   */
  public LeaseRules(int members, int leaseTicks, ViolationSink report) {
    this.followers = new Follower[members + 1];
    for (int node = 1; node <= members; node++) {
      followers[node] = new Follower();
    }
    this.handedOver = new Ballot[members + 1];
    this.leaseTicks = leaseTicks;
    this.report = report;
  }

  @Override
  public void ticked(int node) {
    followers[node].ticks++;
  }

  @Override
  public void received(int node, int from, Message message) {
    if (message instanceof Message.Trust trust && trust.round() != 0) {
      Follower follower = followers[node];
      follower.heard.putIfAbsent(new Heartbeat(trust.ballot(), trust.round()), follower.ticks);
    }
  }

  @Override
  public void sent(int node, int to, Message message) {
    switch (message) {
      case Message.Ack ack when ack.round() != 0 -> answers(node, ack);
      case Message.Promise promise -> isFreeFor(node, promise.ballot(), "promises");
      case Message.Support support -> isFreeFor(node, support.ballot(), "supports");
      case Message.Prepare prepare -> isFreeFor(node, prepare.ballot(), "becomes a candidate in");
      case Message.HandOver turn -> handedOver[node] = turn.ballot();
      default -> {}
    }
  }

  private void answers(int node, Message.Ack ack) {
    Follower follower = followers[node];
    Long since = follower.heard.remove(new Heartbeat(ack.ballot(), ack.round()));
    if (since != null && ack.pledged()) {
      isFreeFor(node, ack.ballot(), "grants a lease to");
      follower.pledged = ack.ballot();
      follower.boundBelow = since + leaseTicks;
    }
  }

  /** True also of ballots before the one that was handed over: their owner has led on since. */
  private boolean isHandedOver(Ballot ballot) {
    Ballot last = handedOver[ballot.node()];
    return last != null && last.compareTo(ballot) >= 0;
  }

  private void isFreeFor(int node, Ballot ballot, String does) {
    Follower follower = followers[node];
    Ballot pledged = follower.pledged;
    if (pledged != null
        && pledged.node() != ballot.node()
        && follower.ticks < follower.boundBelow
        && !isHandedOver(pledged)) {
      report.violation(
          Invariant.PLEDGE
              .broken(
                  "node %s %s %s, %s ticks before the lease that it granted to %s ends; that lease lasts %s ticks, and its holder, node %s, has not handed over"
                      .formatted(
                          node,
                          does,
                          ballot,
                          follower.boundBelow - follower.ticks,
                          pledged,
                          leaseTicks,
                          pledged.node()))
              .by(node)
              .by(pledged.node()));
    }
  }
}
