package io.quorate.check.txn;

import io.quorate.check.collect.Indexes;
import io.quorate.check.history.History;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The initial value of each key, from the options or inferred from reads. An inferred value may
 * explain a violation, but no history passes with one.
 *
 * <p>A register that is never nil started as 0, false or "" if that was read before it was written,
 * or as its only unwritten value if that was read before any write. Lists were non-empty if
 * elements were read before any append and later extended; each then starts with the unwritten
 * prefix common to all its reads.
 */
final class InitialValues {
  static final String REMARK =
      "some keys were assumed to start with values that no transaction wrote; state their initial"
          + " values with --initial";

  private static final int[] NOTHING = {};
  private static final int NONE = -1;
  private static final Set<Object> BLANKS = Set.of(0L, 0.0, false, "", "0");

  private static final class Writers {
    private int first = NONE;
    private int second = NONE;

    void add(int op) {
      if (first == NONE) {
        first = op;
      } else if (second == NONE && op != first) {
        second = op;
      }
    }

    /** Whether the transaction returned before any other writer was invoked. */
    boolean areAllAfter(int op, History history) {
      int other = first == op ? second : first;
      return other == NONE || history.returnedAt(op) < history.invokedAt(other);
    }
  }

  private static final class Register {
    final Writers writers = new Writers();
    boolean isNilKnown;
    int blank = NONE;
    int unwritten = NONE;
    boolean isOnly = true;
    boolean isEarly;

    int anyBlank = NONE;

    /** A version that may be the initial one, although the reads do not prove it. */
    int candidate() {
      return first() != NONE ? first() : unwritten != NONE && isOnly ? unwritten : anyBlank;
    }

    int first() {
      int first = blank != NONE ? blank : isOnly && isEarly ? unwritten : NONE;
      return isNilKnown ? NONE : first;
    }
  }

  /** Tracks the unwritten prefix common to all reads of a list. */
  private static final class Elements {
    final Writers writers = new Writers();
    int @Nullable [] common;
    boolean isEarly;
    boolean isFollowed;
  }

  private final TxnTable txns;

  /** Per key: the initial version of a register, or the initial elements of a list. */
  private final int[][] versions;

  /** The same as suggested by reads, even if uncertain; null without evidence. */
  private final int[] @Nullable [] shown;

  private boolean inferred;

  private InitialValues(TxnTable txns, @Nullable Object initial) {
    this.txns = txns;
    this.versions = new int[txns.keys.size()][];
    this.shown = new int[versions.length][];
    Arrays.setAll(versions, key -> configured(key, initial));
  }

  static InitialValues of(TxnTable txns, Terms terms) {
    InitialValues initials = new InitialValues(txns, terms.initial());
    if (terms.leavesValuesOpen()) {
      if (txns.workload != Workload.LIST_APPEND) {
        initials.inferRegisters();
      } else if (initials.inferLists()) {
        initials.adopt();
      }
    }
    return initials;
  }

  int[] of(int key) {
    return versions[key];
  }

  boolean areInferred() {
    return inferred;
  }

  /** Returns the initial value that reads suggest, a map if it differs by key, or null. */
  private @Nullable Object shown() {
    Map<Object, Object> values = new LinkedHashMap<>();
    boolean isCommon = true;
    for (int key = 0; key < shown.length; key++) {
      int[] first = shown[key];
      if (first != null && first.length > 0) {
        List<@Nullable Object> contents = new ArrayList<>();
        Arrays.stream(first).forEach(version -> contents.add(txns.content(version)));
        Object one = txns.workload == Workload.LIST_APPEND ? contents : contents.getFirst();
        values.put(txns.keys.get(key), Objects.requireNonNull(one));
      }
      isCommon &= first == null || first.length > 0;
    }
    boolean isOne = isCommon && new HashSet<>(values.values()).size() == 1;
    return values.isEmpty() ? null : isOne ? values.values().iterator().next() : values;
  }

  /** Like {@link #shown}, but falls back on the first value read from each register. */
  @Nullable Object suggest() {
    for (int op : Indexes.sorted(txns.steps.length, txns::isOk, txns.history::returnedAt)) {
      for (MicroOp step : txns.steps[op]) {
        if (!step.writes() && step.version >= 0 && shown[step.key] == null) {
          shown[step.key] = new int[] {step.version};
        }
      }
    }
    return shown();
  }

  private void adopt() {
    inferred = true;
    for (int key = 0; key < shown.length; key++) {
      int[] first = shown[key];
      versions[key] = first == null ? versions[key] : first;
    }
  }

