package io.quorate.sim.invariant;

import io.quorate.fabric.breach.Invariant;
import io.quorate.fabric.observe.Observer;
import io.quorate.fabric.observe.ViolationSink;
import io.quorate.paxos.store.StoreRecord;
import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Checkpoints of the same slot are equal byte for byte, including the state machine, sessions and
 * configurations, however each replica obtained its state.
 */
public final class EqualCheckpoints implements Observer {

  private record Stored(int node, ByteBuffer state) {}

  /** The state of whoever has stored it first, by the first slot that is not in it. */
  private final Map<Long, Stored> states = new LinkedHashMap<>();

  private final ViolationSink report;

  public EqualCheckpoints(ViolationSink report) {
    this.report = report;
  }

  @Override
  public void durable(int node, List<StoreRecord> records) {
    for (StoreRecord record : records) {
      if (record instanceof StoreRecord.Checkpoint checkpoint && !checkpoint.isBootstrap()) {
        compare(node, checkpoint.stateSlot(), ByteBuffer.wrap(checkpoint.state()));
      }
    }
  }

  private void compare(int node, long nextSlot, ByteBuffer state) {
    Stored first = states.putIfAbsent(nextSlot, new Stored(node, state));
    if (first != null && !first.state().equals(state)) {
      report.violation(
          Invariant.EQUAL_CHECKPOINTS
              .broken(
                  "nodes %s and %s have stored different states before slot %s (%s and %s bytes, which differ from byte %s on)"
                      .formatted(
                          first.node(),
                          node,
                          nextSlot,
                          first.state().remaining(),
                          state.remaining(),
                          state.mismatch(first.state())))
              .by(first.node())
              .by(node)
              .belowSlot(nextSlot));
    }
  }
}
