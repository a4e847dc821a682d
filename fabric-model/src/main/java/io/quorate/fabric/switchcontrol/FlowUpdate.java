package io.quorate.fabric.switchcontrol;

import io.quorate.fabric.plan.Participants;
import io.quorate.fabric.plan.Routes;
import java.util.List;

/** A change of flow tables that a {@link FlowReconciler} requests from its driver. */
public sealed interface FlowUpdate {

  /**
   * Brings the reconciler's own switch to the tables for this state. Entries that are already right
   * keep their counters. The lists are in service order.
   *
   * @param leaders node ids; 0 for no leader
   * @param routes the same object until a link changes
   */
  record Synchronise(List<Integer> leaders, Routes routes, List<Participants> participants)
      implements FlowUpdate {}

  /** Points another switch's leader entries for one service to a node, and changes nothing else. */
  record Redirect(String switchName, int serviceIndex, int leader, Participants participants)
      implements FlowUpdate {}
}
