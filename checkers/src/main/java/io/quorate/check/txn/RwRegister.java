package io.quorate.check.txn;

import io.quorate.check.engine.BudgetMeter;
import io.quorate.check.history.Outcome;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Infers dependencies for rw-register. Unique values give the wr edges. The version order is known
 * only in part, so this finds fewer anomalies than list-append: the initial value comes first, a
 * version that a transaction read precedes the one it wrote, and {@link KeyOrder} may add more.
 */
final class RwRegister {
  /** One transaction's external read and final write of a key. */
  private static final class Access {
    final int op;
    int found = NOT_READ;
    int left = NOT_WRITTEN;

    /** The version that the transaction's next read must see. */
    int now;

    Access(int op) {
      this.op = op;
    }

    boolean reads() {
      return found != NOT_READ;
    }

    boolean writes() {
      return left != NOT_WRITTEN;
    }
  }

  private static final int NOT_READ = -2;
  private static final int NOT_WRITTEN = -2;
  private static final int BYTES_PER_ACCESS = 64;

  private final TxnTable txns;
  private final Terms terms;
  private final Edges edges;
  private final AnomalyCollector findings;
  private final BudgetMeter meter;
  private final List<List<Access>> accesses = new ArrayList<>();
  private final Set<Integer> unwritten = new HashSet<>();

  RwRegister(
      TxnTable txns, Terms terms, Edges edges, AnomalyCollector findings, BudgetMeter meter) {
    this.txns = txns;
    this.terms = terms;
    this.edges = edges;
    this.findings = findings;
    this.meter = meter;

    for (int key = 0; key < txns.keys.size(); key++) {
      accesses.add(new ArrayList<>());
    }
  }

  void infer() {
    for (int op = 0; op < txns.steps.length; op++) {
      if (txns.isCommitted(op)) {
        scanTransaction(op);
      }
    }
    VersionOrder keyOrder = new VersionOrder(txns, terms.keyOrder(), findings, meter);
    for (int key = 0; key < accesses.size(); key++) {
      order(key, accesses.get(key), keyOrder);
      orderInitialReads(key);
      lostUpdates(key);
    }
    if (!unwritten.isEmpty() && terms.leavesValuesOpen()) {
      findings.assume(txns.unwrittenRemark(unwritten.iterator().next()));
    }
  }

  private void scanTransaction(int op) {
    Map<Integer, Access> mine = new HashMap<>();
    for (int at = 0; at < txns.steps[op].length; at++) {
      MicroOp step = txns.steps[op][at];
      meter.step();
      Access access = mine.get(step.key);
      if (access == null) {
        meter.reserve(BYTES_PER_ACCESS);
        access = new Access(op);
        mine.put(step.key, access);
        accesses.get(step.key).add(access);
        if (!step.writes()) {
          access.found = step.version;
          writeRead(op, at, step);
        }
      } else if (!step.writes() && access.now != heldAs(step)) {
        if (!txns.isOwnLater(op, at, step.version)) {
          internal(op, step, access.now);
        }
        writeRead(op, at, step);
      }
      if (step.writes()) {
        access.left = step.version;
      }
      access.now = heldAs(step);
    }
  }

  /** Treats a rewritten initial value as the initial version. */
  private int heldAs(MicroOp step) {
    return step.version == MicroOp.INITIAL || txns.isInitial(step.version)
        ? MicroOp.INITIAL
        : step.version;
  }

  private void internal(int op, MicroOp step, int expected) {
    findings.report(
        AnomalyKind.INTERNAL,
        List.of(op),
        String.format(
            "T%s read %s of key %s, but its own steps require %s",
            op,
            txns.value(step.key, step.version),
            txns.key(step.key),
            txns.value(step.key, expected)));
  }

  /** Adds the wr edge for an external read, or reports its anomaly. */
  private void writeRead(int op, int at, MicroOp step) {
    int version = step.version;
    if (version == MicroOp.INITIAL) {
      return;
    }
    int writer = txns.writer(version);
    if (writer == TxnTable.NOBODY) {
      nobodyWrote(op, step);
    } else if (txns.isOwnLater(op, at, version)) {
      found(AnomalyKind.G1C, "T%s read %s of key %s, which it had yet to write", step, op);
    } else if (writer >= 0 && writer != op && txns.outcome(writer) == Outcome.FAIL) {
      found(
          AnomalyKind.G1A,
          "T%s read %s of key %s, which T%s wrote and which was aborted",
          step,
          op,
          writer);
    } else if (writer >= 0 && writer != op) {
      edges.add(writer, op, Edges.WR, version, version);
      if (!txns.isFinal(version)) {
        found(
            AnomalyKind.G1B,
            "T%s read %s of key %s, which T%s then overwrote itself",
            step,
            op,
            writer);
      }
    }
  }

