package io.quorate.ovs.replay;

import io.quorate.fabric.observe.Agreement;
import io.quorate.fabric.observe.DeliveryOrder;
import io.quorate.fabric.observe.ViolationSink;
import io.quorate.fabric.switchprogram.BrokenRule;
import io.quorate.fabric.tally.SlotLog;
import io.quorate.paxos.Effect;
import java.util.HashMap;
import java.util.Map;

/**
 * Checks a replayed group with the simulator's observers of agreement and delivery order.
 *
 * <p>A killed process loses the end of its recording; deliveries in that gap are not checked.
 */
final class GroupObservers {

  private final Agreement agreement;
  private final DeliveryOrder order;

  /** The next slot of each node. */
  private final Map<Integer, Long> next = new HashMap<>();

  private final Map<Integer, Integer> lives = new HashMap<>();
  private final int group;
  private final SlotLog slots;
  private final ViolationSink report;

  private long undelivered;

  GroupObservers(ViolationSink report, int group, SlotLog slots) {
    this.group = group;
    this.slots = slots;
    this.report = report;
    this.agreement = new Agreement(report);
    this.order = new DeliveryOrder(report);
  }

  Incarnation life(int node) {
    return new Incarnation(node, lives.merge(node, 1, Integer::sum) > 1);
  }

  final class Incarnation {
    private final int node;

    /** True until a restarted node reports its first slot. */
    private boolean opens;

    private Incarnation(int node, boolean later) {
      this.node = node;
      this.opens = later;
    }

    /** The recordings of the node's earlier starts may have been deleted for lack of room. */
    void started(int incarnation) {
      opens |= incarnation > 1;
    }

    void delivered(Effect.Deliver delivery) {
      begin(delivery.slot());
      if (delivery.slot() >= undelivered) {
        slots.delivered(group, delivery.slot(), delivery.value());
        undelivered = delivery.last() ? delivery.nextSlot() : undelivered;
      }
      agreement.delivered(node, delivery);
      order.delivered(node, delivery);
      next.put(node, delivery.nextSlot());
    }

    void failed(Throwable thrown) {
      report.violation(BrokenRule.of(thrown).breach().by(node));
    }

    void installed(Effect.Installed installed) {
      begin(installed.fromSlot());
      agreement.installed(node, installed);
      order.installed(node, installed);
      next.put(node, installed.slot());
    }

    /** Bridges the gap between the previous incarnation's recording and this one's first slot. */
    private void begin(long slot) {
      long known = next.getOrDefault(node, 0L);
      if (opens && slot > known) {
        order.installed(node, new Effect.Installed(known, slot, 0));
      } else if (opens && slot < known) {
        order.started(node, 2);
        if (slot > 0) {
          order.installed(node, new Effect.Installed(0, slot, 0));
        }
      }
      opens = false;
    }
  }
}
