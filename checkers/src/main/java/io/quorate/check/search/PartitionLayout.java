package io.quorate.check.search;

import io.quorate.check.collect.Indexes;
import io.quorate.check.collect.Numbering;
import io.quorate.check.engine.Partitions;
import io.quorate.check.history.Call;
import io.quorate.check.history.History;
import io.quorate.check.model.Role;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * One partition's operations in arrays for the search.
 *
 * <p>Completed operations are numbered first, then crashed ones, each by invocation. The
 * <em>rank</em> of an operation is its index in return order. Operations pending at the same rank
 * have distinct <em>slots</em>, so a set of them takes a few words however long the history is.
 */
final class PartitionLayout {
  /** The approximate memory per operation of this layout and its search. */
  static final long BYTES_PER_OPERATION = 64;

  final @Nullable Object name;

  /** Operations that returned; the crashed ones have the numbers from here on. */
  final int returned;

  final int[] ids;

  /** The kind of each operation: operations of one kind have equal calls. */
  final int[] kind;

  final List<Call> kinds = new ArrayList<>();
  final List<Role> roles = new ArrayList<>();
  final boolean[] observes;
  final int[] rank;
  final int[] byRank;

  /** At each rank, how many returned operations are invoked before its return. */
  final int[] invokedAt;

  /** The slot of each returned operation, among updates or among observations. */
  final int[] slot;

  /** Which operation had the slot before, or -1. */
  final int[] slotBefore;

  final int updateSlots;
  final int observationSlots;

  /** The crashed operations of each kind that has any, in the order of invocation. */
  final int[][] crashed;

  /** For each crashed operation (less {@link #returned}), its row in {@link #crashed}. */
  final int[] crashedRow;

  /** For each crashed operation, the first rank at which it is invoked. */
  final int[] crashedFrom;

  PartitionLayout(
      History history,
      @Nullable Object name,
      Partitions partitions,
      int[] operations,
      Map<Integer, Integer> standIns) {
    this.name = name;
    this.ids = returnedFirst(history, operations);
    this.returned = countReturned(history, operations);
    this.kind = kinds(history, partitions, standIns);
    this.observes = new boolean[returned];
    this.rank = new int[returned];
    this.byRank = new int[returned];
    // With a loop here, the JIT would compile all that the constructor calls into one slow piece.
    long[] returns = returns(history);
    Indexes.sortNearlySorted(returns, returned);
    rank(returns);
    this.invokedAt = invoked(history, returns);
    this.slot = new int[returned];
    this.slotBefore = new int[returned];
    int pendingMax = pendingMax();
    this.updateSlots = giveSlots(false, pendingMax);
    this.observationSlots = giveSlots(true, pendingMax);
    this.crashedFrom = crashedFrom(history, returns);
    this.crashedRow = new int[ids.length - returned];
    this.crashed = crashedByKind();
  }

  /** The event of each return above its operation. Also notes which operations observe. */
  private long[] returns(History history) {
    long[] returns = new long[returned];
    for (int op = 0; op < returned; op++) {
      observes[op] = roles.get(kind[op]) == Role.OBSERVATION;
      returns[op] = (long) history.returnedAt(ids[op]) << 32 | op;
    }
    return returns;
  }

  private void rank(long[] returns) {
    for (int r = 0; r < returned; r++) {
      byRank[r] = (int) returns[r];
      rank[byRank[r]] = r;
    }
  }

  int crashedBit(int op) {
    return observationSlots + op - returned;
  }

  boolean isInvokedAt(int op, int rank) {
    return op < returned ? op < invokedAt[rank] : crashedFrom[op - returned] <= rank;
  }

  int[] ids(int[] ops) {
    return Indexes.select(ids, ops);
  }

  private static int countReturned(History history, int[] operations) {
    int count = 0;
    for (int id : operations) {
      count += history.returnedAt(id) == History.NEVER ? 0 : 1;
    }
    return count;
  }

  private static int[] returnedFirst(History history, int[] operations) {
    int[] ids = new int[operations.length];
    int at = 0;
    int crashedAt = countReturned(history, operations);
    for (int id : operations) {
      if (history.returnedAt(id) == History.NEVER) {
        ids[crashedAt++] = id;
      } else {
        ids[at++] = id;
      }
    }
    return ids;
  }

  private int[] kinds(History history, Partitions partitions, Map<Integer, Integer> standIns) {
    int[] kindOf = new int[ids.length];
    // A loop of its own lets the processor overlap these scattered loads.
    for (int op = 0; op < ids.length; op++) {
      kindOf[op] = history.callOf(ids[op]);
    }
    Numbering numbers = new Numbering();
    for (int op = 0; op < ids.length; op++) {
      // The hash tells all calls apart, so it needs no value beside it.
      int call = op < returned ? kindOf[op] : standIns.getOrDefault(kindOf[op], kindOf[op]);
      kindOf[op] = numbers.of(null, call);
      if (kindOf[op] == kinds.size()) {
        kinds.add(history.calls().get(call));
        roles.add(partitions.roleOf(ids[op]));
      }
    }
    return kindOf;
  }

  private int[] invoked(History history, long[] returns) {
    int[] events = new int[returned];
    for (int op = 0; op < returned; op++) {
      events[op] = history.invokedAt(ids[op]);
    }
    int[] invoked = new int[returned + 1];
    int count = 0;
    for (int r = 0; r < returned; r++) {
      int returnedAt = (int) (returns[r] >>> 32);
      while (count < returned && events[count] < returnedAt) {
        count++;
      }
      invoked[r] = count;
    }
    invoked[returned] = returned;
    return invoked;
  }

  private int pendingMax() {
    int most = 0;
    for (int r = 0; r < returned; r++) {
      most = Math.max(most, invokedAt[r] - r);
    }
    return most;
  }

  /** Gives each update, or each observation, the lowest slot that is free while it is pending. */
  private int giveSlots(boolean observations, int pendingMax) {
    int[] free = new int[pendingMax];
    int[] lastOwner = new int[pendingMax];
    int freeCount = 0;
    int slots = 0;
    int invoked = 0;
    for (int r = 0; r < returned; r++) {
      for (; invoked < invokedAt[r]; invoked++) {
        if (observes[invoked] == observations) {
          int mine = freeCount > 0 ? free[--freeCount] : slots++;
          slot[invoked] = mine;
          slotBefore[invoked] = lastOwner[mine] - 1;
          lastOwner[mine] = invoked + 1;
        }
      }
      if (observes[byRank[r]] == observations) {
        free[freeCount++] = slot[byRank[r]];
      }
    }
    return slots;
  }

  private int[] crashedFrom(History history, long[] returns) {
    int[] from = new int[ids.length - returned];
    int r = 0;
    for (int op = returned; op < ids.length; op++) {
      while (r < returned && (int) (returns[r] >>> 32) < history.invokedAt(ids[op])) {
        r++;
      }
      from[op - returned] = r;
    }
    return from;
  }

  private int[][] crashedByKind() {
    Map<Integer, Integer> rowOfKind = new HashMap<>();
    for (int op = returned; op < ids.length; op++) {
      crashedRow[op - returned] = rowOfKind.computeIfAbsent(kind[op], _ -> rowOfKind.size());
    }
    return Indexes.grouped(
        ids.length, rowOfKind.size(), op -> op < returned ? -1 : crashedRow[op - returned]);
  }
}
