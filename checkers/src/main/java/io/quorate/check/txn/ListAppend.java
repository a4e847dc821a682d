package io.quorate.check.txn;

import io.quorate.check.collect.Indexes;
import io.quorate.check.engine.BudgetMeter;
import io.quorate.check.history.Outcome;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Infers dependencies for list-append. The longest read of a key gives its version order, every
 * other read must be a prefix of it, and appends that it lacks came later.
 */
final class ListAppend {
  private static final class Read {
    final int op;
    final int[] list;

    Read(int op, int[] list) {
      this.op = op;
      this.list = list;
    }
  }

  private final TxnTable txns;
  private final Edges edges;
  private final AnomalyCollector findings;
  private final BudgetMeter meter;
  private final List<List<Read>> reads = new ArrayList<>();

  /** All reads of each key, without the reader's own appends. */
  private final List<List<Read>> shown = new ArrayList<>();

  /** The longest list read of each key, null where none was. */
  private final int[] @Nullable [] longest;

  private final int[] longestBy;

  /** Keys whose order of versions is not to be trusted. */
  private final boolean[] disordered;

  /** The place of a version in the longest list of its key, or -1. */
  private final int[] place;

  /** The last round in which each version was seen, to detect duplicates. */
  private final int[] metIn;

  private int round;
  private final Set<Integer> reported = new HashSet<>();

  /** All versions, grouped by key. */
  private final int[][] versionsOfKeys;

  ListAppend(TxnTable txns, Edges edges, AnomalyCollector findings, BudgetMeter meter) {
    this.txns = txns;
    this.edges = edges;
    this.findings = findings;
    this.meter = meter;
    this.versionsOfKeys = Indexes.grouped(txns.versions(), txns.keys.size(), txns::keyOf);
    int keys = txns.keys.size();
    for (int key = 0; key < keys; key++) {
      reads.add(new ArrayList<>());
      shown.add(new ArrayList<>());
    }
    this.longest = new int[keys][];
    this.longestBy = new int[keys];
    this.disordered = new boolean[keys];
    meter.reserve(2L * Integer.BYTES * txns.versions());
    this.place = new int[txns.versions()];
    this.metIn = new int[txns.versions()];
    Arrays.fill(place, -1);
  }

  void infer() {
    for (int op = 0; op < txns.steps.length; op++) {
      if (txns.isOk(op)) {
        scanTransaction(op);
      }
    }
    for (int key = 0; key < reads.size(); key++) {
      compare(key);
      if (!disordered[key]) {
        order(key);
      }
    }
  }

  private void scanTransaction(int op) {
    Map<Integer, KnownList> known = new HashMap<>();
    for (int at = 0; at < txns.steps[op].length; at++) {
      MicroOp step = txns.steps[op][at];
      meter.step();
      KnownList before = known.get(step.key);
      if (step.writes()) {
        KnownList last = before == null ? new KnownList(false, new int[0]) : before;
        known.put(step.key, last.and(step.version));
        continue;
      }
      if (txns.lacksPrefix(step)) {
        lacksFirst(op, step);
        continue;
      }
      int[] list = step.elements();
      checkElements(op, step);
      if (before != null && !before.agrees(list)) {
        internal(op, at, step, before);
        int[] external = withoutOwnAppends(op, at);
        writeRead(op, at, MicroOp.readList(step.key, external));
        show(new Read(op, external), step.key);
      } else if (before == null || !before.whole) {
        int own = before == null ? 0 : before.elements.length;
        Read read = new Read(op, Arrays.copyOf(list, list.length - own));
        reads.get(step.key).add(read);
        writeRead(op, at, MicroOp.readList(step.key, read.list));
        show(read, step.key);
      }
      known.put(step.key, new KnownList(true, list));
    }
  }

  private int[] withoutOwnAppends(int op, int at) {
    MicroOp read = txns.steps[op][at];
    int[] own =
        Arrays.stream(txns.steps[op], 0, at)
            .filter(step -> step.writes() && step.key == read.key)
            .mapToInt(step -> step.version)
            .toArray();
    int[] list = read.elements();
    return new KnownList(false, own).agrees(list)
        ? Arrays.copyOf(list, list.length - own.length)
        : list;
  }

