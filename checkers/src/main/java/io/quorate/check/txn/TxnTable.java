package io.quorate.check.txn;

import io.quorate.check.collect.IntList;
import io.quorate.check.engine.BudgetMeter;
import io.quorate.check.history.Call;
import io.quorate.check.history.Edn;
import io.quorate.check.history.History;
import io.quorate.check.history.Keyword;
import io.quorate.check.history.Outcome;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The parsed transactions, with keys and versions numbered. A version is a value under a key; its
 * writer is known if it was written once. Reads without a recorded result are dropped.
 */
final class TxnTable {
  static final int NOBODY = -1;

  /** The writer of a version that was written more than once, so that no reader can tell. */
  static final int AMBIGUOUS = -2;

  private static final int READ_SIZE = 3;
  private static final int BYTES_PER_TRANSACTION = 64;
  private static final int BYTES_PER_STEP = 48;
  private static final int BYTES_PER_VERSION = 160;

  final History history;
  final Workload workload;
  final MicroOp[][] steps;
  final List<Object> keys = new ArrayList<>();
  private final BudgetMeter meter;
  private final Map<Object, Integer> keyNumbers = new HashMap<>();
  private final List<Map<@Nullable Object, Integer>> versionNumbers = new ArrayList<>();
  private final List<@Nullable Object> values = new ArrayList<>();
  private final IntList keyOf = new IntList();
  private final IntList writer = new IntList();

  /** Where in its writer's steps a version is written. */
  private final IntList place = new IntList();

  private final boolean[] committed;
  private int ambiguous;
  private boolean lacksReads;
  private final InitialValues initials;

  /** List reads that lack the initial prefix. */
  private final Set<MicroOp> lackingPrefix = new HashSet<>();

  TxnTable(History history, Workload workload, Terms terms, BudgetMeter meter) {
    this.history = history;
    this.workload = workload;
    this.meter = meter;
    meter.reserve((long) BYTES_PER_TRANSACTION * history.size());
    this.steps = new MicroOp[history.size()][];
    this.committed = new boolean[history.size()];
    for (int op = 0; op < steps.length; op++) {
      steps[op] = parse(op);
      meter.step();
    }
    this.initials = InitialValues.of(this, terms);
    for (MicroOp[] ofOne : steps) {
      Arrays.setAll(ofOne, at -> relativeToInitial(ofOne[at]));
    }
    judgeCommitted();
  }

  int versions() {
    return values.size();
  }

  int keyOf(int version) {
    return keyOf.get(version);
  }

  /** Who wrote a version, {@link #NOBODY} or {@link #AMBIGUOUS}. */
  int writer(int version) {
    return writer.get(version);
  }

  /** Returns {@link #NOBODY} unless the writer is unique and committed. */
  int committedWriter(int version) {
    int op = writer.get(version);
    return op >= 0 && committed[op] ? op : NOBODY;
  }

  /** Whether a version is its writer's last of that key. */
  boolean isFinal(int version) {
    MicroOp[] all = steps[writer.get(version)];
    for (int at = place.get(version) + 1; at < all.length; at++) {
      if (all[at].writes() && all[at].key == keyOf.get(version)) {
        return false;
      }
    }
    return true;
  }

  /** Whether this transaction writes the version after step {@code at}. */
  boolean isOwnLater(int op, int at, int version) {
    return version >= 0 && writer.get(version) == op && place.get(version) > at;
  }

  /** Counts the earlier unique writes to the same key by the version's writer. */
  int ownVersionsBefore(int version) {
    MicroOp[] all = steps[writer.get(version)];
    int count = 0;
    for (int at = 0; at < place.get(version); at++) {
      boolean same = all[at].writes() && all[at].key == keyOf.get(version);
      count += same && writer.get(all[at].version) == writer.get(version) ? 1 : 0;
    }
    return count;
  }

  int ambiguousVersions() {
    return ambiguous;
  }

  /** Whether the initial value is also written, so that reading it proves nothing. */
  boolean isInitialWritten(int key) {
    return writer.get(initials.of(key)[0]) != NOBODY;
  }

  Outcome outcome(int op) {
    return history.call(op).outcome();
  }

  boolean isOk(int op) {
    return outcome(op) == Outcome.OK;
  }

  /** Records what the table had to assume, and the user has not stated. */
  void reportAssumptions(Terms terms, AnomalyCollector findings) {
    if (initials.areInferred()) {
      findings.assume(InitialValues.REMARK);
    }
    if (lacksReads && !terms.unrecordedReads()) {
      findings.assume(
          "a committed transaction omits what it has read; record its reads, or pass"
              + " Terms.withUnrecordedReads()");
    }
  }

  /** Whether the transaction returned ok, or a committed transaction read its write. */
  boolean isCommitted(int op) {
    return committed[op];
  }

  boolean isInitial(int version) {
    return initials.of(keyOf.get(version))[0] == version;
  }

  boolean lacksPrefix(MicroOp read) {
    return lackingPrefix.contains(read);
  }

  InitialValues initials() {
    return initials;
  }

  @Nullable Object content(int version) {
    return values.get(version);
  }

  String key(int key) {
    return Edn.print(keys.get(key));
  }

  String value(int version) {
    return Edn.print(values.get(version));
  }

  String value(int key, int version) {
    return value(version == MicroOp.INITIAL ? initials.of(key)[0] : version);
  }

  /** Names the options that say where a version comes from that no transaction wrote. */
  String unwrittenRemark(int version) {
    return String.format(
        "no transaction wrote the value %s of key %s; pass --outside-writers if other clients may have"
            + " written it, or else --initial with the keys' initial value, such as nil",
        value(version), key(keyOf(version)));
  }

