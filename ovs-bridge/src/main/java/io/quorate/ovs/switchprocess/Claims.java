package io.quorate.ovs.switchprocess;

import io.quorate.fabric.flow.Action;
import io.quorate.fabric.flow.Field;
import io.quorate.fabric.flow.Flow;
import io.quorate.fabric.flow.Match;
import io.quorate.fabric.plan.Addressing;
import io.quorate.fabric.switchcontrol.FlowReconciler;
import io.quorate.openflow.SwitchFlow;
import io.quorate.paxos.Ballot;
import io.quorate.paxos.wire.EtherType;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/**
 * The leaders' claims on a real switch, for one group. Each is a flow entry that no frame matches,
 * since nobody sends a heartbeat to "the leader". Its priority is the ballot's node, it loads the
 * round into a register, and its hard time-out ends it.
 *
 * @param table that of the group's leader entries
 * @param cookie theirs too
 */
public record Claims(int group, int table, long cookie) {

  private static final int TIMEOUT_S = (int) Duration.ofNanos(FlowReconciler.CLAIM_NS).toSeconds();

  /** True for a claim in any group. */
  public static boolean isClaim(SwitchFlow flow) {
    Match match = flow.match().match();
    return flow.hardTimeoutS() == TIMEOUT_S
        && match.has(Field.ETH_TYPE)
        && match.value(Field.ETH_TYPE) == EtherType.TRUST.code();
  }

  SwitchFlow entry(Ballot ballot) {
    Action round = new Action.SetField(Field.REG0, ballot.round(), Field.REG0.ones());
    return SwitchFlow.of(
        new Flow(table, ballot.node(), cookie, 0, TIMEOUT_S, match(), List.of(round)));
  }

  private Match match() {
    return Match.ANY
        .with(Field.ETH_TYPE, EtherType.TRUST.code())
        .with(Field.ETH_DST, Addressing.ofLeader(group));
  }

  /** The ballots that are claimed among a switch's flows. */
  List<Ballot> among(List<SwitchFlow> flows) {
    return flows.stream()
        .filter(each -> isClaim(each) && each.cookie() == cookie)
        .flatMap(each -> each.flow().stream())
        .filter(each -> each.match().equals(match()))
        .flatMap(Claims::ballot)
        .toList();
  }

  private static Stream<Ballot> ballot(Flow claim) {
    return claim.actions().stream()
        .filter(Action.SetField.class::isInstance)
        .map(each -> (int) ((Action.SetField) each).value() & Integer.MAX_VALUE)
        .map(round -> new Ballot(round, claim.priority()));
  }
}
