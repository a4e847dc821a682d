package io.quorate.sim.invariant;

import io.quorate.fabric.breach.Invariant;
import io.quorate.fabric.observe.Observer;
import io.quorate.fabric.observe.ViolationSink;
import io.quorate.paxos.Configuration;
import io.quorate.paxos.Effect;
import io.quorate.paxos.message.Message;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;

/**
 * No member forgets a slot that another may still need, or holds more slots than fit its window.
 *
 * <p>A watermark must be true when it is announced: every phase-1 quorum contains a member that has
 * delivered all slots below it. This must hold in every configuration that the sender knows, except
 * those whose successor has reached its own slots. A vote for a slot overwrites the slot one window
 * below, which must be below an announced watermark and delivered by the voter.
 */
public final class BoundedMemory implements Observer {

  private final int windowSlots;
  private final ConfigurationLog changes;
  private final ViolationSink report;

  /** By node id, one more than the last slot that the node has delivered. */
  private long[] next = new long[8];

  /** The highest watermark that anybody has told. */
  private long watermark;

  /**
   * @param windowSlots slots that a replica may hold
   * @param changes of the group; hears of deliveries before this
   */
  public BoundedMemory(int windowSlots, ConfigurationLog changes, ViolationSink report) {
    this.windowSlots = windowSlots;
    this.changes = changes;
    this.report = report;
  }

  @Override
  public void delivered(int node, Effect.Deliver delivery) {
    reached(node, delivery.slot() + delivery.value().slots());
  }

  @Override
  public void installed(int node, Effect.Installed installed) {
    reached(node, installed.slot());
  }

  private void reached(int node, long slot) {
    if (node >= next.length) {
      next = Arrays.copyOf(next, 2 * node);
    }
    next[node] = Math.max(next[node], slot);
  }

  private long next(int node) {
    return node < next.length ? next[node] : 0;
  }

  @Override
  public void sent(int node, int to, Message message) {
    if (message instanceof Message.Learn learn) {
      voted(node, learn.slot());
    } else if (message instanceof Message.Accept accept && accept.value().isRange()) {
      voted(node, accept.slot() + accept.value().slots() - 1);
    } else if (message instanceof Message.Trust trust) {
      told(node, trust.watermark());
    } else if (message instanceof Message.Promise promise) {
      told(node, promise.watermark());
    } else if (message instanceof Message.Recovered page
        && page.fromSlot() != Message.Recovered.TO_JOIN) {
      told(node, page.watermark());
    }
  }

  private void told(int node, long below) {
    if (below <= watermark) {
      return;
    }
    long before = watermark;
    watermark = below;
    List<ConfigurationLog.Term> needed = changes.governing(before, next(node));
    long following = Long.MAX_VALUE;
    for (ConfigurationLog.Term term : needed.reversed()) {
      boolean isOver =
          following < Long.MAX_VALUE && haveReached(following, successor(needed, term));
      if (!isOver && !haveReached(below, term.configuration())) {
        report.violation(
            Invariant.WATERMARK
                .broken(
                    ("node %s says that slots below %s may be forgotten, but too few members have delivered"
                            + " them: %s must have, of %s; %s")
                        .formatted(
                            node,
                            below,
                            term.configuration().quorums().meetingPhase1(),
                            term.configuration(),
                            progress(term.configuration())))
                .by(node)
                .by(term.configuration().acceptors())
                .belowSlot(below));
      }
      following = term.fromSlot();
    }
  }

  private String progress(Configuration there) {
    return there.acceptors().stream()
        .map(node -> "node " + node + " has delivered " + next(node) + " slots")
        .collect(Collectors.joining(", "));
  }

  private static Configuration successor(
      List<ConfigurationLog.Term> terms, ConfigurationLog.Term of) {
    return terms.get(terms.indexOf(of) + 1).configuration();
  }

  /** True if every phase-1 quorum has a member that has delivered all below the slot. */
  private boolean haveReached(long slot, Configuration there) {
    long delivered = there.acceptors().stream().filter(node -> next(node) >= slot).count();
    return delivered >= there.quorums().meetingPhase1();
  }

  private void voted(int node, long slot) {
    long forgotten = slot - windowSlots;
    if (forgotten >= watermark || forgotten >= next(node)) {
      report.violation(
          Invariant.BOUNDED_MEMORY
              .broken(
                  "node %s votes for slot %s, which in a window of %s slots overwrites slot %s, although %s"
                      .formatted(
                          node,
                          slot,
                          windowSlots,
                          forgotten,
                          forgotten >= next(node)
                              ? "it has delivered only the slots below " + next(node)
                              : "the watermark is only "
                                  + watermark
                                  + ", so others may still need that slot"))
              .by(node)
              .inSlot(slot)
              .inSlot(forgotten));
    }
  }
}
