package io.quorate.sim.invariant;

import io.quorate.fabric.breach.Invariant;
import io.quorate.fabric.observe.Observer;
import io.quorate.fabric.observe.RecoveredState;
import io.quorate.fabric.observe.ViolationSink;
import io.quorate.paxos.Ballot;
import io.quorate.paxos.Configuration;
import io.quorate.paxos.Incarnations;
import io.quorate.paxos.message.Message;
import io.quorate.paxos.message.Message.Recovered;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Checks the rules on which the recovery of volatile members depends, so that a violation is found
 * before it does harm.
 *
 * <ul>
 *   <li>The members whose answers count form a consistent set: neither they nor the recovered
 *       member knew of a later incarnation of any of them (Michael, Ports, Sharma and Szekeres,
 *       "Recovering Shared Objects Without Stable Storage", DISC 2017).
 *   <li>A recovered member holds what they reported: their promises, their votes in open slots, and
 *       all that they had delivered.
 *   <li>No member votes for a proposal from an earlier incarnation of a ballot's owner once it
 *       knows of a later one.
 * </ul>
 */
public final class StaleIncarnationRules implements Observer {

  /** What was told by one member in one life. */
  private record Answer(int from, int incarnation, Recovered page) {}

  private static final class Asker {
    final int incarnation;
    final List<Answer> answers = new ArrayList<>();

    /** Members whose answers come in pages. */
    final Set<Integer> paged = new LinkedHashSet<>();

    Asker(int incarnation) {
      this.incarnation = incarnation;
    }

    void take(int from, Recovered page) {
      if (!page.last() || page.fromSlot() != 0) {
        paged.add(from);
      }
      int speaks = page.known().of(from);
      if (page.last() && answers.stream().noneMatch(each -> isOf(each, from, speaks))) {
        answers.add(new Answer(from, speaks, page));
      }
    }

    private static boolean isOf(Answer answer, int from, int incarnation) {
      return answer.from == from && answer.incarnation == incarnation;
    }
  }

  private record Proposal(long slot, Ballot ballot) {}

  private record Voter(int node, int incarnation, Proposal proposal) {}

  private final ConfigurationLog changes;
  private final ViolationSink report;
  private final Map<Integer, Asker> askers = new LinkedHashMap<>();
  private final Map<Integer, Integer> incarnations = new LinkedHashMap<>();

  /** In which life its owner made a proposal. */
  private final Map<Proposal, Integer> proposed = new LinkedHashMap<>();

  private final Set<Voter> voters = new LinkedHashSet<>();

  /**
   * @param changes whose answers count; hears of deliveries before this
   */
  public StaleIncarnationRules(ConfigurationLog changes, ViolationSink report) {
    this.changes = changes;
    this.report = report;
  }

  @Override
  public void started(int node, int incarnation) {
    incarnations.put(node, incarnation);
    askers.put(node, new Asker(incarnation));
  }

  @Override
  public void received(int node, int from, Message message) {
    Asker asker = askers.get(node);
    if (asker != null
        && message instanceof Recovered page
        && page.incarnation() == asker.incarnation) {
      asker.take(from, page);
    }
  }

  @Override
  public void sent(int node, int to, Message message) {
    int incarnation = incarnations.getOrDefault(node, 1);
    if (message instanceof Message.Accept accept) {
      proposed.putIfAbsent(new Proposal(accept.slot(), accept.ballot()), incarnation);
    } else if (message instanceof Message.Learn learn) {
      Proposal proposal = new Proposal(learn.slot(), learn.ballot());
      int owner = learn.ballot().node();
      int speaks = proposed.getOrDefault(proposal, 1);
      if (voters.add(new Voter(node, incarnation, proposal))
          && owner != node
          && Incarnations.isLater(speaks, learn.known().of(owner))) {
        report.violation(
            Invariant.NO_VOTE_FOR_AN_EARLIER_INCARNATION
                .broken(
                    "node "
                        + node
                        + " votes for slot "
                        + learn.slot()
                        + " in "
                        + learn.ballot()
                        + ", proposed in incarnation "
                        + speaks
                        + ", but knows of incarnations "
                        + learn.known())
                .by(node)
                .inSlot(learn.slot()));
      }
    }
  }

  @Override
  public void recovered(int node, RecoveredState memory) {
    Asker asker = askers.remove(node);
    if (asker == null) {
      return;
    }
    List<Answer> counted = upToDate(asker.answers, memory.known());
    Incarnations known = memory.known();
    for (Answer each : counted) {
      known = known.merge(each.page.known());
    }
    List<Answer> consistent = upToDate(counted, known);
    consistent(node, asker.answers, consistent, known, memory.nextSlot());
    for (Answer each : consistent) {
      if (!asker.paged.contains(each.from)) {
        holds(node, each, memory);
      }
    }
  }

  /** Those answers of which no later self of who gave them is known. */
  private static List<Answer> upToDate(List<Answer> answers, Incarnations known) {
    return answers.stream()
        .filter(each -> !Incarnations.isLater(each.incarnation, known.of(each.from)))
        .toList();
  }

  private void consistent(
      int node, List<Answer> all, List<Answer> answers, Incarnations known, long nextSlot) {
    Configuration there = changes.knownAt(nextSlot);
    List<Integer> from = answers.stream().map(Answer::from).distinct().toList();
    if (from.stream().filter(there::isAcceptor).count() < there.quorums().recovery()) {
      report.violation(
          Invariant.RECOVERY_FROM_A_CONSISTENT_SET
              .broken(
                  "node "
                      + node
                      + " has recovered with valid answers only from "
                      + from
                      + " (it needs "
                      + there.quorums().recovery()
                      + " of the acceptors "
                      + there.acceptors()
                      + ", and has "
                      + all.stream()
                          .map(each ->
                              "that of node " + each.from + " in incarnation " + each.incarnation)
                          .distinct()
                          .collect(Collectors.joining(", "))
                      + ")"
                      + ", where incarnations "
                      + known
                      + " are known; an answer is void once its sender is known to have restarted")
              .by(node)
              .by(all.stream().map(Answer::from).toList()));
    }
  }

  private void holds(int node, Answer told, RecoveredState memory) {
    Recovered page = told.page;
    if (memory.promised().compareTo(page.promised()) < 0) {
      report.violation(
          Invariant.RECOVERED_WHAT_WAS_TOLD
              .broken(
                  "node "
                      + node
                      + " has promised "
                      + memory.promised()
                      + ", but node "
                      + told.from
                      + " reported the higher promise "
                      + page.promised())
              .by(node)
              .by(told.from));
    }
    if (memory.nextSlot() < page.deliveredBelow()) {
      report.violation(
          Invariant.RECOVERED_WHAT_WAS_TOLD
              .broken(
                  "node "
                      + node
                      + " resumes at slot "
                      + memory.nextSlot()
                      + ", but node "
                      + told.from
                      + " reported that it has delivered all below slot "
                      + page.deliveredBelow())
              .by(node)
              .by(told.from)
              .inSlot(memory.nextSlot())
              .belowSlot(page.deliveredBelow()));
    }
    for (Message.Vote vote : page.votes()) {
      if (vote.slot() >= memory.nextSlot()
          && memory.voted().applyAsLong(vote.slot()) < vote.ballot().packed()) {
        report.violation(
            Invariant.RECOVERED_WHAT_WAS_TOLD
                .broken(
                    "node "
                        + node
                        + " has no vote for slot "
                        + vote.slot()
                        + ", but node "
                        + told.from
                        + " reported one in "
                        + vote.ballot())
                .by(node)
                .by(told.from)
                .inSlot(vote.slot()));
      }
    }
  }
}
