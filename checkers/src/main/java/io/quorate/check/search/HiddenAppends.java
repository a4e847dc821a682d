package io.quorate.check.search;

import io.quorate.check.model.Role;

/**
 * Lets the search decide late that an overwrite has hidden an append. It applies where updates are
 * blind ({@link io.quorate.check.model.AppendModel.Reads#areUpdatesBlind}).
 *
 * <p>Say ten appends are pending when a put is placed. Any subset of them may have come just before
 * the put, where no read sees them. The search does not try those 1,024 subsets. It places the put,
 * and notes that the ten appends <em>may be hidden</em>. When one of them must return, the search
 * may skip it. The final order has each skipped append just before the last overwrite.
 *
 * <p>Only appends can follow an unread state until the next overwrite, and those that are still
 * pending there may be hidden. So an append that leads to an unread state is placed only when it
 * must return, and a crashed one never.
 */
final class HiddenAppends {

  private HiddenAppends() {}

  /** The step of a path that skips this append. */
  static int skip(int op) {
    return ~op;
  }

  static boolean isSkip(int step) {
    return step < 0;
  }

  /** The operation that a step places or skips. */
  static int operation(int step) {
    return isSkip(step) ? ~step : step;
  }

  /** The operations of a path, in the order in which they take effect. */
  static int[] order(PartitionLayout part, int[] path) {
    int[] order = new int[path.length];
    int size = 0;
    int from = 0;
    for (int to = 1; to <= path.length; to++) {
      if (to < path.length && !overwrites(part, path[to])) {
        continue;
      }
      for (int at = from; at < to; at++) {
        if (isSkip(path[at])) {
          order[size++] = operation(path[at]);
        }
      }
      for (int at = from; at < to; at++) {
        if (!isSkip(path[at])) {
          order[size++] = path[at];
        }
      }
      from = to;
    }
    return order;
  }

  static boolean overwrites(PartitionLayout part, int step) {
    return !isSkip(step) && part.roles.get(part.kind[step]) == Role.OVERWRITE;
  }
}
