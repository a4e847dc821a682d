package io.quorate.sim.invariant;

import io.quorate.fabric.breach.Invariant;
import io.quorate.fabric.observe.Observer;
import io.quorate.fabric.observe.ViolationSink;
import io.quorate.paxos.Ballot;
import io.quorate.paxos.Configuration;
import io.quorate.paxos.Effect;
import io.quorate.paxos.message.Message;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;

/**
 * A configuration comes into force only by the activation rule: chosen in slot s, it governs the
 * slots from s + window + 1 on. Only a slot's acceptors vote in it, and no member proposes in a
 * slot before a phase-1 quorum of that slot's acceptors has promised the ballot. (The first ballot
 * needs none in the first configuration: all members start with that promise.)
 */
public final class Activation implements Observer {

  private final ConfigurationLog changes;
  private final ViolationSink report;

  /** By ballot, who has promised it to its owner. */
  private final Map<Ballot, Set<Integer>> promised = new LinkedHashMap<>();

  /** By ballot, the newest version in whose slots it may propose. */
  private final Map<Ballot, Long> prepared = new LinkedHashMap<>();

  private final NextSlots next = new NextSlots();

  /** Whoever is asked about slots must hear of deliveries before this. */
  public Activation(ConfigurationLog changes, ViolationSink report) {
    this.changes = changes;
    this.report = report;
  }

  @Override
  public void delivered(int node, Effect.Deliver delivery) {
    next.delivered(node, delivery);
  }

  @Override
  public void resumed(int node, long nextSlot) {
    next.resumed(node, nextSlot);
  }

  @Override
  public void installed(int node, Effect.Installed installed) {
    next.installed(node, installed);
  }

  @Override
  public void diskExchanged(int node, long nextSlot) {
    next.goesOn(node, nextSlot);
  }

  /** Whoever has forgotten everything begins anew. */
  @Override
  public void started(int node, int incarnation) {
    next.started(node);
  }

  @Override
  public void reconfigured(int node, Effect.Reconfigured told) {
    ConfigurationLog.Term term = changes.term(told.configuration().version());
    if (term == null
        || !term.configuration().equals(told.configuration())
        || term.fromSlot() != told.fromSlot()) {
      String chosen =
          term == null
              ? "no such version was chosen"
              : "what was chosen in slot %s governs from slot %s%s"
                  .formatted(
                      term.chosenIn(),
                      term.fromSlot(),
                      term.configuration().equals(told.configuration())
                          ? ""
                          : " and is " + term.configuration());
      report.violation(
          Invariant.ACTIVATION_RULE
              .broken(
                  "node %s takes a configuration (%s) to govern from slot %s, but %s"
                      .formatted(node, told.configuration(), told.fromSlot(), chosen))
              .by(node)
              .inSlot(told.fromSlot())
              .inSlot(term == null ? -1 : term.chosenIn())
              .inSlot(term == null ? -1 : term.fromSlot()));
    } else if (told.inForce() && next.of(node) < told.fromSlot()) {
      report.violation(
          Invariant.ACTIVATION_RULE
              .broken(
                  "node %s treats a configuration (%s) as in force, which governs from slot %s, but its next slot is %s"
                      .formatted(node, told.configuration(), told.fromSlot(), next.of(node)))
              .by(node)
              .inSlot(told.fromSlot())
              .inSlot(next.of(node)));
    }
  }

  @Override
  public void received(int node, int from, Message message) {
    if (message instanceof Message.Promise promise
        && promise.last()
        && promise.ballot().node() == node) {
      promised.computeIfAbsent(promise.ballot(), key -> new LinkedHashSet<>()).add(from);
    }
  }

  @Override
  public void sent(int node, int to, Message message) {
    if (message instanceof Message.Learn learn) {
      voted(node, learn.slot());
    } else if (message instanceof Message.Accept accept) {
      proposed(accept.ballot(), accept.slot() + accept.value().slots() - 1);
    }
  }

  private void voted(int node, long slot) {
    if (changes.isKnown(slot) && !changes.at(slot).isAcceptor(node)) {
      report.violation(
          Invariant.ONLY_ACCEPTORS_VOTE
              .broken(
                  "node "
                      + node
                      + " votes in slot "
                      + slot
                      + ", whose configuration is "
                      + changes.at(slot))
              .by(node)
              .inSlot(slot));
    }
  }

  private void proposed(Ballot ballot, long slot) {
    if (!changes.isKnown(slot)) {
      return;
    }
    Configuration there = changes.at(slot);
    long known = prepared.getOrDefault(ballot, ballot.round() == 0 ? 0L : -1L);
    if (there.version() <= known) {
      return;
    }
    Set<Integer> promisers = promised.getOrDefault(ballot, new LinkedHashSet<>());
    long enough =
        there.acceptors().stream()
            .filter(node -> node == ballot.node() || promisers.contains(node))
            .count();
    if (enough < there.quorums().phase1()) {
      report.violation(
          Invariant.PHASE_1_BEFORE_PHASE_2
              .broken(
                  "node %s proposes in slot %s with ballot %s; the slot's configuration is %s, and besides its own it has complete promises only from %s"
                      .formatted(ballot.node(), slot, ballot, there, promisers))
              .by(ballot.node())
              .inSlot(slot));
    } else {
      prepared.put(ballot, there.version());
    }
  }
}