  private void lacksFirst(int op, MicroOp step) {
    disordered[step.key] = true;
    findings.report(
        AnomalyKind.INCOMPATIBLE_ORDER,
        List.of(op),
        String.format(
            "T%s read %s of key %s, which began with %s",
            op,
            txns.elements(step.elements()),
            txns.key(step.key),
            txns.list(step.key, new int[0])));
  }

  /** Own appends are excluded: below snapshot isolation, others may commit before them. */
  private void show(Read read, int key) {
    shown.get(key).add(read);
    int[] most = longest[key];
    if (most == null || read.list.length > most.length) {
      longest[key] = read.list;
      longestBy[key] = read.op;
    }
  }

  private void internal(int op, int at, MicroOp step, KnownList before) {
    int[] list = step.elements();
    if (list.length > 0 && txns.isOwnLater(op, at, list[list.length - 1])) {
      return;
    }
    findings.report(
        AnomalyKind.INTERNAL,
        List.of(op),
        String.format(
            "T%s read %s of key %s, but its own steps require %s%s",
            op,
            txns.list(step.key, list),
            txns.key(step.key),
            before.whole ? "" : "a list that ends with ",
            before.whole ? txns.list(step.key, before.elements) : txns.elements(before.elements)));
  }

  private void checkElements(int op, MicroOp step) {
    round++;
    int[] list = step.elements();
    boolean twice = false;
    for (int version : list) {
      meter.step();
      int writer = txns.writer(version);
      twice |= metIn[version] == round && writer != TxnTable.AMBIGUOUS;
      metIn[version] = round;
      if (writer == TxnTable.NOBODY) {
        report(
            AnomalyKind.GARBAGE_READ,
            version,
            List.of(op),
            String.format(
                "T%s read key %s with %s, which nobody appended",
                op, txns.key(step.key), txns.value(version)));
      } else if (writer >= 0 && txns.outcome(writer) == Outcome.FAIL) {
        report(
            AnomalyKind.G1A,
            version,
            List.of(op, writer),
            String.format(
                "T%s read key %s with %s, which T%s appended and which was aborted",
                op, txns.key(step.key), txns.value(version), writer));
      }
    }
    if (twice) {
      disordered[step.key] = true;
      findings.report(
          AnomalyKind.DUPLICATE_ELEMENTS,
          List.of(op),
          String.format("T%s read key %s with an element more than once", op, txns.key(step.key)));
    }
  }

  /** Reports at most one anomaly per version. */
  private void report(AnomalyKind kind, int version, List<Integer> operations, String account) {
    if (reported.add(version)) {
      findings.report(kind, operations, account);
    }
  }

  private void compare(int key) {
    int[] most = longest[key];
    for (Read read : shown.get(key)) {
      int[] list = read.list;
      meter.step();
      if (most != null
          && !disordered[key]
          && !Arrays.equals(list, 0, list.length, most, 0, list.length)) {
        disordered[key] = true;
        int other = longestBy[key];
        findings.report(
            AnomalyKind.INCOMPATIBLE_ORDER,
            List.of(read.op, other),
            String.format(
                "T%s read %s of key %s and T%s read %s, and neither is a prefix of the other",
                read.op, txns.list(key, list), txns.key(key), other, txns.list(key, most)));
      }
    }
  }

  /** Adds the wr edge from the writer of the last element read. */
  private void writeRead(int op, int at, MicroOp step) {
    int[] list = step.elements();
    if (list.length == 0) {
      return;
    }
    int last = list[list.length - 1];
    int writer = txns.committedWriter(last);
    String key = txns.key(step.key);
    String value = txns.value(last);
    if (txns.isOwnLater(op, at, last)) {
      findings.report(
          AnomalyKind.G1C,
          List.of(op),
          String.format("T%s read key %s with %s, which it had yet to append", op, key, value));
    } else if (writer != TxnTable.NOBODY && writer != op) {
      edges.add(writer, op, Edges.WR, last, last);
      if (!txns.isFinal(last)) {
        findings.report(
            AnomalyKind.G1B,
            List.of(op, writer),
            String.format(
                "T%s read key %s up to %s, after which T%s appended more to it",
                op, key, value, writer));
      }
    }
  }

