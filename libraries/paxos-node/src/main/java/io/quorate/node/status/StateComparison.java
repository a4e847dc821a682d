package io.quorate.node.status;

import io.quorate.node.Group;
import io.quorate.node.GroupReport.Comparison;
import io.quorate.node.commands.Batch;
import io.quorate.node.commands.Command;
import io.quorate.node.commands.ReplicatedState;
import io.quorate.node.commands.Sequencer;
import io.quorate.node.engine.Formats;
import io.quorate.node.engine.GroupContext;
import io.quorate.node.engine.GroupHost;
import io.quorate.node.peers.NodeFrame;
import io.quorate.node.snapshots.Compaction;
import io.quorate.node.snapshots.DivergenceMark;
import io.quorate.node.spi.EventLoop;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds members whose state has diverged. Now and then the leader puts a {@link Command.Compare}
 * into the log, and every member sends the others its digest after that slot. A member that cannot
 * compute one leaves the round out. A member stops if a majority of the voters agree on another
 * digest, so a majority always goes on. Other differences are only reported, since nobody can tell
 * which state is right. So are different checksums of snapshots, which stand in for the digests of
 * a machine that has none.
 */
public final class StateComparison {

  private static final Logger LOG = LoggerFactory.getLogger(Group.class);

  /** After computing a digest, a member rests this many times as long. */
  private static final int REST_FACTOR = 100;

  private final GroupContext group;
  private final ReplicatedState state;
  private final Compaction snapshots;
  private final EventLoop loop;
  private final long intervalNs;

  /** The latest digest of each member, including this one. */
  private final Map<Integer, NodeFrame.Digest> digests = new TreeMap<>();

  private final Map<Integer, Comparison> outcomes = new TreeMap<>();
  private long dueNs;
  private long restedNs;
  private boolean computing;
  private boolean failing;

  public StateComparison(GroupContext group, ReplicatedState state, Compaction snapshots) {
    this.group = group;
    this.state = state;
    this.snapshots = snapshots;
    this.loop = group.node().environment().loop();
    this.intervalNs = group.node().config().compareInterval().toNanos();
    this.restedNs = loop.nanoTime();
    // The name spreads the rounds of groups that start together.
    this.dueNs = restedNs + intervalNs + Math.floorMod(group.name().key(), intervalNs / 2 + 1);
  }

  /** At the leader: starts a round if one is due. */
  public void startIfDue(Sequencer sequencer) {
    if (state.format() >= Formats.THIRD && isReady() && loop.nanoTime() - dueNs >= 0) {
      dueNs = loop.nanoTime() + intervalNs;
      sequencer.add(Batch.encode(new Command.Compare()));
    }
  }

  private boolean isReady() {
    return intervalNs > 0 && !computing && loop.nanoTime() - restedNs >= 0;
  }

  /** Takes part in the round that the slot which was just applied has started, if any. */
  public void onApplied() {
    if (!state.asksToCompare()) {
      return;
    }
    long startNs = loop.nanoTime();
    dueNs = startNs + intervalNs;
    if (isReady() && DigestJob.isPossible(group.machine(), snapshots)) {
      computing = true;
      new DigestJob(
              group,
              snapshots,
              state.nextSlot(),
              digest -> computed(digest, startNs),
              cause -> failed(cause, startNs))
          .start();
    }
  }

  private void computed(NodeFrame.Digest digest, long startNs) {
    rest(startNs);
    failing = false;
    group.send(state.roster().nodes(), digest);
    digests.put(group.self(), digest);
    digests.keySet().removeIf(node -> node != group.self() && !state.roster().contains(node));
    outcomes.keySet().retainAll(digests.keySet());
    digests.keySet().forEach(this::compareWith);
    stopIfOutvoted();
  }

  private void failed(Throwable cause, long startNs) {
    rest(startNs);
    if (!failing) {
      failing = true;
      LOG.warn("{}: cannot compare its state with the others'", group, GroupHost.printable(cause));
    }
  }

  private void rest(long startNs) {
    computing = false;
    restedNs = loop.nanoTime() + REST_FACTOR * (loop.nanoTime() - startNs);
  }

  public void onDigest(int peer, NodeFrame.Digest digest) {
    if (state.roster().contains(peer)) {
      digests.merge(peer, digest, (old, _) -> old.slot() > digest.slot() ? old : digest);
      compareWith(peer);
      stopIfOutvoted();
    }
  }

  private void stopIfOutvoted() {
    NodeFrame.Digest own = digests.get(group.self());
    for (NodeFrame.Digest other : digests.values()) {
      if (own != null
          && own.version() != DigestJob.OF_SNAPSHOT
          && own.slot() == other.slot()
          && own.version() == other.version()
          && own.value() != other.value()) {
        List<Integer> agreeing =
            digests.keySet().stream().filter(node -> other.equals(digests.get(node))).toList();
        if (isMajority(agreeing)) {
          throw new DivergenceMark(group.node().environment().disk().snapshots(), group.name())
              .write(agreeing, own.slot());
        }
      }
    }
  }

  private boolean isMajority(List<Integer> nodes) {
    List<Integer> voters = state.roster().voters();
    return 2 * nodes.stream().filter(voters::contains).count() > voters.size();
  }

  private void compareWith(int node) {
    NodeFrame.Digest own = digests.get(group.self());
    NodeFrame.Digest other = digests.get(node);
    if (own == null || other == null || own.slot() != other.slot()) {
      return;
    }
    if (own.version() != other.version()) {
      outcomes.remove(node);
      return;
    }
    outcomes.put(node, own.value() == other.value() ? Comparison.EQUAL : Comparison.DIFFERENT);
  }

  Comparison comparison(int node) {
    return state.roster().contains(node)
        ? outcomes.getOrDefault(node, Comparison.UNKNOWN)
        : Comparison.UNKNOWN;
  }

  /** Names the minority, or else all who differ from this member. */
  public Optional<String> problem() {
    List<Integer> different = having(Comparison.DIFFERENT);
    NodeFrame.Digest own = digests.get(group.self());
    if (own == null || different.isEmpty()) {
      return Optional.empty();
    }
    String others = different.size() == 1 ? "node " + different.getFirst() : "nodes " + different;
    if (own.version() == DigestJob.OF_SNAPSHOT) {
      return Optional.of(
          "its snapshot differs from that of %s; implement digest(), which tells whether their states differ too"
              .formatted(others));
    }
    String what =
        isMajority(having(Comparison.EQUAL))
            ? "the state of " + others + " differs from that of the other members"
            : "the state of this member differs from that of " + others;
    return Optional.of(what + "; check that the state machine is deterministic");
  }

  private List<Integer> having(Comparison comparison) {
    return outcomes.keySet().stream().filter(node -> comparison(node) == comparison).toList();
  }
}
