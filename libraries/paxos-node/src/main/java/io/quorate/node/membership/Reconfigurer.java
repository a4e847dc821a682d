package io.quorate.node.membership;

import io.quorate.node.commands.ReplicaSession;
import io.quorate.node.commands.ReplicatedState;
import io.quorate.node.engine.Formats;
import io.quorate.node.engine.GroupContext;
import io.quorate.node.engine.ReplicaDriver;
import io.quorate.node.engine.Ticks;
import io.quorate.paxos.Configuration;
import io.quorate.paxos.Event;
import io.quorate.paxos.Replica;
import io.quorate.paxos.message.Message;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The leader's part in membership: changes the Paxos configuration, one node at a time, until its
 * voters and learners are those of the {@link Roster}. A new voter is a learner until it has caught
 * up. A voter that has lost its disk becomes a learner too, and so gets a new vote that is
 * independent of the old one.
 */
public final class Reconfigurer {

  private static final int ANSWER_TICKS = 10 * Ticks.ELECTION;

  /** What a follower has last told this node, and when. */
  private record Report(long tick, long deliveredBelow, boolean diskLost) {}

  private final GroupContext group;
  private final ReplicaDriver driver;
  private final Replica replica;
  private final ReplicatedState state;
  private final ReplicaSession session;
  private final Map<Integer, Report> reports = new TreeMap<>();
  private @Nullable Configuration proposed;
  private long proposedAt;
  private long nextHandOver;

  public Reconfigurer(GroupContext group, ReplicaDriver driver, ReplicatedState state) {
    this.group = group;
    this.driver = driver;
    this.replica = driver.replica();
    this.state = state;
    this.session = new ReplicaSession(group.random());
    followFormat();
  }

  private void followFormat() {
    replica.useRanges(state.format() >= Formats.FOURTH);
  }

  public void onAck(int node, long deliveredBelow) {
    reports.put(node, new Report(group.now(), deliveredBelow, false));
  }

  public void onDiskLost(int node) {
    reports.put(node, new Report(group.now(), 0, true));
  }

  public void onAnswer(long id, Message message) {
    session.onAnswer(id, message);
  }

  public void tick() {
    followFormat();
    reports.values().removeIf(report -> group.now() - report.tick() > Ticks.ELECTION);
    if (!replica.isLeader()) {
      proposed = null;
    } else if (driver.isReconfiguring()) {
      driver.heartbeat(); // The change waits for the progress of the followers.
    } else if (!driver.isPaused() && !handOverIfLeaving()) {
      propose(nextStep(replica.configuration(), state.roster()));
    }
  }

  /**
   * A leader that removed itself would stop hearing votes, and so stall the callers for a moment.
   */
  private boolean handOverIfLeaving() {
    if (!state.roster().isVoter(group.self()) && group.now() >= nextHandOver) {
      state.roster().voters().stream()
          .filter(node -> replica.configuration().isAcceptor(node) && isFollowing(node))
          .max(Comparator.comparingLong(this::progress))
          .ifPresent(successor -> {
            nextHandOver = group.now() + ANSWER_TICKS;
            driver.step(new Event.HandOver(successor));
          });
    }
    return replica.isHandingOver();
  }

  private void propose(@Nullable Configuration next) {
    int patience = session.isAnswered() ? Ticks.HEARTBEAT : ANSWER_TICKS;
    if (next != null && (!next.equals(proposed) || group.now() - proposedAt >= patience)) {
      proposed = next;
      proposedAt = group.now();
      driver.step(session.propose(next));
    }
  }

  /** Every member is a learner of the configuration; the voters are also its acceptors. */
  private @Nullable Configuration nextStep(Configuration now, Roster roster) {
    for (int node : now.learners()) {
      if (!now.isAcceptor(node) && !roster.contains(node)) {
        return now.removing(node);
      }
      if (now.isAcceptor(node) && hasLostDisk(node) && now.acceptors().size() > 1) {
        return demoting(now, node);
      }
    }
    for (int node : roster.nodes()) {
      if (!now.isMember(node) && now.learners().size() <= Roster.NODES_MAX) {
        return now.addingLearner(node);
      }
      if (roster.isVoter(node)
          && now.isMember(node)
          && !now.isAcceptor(node)
          && isFollowing(node)) {
        return now.adding(node);
      }
    }
    return now.acceptors().size() == 1 || now.acceptors().equals(roster.voters())
        ? null
        : removal(now, roster);
  }

  /** Silent voters go first, since the group may need the others to remove them. */
  private @Nullable Configuration removal(Configuration now, Roster roster) {
    return now.acceptors().stream()
        .filter(node -> !roster.isVoter(node))
        .min(Comparator.comparing(this::isFollowing))
        .map(node -> roster.contains(node) ? demoting(now, node) : now.removing(node))
        .orElse(null);
  }

  private static Configuration demoting(Configuration now, int node) {
    return now.next(now.removing(node).acceptors(), now.learners());
  }

  private boolean hasLostDisk(int node) {
    Report report = reports.get(node);
    return report != null && report.diskLost();
  }

  /** At the leader: true if the node has answered within an election timeout. */
  public boolean isFollowing(int node) {
    return node == group.self() || (reports.containsKey(node) && !hasLostDisk(node));
  }

  /** The connected voter that is furthest ahead; 0 if too few would be left to elect it. */
  public int successor() {
    Configuration now = replica.configuration();
    List<Integer> candidates =
        now.acceptors().stream()
            .filter(node ->
                node != group.self() && group.peers().isReachable(node) && !hasLostDisk(node))
            .toList();
    return candidates.size() < now.quorums().phase1()
        ? 0
        : Collections.max(candidates, Comparator.comparingLong(this::progress));
  }

  /** At the leader: the slot that the node has last reported as its next; -1 if it is silent. */
  public long progress(int node) {
    Report report = reports.get(node);
    return report == null ? -1 : report.deliveredBelow();
  }

  /** The highest format that all these nodes are known to support; 0 if one is not connected. */
  public int commonFormat(Collection<Integer> nodes) {
    return nodes.stream()
        .filter(node -> node != group.self())
        .mapToInt(group.peers()::format)
        .reduce(group.node().config().format(), Math::min);
  }
}
