package io.quorate.sim;

import io.quorate.fabric.PaxosGroup;
import io.quorate.fabric.fault.Change;
import io.quorate.fabric.operate.Operator;
import io.quorate.paxos.Configuration;
import io.quorate.paxos.Replica;
import io.quorate.paxos.Value;
import io.quorate.paxos.message.Message;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The {@link Operator} of a simulated group: finds the leader, and retries at the retransmission
 * interval.
 */
public final class SimulatedOperator implements GroupOperator {

  private final Simulator simulator;
  private final List<SimulatedInstance> members;
  private final Operator operator;
  private final long intervalNs;
  private boolean retrying;

  /**
   * @param members the instances of the group's members
   */
  SimulatedOperator(
      Simulator simulator,
      PaxosGroup group,
      List<SimulatedInstance> members,
      SwitchWatcher watcher) {
    this.simulator = simulator;
    this.members = List.copyOf(members);
    this.operator = new Operator(group, watcher::changeSettled);
    this.intervalNs = group.retransmitTicks() * group.tickNs();
    this.members.forEach(instance -> instance.answerTo(this::answered));
  }

  @Override
  public void want(Change change) {
    operator.want(change);
    if (!retrying) {
      retrying = true;
      simulator.after(0, this::goOn, 0, null);
    }
  }

  @Override
  public List<String> pending() {
    return operator.pending();
  }

  private void goOn(long code, @Nullable Object payload) {
    operator.goOn(leader());
    retrying = !operator.pending().isEmpty();
    if (retrying) {
      simulator.after(intervalNs, this::goOn, 0, null);
    }
  }

  /** The member that believes it leads; of several, the most recent. */
  private @Nullable LeadingMember leader() {
    return members.stream()
        .filter(SimulatedInstance::isRunning)
        .map(LeadingMember::of)
        .filter(each -> each != null && each.replica.isLeader())
        .max(Comparator.comparingLong(each -> each.replica.promised().packed()))
        .orElse(null);
  }

  private void answered(Message message) {
    if (message instanceof Message.Reply reply) {
      operator.answered(reply.result().sequence(), null);
    } else if (message instanceof Message.Refusal refusal) {
      operator.answered(refusal.sequence(), refusal);
    }
  }

  private record LeadingMember(SimulatedInstance instance, Replica replica)
      implements Operator.Leader {

    static @Nullable LeadingMember of(SimulatedInstance instance) {
      Replica replica = instance.replica();
      return replica == null ? null : new LeadingMember(instance, replica);
    }

    @Override
    public Configuration newest() {
      return replica.newestConfiguration();
    }

    @Override
    public boolean isInForce() {
      return replica.configuration().version() == newest().version();
    }

    @Override
    public @Nullable String objection(Configuration next) {
      return replica.objection(next);
    }

    @Override
    public void propose(Value change) {
      instance.propose(change);
    }
  }
}
