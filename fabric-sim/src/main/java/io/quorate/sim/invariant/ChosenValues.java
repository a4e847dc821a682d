package io.quorate.sim.invariant;

import io.quorate.base.index.SequenceMap;
import io.quorate.fabric.breach.Invariant;
import io.quorate.fabric.observe.Observer;
import io.quorate.fabric.observe.SequenceTable;
import io.quorate.fabric.observe.ValueText;
import io.quorate.fabric.observe.ViolationSink;
import io.quorate.paxos.Ballot;
import io.quorate.paxos.Effect;
import io.quorate.paxos.Incarnations;
import io.quorate.paxos.Value;
import io.quorate.paxos.message.Message;
import io.quorate.paxos.store.StoreRecord;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.SequencedSet;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Sees what is chosen before any replica knows it: a value is chosen when a quorum has voted for it
 * in one ballot. From then on nothing else may be proposed for the slot in a higher ballot (P2b of
 * "Paxos Made Simple", section 2.2), and nothing else may be delivered; and nothing may be
 * delivered that is not chosen.
 */
public final class ChosenValues implements Observer {

  /** A value proposed for a slot in one ballot, and its votes until the slot is chosen. */
  private record Proposal(Value value, List<Cast> casts) {}

  /**
   * What is chosen for a slot, in which ballot a quorum first voted for it, and a bit for each
   * voter.
   */
  private record Chosen(Ballot ballot, Value value, long voters) {
    List<Integer> nodes() {
      return BitSet.valueOf(new long[] {voters}).stream().boxed().toList();
    }
  }

  /** A vote, and which starts of others its voter knew of. */
  private record Cast(int node, int incarnation, Incarnations known) {
    boolean goesWith(Cast other) {
      return node != other.node
          && !Incarnations.isLater(incarnation, other.known.of(node))
          && !Incarnations.isLater(other.incarnation, known.of(other.node));
    }
  }

  /** Is told when a vote completes a quorum. */
  @FunctionalInterface
  public interface Listener {

    /**
     * The slot's value is chosen, whether or not any replica knows it yet.
     *
     * @param node whose vote it was
     */
    void chosen(int node, long slot, Ballot ballot);
  }

  /** A vote in a slot of which it was not known yet whose votes count there. */
  private record Early(int node, Message.Learn learn) {}

  private final ConfigurationLog changes;
  private final ViolationSink report;
  private final Listener listener;

  /** By ballot and slot. */
  private final SequenceTable<Proposal> proposals = new SequenceTable<>();

  private final SequencedSet<Ballot> ballots = new LinkedHashSet<>();
  private final Map<Integer, Integer> incarnations = new LinkedHashMap<>();

  /** By node, the stored promise. A vote stored below it is a copy of another node's. */
  private final Map<Integer, Ballot> promised = new LinkedHashMap<>();

  private final SequenceMap<Chosen> chosen = new SequenceMap<>();

  /** The chosen ranges, by their first slots. */
  private final NavigableMap<Long, Chosen> ranges = new TreeMap<>();

  private final ArrayDeque<Early> early = new ArrayDeque<>();

  /** The batch of which a value was delivered last, and its values. */
  private Value batch = Value.NOOP;

  private List<Value> parts = List.of();

  /**
   * @param changes whose votes count in a slot; hears of deliveries before this
   */
  public ChosenValues(ConfigurationLog changes, ViolationSink report, Listener listener) {
    this.changes = changes;
    this.report = report;
    this.listener = listener;
  }

  @Override
  public void sent(int node, int to, Message message) {
    if (message instanceof Message.Accept accept) {
      proposed(accept);
    } else if (message instanceof Message.Learn learn) {
      voted(node, learn);
    }
  }

  /**
   * A vote is cast when it is durable, whether or not its node comes to say so; and so is what a
   * leader proposes by its own vote.
   */
  @Override
  public void durable(int node, List<StoreRecord> records) {
    for (StoreRecord record : records) {
      if (record instanceof StoreRecord.Promised(Ballot ballot)) {
        promised.put(node, ballot);
      } else if (record instanceof StoreRecord.Checkpoint checkpoint) {
        promised.put(node, checkpoint.promised());
      } else if (record instanceof StoreRecord.Voted(Ballot ballot, long slot, Value value)
          && ballot.compareTo(promised.getOrDefault(node, ballot)) >= 0) {
        if (ballot.node() == node) {
          addProposal(ballot, slot, value);
        }
        voted(node, new Message.Learn(ballot, slot));
      }
    }
  }

