package io.quorate.sim.invariant;

import io.quorate.fabric.breach.Invariant;
import io.quorate.fabric.observe.Observer;
import io.quorate.fabric.observe.ViolationSink;
import io.quorate.fabric.trace.PaxosLabels;
import io.quorate.paxos.Configuration;
import io.quorate.paxos.Effect;
import io.quorate.paxos.message.Message;
import io.quorate.sim.invariant.ConfigurationLog.Term;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A member that has lost its memory sends only requests until a recovery quorum has sent it their
 * whole state in its current incarnation: it does not promise, vote, acknowledge, support, lead or
 * answer. Also tracks which members are recovering, and so whether any of them can still recover.
 */
public final class RecoverySilence implements Observer {

  /** What one has been told since it lost its memory. */
  private static final class Recovering {
    final int incarnation;
    final Set<Integer> informants = new LinkedHashSet<>();

    /** Those whose last page is still missing. */
    final Set<Integer> begun = new LinkedHashSet<>();

    /** Those who have answered an earlier incarnation. */
    final Set<Integer> late = new LinkedHashSet<>();

    Recovering(int incarnation) {
      this.incarnation = incarnation;
    }
  }

  private final ConfigurationLog changes;
  private final ViolationSink report;
  private final Map<Integer, Recovering> recovering = new LinkedHashMap<>();

  /** Whoever has come so far knows the changes below. */
  private final NextSlots next = new NextSlots();

  private long started;
  private long recovered;

  /**
   * @param changes whom one without memory must have heard: a recovery quorum of each configuration
   *     that governs a slot which it has not delivered
   */
  public RecoverySilence(ConfigurationLog changes, ViolationSink report) {
    this.changes = changes;
    this.report = report;
  }

  @Override
  public void started(int node, int incarnation) {
    started++;
    next.started(node);
    recovering.put(node, new Recovering(incarnation));
  }

  @Override
  public void received(int node, int from, Message message) {
    Recovering state = recovering.get(node);
    if (state == null || !(message instanceof Message.Recovered page)) {
      return;
    }
    if (page.incarnation() != state.incarnation) {
      state.late.add(from);
    } else if (page.last()) {
      state.informants.add(from);
      state.begun.remove(from);
    } else if (!state.informants.contains(from)) {
      state.begun.add(from);
    }
  }

  @Override
  public void sent(int node, int to, Message message) {
    Recovering state = recovering.get(node);
    if (state == null || asks(message) || turnsAway(message)) {
      return;
    }
    long from = next.of(node);
    if (!areEnough(state.informants, changes.governing(from, from))) {
      report.violation(
          Invariant.SILENT_UNTIL_RECOVERED
              .broken(
                  "node "
                      + node
                      + ", in incarnation "
                      + state.incarnation
                      + ", has complete answers to its RECOVER only from "
                      + state.informants
                      + (state.begun.isEmpty()
                          ? ""
                          : " (and an incomplete one from nodes " + state.begun + ")")
                      + (state.late.isEmpty()
                          ? ""
                          : " (and one to an earlier start from nodes " + state.late + ")")
                      + " but sends "
                      + PaxosLabels.describe(message)
                      + "; it needs the answers of "
                      + changes.governing(from, from).stream()
                          .map(Term::configuration)
                          .map(each ->
                              each.quorums().recovery() + " of the acceptors " + each.acceptors())
                          .collect(Collectors.joining(" and ")))
              .by(node)
              .by(state.begun)
              .by(state.late)
              .inSlot(PaxosLabels.slot(message)));
    }
    recovering.remove(node);
    recovered++;
  }

  @Override
  public void delivered(int node, Effect.Deliver delivery) {
    next.delivered(node, delivery);
  }

  @Override
  public void installed(int node, Effect.Installed installed) {
    next.installed(node, installed);
  }

  private static boolean areEnough(Set<Integer> informants, List<Term> governing) {
    return governing.stream().allMatch(each -> areEnough(informants, each.configuration()));
  }

  private static boolean areEnough(Set<Integer> informants, Configuration there) {
    return informants.stream().filter(there::isAcceptor).count() >= there.quorums().recovery();
  }

  /** Flows may still lead a client to a member that has just restarted. This promises nothing. */
  private static boolean turnsAway(Message message) {
    return message instanceof Message.Refusal refusal
        && refusal.reason() == Message.Refusal.Reason.NOT_LEADER;
  }

  private static boolean asks(Message message) {
    return message instanceof Message.Recover
        || message instanceof Message.Repair
        || message instanceof Message.Fetch;
  }

  /** Times that a member has started without memory. */
  public long started() {
    return started;
  }

  /** Times that a member has recovered. */
  public long recovered() {
    return recovered;
  }

  /** Members without memory now. */
  public List<Integer> recovering() {
    return new ArrayList<>(recovering.keySet());
  }

  /**
   * True if so many members are recovering that none of them can finish: too few acceptors are left
   * in a configuration that governs an open slot. A slot is open unless a member that still has its
   * memory has delivered it. A change that would help governs only what comes after those slots.
   */
  public boolean isLost() {
    if (recovering.isEmpty()) {
      return false;
    }
    long open = next.furthestWithout(recovering.keySet());
    return changes.governing(open, Long.MAX_VALUE).stream()
        .anyMatch(each -> !areEnough(remembering(each), each.configuration()));
  }

  private Set<Integer> remembering(Term term) {
    Set<Integer> others = new LinkedHashSet<>(term.configuration().acceptors());
    others.removeAll(recovering.keySet());
    return others;
  }
}
