package io.quorate.fabric.observe;

import io.quorate.fabric.breach.Invariant;
import io.quorate.paxos.Effect;
import io.quorate.paxos.Value;
import io.quorate.paxos.machine.Execution;
import org.agrona.collections.Long2ObjectHashMap;

/**
 * Each replica delivers every slot once, in order and without gaps except for snapshots, and each
 * request of a session is executed in one slot, the same everywhere: so no replica executes it
 * twice.
 */
public final class DeliveryOrder implements Observer {

  private final ViolationSink report;

  private record Place(long slot, int index) {}

  /** What a node must deliver next. */
  private static final class Next {
    long slot;
    int index;

    void moveTo(long newSlot, int newIndex) {
      slot = newSlot;
      index = newIndex;
    }
  }

  private final Long2ObjectHashMap<Next> nextByNode = new Long2ObjectHashMap<>();

  /** Where a request was executed by whoever came to it first. */
  private final SequenceTable<Place> executedIn = new SequenceTable<>();

  public DeliveryOrder(ViolationSink report) {
    this.report = report;
  }

  @Override
  public void delivered(int node, Effect.Deliver delivery) {
    Next next = next(node);
    long expected = next.slot;
    int expectedIndex = next.index;
    if (delivery.slot() != expected || delivery.index() != expectedIndex) {
      report.violation(
          Invariant.DELIVERY_ORDER
              .broken(
                  "node "
                      + node
                      + " delivered slot "
                      + delivery.slot()
                      + (delivery.index() == 0 ? "" : ", value " + delivery.index())
                      + ", but its next slot was "
                      + expected
                      + (expectedIndex == 0 ? "" : ", value " + expectedIndex))
              .by(node)
              .inSlot(delivery.slot())
              .inSlot(expected));
    }
    next.moveTo(delivery.nextSlot(), delivery.last() ? 0 : delivery.index() + 1);
    if (delivery.outcome() == Execution.Outcome.EXECUTED) {
      once(node, delivery.slot(), delivery.index(), delivery.value());
    }
  }

  @Override
  public void installed(int node, Effect.Installed installed) {
    long expected = next(node).slot;
    if (installed.fromSlot() != expected || installed.slot() <= expected) {
      report.violation(
          Invariant.DELIVERY_ORDER
              .broken(
                  "node "
                      + node
                      + " resumed at slot "
                      + installed.slot()
                      + ", but its next slot was "
                      + expected)
              .by(node)
              .inSlot(installed.slot())
              .inSlot(expected));
    }
    next(node).moveTo(installed.slot(), 0);
  }

  @Override
  public void diskExchanged(int node, long nextSlot) {
    resumed(node, nextSlot);
  }

  /** A disk that holds more than the node has delivered must be replayed from where it was. */
  @Override
  public void resumed(int node, long nextSlot) {
    if (nextSlot <= next(node).slot) {
      next(node).moveTo(nextSlot, 0);
    }
  }

  /** Whoever has forgotten everything begins anew. */
  @Override
  public void started(int node, int incarnation) {
    next(node).moveTo(0, 0);
  }

  private void once(int node, long slot, int index, Value value) {

    Place place = new Place(slot, index);
    Place before = executedIn.of(value.session()).putIfAbsent(value.sequence(), place);
    if (before != null && !before.equals(place)) {
      report.violation(
          Invariant.EXACTLY_ONCE
              .broken(
                  "node "
                      + node
                      + " executed in slot "
                      + slot
                      + " a request that was already executed in slot "
                      + before.slot()
                      + ": "
                      + ValueText.of(value))
              .by(node)
              .inSlot(slot)
              .inSlot(before.slot())
              .about(value));
    }
  }

  private Next next(int node) {
    return nextByNode.computeIfAbsent(node, _ -> new Next());
  }
}
