package io.quorate.sim.invariant;

import io.quorate.fabric.breach.Invariant;
import io.quorate.fabric.observe.Observer;
import io.quorate.fabric.observe.ViolationSink;
import io.quorate.paxos.Effect;
import io.quorate.paxos.machine.Execution;
import java.util.ArrayList;
import java.util.List;

/**
 * A user's protocol answers a read from a state with every request that was executed before the
 * read began. Any member's hosts reply to a request, so a client may have seen all of those.
 */
public final class CurrentReads implements Observer {
  private final ViolationSink report;

  /** By read, the slots that its answer must reflect. */
  private final List<Long> floors = new ArrayList<>();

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
    assert read == floors.size() : "reads count from 0";
    floors.add(executedBelow);
  }

  @Override
  public void readAnswered(int node, long read, long nextSlot) {
    if (read < 0 || read >= floors.size()) {
      report.violation(
          Invariant.VALIDITY
              .broken("node " + node + " answers read " + read + ", which nobody sent")
              .by(node));
    } else if (nextSlot < floors.get((int) read)) {
      report.violation(
          Invariant.FRESH_READS
              .broken(
                  "node %s answers read %s from the state before slot %s, but slot %s was executed before the read began"
                      .formatted(node, read, nextSlot, floors.get((int) read) - 1))
              .by(node)
              .belowSlot(nextSlot)
              .inSlot(floors.get((int) read) - 1));
    }
  }
}
