package io.quorate.node.membership;

import io.quorate.node.RefusedException.Reason;
import io.quorate.node.commands.Command;
import io.quorate.node.commands.GroupOperation;
import io.quorate.node.commands.ReplicatedState;
import io.quorate.node.commands.Request;
import io.quorate.node.engine.GroupContext;
import io.quorate.node.engine.ReplicaDriver;
import io.quorate.node.peers.NodeFrame;
import io.quorate.paxos.Event;
import io.quorate.paxos.Replica;
import java.util.ArrayList;
import java.util.List;

/** Watches the changes of members and leader that this node's callers wait for. */
public final class PendingChanges {

  /** A request, and the slot that this node had reached when the change was accepted. */
  private record Pending(Request request, long slot) {}

  private final GroupContext group;
  private final ReplicaDriver driver;
  private final Replica replica;
  private final ReplicatedState state;
  private final List<Pending> pending = new ArrayList<>();

  public PendingChanges(GroupContext group, ReplicaDriver driver, ReplicatedState state) {
    this.group = group;
    this.driver = driver;
    this.replica = driver.replica();
    this.state = state;
  }

  public void add(Request request) {
    pending.add(new Pending(request, state.nextSlot()));
  }

  /** This member's next slot if it votes; otherwise 0. */
  public long votingAt() {
    boolean votes = !replica.isRecovering() && !replica.isDisowned() && isVoter(group.self());
    return votes ? state.nextSlot() : 0;
  }

  /**
   * Only a node itself can tell that it votes: it may be listed as a voter and have lost its disk.
   */
  public void onVoting(int node, long slot) {
    for (Pending each : pending) {
      if (givesVote(each.request().operation(), node)
          && slot > 0
          && slot >= each.slot()
          && isVoter(node)) {
        each.request().answer();
      }
    }
  }

  private static boolean givesVote(GroupOperation operation, int node) {
    return switch (operation) {
      case Command.Add add -> add.node() == node && !add.asLearner();
      case Command.Promote promote -> promote.node() == node;
      default -> false;
    };
  }

  public void tick() {
    pending.removeIf(each -> each.request().isDone());
    for (Pending each : pending) {
      Request request = each.request();
      switch (request.operation()) {
        case Command.Add add when add.asLearner() -> request.answer();
        case Command.Add add -> checkAddition(request, add.node());
        case Command.Promote(int node) -> checkAddition(request, node);
        case Command.Remove(int node) -> checkRemoval(request, node);
        case GroupOperation.TransferLeadership(int to) -> checkTransfer(request, to);
        default -> throw new AssertionError("not a change: " + request.operation());
      }
    }
  }

  private void checkAddition(Request request, int node) {
    if (!state.roster().isVoter(node)) {
      request.fail(Reason.INVALID_CHANGE, "a later request has removed node " + node);
    } else if (node == group.self()) {
      onVoting(node, votingAt());
    } else if (isVoter(node)) {
      group.send(node, new NodeFrame.Describe());
    }
  }

  private void checkRemoval(Request request, int node) {
    if (state.roster().contains(node)) {
      request.fail(Reason.INVALID_CHANGE, "a later request has added node " + node);
    } else if (!replica.isNeeded(node) && replica.trusted() != node) {
      // After a power cut this node would need the removed one again, unless its log knows better.
      driver.afterDeliveries(group.log().appended(), request::answer);
      group.node().syncWanted = true;
    }
  }

  private void checkTransfer(Request request, int to) {
    int leader = driver.reachableLeader();
    if (leader == to) {
      request.answer();
    } else if (leader != 0 && !state.roster().contains(to)) {
      request.fail(Reason.INVALID_CHANGE, "node " + to + " is not a member");
    } else if (leader != 0 && !state.roster().isVoter(to)) {
      request.fail(Reason.INVALID_CHANGE, "node " + to + " is a learner; promote it first");
    } else if (leader != 0 && !group.peers().isReachable(to)) {
      request.fail(Reason.INVALID_CHANGE, "node " + to + " is not connected");
    } else if (leader == group.self()) {
      request.started();
      driver.step(new Event.HandOver(to));
    } else if (leader != 0) {
      request.started();
      group.send(leader, new NodeFrame.HandOver(to));
    }
  }

  private boolean isVoter(int node) {
    return driver.isConfigurationDurable()
        && replica.configuration().isAcceptor(node)
        && replica.newestConfiguration().isAcceptor(node);
  }
}
