package io.quorate.fabric.observe;

import io.quorate.fabric.breach.Invariant;
import io.quorate.paxos.Effect;
import io.quorate.paxos.Value;
import io.quorate.paxos.store.StoreRecord;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * No two replicas deliver different values in a slot, execute them differently, or reach different
 * states.
 */
public final class Agreement implements Observer {

  private record First(int node, Effect.Deliver delivery) {}

  private record Place(long slot, int index) {}

  private final ViolationSink report;

  /** By slot, its first value. */
  private final List<First> bySlot = new ArrayList<>();

  /** The others of those slots that hold a batch, and values beyond a slot that nobody told of. */
  private final Map<Place, First> further = new LinkedHashMap<>();

  /** Every slot below it is delivered, as some disk has it. */
  private long storedBelow;

  public Agreement(ViolationSink report) {
    this.report = report;
  }

  @Override
  public void delivered(int node, Effect.Deliver delivery) {
    long slot = delivery.slot();
    First first = first(slot, delivery.index());
    if (first == null) {
      note(new First(node, delivery));
    } else {
      compare(first, node, delivery);
    }
  }

  /** Whoever is first at the end of the log extends it; a gap is the order observer's business. */
  private void note(First first) {
    long slot = first.delivery().slot();
    if (first.delivery().index() > 0 || slot != bySlot.size()) {
      further.put(new Place(slot, first.delivery().index()), first);
      return;
    }
    First next = first;
    while (next != null) {
      for (int filled = next.delivery().value().slots(); filled > 0; filled--) {
        bySlot.add(next);
      }
      next = further.isEmpty() ? null : further.remove(new Place(bySlot.size(), 0));
    }
  }

  private void compare(First first, int node, Effect.Deliver delivery) {
    long slot = delivery.slot();
    if (!first.delivery().value().equals(delivery.value())) {
      report.violation(
          Invariant.AGREEMENT
              .broken(describe(slot, first, node, delivery.value()))
              .by(first.node())
              .by(node)
              .inSlot(slot)
              .about(first.delivery().value())
              .about(delivery.value()));
    } else if (first.delivery().last() != delivery.last()) {
      report.violation(
          Invariant.EQUAL_EXECUTION
              .broken(
                  "slot %s holds a batch: node %s ends it after value number %s, but node %s delivers more of it"
                      .formatted(
                          slot,
                          delivery.last() ? node : first.node(),
                          delivery.index() + 1,
                          delivery.last() ? first.node() : node))
              .by(first.node())
              .by(node)
              .inSlot(slot));
    } else if (first.delivery().outcome() != delivery.outcome()) {
      report.violation(
          Invariant.EQUAL_EXECUTION
              .broken(
                  "slot %s: node %s %s, but node %s %s"
                      .formatted(
                          slot,
                          first.node(),
                          ValueText.fate(first.delivery().outcome()),
                          node,
                          ValueText.fate(delivery.outcome())))
              .by(first.node())
              .by(node)
              .inSlot(slot));
    } else if (first.delivery().stateDigest() != delivery.stateDigest()) {
      report.violation(
          Invariant.EQUAL_STATE
              .broken(
                  "after slot "
                      + slot
                      + " the states of node "
                      + first.node()
                      + " and node "
                      + node
                      + " differ")
              .by(first.node())
              .by(node)
              .inSlot(slot));
    }
  }

  private @Nullable First first(long slot, int index) {
    return index == 0 && slot < bySlot.size()
        ? bySlot.get((int) slot)
        : further.get(new Place(slot, index));
  }

  /** Digest of the state after the last value of a slot that was delivered. */
  private long digestAfter(long slot) {
    Effect.Deliver delivery = bySlot.get((int) slot).delivery();
    for (int index = 1; !delivery.last(); index++) {
      First next = further.get(new Place(slot, index));
      if (next == null) {
        break;
      }
      delivery = next.delivery();
    }
    return delivery.stateDigest();
  }

  /** What a disk has delivered its node may never come to tell of, and go on from all the same. */
  @Override
  public void durable(int node, List<StoreRecord> records) {
    for (StoreRecord record : records) {
      if (record instanceof StoreRecord.Delivered done) {
        storedBelow = Math.max(storedBelow, done.nextSlot());
      } else if (record instanceof StoreRecord.Checkpoint checkpoint) {
        storedBelow = Math.max(storedBelow, checkpoint.nextSlot());
      }
    }
  }

  /**
   * A snapshot is of the state after the slot before it. One of which only a disk tells cannot be
   * compared here; {@code EqualCheckpoints} does that.
   */
  @Override
  public void installed(int node, Effect.Installed installed) {
    long last = installed.slot() - 1;
    if (last >= bySlot.size() && last < storedBelow) {
      return;
    }
    if (last >= bySlot.size()) {
      report.violation(
          Invariant.EQUAL_STATE
              .broken(
                  "node "
                      + node
                      + " installed a snapshot of slot "
                      + last
                      + ", which no node delivered")
              .by(node)
              .inSlot(last));
    } else if (digestAfter(last) != installed.stateDigest()) {
      report.violation(
          Invariant.EQUAL_STATE
              .broken(
                  "the snapshot that node "
                      + node
                      + " installed is not the state after slot "
                      + last)
              .by(node)
              .inSlot(last));
    }
  }

  private static String describe(long slot, First first, int node, Value value) {
    return "slot "
        + slot
        + ": node "
        + first.node()
        + " delivered "
        + ValueText.of(first.delivery().value())
        + ", node "
        + node
        + " delivered "
        + ValueText.of(value)
        + ValueText.difference(first.delivery().value(), value);
  }

  /** Slots that at least one replica has delivered. */
  public long slots() {
    return bySlot.size();
  }
}