  private void addProposal(Ballot ballot, long slot, Value value) {
    SequenceMap<Proposal> bySlot = proposals.of(ballot.packed());
    if (bySlot.get(slot) == null) {
      if (ballots.isEmpty() || !ballots.getLast().equals(ballot)) {
        ballots.addLast(ballot);
      }
      bySlot.put(slot, new Proposal(value, new ArrayList<>(2)));
    }
  }

  private void proposed(Message.Accept accept) {
    addProposal(accept.ballot(), accept.slot(), accept.value());
    Chosen range = rangeAround(accept.slot());
    Chosen already = range == null ? chosen.get(accept.slot()) : range;
    if (already != null
        && accept.ballot().compareTo(already.ballot()) > 0
        && (range != null || !accept.value().equals(already.value()))) {
      report.violation(
          Invariant.CHOSEN_STAYS_CHOSEN
              .broken(
                  "slot "
                      + accept.slot()
                      + ": "
                      + ValueText.of(already.value())
                      + " was chosen in "
                      + already.ballot()
                      + " by the votes of "
                      + already.nodes()
                      + ", and "
                      + accept.ballot()
                      + " proposes "
                      + ValueText.of(accept.value())
                      + ValueText.difference(already.value(), accept.value()))
              .inSlot(accept.slot())
              .about(already.value())
              .about(accept.value()));
    }
  }

  /** The chosen range that begins before this slot and fills it; null if there is none. */
  private @Nullable Chosen rangeAround(long slot) {
    Map.Entry<Long, Chosen> range = ranges.lowerEntry(slot);
    boolean fills = range != null && slot < range.getKey() + range.getValue().value().slots();
    return fills ? range.getValue() : null;
  }

  private void choose(long slot, Chosen value) {
    chosen.put(slot, value);
    if (value.value().isRange()) {
      ranges.put(slot, value);
    }
    for (long each = slot; each < slot + value.value().slots(); each++) {
      Chosen own = chosen.get(each);
      Chosen range = own == null ? null : rangeAround(each);
      if (own != null && range != null) {
        report.violation(
            Invariant.CHOSEN_STAYS_CHOSEN
                .broken(
                    "slot %s: %s is chosen in %s, inside a range of no-ops that is chosen in %s"
                        .formatted(each, ValueText.of(own.value()), own.ballot(), range.ballot()))
                .inSlot(each)
                .about(own.value()));
        return;
      }
    }
  }

  private void voted(int node, Message.Learn learn) {
    if (early.isEmpty() && changes.isKnown(learn.slot())) {
      count(node, learn);
    } else {
      early.add(new Early(node, learn));
      countVotes();
    }
  }

  /**
   * Counts the votes of which it is known whether they count. Who votes knows it; but what is
   * stored together is told before what is delivered in between.
   */
  private void countVotes() {
    for (int left = early.size(); left > 0; left--) {
      Early vote = early.remove();
      if (!changes.isKnown(vote.learn.slot())) {
        early.add(vote);
      } else {
        count(vote.node, vote.learn);
      }
    }
  }

  private void count(int node, Message.Learn learn) {
    if (!changes.at(learn.slot()).isAcceptor(node)) {
      return;
    }
    Proposal proposal = proposals.of(learn.ballot().packed()).get(learn.slot());
    if (proposal == null) {
      report.violation(
          Invariant.VOTE_FOR_A_PROPOSAL
              .broken(
                  "node "
                      + node
                      + " voted in "
                      + learn.ballot()
                      + " for slot "
                      + learn.slot()
                      + ", where nothing was proposed")
              .by(node)
              .inSlot(learn.slot()));
      return;
    }
    if (chosen.get(learn.slot()) != null) {
      return;
    }
    int incarnation = incarnations.getOrDefault(node, 1);
    List<Cast> casts = proposal.casts();
    if (!hasVoted(casts, node, incarnation)) {
      casts.add(new Cast(node, incarnation, learn.known()));
    }
    if (haveQuorum(casts, changes.at(learn.slot()).quorums().phase2())) {
      long voters = 0;
      for (Cast cast : casts) {
        voters |= 1L << cast.node;
      }
      choose(learn.slot(), new Chosen(learn.ballot(), proposal.value(), voters));
      casts.clear();
      listener.chosen(node, learn.slot(), learn.ballot());
    }
  }

