package io.quorate.fabric.explore;

import io.quorate.fabric.breach.Invariant;
import io.quorate.fabric.switchprogram.BrokenRule;
import io.quorate.paxos.Ballot;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.Set;

/**
 * All votes of a Paxos group, and its invariants. A value is chosen when a majority has voted for
 * it in one ballot. A wrong proposal shows as soon as any member votes for it.
 */
record PaxosPast(int members, Set<Cast> votes) implements Past {

  /** A vote that is durable. */
  record Cast(int node, Ballot ballot, long slot, String value) implements Fact {}

  /** A slot that a member has delivered, or has stored as delivered. */
  record Learned(int node, long slot, String value) implements Fact {
    @Override
    public boolean isRemembered() {
      return false;
    }
  }

  PaxosPast(int members) {
    this(members, Collections.emptySet());
  }

  @Override
  public Past after(Fact fact) {
    if (fact instanceof Learned learned) {
      check(learned);
      return this;
    }
    Set<Cast> more = new LinkedHashSet<>(votes);
    more.add((Cast) fact);
    PaxosPast next = new PaxosPast(members, more);
    more.forEach(one -> more.forEach(other -> next.check(one, other)));
    return next;
  }

  private static boolean conflict(Cast one, Cast other) {
    return one.slot() == other.slot() && !one.value().equals(other.value());
  }

  static void requireOneValue(Cast one, Cast other) {
    if (conflict(one, other) && one.ballot().equals(other.ballot())) {
      throw new BrokenRule(
          Invariant.ONE_VALUE_A_BALLOT
              .broken(
                  "in ballot %s slot %s got %s and %s"
                      .formatted(one.ballot(), one.slot(), one.value(), other.value()))
              .inSlot(one.slot())
              .aboutRequest(one.value())
              .aboutRequest(other.value()));
    }
  }

  private void check(Cast one, Cast other) {
    requireOneValue(one, other);
    if (conflict(one, other) && one.ballot().compareTo(other.ballot()) < 0 && isChosen(one)) {
      throw new BrokenRule(
          Invariant.CHOSEN_STAYS_CHOSEN
              .broken(
                  "slot %s: %s was chosen in %s, and %s proposes %s"
                      .formatted(
                          one.slot(), one.value(), one.ballot(), other.ballot(), other.value()))
              .inSlot(one.slot())
              .aboutRequest(one.value())
              .aboutRequest(other.value()));
    }
  }

  private void check(Learned learned) {
    Cast chosen =
        votes.stream()
            .filter(vote -> vote.slot() == learned.slot() && isChosen(vote))
            .findFirst()
            .orElseThrow(
                () ->
                    new BrokenRule(
                        Invariant.DELIVERED_WHEN_CHOSEN
                            .broken(
                                "node %s delivered slot %s before a quorum voted for it"
                                    .formatted(learned.node(), learned.slot()))
                            .by(learned.node())
                            .inSlot(learned.slot())));
    if (!chosen.value().equals(learned.value())) {
      throw new BrokenRule(
          Invariant.AGREEMENT
              .broken(
                  "slot %s: %s was chosen, but node %s delivered %s"
                      .formatted(learned.slot(), chosen.value(), learned.node(), learned.value()))
              .by(learned.node())
              .inSlot(learned.slot())
              .aboutRequest(chosen.value())
              .aboutRequest(learned.value()));
    }
  }

  private boolean isChosen(Cast vote) {
    return votes.stream()
            .filter(each -> each.slot() == vote.slot() && each.ballot().equals(vote.ballot()))
            .count()
        > members / 2;
  }
}
