package io.quorate.sim.invariant;

import io.quorate.fabric.breach.Invariant;
import io.quorate.fabric.observe.Observer;
import io.quorate.fabric.observe.ViolationSink;
import io.quorate.paxos.Ballot;
import io.quorate.paxos.Effect;
import io.quorate.paxos.message.Message;
import java.util.function.IntSupplier;

/**
 * A leader hands over only after its successor has delivered everything that it proposed, so the
 * successor has nothing to finish. If the initial leader is preferred, it gets the leadership back
 * only after it has followed for the configured time.
 */
public final class HandOvers implements Observer {

  /** No hand-back is too soon. */
  public static final int ANY_TIME = 0;

  /** What a node has said in the ballot in which it led last. */
  private static final class Term {
    Ballot ballot;
    long proposedBelow;
    int heartbeats;

    Term(Ballot ballot) {
      this.ballot = ballot;
    }

    void turnTo(Ballot spokenIn) {
      if (!ballot.equals(spokenIn)) {
        ballot = spokenIn;
        proposedBelow = 0;
        heartbeats = 0;
      }
    }
  }

  private final Term[] terms;
  private final long[] deliveredBelow;
  private final int preferred;
  private final IntSupplier heartbeatsLeast;
  private final ViolationSink report;

  /**
   * @param members of the group
   * @param preferred node to which the lead is handed back; 0 if there is none
   * @param heartbeatsLeast that a leader has sent before it hands back, or {@link #ANY_TIME}
   */
  public HandOvers(int members, int preferred, IntSupplier heartbeatsLeast, ViolationSink report) {
    this.terms = new Term[members + 1];
    for (int node = 0; node <= members; node++) {
      terms[node] = new Term(new Ballot(0, Math.max(1, node)));
    }
    this.deliveredBelow = new long[members + 1];
    this.preferred = preferred;
    this.heartbeatsLeast = heartbeatsLeast;
    this.report = report;
  }

  @Override
  public void delivered(int node, Effect.Deliver delivery) {
    if (delivery.last()) {
      deliveredBelow[node] =
          Math.max(deliveredBelow[node], delivery.slot() + delivery.value().slots());
    }
  }

  @Override
  public void installed(int node, Effect.Installed installed) {
    deliveredBelow[node] = Math.max(deliveredBelow[node], installed.slot());
  }

  @Override
  public void sent(int node, int to, Message message) {
    Term term = terms[node];
    if (message instanceof Message.Accept accept) {
      term.turnTo(accept.ballot());
      term.proposedBelow = Math.max(term.proposedBelow, accept.slot() + accept.value().slots());
    } else if (message instanceof Message.Trust trust && to == 0) {
      term.turnTo(trust.ballot());
      term.heartbeats++;
    } else if (message instanceof Message.HandOver turn) {
      term.turnTo(turn.ballot());
      drained(node, to, term);
      earned(node, to, term);
    }
  }

  private void drained(int node, int heir, Term term) {
    if (deliveredBelow[heir] < term.proposedBelow) {
      report.violation(
          Invariant.DRAINED_BEFORE_HANDED_OVER
              .broken(
                  "node %s hands over to node %s, which has not delivered slot %s; node %s has proposed up to slot %s, and has itself delivered the slots below %s"
                      .formatted(
                          node,
                          heir,
                          deliveredBelow[heir],
                          node,
                          term.proposedBelow - 1,
                          deliveredBelow[node]))
              .by(node)
              .by(heir)
              .inSlot(deliveredBelow[heir])
              .inSlot(term.proposedBelow - 1)
              .belowSlot(deliveredBelow[node]));
    }
  }

  private void earned(int node, int heir, Term term) {
    if (heir == preferred && term.heartbeats < heartbeatsLeast.getAsInt()) {
      report.violation(
          Invariant.HANDED_BACK_WHEN_EARNED
              .broken(
                  "node %s hands back to the preferred leader, node %s, after %s of the %s heartbeats for which it must wait"
                      .formatted(node, heir, term.heartbeats, heartbeatsLeast.getAsInt()))
              .by(node)
              .by(heir));
    }
  }
}
