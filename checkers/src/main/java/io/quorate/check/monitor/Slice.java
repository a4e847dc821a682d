package io.quorate.check.monitor;

import io.quorate.check.collect.Indexes;
import io.quorate.check.engine.BudgetMeter;
import io.quorate.check.model.Move;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * A prefix of one partition. Operations are numbered from 0 by invocation, and their events have
 * consecutive <em>places</em> from 0.
 *
 * <p>Operations that crashed or are pending at the end are optional, but keep their recorded
 * results. A slice is thus linearizable exactly if the history can be ordered up to its end.
 */
final class Slice {
  static final int NEVER = Integer.MAX_VALUE;

  /** The approximate memory per operation of a slice and its monitor. */
  static final long BYTES_PER_OPERATION = 200;

  final BudgetMeter meter;

  /** The number of distinct values, excluding those seen only in whole-object reads. */
  final int values;

  private final MoveTable.Part moves;
  private final int[] ids;
  private final int[] invoked;
  private final int[] returned;
  private final int[] returns;
  private final int end;
  private final int size;

  /** Creates the slice of a whole partition from its sorted operation ids. */
  Slice(int[] ids, MoveTable.Part moves, Places places, BudgetMeter meter) {
    this.moves = moves;
    this.meter = meter;
    this.values = moves.numbering.values().size();
    this.ids = ids;
    this.size = ids.length;
    this.invoked = places.invoked;
    this.returned = places.returned;
    this.returns = places.returns;
    this.end = NEVER - 1;
  }

  private Slice(Slice whole, int end) {
    this.moves = whole.moves;
    this.meter = whole.meter;
    this.values = whole.values;
    this.ids = whole.ids;
    this.invoked = whole.invoked;
    this.returned = whole.returned;
    this.returns = whole.returns;
    this.end = end;
    int at = Arrays.binarySearch(invoked, end);
    this.size = at >= 0 ? at + 1 : -1 - at;
  }

  Slice upTo(int place) {
    return new Slice(this, place);
  }

  int size() {
    return size;
  }

  /** Every place is below this. */
  int places() {
    return ids.length + returns.length;
  }

  int[] returns() {
    return returns;
  }

  int invoked(int op) {
    return invoked[op];
  }

  /** The place of an operation's return, or {@link #NEVER} if it is optional. */
  int returned(int op) {
    return returned[op] <= end ? returned[op] : NEVER;
  }

  boolean required(int op) {
    return returned[op] <= end;
  }

  MoveTable.Type type(int op) {
    return moves.type(op);
  }

  int value(int op) {
    return moves.value(op);
  }

  int seen(int op) {
    return moves.seen(op);
  }

  @Nullable Move move(int op) {
    return moves.move(op);
  }

  int find(@Nullable Object about) {
    return moves.numbering.find(about);
  }

  @Nullable Object valueAt(int number) {
    return moves.numbering.values().get(number);
  }

  int id(int op) {
    return ids[op];
  }

  int[] ids(int[] ops) {
    return Indexes.select(ids, ops);
  }
}