  /** The votes that count in a slot that is not chosen. */
  private String votes(long slot) {
    List<String> byBallot = new ArrayList<>();
    for (Ballot ballot : ballots) {
      Proposal proposal = proposals.of(ballot.packed()).get(slot);
      if (proposal != null && !proposal.casts().isEmpty()) {
        List<Integer> nodes = proposal.casts().stream().map(Cast::node).toList();
        boolean isOutdated = !haveQuorum(proposal.casts(), nodes.size());
        byBallot.add(
            "the votes of %s in %s%s"
                .formatted(
                    nodes, ballot, isOutdated ? " (one is from before a known restart)" : ""));
      }
    }
    String votes = byBallot.isEmpty() ? "no votes" : String.join(" and ", byBallot);
    return "it has "
        + votes
        + (changes.isKnown(slot)
            ? ", and needs %s in one ballot from the acceptors %s"
                .formatted(changes.at(slot).quorums().phase2(), changes.at(slot).acceptors())
            : ", and its configuration is not chosen yet");
  }

  private static boolean hasVoted(List<Cast> casts, int node, int incarnation) {
    for (Cast cast : casts) {
      if (cast.node == node && cast.incarnation == incarnation) {
        return true;
      }
    }
    return false;
  }

  /** True if what is delivered stands at its place in the chosen value. */
  private boolean isPart(Value whole, Effect.Deliver delivery) {
    if (!whole.isBatch()) {
      return delivery.index() == 0 && delivery.last() && whole.equals(delivery.value());
    }
    if (!whole.equals(batch)) {
      batch = whole;
      parts = whole.parts();
    }
    return delivery.index() < parts.size()
        && delivery.last() == (delivery.index() == parts.size() - 1)
        && parts.get(delivery.index()).equals(delivery.value());
  }

  /**
   * True if this many of the votes may be counted together: no voter knew of a later self of
   * another. (Where nobody forgets, all may.)
   */
  private static boolean haveQuorum(List<Cast> casts, int wanted) {
    if (casts.size() < wanted) {
      return false;
    }
    if (wanted <= 1) {
      return true;
    }
    Cast next = casts.getFirst();
    List<Cast> compatible = new ArrayList<>(casts.size());
    for (int i = 1; i < casts.size(); i++) {
      if (next.goesWith(casts.get(i))) {
        compatible.add(casts.get(i));
      }
    }
    return haveQuorum(compatible, wanted - 1) || haveQuorum(casts.subList(1, casts.size()), wanted);
  }

  @Override
  public void started(int node, int incarnation) {
    incarnations.put(node, incarnation);
  }

  @Override
  public void delivered(int node, Effect.Deliver delivery) {
    countVotes();
    Chosen expected = chosen.get(delivery.slot());
    if (expected == null) {
      report.violation(
          Invariant.DELIVERED_WHEN_CHOSEN
              .broken(
                  "node "
                      + node
                      + " delivered slot "
                      + delivery.slot()
                      + " before a quorum voted for it: "
                      + votes(delivery.slot()))
              .by(node)
              .inSlot(delivery.slot()));
    } else if (!isPart(expected.value(), delivery)) {
      report.violation(
          Invariant.AGREEMENT
              .broken(
                  "slot "
                      + delivery.slot()
                      + ": "
                      + ValueText.of(expected.value())
                      + " was chosen, but node "
                      + node
                      + " delivered "
                      + ValueText.of(delivery.value())
                      + ValueText.difference(expected.value(), delivery.value()))
              .by(node)
              .inSlot(delivery.slot())
              .about(expected.value())
              .about(delivery.value()));
    }
  }
}
