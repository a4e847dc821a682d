package io.quorate.sim.invariant;

import io.quorate.base.index.SequenceMap;
import io.quorate.fabric.breach.Invariant;
import io.quorate.fabric.observe.Observer;
import io.quorate.fabric.observe.SequenceTable;
import io.quorate.fabric.observe.ValueText;
import io.quorate.fabric.observe.ViolationSink;
import io.quorate.paxos.Ballot;
import io.quorate.paxos.Value;
import io.quorate.paxos.message.Message;

/**
 * Acceptors and leaders never contradict their earlier messages: no vote or promise below an
 * earlier promise, no ballot used by a node that does not own it, and in one ballot never two
 * values for a slot.
 */
public final class Promises implements Observer {

  private final ViolationSink report;
  private final SequenceMap<Ballot> promised = new SequenceMap<>();

  /** By ballot and slot. */
  private final SequenceTable<Value> proposals = new SequenceTable<>();

  public Promises(ViolationSink report) {
    this.report = report;
  }

  @Override
  public void sent(int node, int to, Message message) {
    switch (message) {
      case Message.Promise promise -> atLeast(node, promise.ballot(), "promised");
      case Message.Learn learn -> atLeast(node, learn.ballot(), "voted");
      case Message.Prepare prepare -> owned(node, prepare.ballot());
      case Message.Trust trust -> owned(node, trust.ballot());
      case Message.Accept accept -> proposed(node, accept);
      case Message.Canvass canvass -> owned(node, canvass.ballot());
      case Message.HandOver turn -> owned(node, turn.ballot());
      case Message.Ack m -> {}
      case Message.Custom m -> {}
      case Message.Support m -> {}
      case Message.Piece m -> {}
      case Message.Fetch m -> {}
      case Message.Recover m -> {}
      case Message.Recovered m -> {}
      case Message.Client m -> {}
      case Message.Chosen m -> {}
      case Message.Join m -> {}
      case Message.Nack m -> {}
      case Message.Refusal m -> {}
      case Message.Read m -> {}
      case Message.Repair m -> {}
      case Message.Reply m -> {}
    }
  }

  /** What was never counted it may have forgotten; the observer of what is chosen sees the rest. */
  @Override
  public void started(int node, int incarnation) {
    promised.put(node, null);
  }

  @Override
  public void diskExchanged(int node, long nextSlot) {
    promised.put(node, null);
  }

  private void atLeast(int node, Ballot ballot, String did) {
    Ballot before = promised.get(node);
    if (before != null && ballot.compareTo(before) < 0) {
      report.violation(
          Invariant.PROMISE
              .broken("node " + node + " " + did + " in " + ballot + " after promising " + before)
              .by(node));
    }
    promised.put(node, ballot);
  }

  private void owned(int node, Ballot ballot) {
    if (ballot.node() != node) {
      report.violation(
          Invariant.BALLOT_OWNER.broken("node " + node + " used ballot " + ballot).by(node));
    }
  }

  private void proposed(int node, Message.Accept accept) {
    owned(node, accept.ballot());
    Value before =
        proposals.of(accept.ballot().packed()).putIfAbsent(accept.slot(), accept.value());
    if (before != null && !before.equals(accept.value())) {
      report.violation(
          Invariant.ONE_VALUE_A_BALLOT
              .broken(
                  "node %s proposes %s for slot %s in ballot %s, where it has already proposed %s%s"
                      .formatted(
                          node,
                          ValueText.of(accept.value()),
                          accept.slot(),
                          accept.ballot(),
                          ValueText.of(before),
                          ValueText.difference(before, accept.value())))
              .by(node)
              .inSlot(accept.slot())
              .about(accept.value())
              .about(before));
    }
  }
}
