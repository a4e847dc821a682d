package io.quorate.check.txn;

import io.quorate.check.engine.BudgetMeter;
import io.quorate.check.history.Call;
import io.quorate.check.history.Edn;
import io.quorate.check.history.History;
import io.quorate.check.history.Outcome;
import io.quorate.check.txn.Transactions.Tally;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Jepsen's set-full check. An element is known once its addition, or a read containing it, returns.
 * If a later read misses it, it is stale if it reappears and lost otherwise. Lost and duplicated
 * elements are anomalies; stale ones only if the set must be linearizable. The verdict is unknown
 * if no element survives to its last read.
 */
final class FullSet {
  private static final long BYTES_PER_ELEMENT = 160;
  private static final int NEVER = -1;

  private static final class Element {
    final @Nullable Object value;
    final int op;
    final int invokedAt;
    int knownAt = NEVER;
    int lastPresentAt = NEVER;
    int lastAbsentAt = NEVER;
    int lastAbsentOp;
    int seenInRound;

    Element(@Nullable Object value, int op, int invokedAt) {
      this.value = value;
      this.op = op;
      this.invokedAt = invokedAt;
    }

    void known(int at) {
      knownAt = knownAt == NEVER ? at : Math.min(knownAt, at);
    }

    boolean isStable() {
      return lastPresentAt != NEVER && lastAbsentAt < lastPresentAt;
    }

    boolean isMissedAfterKnown() {
      return knownAt != NEVER && knownAt < lastAbsentAt;
    }

    boolean isLost() {
      return isMissedAfterKnown() && lastPresentAt < lastAbsentAt;
    }
  }

  private final History history;
  private final KeyGroup group;
  private final Terms terms;
  private final AnomalyCollector findings;
  private final BudgetMeter meter;
  private final Map<@Nullable Object, Element> byValue = new HashMap<>();
  private final List<Element> elements = new ArrayList<>();
  private final List<Integer> reads = new ArrayList<>();
  private int unexpected;

  FullSet(
      History history, KeyGroup group, Terms terms, AnomalyCollector findings, BudgetMeter meter) {
    this.history = history;
    this.group = group;
    this.terms = terms;
    this.findings = findings;
    this.meter = meter;
  }

  Tally run() {
    meter.reserve(BYTES_PER_ELEMENT * group.operations().size());
    for (int op : group.operations()) {
      meter.step();
      collect(op);
    }
    reads.sort(Comparator.comparingInt(history::returnedAt));
    for (int round = 0; round < reads.size(); round++) {
      observe(reads.get(round), round + 1);
    }
    boolean stable = false;
    for (Element element : elements) {
      judge(element);
      stable |= element.isStable();
    }
    if (!stable) {
      findings.remark(
          "no element survived to its last read, so the set"
              + group.named()
              + " cannot be checked");
    }
    if (unexpected > 0 && !terms.outsideWriters()) {
      findings.assume(
          "reads show elements that no client tried to add; pass --outside-writers if other clients"
              + " may have added them");
    }
    return new Tally(elements.size() + reads.size(), 0, false, stable);
  }

  private void collect(int op) {
    Call call = history.call(op);
    boolean ok = call.outcome() == Outcome.OK;
    if (!Elements.isAdd(history, op, Workload.SET_FULL)) {
      if (ok) {
        reads.add(op);
      }
      return;
    }
    Element element = byValue.get(call.input());
    if (element == null) {
      element = new Element(call.input(), op, history.invokedAt(op));
      byValue.put(call.input(), element);
      elements.add(element);
    }
    if (ok) {
      element.known(history.returnedAt(op));
    }
  }

  /** Updates every element's presence or absence from one read. */
  private void observe(int read, int round) {
    Collection<? extends @Nullable Object> seen = Elements.seen(history, read, Workload.SET_FULL);
    boolean twice = false;
    for (Object value : seen) {
      meter.step();
      Element element = byValue.get(value);
      if (element == null) {
        unexpected++;
      } else {
        twice |= element.seenInRound == round;
        element.seenInRound = round;
      }
    }
    if (twice) {
      findings.report(
          AnomalyKind.DUPLICATED_ELEMENT,
          List.of(read),
          String.format("T%s read an element more than once", read));
    }
    int returnedAt = history.returnedAt(read);
    int invokedAt = history.invokedAt(read);
    for (Element element : elements) {
      meter.step();
      if (element.seenInRound == round) {
        element.known(returnedAt);
        element.lastPresentAt = Math.max(element.lastPresentAt, invokedAt);
      } else if (element.invokedAt < returnedAt && element.lastAbsentAt < invokedAt) {
        element.lastAbsentAt = invokedAt;
        element.lastAbsentOp = read;
      }
    }
  }

  private void judge(Element element) {
    meter.step();
    boolean lost = element.isLost();
    boolean stale = !lost && element.isMissedAfterKnown() && terms.linearizableSet();
    if (!lost && !stale) {
      return;
    }
    List<Integer> both = List.of(element.op, element.lastAbsentOp);
    findings.report(
        lost ? AnomalyKind.LOST_ELEMENT : AnomalyKind.STALE_ELEMENT,
        both,
        String.format(
            "%s was in the set by event %s, and T%s, invoked at event %s, does not have it%s",
            Edn.print(element.value),
            element.knownAt,
            element.lastAbsentOp,
            element.lastAbsentAt,
            lost ? ", nor has any read after it" : ""));
  }
}
