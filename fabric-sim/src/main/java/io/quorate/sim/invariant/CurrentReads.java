package io.quorate.sim.invariant;

import io.quorate.fabric.breach.Invariant;
import io.quorate.fabric.observe.Observer;
import io.quorate.fabric.observe.ViolationSink;
import io.quorate.paxos.Effect;
import io.quorate.paxos.machine.Execution;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * A user's protocol answers a read from a state with every request that was executed before the
 * read began. Any member's hosts reply to a request, so a client may have seen all of those.
 */
public final class CurrentReads implements Observer {
  private final ViolationSink report;

  /** By read, the slots that its answer must reflect. */
  private final Map<Long, Long> floors = new LinkedHashMap<>();

  private long executedBelow;

  public CurrentReads(ViolationSink report) {
    this.report = report;
  }

  @Override
  public void delivered(int node, Effect.Deliver delivery) {
    if (delivery.outcome() == Execution.Outcome.EXECUTED) {
      executedBelow = Math.max(executedBelow, delivery.slot() + delivery.value().slots());
    }
  }

  @Override
  public void readAsked(int node, long read) {
    floors.putIfAbsent(read, executedBelow);
  }

  @Override
  public void readAnswered(int node, long read, long nextSlot) {
    Long floor = floors.get(read);
    if (floor == null) {
      report.violation(
          Invariant.VALIDITY
              .broken("node " + node + " answers read " + read + ", which nobody sent")
              .by(node));
    } else if (nextSlot < floor) {
      report.violation(
          Invariant.FRESH_READS
              .broken(
                  "node %s answers read %s from the state before slot %s, but slot %s was executed before the read began"
                      .formatted(node, read, nextSlot, floor - 1))
              .by(node)
              .belowSlot(nextSlot)
              .inSlot(floor - 1));
    }
  }
}