  private void order(int key) {
    int[] versions = longest[key] == null ? new int[0] : longest[key];
    if (!keepsEachWritersOrder(key, versions)) {
      return;
    }
    int[] nextCommitted = new int[versions.length + 1];
    nextCommitted[versions.length] = -1;
    for (int i = versions.length - 1; i >= 0; i--) {
      place[versions[i]] = i;
      boolean committed = txns.committedWriter(versions[i]) != TxnTable.NOBODY;
      nextCommitted[i] = committed ? i : nextCommitted[i + 1];
      meter.step();
    }
    Edges.Bundle last = new Edges.Bundle();
    writeWrite(versions, last);
    for (Read read : reads.get(key)) {
      int next = nextCommitted[read.list.length];
      int before = read.list.length == 0 ? Edges.NONE : read.list[read.list.length - 1];
      if (next < 0) {
        last.add(read.op, Edges.RW, before);
      } else {
        int after = versions[next];
        edges.add(read.op, txns.committedWriter(after), Edges.RW, before, after);
      }
    }
    edges.fan(last, unread(key));
    lostUpdates(key);
  }

  /** Each transaction's appends must appear in order and without omissions. */
  private boolean keepsEachWritersOrder(int key, int[] versions) {
    Map<Integer, Integer> met = new HashMap<>();
    for (int version : versions) {
      meter.step();
      int writer = txns.committedWriter(version);
      if (writer != TxnTable.NOBODY
          && met.merge(writer, 1, Integer::sum) != 1 + txns.ownVersionsBefore(version)) {
        List<Integer> both = List.of(longestBy[key], writer);
        findings.report(
            AnomalyKind.INCOMPATIBLE_ORDER,
            both,
            String.format(
                "T%s read %s of key %s, where %s is not in the order in which T%s appended",
                longestBy[key],
                txns.list(key, versions),
                txns.key(key),
                txns.value(version),
                writer));
        return false;
      }
    }
    return true;
  }

  private void writeWrite(int[] versions, Edges.Bundle last) {
    int before = -1;
    int aborted = -1;
    for (int version : versions) {
      int writer = txns.committedWriter(version);
      if (writer == TxnTable.NOBODY) {
        int other = txns.writer(version);
        boolean failed = other >= 0 && txns.outcome(other) == Outcome.FAIL;
        aborted = failed ? version : aborted;
        continue;
      }
      if (aborted >= 0) {
        List<Integer> both = List.of(txns.writer(aborted), writer);
        findings.report(
            AnomalyKind.DIRTY_UPDATE,
            both,
            String.format(
                "T%s appended %s to key %s after %s, which T%s appended and which was aborted",
                writer,
                txns.value(version),
                txns.key(txns.keyOf(version)),
                txns.value(aborted),
                txns.writer(aborted)));
        aborted = -1;
      }
      if (before >= 0) {
        edges.add(txns.committedWriter(before), writer, Edges.WW, before, version);
      }
      before = version;
    }
    if (before >= 0) {
      last.add(txns.committedWriter(before), Edges.WW, before);
    }
  }

  /** Returns the committed appends to a key that no read observed. */
  private Edges.Bundle unread(int key) {
    Edges.Bundle unread = new Edges.Bundle();
    for (int version : versionsOfKeys[key]) {
      int writer = txns.committedWriter(version);
      if (place[version] < 0 && writer != TxnTable.NOBODY) {
        unread.add(writer, Edges.LINK, version);
      }
    }
    return unread;
  }

  private void lostUpdates(int key) {
    Map<Integer, List<Integer>> updaters = new HashMap<>();
    for (Read read : reads.get(key)) {
      if (appends(read.op, key)) {
        updaters.computeIfAbsent(read.list.length, k -> new ArrayList<>()).add(read.op);
      }
    }
    findings.lostUpdates(updaters.values(), txns.key(key), "appended to");
  }

  private boolean appends(int op, int key) {
    for (MicroOp step : txns.steps[op]) {
      if (step.writes() && step.key == key) {
        return true;
      }
    }
    return false;
  }
}
