package io.quorate.fabric.switchcontrol;

import io.quorate.fabric.plan.Participants;
import io.quorate.fabric.plan.Routes;
import io.quorate.paxos.Ballot;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * A change of flow tables that a {@link FlowReconciler} requests from its driver.
 *
 * <p>Beside its entries a switch holds <em>claims</em>: for each service and node, the ballot in
 * which that node has last redirected it. A claim ends after {@link FlowReconciler#CLAIM_NS}, and
 * is lost with the entries.
 */
public sealed interface FlowUpdate {

  /**
   * Brings the reconciler's own switch to the tables that are {@link #wanted}. Entries that are
   * already right keep their counters. The lists are in service order.
   */
  record Check(List<Trust> trusts, Routes routes, List<Participants> participants)
      implements FlowUpdate {

    /** {@code claims} reads those of a service from the switch. */
    public Synchronise wanted(IntFunction<? extends Collection<Ballot>> claims) {
      List<Integer> leaders = new ArrayList<>();
      for (Trust each : trusts) {
        leaders.add(each.leaderAmong(claims.apply(leaders.size())));
      }
      return new Synchronise(leaders, routes, participants);
    }
  }

  /**
   * Puts or renews a claim on a switch and, if that {@link #prevails}, points the switch's leader
   * entries for the service to the ballot's owner.
   */
  record Redirect(String switchName, int serviceIndex, Ballot ballot, Participants participants)
      implements FlowUpdate {

    public int leader() {
      return ballot.node();
    }

    /** True unless another node has a higher claim on the switch. */
    public boolean prevails(Collection<Ballot> claims) {
      return claims.stream()
          .allMatch(each -> each.node() == leader() || each.compareTo(ballot) < 0);
    }
  }

  /** Removes a node's claim from a switch, if it has one. */
  record Release(String switchName, int serviceIndex, int node) implements FlowUpdate {}

  /**
   * Whom a switch's replica trusts.
   *
   * @param self its node id; 0 if the switch is not a member
   * @param ballot that of the leader; null if it trusts none
   */
  record Trust(int self, @Nullable Ballot ballot) {

    /** 0 for none. */
    public int leader() {
      return ballot == null ? 0 : ballot.node();
    }

    /** The owner of the highest ballot. A claim of this node says nothing that it does not know. */
    int leaderAmong(Collection<Ballot> claims) {
      Ballot highest = ballot;
      for (Ballot claim : claims) {
        if (claim.node() != self && (highest == null || claim.compareTo(highest) > 0)) {
          highest = claim;
        }
      }
      return highest == null ? 0 : highest.node();
    }
  }

  /**
   * All that a switch's tables are generated from. The lists are in service order.
   *
   * @param leaders node ids; 0 for no leader
   * @param routes the same object until a link changes
   */
  record Synchronise(List<Integer> leaders, Routes routes, List<Participants> participants) {}
}
