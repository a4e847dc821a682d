package io.quorate.check.monitor;

import io.quorate.check.collect.Indexes;
import io.quorate.check.history.History;

/** Gives the events of one partition's operations consecutive places from 0. */
final class Places {
  /** By operation. */
  final int[] invoked;

  /** By operation; {@link Slice#NEVER} for one that crashed. */
  final int[] returned;

  /** The places of all returns, sorted. */
  final int[] returns;

  Places(History history, int[] ids) {
    invoked = new int[ids.length];
    returned = new int[ids.length];
    long[] sorted = new long[ids.length];
    int count = 0;
    for (int op = 0; op < ids.length; op++) {
      // An invocation keeps its position in the history until it gets its place.
      invoked[op] = history.invokedAt(ids[op]);
      returned[op] = Slice.NEVER;
      int at = history.returnedAt(ids[op]);
      if (at != History.NEVER) {
        sorted[count++] = (long) at << 32 | op;
      }
    }
    Indexes.sortNearlySorted(sorted, count);
    returns = new int[count];
    int op = 0;
    for (int place = 0; place < ids.length + count; place++) {
      int r = place - op;
      if (op < ids.length && (r == count || invoked[op] < sorted[r] >>> 32)) {
        invoked[op++] = place;
      } else {
        returns[r] = place;
        returned[(int) sorted[r]] = place;
      }
    }
  }
}
