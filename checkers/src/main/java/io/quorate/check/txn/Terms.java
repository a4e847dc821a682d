package io.quorate.check.txn;

import org.jspecify.annotations.Nullable;

/**
 * Options for checking a {@link Workload}. A history that passes only under an assumption is
 * unknown until these options state that assumption.
 *
 * @param outsideWriters whether clients outside the history may have written to registers or added
 *     to a set; never so for lists
 * @param total the sum of a bank's balances; null to take it from a read before all transfers
 * @param linearizableSet whether every read must contain all elements added before it began
 * @param initial the initial value of all keys, or a map from keys to values; null if not stated
 * @param unrecordedReads whether a committed transaction may omit what it has read
 */
public record Terms(
    Level level,
    KeyOrder keyOrder,
    boolean outsideWriters,
    @Nullable Long total,
    boolean negativeBalances,
    boolean linearizableSet,
    @Nullable Object initial,
    boolean unrecordedReads) {

  /** Strict serializability, and no assumption. */
  public static final Terms DEFAULT =
      new Terms(
          Level.STRICT_SERIALIZABLE, KeyOrder.UNKNOWN, false, null, false, false, null, false);

  public Terms withLevel(Level other) {
    return new Terms(
        other,
        keyOrder,
        outsideWriters,
        total,
        negativeBalances,
        linearizableSet,
        initial,
        unrecordedReads);
  }

  public Terms withKeyOrder(KeyOrder other) {
    return new Terms(
        level,
        other,
        outsideWriters,
        total,
        negativeBalances,
        linearizableSet,
        initial,
        unrecordedReads);
  }

  public Terms withOutsideWriters() {
    return new Terms(
        level, keyOrder, true, total, negativeBalances, linearizableSet, initial, unrecordedReads);
  }

  public Terms withTotal(long sum) {
    return new Terms(
        level,
        keyOrder,
        outsideWriters,
        sum,
        negativeBalances,
        linearizableSet,
        initial,
        unrecordedReads);
  }

  public Terms withNegativeBalances() {
    return new Terms(
        level, keyOrder, outsideWriters, total, true, linearizableSet, initial, unrecordedReads);
  }

  public Terms withLinearizableSet() {
    return new Terms(
        level, keyOrder, outsideWriters, total, negativeBalances, true, initial, unrecordedReads);
  }

  public Terms withInitial(@Nullable Object value) {
    return new Terms(
        level,
        keyOrder,
        outsideWriters,
        total,
        negativeBalances,
        linearizableSet,
        value,
        unrecordedReads);
  }

  public Terms withUnrecordedReads() {
    return new Terms(
        level, keyOrder, outsideWriters, total, negativeBalances, linearizableSet, initial, true);
  }

  /** Whether nothing is stated that decides where a value comes from that no transaction wrote. */
  boolean leavesValuesOpen() {
    return initial == null && !outsideWriters;
  }
}