  /** Prints a list, including its initial elements. */
  String list(int key, int[] elements) {
    int[] first = initials.of(key);
    return text(IntStream.concat(Arrays.stream(first), Arrays.stream(elements)));
  }

  String elements(int[] elements) {
    return text(Arrays.stream(elements));
  }

  private String text(IntStream versions) {
    List<@Nullable Object> shown = new ArrayList<>();
    versions.forEach(version -> shown.add(values.get(version)));
    return Edn.print(shown);
  }

  /** Expresses a read relative to the initial value; a list loses its initial prefix. */
  private MicroOp relativeToInitial(MicroOp step) {
    int[] first = initials.of(step.key);
    if (step.list == null) {
      boolean isFresh = !step.writes() && step.version == first[0];
      return isFresh ? MicroOp.readRegister(step.key, MicroOp.INITIAL) : step;
    }
    if (first.length == 0) {
      return step;
    }
    int[] list = step.elements();
    if (list.length < first.length
        || !Arrays.equals(first, 0, first.length, list, 0, first.length)) {
      lackingPrefix.add(step);
      return step;
    }
    return MicroOp.readList(step.key, Arrays.copyOfRange(list, first.length, list.length));
  }

  private void judgeCommitted() {
    for (int op = 0; op < steps.length; op++) {
      if (!isOk(op)) {
        continue;
      }
      committed[op] = true;
      for (MicroOp step : steps[op]) {
        if (step.list != null) {
          for (int version : step.list) {
            observe(version);
            meter.step();
          }
        } else if (!step.writes() && step.version != MicroOp.INITIAL) {
          observe(step.version);
        }
        meter.step();
      }
    }
  }

  private void observe(int version) {
    int op = writer.get(version);
    if (op >= 0 && outcome(op) == Outcome.INFO) {
      committed[op] = true;
    }
  }

  private MicroOp[] parse(int op) {
    Call call = history.call(op);
    boolean ok = call.outcome() == Outcome.OK && call.output() != null;
    Object value = ok ? call.output() : call.input();
    if (!(value instanceof List<?> list)) {
      throw mismatch(op);
    }
    meter.reserve((long) BYTES_PER_STEP * list.size());
    List<MicroOp> parsed = new ArrayList<>(list.size());
    for (Object step : list) {
      MicroOp micro = step(op, step, ok, parsed.size());
      if (micro != null) {
        parsed.add(micro);
      }
    }
    return parsed.toArray(MicroOp[]::new);
  }

  private @Nullable MicroOp step(int op, @Nullable Object step, boolean ok, int at) {
    if (!(step instanceof List<?> parts) || parts.size() != READ_SIZE || parts.get(1) == null) {
      throw mismatch(op);
    }
    boolean writes = writes(op, parts.getFirst());
    if (!writes && !ok) {
      lacksReads |= isOk(op);
      return null;
    }
    Object store = history.call(op).key();
    int key = keyNumber(store == null ? parts.get(1) : List.of(store, parts.get(1)));
    Object value = parts.getLast();
    if (!writes) {
      return read(op, key, value);
    }
    int version = versionNumber(key, value);
    wrote(op, version, at);
    return MicroOp.write(key, version);
  }

  private MicroOp read(int op, int key, @Nullable Object value) {
    if (workload != Workload.LIST_APPEND) {
      return MicroOp.readRegister(key, versionNumber(key, value));
    }
    if (value == null) {
      return MicroOp.readList(key, new int[0]);
    }
    if (!(value instanceof List<?> list)) {
      throw mismatch(op);
    }
    meter.reserve((long) Integer.BYTES * list.size());
    int[] elements = new int[list.size()];
    for (int i = 0; i < elements.length; i++) {
      elements[i] = versionNumber(key, list.get(i));
      meter.step();
    }
    return MicroOp.readList(key, elements);
  }

  private boolean writes(int op, @Nullable Object word) {
    String name = word instanceof Keyword keyword ? keyword.name() : String.valueOf(word);
    if (name.equals("r") || name.equals("read")) {
      return false;
    }
    boolean overwrites = name.equals("w") || name.equals("write");
    if (workload == Workload.LIST_APPEND ? name.equals("append") : overwrites) {
      return true;
    }
    throw mismatch(op);
  }

  private WorkloadMismatch mismatch(int op) {
    String expected =
        workload == Workload.LIST_APPEND
            ? "a list of [:append k v] and [:r k [v ...]]"
            : "a list of [:w k v] and [:r k v]";
    return new WorkloadMismatch(workload, history.operation(op), expected);
  }

  private void wrote(int op, int version, int at) {
    if (writer.get(version) == NOBODY) {
      writer.set(version, op);
      place.set(version, at);
    } else if (writer.get(version) != AMBIGUOUS) {
      writer.set(version, AMBIGUOUS);
      ambiguous++;
    }
  }

  private int keyNumber(Object key) {
    Integer known = keyNumbers.putIfAbsent(key, keys.size());
    if (known != null) {
      return known;
    }
    keys.add(key);
    versionNumbers.add(new HashMap<>());
    return keys.size() - 1;
  }

  int versionNumber(int key, @Nullable Object value) {
    Integer known = versionNumbers.get(key).putIfAbsent(value, values.size());
    if (known != null) {
      return known;
    }
    meter.reserve(BYTES_PER_VERSION);
    int version = values.size();
    values.add(value);
    keyOf.add(key);
    writer.add(NOBODY);
    place.add(0);
    return version;
  }
}