  private int[] configured(int key, @Nullable Object initial) {
    Object value = initial instanceof Map<?, ?> each ? lookUp(each, txns.keys.get(key)) : initial;
    if (txns.workload != Workload.LIST_APPEND) {
      return new int[] {txns.versionNumber(key, value)};
    }
    return value instanceof List<?> elements
        ? elements.stream().mapToInt(element -> txns.versionNumber(key, element)).toArray()
        : NOTHING;
  }

  private void inferRegisters() {
    Register[] registers = forEachKey(Register::new).toArray(Register[]::new);
    Map<Integer, Writers> ofBlanks = new HashMap<>();
    for (int op = 0; op < txns.steps.length; op++) {
      for (MicroOp step : txns.steps[op]) {
        registers[step.key].isNilKnown |= step.version == versions[step.key][0];
        if (step.writes()) {
          Register register = registers[step.key];
          register.writers.add(op);

          if (isBlank(step.version)) {
            ofBlanks.computeIfAbsent(step.version, blank -> new Writers()).add(op);
          }
        }
      }
    }
    for (int op = 0; op < txns.steps.length; op++) {
      for (MicroOp step : txns.steps[op]) {
        if (!step.writes()) {
          observe(op, step.version, registers[step.key], ofBlanks.get(step.version));
        }
      }
    }
    boolean anyNil = Arrays.stream(registers).anyMatch(register -> register.isNilKnown);
    for (int key = 0; key < registers.length; key++) {
      // Where other keys start as nil, an early read of a written 0 is a read of the future.
      if (anyNil && ofBlanks.containsKey(registers[key].blank)) {
        registers[key].blank = NONE;
      }
      conclude(key, registers[key]);
    }
  }

  private void conclude(int key, Register register) {
    int candidate = register.candidate();
    if (register.isNilKnown) {
      shown[key] = NOTHING;
    } else if (candidate != NONE) {
      shown[key] = new int[] {candidate};
      if (register.first() != NONE) {
        versions[key] = new int[] {candidate};
        inferred = true;
      }
    }
  }

  private boolean isBlank(int version) {
    Object value = txns.content(version);
    return value != null && BLANKS.contains(value);
  }

  private void observe(int op, int version, Register register, @Nullable Writers ofBlank) {
    register.anyBlank = isBlank(version) ? version : register.anyBlank;
    if (isBlank(version) && (ofBlank == null || ofBlank.areAllAfter(op, txns.history))) {
      register.blank = version;
    }
    if (txns.writer(version) == TxnTable.NOBODY) {
      register.isOnly &= register.unwritten == NONE || register.unwritten == version;
      register.unwritten = version;

      register.isEarly |= register.writers.areAllAfter(op, txns.history);
    }
  }

  /** Infers the initial contents of lists; returns whether the evidence is sufficient. */
  private boolean inferLists() {
    Elements[] lists = forEachKey(Elements::new).toArray(Elements[]::new);
    for (int op = 0; op < txns.steps.length; op++) {
      for (MicroOp step : txns.steps[op]) {
        if (step.writes()) {
          lists[step.key].writers.add(op);
        }
      }
    }
    for (int op = 0; op < txns.steps.length; op++) {
      for (MicroOp step : txns.steps[op]) {
        if (!step.writes()) {
          observe(op, step.elements(), lists[step.key]);
        }
      }
    }
    Arrays.setAll(shown, key -> lists[key].common);
    return Arrays.stream(lists).anyMatch(list -> list.isEarly && list.isFollowed);
  }

  private void observe(int op, int[] seen, Elements list) {
    int older = 0;
    while (older < seen.length && txns.writer(seen[older]) == TxnTable.NOBODY) {
      older++;
    }
    int[] before = list.common == null ? seen : list.common;
    int same = Arrays.mismatch(before, seen);
    int common = Math.min(older, same < 0 ? seen.length : same);
    list.common = Arrays.copyOf(seen, common);
    boolean isWhole = common > 0 && older == seen.length;
    list.isEarly |= isWhole && list.writers.areAllAfter(op, txns.history);
    list.isFollowed |= common > 0 && older < seen.length;
  }

  private <T> Stream<T> forEachKey(Supplier<T> maker) {
    return Stream.generate(maker).limit(versions.length);
  }

  /** In a keyed history a key is [store key], and the map may name it either way. */
  private static @Nullable Object lookUp(Map<?, ?> initial, Object key) {
    boolean inner = key instanceof List<?> pair && pair.size() == 2 && !initial.containsKey(key);
    return initial.get(inner ? ((List<?>) key).getLast() : key);
  }
}
