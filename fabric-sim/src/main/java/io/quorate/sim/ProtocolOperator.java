package io.quorate.sim;

import io.quorate.fabric.PaxosGroup;
import io.quorate.fabric.fault.Change;
import io.quorate.fabric.switchprogram.ProtocolGroup;
import io.quorate.paxos.Configuration;
import io.quorate.paxos.Quorums;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Tells all members of a user's protocol which voters are wanted, until those are decided. It does
 * not wait for one change before it wants the next, so two leaders may work towards different
 * voters.
 */
final class ProtocolOperator implements GroupOperator {
  private static final int VOTERS_LEAST = 2;

  private final Simulator simulator;
  private final PaxosGroup group;
  private final ProtocolGroup shared;
  private final List<SimulatedInstance> members;
  private final SwitchWatcher watcher;
  private final List<String> unsettled = new ArrayList<>();
  private Configuration wanted;
  private Configuration decided;
  private boolean isWatching;

  ProtocolOperator(
      Simulator simulator,
      PaxosGroup group,
      ProtocolGroup shared,
      List<SimulatedInstance> members,
      SwitchWatcher watcher) {
    this.simulator = simulator;
    this.group = group;
    this.shared = shared;
    this.members = members;
    this.watcher = watcher;
    this.decided = group.initial();
    this.wanted = Configuration.of(decided.acceptors(), majority(decided));
    members.forEach(member -> member.reportChangesTo(this::learn));
  }

  private static Quorums majority(Configuration of) {
    return Quorums.majority(of.acceptors().size());
  }

  @Override
  public void want(Change change) {
    Configuration next;
    try {
      next = change.next(wanted, group);
    } catch (IllegalArgumentException noAcceptors) {
      watcher.changeSettled(change.describe(), noAcceptors.getMessage());
      return;
    }
    String objection = objection(next);
    if (objection != null) {
      watcher.changeSettled(change.describe(), objection);
      return;
    }
    shared.want(wanted.acceptors(), next.acceptors());
    wanted = next;
    unsettled.add(change.describe());
    simulator.after(0, isWatching ? this::tell : this::watch);
    isWatching = true;
  }

  private @Nullable String objection(Configuration next) {
    if (!next.learners().equals(next.acceptors()) || !next.quorums().equals(majority(next))) {
      return "a protocol is told only its voters, not learners or sizes of quorums";
    }
    if (next.acceptors().stream().anyMatch(shared::wasDismissed)) {
      return "a member that was removed may have stopped for good";
    }
    return next.acceptors().size() < VOTERS_LEAST ? "fewer than two voters would be left" : null;
  }

  private void learn(Configuration next) {
    if (next.version() <= decided.version()) {
      return;
    }
    members.stream()
        .filter(each -> decided.isAcceptor(each.node()) && !next.isAcceptor(each.node()))
        .forEach(SimulatedInstance::removed);
    decided = next;
  }

  /** Never ends, because a change that is no longer wanted may still be decided. */
  private void watch() {
    tell();
    simulator.after(group.retransmitTicks() * group.tickNs(), this::watch);
  }

  private void tell() {
    if (isInForce()) {
      unsettled.forEach(each -> watcher.changeSettled(each, null));
      unsettled.clear();
      return;
    }
    for (SimulatedInstance member : members) {
      if (member.isRunning()) {
        member.change(wanted.acceptors());
      }
    }
  }

  private boolean isInForce() {
    return decided.acceptors().equals(wanted.acceptors());
  }

  @Override
  public List<String> pending() {
    return isInForce()
        ? List.of()
        : List.of("to the voters " + String.join(" ", group.names(wanted.acceptors())));
  }
}
