package io.quorate.check.txn;

import io.quorate.check.engine.BudgetMeter;
import io.quorate.check.history.Call;
import io.quorate.check.history.History;
import io.quorate.check.history.Outcome;
import io.quorate.check.txn.Transactions.Tally;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Jepsen's long-fork check. Each key is written once, and reads cover whole groups of keys. Of any
 * two reads of a group, one must see all writes that the other saw. The writers need not appear in
 * the history.
 */
final class LongFork {
  /** A read of a group, and which of its keys had been written, by their place in the group. */
  private record Observation(int op, BitSet written) {}

  private static final int BYTES_PER_READ = 96;

  private final TxnTable txns;
  private final Terms terms;
  private final AnomalyCollector findings;
  private final BudgetMeter meter;

  /** The reads of each group, by its sorted keys. */
  private final Map<List<Integer>, List<Observation>> groups = new HashMap<>();

  private final Map<Integer, List<Integer>> groupOf = new HashMap<>();
  private final Map<Integer, Integer> versionRead = new HashMap<>();
  private final boolean[] written;

  LongFork(History history, Terms terms, AnomalyCollector findings, BudgetMeter meter) {
    this.txns = new TxnTable(history, Workload.LONG_FORK, terms, meter);
    this.terms = terms;
    this.findings = findings;
    this.meter = meter;
    this.written = new boolean[txns.keys.size()];
  }

  Tally run() {
    for (int op = 0; op < txns.steps.length; op++) {
      noteWrite(op);
    }
    int reads = 0;
    for (int op = 0; op < txns.steps.length; op++) {
      if (txns.isOk(op) && !Arrays.stream(txns.steps[op]).allMatch(MicroOp::writes)) {
        noteRead(op);
        reads++;
      }
    }
    groups.forEach(this::compare);
    txns.reportAssumptions(terms, findings);
    return new Tally(reads, 0, false, true);
  }

  private void noteWrite(int op) {
    for (MicroOp step : txns.steps[op]) {
      meter.step();
      if (step.writes()) {
        Call call = txns.history.call(op);
        boolean alone = call.input() instanceof List<?> steps && steps.size() == 1;
        if (!alone || written[step.key] || txns.isInitial(step.version)) {
          throw mismatch(op);
        }
        written[step.key] = true;
      }
    }
  }

  private void noteRead(int op) {
    MicroOp[] steps = txns.steps[op].clone();
    Arrays.sort(steps, Comparator.comparingInt(step -> step.key));
    List<Integer> keys = Arrays.stream(steps).map(step -> step.key).toList();
    meter.reserve(BYTES_PER_READ);
    BitSet seen = new BitSet(steps.length);
    for (int at = 0; at < steps.length; at++) {
      meter.step();
      boolean twice = at > 0 && steps[at].key == steps[at - 1].key;
      if (twice || !groupOf.computeIfAbsent(steps[at].key, key -> keys).equals(keys)) {
        throw mismatch(op);
      }
      seen.set(at, steps[at].version != MicroOp.INITIAL);
      checkValue(op, steps[at]);
    }
    groups.computeIfAbsent(keys, group -> new ArrayList<>()).add(new Observation(op, seen));
  }

  private void checkValue(int op, MicroOp step) {
    if (step.version == MicroOp.INITIAL) {
      return;
    }
    int writer = txns.writer(step.version);
    if (!written[step.key]
        && versionRead.computeIfAbsent(step.key, _ -> step.version) != step.version) {
      throw mismatch(op);
    }
    if (writer >= 0 && txns.outcome(writer) == Outcome.FAIL) {
      findings.report(
          AnomalyKind.G1A,
          List.of(op, writer),
          "T%s read the aborted write of T%s".formatted(op, writer));
    }
    if (writer != TxnTable.NOBODY || terms.outsideWriters()) {
      return;
    }
    if (written[step.key] || terms.initial() != null) {
      findings.report(
          AnomalyKind.GARBAGE_READ,
          List.of(op),
          String.format(
              "T%s read %s of key %s, %s",
              op,
              txns.value(step.version),
              txns.key(step.key),
              written[step.key]
                  ? "to which only another value was written"
                  : "which nobody wrote"));
    } else if (!findings.hasAssumed()) {
      findings.assume(txns.unwrittenRemark(step.version));
    }
  }

  /** Sorted by the number of writes seen, each read must include the previous one. */
  private void compare(List<Integer> keys, List<Observation> observations) {
    observations.sort(Comparator.comparingInt(read -> read.written().cardinality()));
    for (int at = 1; at < observations.size(); at++) {
      meter.step();
      Observation less = observations.get(at - 1);
      Observation more = observations.get(at);
      int missed = firstOnlyIn(less, more);
      if (missed >= 0) {
        report(keys.get(missed), less.op(), keys.get(firstOnlyIn(more, less)), more.op());
      }
    }
  }

  /** The place of a key that one saw written and the other did not, or -1. */
  private static int firstOnlyIn(Observation one, Observation other) {
    BitSet only = (BitSet) one.written().clone();
    only.andNot(other.written());
    return only.nextSetBit(0);
  }

  private void report(int key, int op, int otherKey, int other) {
    List<Integer> both = List.of(op, other);
    findings.report(
        AnomalyKind.FORKED_READS,
        both,
        String.format(
            "T%s saw the write of key %s and not that of %s, and T%s that of %s and not that of"
                + " %s",
            op, txns.key(key), txns.key(otherKey), other, txns.key(otherKey), txns.key(key)));
  }

  private WorkloadMismatch mismatch(int op) {
    return new WorkloadMismatch(
        Workload.LONG_FORK,
        txns.history.operation(op),
        "[[:w k v]], once for each key, and [[:r k v] ...], of groups that share no key");
  }
}
