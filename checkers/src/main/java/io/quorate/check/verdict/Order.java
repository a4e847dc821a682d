package io.quorate.check.verdict;

import io.quorate.check.history.History;
import io.quorate.check.history.Operation;
import java.util.AbstractList;
import java.util.RandomAccess;

/** Operations of one partition in an order in which they may have taken effect. Immutable. */
public final class Order extends AbstractList<Operation> implements RandomAccess {
  private final History history;
  private final int[] ids;
  private final boolean isRecorded;

  /** An order of a history's operations; the array is not copied and must not change. */
  public Order(History history, int[] ids) {
    this(history, ids, false);
  }

  private Order(History history, int[] ids, boolean isRecorded) {
    this.history = history;
    this.ids = ids;
    this.isRecorded = isRecorded;
  }

  /**
   * Returns the order in which the system under test really ran the operations {@code ids}, for
   * example according to its log.
   */
  public static Order recorded(History history, int[] ids) {
    return new Order(history, ids, true);
  }

  /**
   * True if the system under test really ran the operations in this order. False if the checker's
   * search has found the order.
   */
  public boolean isRecorded() {
    return isRecorded;
  }

  @Override
  public Operation get(int place) {
    return history.operation(ids[place]);
  }

  @Override
  public int size() {
    return ids.length;
  }
}
