package io.quorate.sim.explore;

import io.quorate.fabric.breach.Breach;
import io.quorate.fabric.breach.Invariant;
import io.quorate.fabric.switchprogram.BrokenRule;
import io.quorate.paxos.Ballot;
import io.quorate.paxos.Configuration;
import io.quorate.paxos.Effect;
import io.quorate.paxos.Incarnations;
import io.quorate.paxos.Value;
import io.quorate.paxos.machine.Execution.Outcome;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * All votes of a Paxos group, and its invariants. Whatever members deliver, hold and answer is
 * compared with the {@link ChosenLog}. A wrong proposal shows as soon as any member votes for it.
 *
 * @param reads by a read's number, the number of writes that were chosen when it began
 */
record PaxosPast(Configuration first, int window, Set<Cast> votes, Map<Long, Integer> reads)
    implements Past {

  /**
   * A vote that a durable member has stored, or a volatile member has sent.
   *
   * @param known the starts of volatile members that the voter knew of, with its own
   */
  record Cast(int node, Ballot ballot, long slot, Value value, Incarnations known) implements Fact {
    Cast(int node, Ballot ballot, long slot, Value value) {
      this(node, ballot, slot, value, Incarnations.FIRST);
    }

    /** False if one voter knew that the other had lost its memory since it voted. */
    boolean countsWith(Cast other) {
      return node != other.node && !voids(other) && !other.voids(this);
    }

    private boolean voids(Cast other) {
      return known.of(other.node) > other.known.of(other.node);
    }
  }

  /** A member has accepted a read. */
  record Asked(long number) implements Fact {}

  /** A fact that is compared with the chosen log. */
  sealed interface Claim extends Fact {
    @Override
    default boolean isRemembered() {
      return false;
    }
  }

  /** A member has stored a slot as delivered. */
  record Learned(int node, long slot, Value value) implements Claim {}

  record Delivered(int node, Effect.Deliver delivery) implements Claim {}

  /** A member's state machine has executed these writes, in the slots before this one. */
  record Holds(int node, long nextSlot, List<Integer> writes) implements Claim {}

  /** A member has become the leader, and takes the slots from this one on for free. */
  record Elected(Ballot ballot, long freeFrom) implements Claim {}

  /** A member has answered a read or a write. */
  record Answered(int node, Value reply) implements Claim {}

  PaxosPast(Configuration first, int window) {
    this(first, window, Collections.emptySet(), Collections.emptyMap());
  }

  @Override
  public Past after(Fact fact) {
    return switch (fact) {
      case Cast vote -> afterVote(vote);
      case Asked(long number) -> afterRead(number);
      default -> {
        check((Claim) fact, log());
        yield this;
      }
    };
  }

  private ChosenLog log() {
    return new ChosenLog(first, window, votes);
  }

  private Past afterRead(long number) {
    Map<Long, Integer> more = new TreeMap<>(reads);
    more.put(number, log().writes().size());
    return new PaxosPast(first, window, votes, more);
  }

  private Past afterVote(Cast vote) {
    Set<Cast> more = new LinkedHashSet<>(votes);
    more.add(vote);
    votes.forEach(earlier -> requireOneValue(earlier, vote));
    PaxosPast next = new PaxosPast(first, window, more, reads);
    ChosenLog log = next.log();
    more.forEach(each -> requireChosenValue(each, log));
    more.forEach(each -> requireSoundRanges(each, log));
    return next;
  }

  static void requireOneValue(Cast one, Cast other) {
    if (one.slot() == other.slot()
        && one.ballot().equals(other.ballot())
        && !one.value().equals(other.value())) {
      throw broken(
          Invariant.ONE_VALUE_A_BALLOT
              .broken(
                  "in ballot %s slot %s got %s and %s"
                      .formatted(one.ballot(), one.slot(), name(one), name(other)))
              .inSlot(one.slot()),
          one.value(),
          other.value());
    }
  }

  private static void requireChosenValue(Cast vote, ChosenLog log) {
    Cast chosen = log.at(vote.slot());
    if (chosen != null
        && chosen.ballot().compareTo(vote.ballot()) < 0
        && !chosen.value().equals(vote.value())) {
      throw broken(
          Invariant.CHOSEN_STAYS_CHOSEN
              .broken(
                  "slot %s: %s was chosen in %s, and %s proposes %s"
                      .formatted(
                          vote.slot(), name(chosen), chosen.ballot(), vote.ballot(), name(vote)))
              .inSlot(vote.slot()),
          chosen.value(),
          vote.value());
    }
  }

  private static void requireSoundRanges(Cast vote, ChosenLog log) {
    if (log.crossesConfigurations(vote)) {
      throw broken(
          Invariant.ACTIVATION_RULE
              .broken(
                  "the range of no-ops in slot %s reaches into the next configuration"
                      .formatted(vote.slot()))
              .inSlot(vote.slot()));
    }
    Cast range = log.rangeAround(vote.slot());
    if (range != null
        && (range.ballot().compareTo(vote.ballot()) <= 0 || log.at(vote.slot()) != null)) {
      throw broken(
          Invariant.CHOSEN_STAYS_CHOSEN
              .broken(
                  "slot %s: a range of no-ops was chosen in %s, and %s proposes %s"
                      .formatted(vote.slot(), range.ballot(), vote.ballot(), name(vote)))
              .inSlot(vote.slot()),
          vote.value());
    }
  }

  private void check(Claim claim, ChosenLog log) {
    switch (claim) {
      case Learned(int node, long slot, Value value) ->
          requireAgreement(node, slot, chosen(node, slot, log), value);
      case Delivered(int node, Effect.Deliver delivery) -> checkDelivery(node, delivery, log);
      case Elected elected -> checkElection(elected, log);
      case Holds holds -> checkState(holds, log);
      case Answered(int node, Value reply) -> checkAnswer(node, reply, log);
    }
  }

  private static Value chosen(int node, long slot, ChosenLog log) {
    Cast chosen = log.at(slot);
    if (chosen == null) {
      throw broken(
          Invariant.DELIVERED_WHEN_CHOSEN
              .broken(
                  "node %s delivered slot %s before a quorum voted for it".formatted(node, slot))
              .by(node)
              .inSlot(slot));
    }
    return chosen.value();
  }

  private static void requireAgreement(int node, long slot, Value chosen, Value delivered) {
    if (!chosen.equals(delivered)) {
      throw broken(
          Invariant.AGREEMENT
              .broken(
                  "slot %s: %s was chosen, but node %s delivered %s"
                      .formatted(
                          slot, ClientValues.name(chosen), node, ClientValues.name(delivered)))
              .by(node)
              .inSlot(slot),
          chosen,
          delivered);
    }
  }

  private static void checkDelivery(int node, Effect.Deliver delivery, ChosenLog log) {
    long slot = delivery.slot();
    Value value = delivery.value();
    Value chosen = chosen(node, slot, log);
    List<Value> parts = chosen.parts();
    int left = parts.size() - 1 - delivery.index();
    boolean hasItsPlace = left >= 0 && delivery.last() == (left == 0);
    if (!hasItsPlace || !parts.get(delivery.index()).equals(value)) {
      throw broken(
          Invariant.AGREEMENT
              .broken(
                  "slot %s: %s was chosen, but node %s delivered %s as its %s value"
                      .formatted(
                          slot,
                          ClientValues.name(chosen),
                          node,
                          ClientValues.name(value),
                          delivery.last() ? "last" : "next"))
              .by(node)
              .inSlot(slot),
          chosen,
          value);
    }
    if (ClientValues.isWrite(value)) {
      checkExecution(node, delivery, log);
    }
  }

  private static void checkExecution(int node, Effect.Deliver delivery, ChosenLog log) {
    Value write = delivery.value();
    boolean isRepeat =
        log.writesBefore(delivery.slot(), delivery.index()).contains((int) write.sequence());
    if (isRepeat == (delivery.outcome() == Outcome.EXECUTED)) {
      String did = isRepeat ? "executed %s again" : "skipped the new request %s";
      throw broken(
          (isRepeat ? Invariant.EXACTLY_ONCE : Invariant.EQUAL_EXECUTION)
              .broken(
                  "node %s %s in slot %s"
                      .formatted(node, did.formatted(ClientValues.name(write)), delivery.slot()))
              .by(node)
              .inSlot(delivery.slot()),
          write);
    }
  }

  /** Finds a forgotten value without a further request that would overwrite it. */
  private static void checkElection(Elected elected, ChosenLog log) {
    Cast chosen = log.at(elected.freeFrom());
    // A leader asks the acceptors of a later configuration only when it gets to their slots.
    if (chosen != null
        && chosen.ballot().compareTo(elected.ballot()) < 0
        && log.isOfFirstConfiguration(chosen.slot())) {
      throw broken(
          Invariant.CHOSEN_STAYS_CHOSEN
              .broken(
                  "slot %s: %s was chosen in %s, but the leader of %s takes that slot for free"
                      .formatted(chosen.slot(), name(chosen), chosen.ballot(), elected.ballot()))
              .by(elected.ballot().node())
              .inSlot(chosen.slot()),
          chosen.value());
    }
  }

  private static void checkState(Holds holds, ChosenLog log) {
    if (holds.nextSlot() > log.end()) {
      chosen(holds.node(), log.end(), log);
    }
    List<Integer> wanted = log.writesBefore(holds.nextSlot(), 0);
    if (!wanted.equals(holds.writes())) {
      throw broken(
          Invariant.EQUAL_STATE
              .broken(
                  "before slot %s the log has %s, but the state of node %s has %s"
                      .formatted(
                          holds.nextSlot(),
                          ClientValues.names(wanted),
                          holds.node(),
                          ClientValues.names(holds.writes())))
              .by(holds.node())
              .belowSlot(holds.nextSlot()));
    }
  }

  /** A read must have all that was chosen when it began, since any member may have shown that. */
  private void checkAnswer(int node, Value reply, ChosenLog log) {
    List<Integer> shown = WriteList.writesIn(reply.bytes());
    List<Integer> writes = log.writes();
    String answer =
        "node %s answered %s from a state that has %s"
            .formatted(node, ClientValues.name(reply), ClientValues.names(shown));
    boolean isOwn =
        ClientValues.isRead(reply) || (!shown.isEmpty() && shown.getLast() == reply.sequence());
    if (!isOwn || shown.size() > writes.size() || !shown.equals(writes.subList(0, shown.size()))) {
      throw broken(
          Invariant.EQUAL_STATE
              .broken(answer + ", but the log has " + ClientValues.names(writes))
              .by(node),
          reply);
    }
    if (ClientValues.isRead(reply) && shown.size() < reads.getOrDefault(reply.sequence(), 0)) {
      Cast last = log.last();
      Value missed = ClientValues.write(writes.get(shown.size()));
      throw broken(
          Invariant.FRESH_READS
              .broken(
                  "%s, but %s was chosen before that read began"
                      .formatted(answer, ClientValues.name(missed)))
              .by(node)
              .by(last.ballot().node())
              .inSlot(last.slot()),
          reply,
          missed);
    }
  }

  private static String name(Cast vote) {
    return ClientValues.name(vote.value());
  }

  private static BrokenRule broken(Breach breach, Value... about) {
    List.of(about).forEach(breach::about);
    return new BrokenRule(breach.nameRequests(ClientValues::name));
  }
}