  private void nobodyWrote(int op, MicroOp step) {
    boolean first = unwritten.add(step.version);
    if (first && terms.initial() != null && !terms.outsideWriters()) {
      found(AnomalyKind.GARBAGE_READ, "T%s read %s of key %s, which nobody wrote", step, op);
    }
  }

  /** Reports a read. The format takes the reader, value, key and, optionally, the writer. */
  private void found(AnomalyKind kind, String account, MicroOp step, Integer... operations) {
    List<Integer> all = List.of(operations);
    findings.report(
        kind,
        all,
        String.format(
            account, all.getFirst(), txns.value(step.version), txns.key(step.key), all.getLast()));
  }

  /** Orders the readers of a version before the writers of its successors. */
  private void order(int key, List<Access> ofKey, VersionOrder keyOrder) {
    Map<Integer, Edges.Bundle> readers = new HashMap<>();
    for (Access access : ofKey) {
      if (access.reads() && hasUniqueWriter(access.found)) {
        readers
            .computeIfAbsent(access.found, v -> new Edges.Bundle())
            .add(access.op, Edges.RW, access.found);
      }
    }
    Map<Integer, Edges.Bundle> successors = new HashMap<>();
    for (Access access : ofKey) {
      boolean updates = access.reads() && hasUniqueWriter(access.found) && isWriteOf(access);
      if (updates && access.found != access.left) {
        follow(successors, access.found, access.left);
      }
    }
    keyOrder.forEachPair(
        ofKey.stream().map(access -> span(key, access)).toList(),
        (before, after) -> {
          follow(successors, before, after);
          int earlier = txns.committedWriter(before);
          if (earlier != TxnTable.NOBODY) {
            edges.add(earlier, txns.committedWriter(after), Edges.WW, before, after);
          }
        });
    for (Map.Entry<Integer, Edges.Bundle> entry : successors.entrySet()) {
      Edges.Bundle before = readers.get(entry.getKey());
      if (before != null) {
        edges.fan(before, entry.getValue());
      }
    }
  }

  private void follow(Map<Integer, Edges.Bundle> successors, int before, int after) {
    successors
        .computeIfAbsent(before, v -> new Edges.Bundle())
        .add(txns.committedWriter(after), Edges.LINK, after);
  }

  /** Returns the first and last version accessed; NOT_READ where its writer is uncertain. */
  private VersionOrder.VersionSpan span(int key, Access access) {
    int first = certain(key, access.reads() ? access.found : access.left);
    int last = certain(key, access.writes() ? access.left : access.found);
    return new VersionOrder.VersionSpan(access.op, first, last);
  }

  private int certain(int key, int version) {
    if (version == MicroOp.INITIAL && !txns.isInitialWritten(key)) {
      return txns.initials().of(key)[0];
    }
    return hasInstalled(version) ? version : NOT_READ;
  }

  /** Whether the version is the unique, final write of a committed transaction. */
  private boolean hasInstalled(int version) {
    return hasUniqueWriter(version)
        && txns.committedWriter(version) != TxnTable.NOBODY
        && txns.isFinal(version);
  }

  /** Whether one transaction wrote this version, and once. */
  private boolean hasUniqueWriter(int version) {
    return version >= 0 && txns.writer(version) >= 0 && !txns.isInitial(version);
  }

  private boolean isWriteOf(Access access) {
    return access.writes() && txns.committedWriter(access.left) == access.op;
  }

  /** Orders the readers of the initial value before all writers. */
  private void orderInitialReads(int key) {
    if (txns.isInitialWritten(key)) {
      return;
    }
    Edges.Bundle fresh = new Edges.Bundle();
    Edges.Bundle writers = new Edges.Bundle();
    for (Access access : accesses.get(key)) {
      if (access.reads() && access.found == MicroOp.INITIAL) {
        fresh.add(access.op, Edges.RW, MicroOp.INITIAL);
      }
      if (access.writes()) {
        writers.add(access.op, Edges.LINK, access.left);
      }
    }
    edges.fan(fresh, writers);
  }

  private void lostUpdates(int key) {
    Map<Integer, List<Integer>> updaters = new HashMap<>();
    for (Access access : accesses.get(key)) {
      boolean known =
          access.found == MicroOp.INITIAL
              ? !txns.isInitialWritten(key)
              : hasUniqueWriter(access.found) || unwritten.contains(access.found);
      if (access.reads() && access.writes() && known) {
        updaters.computeIfAbsent(access.found, v -> new ArrayList<>()).add(access.op);
      }
    }
    findings.lostUpdates(updaters.values(), txns.key(key), "wrote");
  }
}
