package io.quorate.sim.invariant;

import io.quorate.base.index.SequenceMap;
import io.quorate.fabric.breach.Invariant;
import io.quorate.fabric.observe.Observer;
import io.quorate.fabric.observe.SequenceTable;
import io.quorate.fabric.observe.ValueText;
import io.quorate.fabric.observe.ViolationSink;
import io.quorate.paxos.Value;
import io.quorate.paxos.store.StoreRecord;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * All members store the same value as delivered for a slot. A record may refer to the member's own
 * vote instead of holding the value. This observer knows what that vote was for, so it detects a
 * wrong record when it is written, not only when a restart reads it.
 */
public final class DecisionsKept implements Observer {

  private final ViolationSink report;

  /** By node and slot. */
  private final SequenceTable<Value> votes = new SequenceTable<>();

  private final SequenceMap<Value> delivered = new SequenceMap<>();

  public DecisionsKept(ViolationSink report) {
    this.report = report;
  }

  @Override
  public void diskExchanged(int node, long nextSlot) {
    votes.clear(node);
  }

  @Override
  public void durable(int node, List<StoreRecord> records) {
    SequenceMap<Value> own = votes.of(node);
    for (StoreRecord record : records) {
      if (record instanceof StoreRecord.Voted vote) {
        own.put(vote.slot(), vote.value());
      } else if (record instanceof StoreRecord.Delivered done) {
        Value voted = own.get(done.slot());
        own.put(done.slot(), null);
        kept(node, done.slot(), done.value() == null ? voted : done.value());
      } else if (record instanceof StoreRecord.Checkpoint checkpoint) {
        checkpoint.held().stream()
            .filter(each -> each.slot() >= checkpoint.nextSlot())
            .forEach(each -> held(node, each));
      }
    }
  }

  /**
   * A member that has just begun has votes of others for its own, which no other record tells; also
   * where it knows what is chosen, and cannot deliver it yet.
   */
  private void held(int node, StoreRecord.Held held) {
    if (held.voted() != null) {
      votes.of(node).put(held.slot(), held.voted());
    }
  }

  private void kept(int node, long slot, @Nullable Value value) {
    Value before = value == null ? null : delivered.putIfAbsent(slot, value);
    if (value == null || (before != null && !before.equals(value))) {
      report.violation(
          Invariant.STORED_WHAT_WAS_DELIVERED
              .broken(
                  value == null || before == null
                      ? "node %s stores its own vote as the decision of slot %s, but has stored no vote there"
                          .formatted(node, slot)
                      : "node %s stores %s as the decision of slot %s, but others have stored %s%s"
                          .formatted(
                              node,
                              ValueText.of(value),
                              slot,
                              ValueText.of(before),
                              ValueText.difference(before, value)))
              .by(node)
              .inSlot(slot));
    }
  }
}
