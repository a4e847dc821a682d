package io.quorate.sim.invariant;

import io.quorate.fabric.breach.Invariant;
import io.quorate.fabric.observe.Observer;
import io.quorate.fabric.observe.ViolationSink;
import io.quorate.fabric.trace.PaxosLabels;
import io.quorate.paxos.Effect;
import io.quorate.paxos.Incarnations;
import io.quorate.paxos.message.Message;
import io.quorate.paxos.message.Message.Recovered;
import io.quorate.paxos.store.StoreRecord;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * A member that learns from another that it has lost its disk has lost its promises. It follows the
 * log, but does not promise, vote or become a candidate until a reconfiguration has removed its
 * vote. This observer detects a violation at once, before a lost promise matters.
 */
public final class LostDisks implements Observer {

  /** What a member has been told in its present life. */
  private static final class Asker {
    /** One that finds an empty disk counts its starts anew. */
    int incarnation = 1;

    /** From its last RECOVER; answers echo it. */
    int nonce;

    /** By others; or by its store, which says that it had another. */
    boolean isRemembered;

    Asker(boolean isRemembered) {
      this.isRemembered = isRemembered;
    }

    void take(int node, Recovered page) {
      if (page.incarnation() != (nonce == 0 ? incarnation : nonce)
          || page.fromSlot() == Recovered.TO_JOIN) {
        return;
      }
      int last = page.known().of(node);
      isRemembered |= last != 1;
      incarnation = Incarnations.isLater(incarnation, last) ? last : incarnation;
    }
  }

  private final ConfigurationLog changes;
  private final ViolationSink report;
  private final NextSlots next = new NextSlots();

  /** Members whose store was empty, though they had been given another before. */
  private final BitSet lost = new BitSet();

  /** Members whose disk was exchanged, and whose vote has not been taken away since. */
  private final Map<Integer, Asker> askers = new LinkedHashMap<>();

  /**
   * @param changes of the group; hears of deliveries before this
   */
  public LostDisks(ConfigurationLog changes, ViolationSink report) {
    this.changes = changes;
    this.report = report;
  }

  @Override
  public void diskExchanged(int node, long nextSlot) {
    next.goesOn(node, nextSlot);
    if (nextSlot > 0) {
      lost.clear(node); // A copy of the lost disk has its promises again.
    }
    askers.put(node, new Asker(lost.get(node)));
  }

  /** Whoever is started again asks anew, and counts on what it hears from then on. */
  @Override
  public void durable(int node, List<StoreRecord> records) {
    for (StoreRecord record : records) {
      if (record instanceof StoreRecord.Checkpoint checkpoint && checkpoint.isBootstrap()) {
        lost.set(node, checkpoint.promised().node() == 0 && checkpoint.group().names(node));
      }
      Asker asker = askers.get(node);
      if (asker != null
          && record instanceof StoreRecord.Started(int incarnation)
          && incarnation != asker.incarnation) {
        Asker anew = new Asker(lost.get(node));
        anew.incarnation = incarnation;
        askers.put(node, anew);
      }
    }
  }

  @Override
  public void received(int node, int from, Message message) {
    Asker asker = askers.get(node);
    if (asker != null && message instanceof Recovered page) {
      asker.take(node, page);
    }
  }

  @Override
  public void delivered(int node, Effect.Deliver delivery) {
    next.delivered(node, delivery);
    forgetIfFree(node);
  }

  @Override
  public void resumed(int node, long nextSlot) {
    next.resumed(node, nextSlot);
  }

  @Override
  public void installed(int node, Effect.Installed installed) {
    next.installed(node, installed);
    forgetIfFree(node);
  }

  private void forgetIfFree(int node) {
    if (askers.containsKey(node) && !changes.knownAt(next.of(node)).isAcceptor(node)) {
      askers.remove(node);
    }
  }

  @Override
  public void sent(int node, int to, Message message) {
    Asker asker = askers.get(node);
    if (asker != null && message instanceof Message.Recover recover && recover.fromSlot() == 0) {
      asker.nonce = recover.nonce();
    }
    if (asker != null && asker.isRemembered && isOfOneThatVotes(message)) {
      report.violation(
          Invariant.NO_VOTE_AFTER_A_LOST_DISK
              .broken(
                  "node %s knows that it has lost its promises, but sends %s"
                      .formatted(node, PaxosLabels.describe(message)))
              .by(node)
              .inSlot(PaxosLabels.slot(message)));
    }
  }

  private static boolean isOfOneThatVotes(Message message) {
    return message instanceof Message.Promise
        || message instanceof Message.Learn
        || message instanceof Message.Support
        || message instanceof Message.Canvass
        || message instanceof Message.Prepare
        || message instanceof Message.Trust;
  }
}
