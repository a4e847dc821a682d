package io.quorate.paxos.consensus;

/**
 * Maps slots to positions in parallel arrays, like a switch's registers: slot n is at n modulo the
 * arrays' capacity. The ring holds at most one length of consecutive slots, ending at the highest
 * one, so positions need no tags. The caller must ensure that displaced slots may be discarded.
 *
 * <p>The arrays belong to the subclass. They start empty, and are only as long as the held slots
 * need.
 */
abstract class Ring {

  private static final int NOWHERE = -1;

  private final int length;
  private int capacity;

  /** The first slot in the arrays; equal to {@link #end} if they hold none. */
  private long first;

  /** Overflows after the last possible slot, so comparisons use {@code end - 1}. */
  private long end;

  private long discardedBelow;

  /**
   * @param slots the number of consecutive slots to hold, at least 1
   */
  Ring(int slots) {
    length = capacityFor(slots);
  }

  /** Empties a position for a new slot. */
  abstract void clear(int place);

  /** Replaces each array by one for this many slots, filled by {@link #copy}. */
  abstract void resize(int slots);

  /** One more than the highest slot that was ever held; 0 if none was. */
  final long end() {
    return end;
  }

  /** Slots below this one are displaced or discarded, and cannot be held again. */
  final long floor() {
    return Math.max(discardedBelow, end - length);
  }

  /** The position of the slot; negative if it is not held. */
  final int find(long slot) {
    return slot >= first && slot <= end - 1 ? place(slot) : NOWHERE;
  }

  /** The position of the slot, which is added if it is not held yet. */
  final int reach(long slot) {
    if (slot == end && end - first == length) { // The usual case in a busy group.
      first++;
      end++;
      clear(place(slot));
    } else if (find(slot) == NOWHERE) {
      extendTo(slot);
    }
    return place(slot);
  }

  /** Discards the slots below this one for good, and shrinks the arrays. */
  final void discardBelow(long slot) {
    discardedBelow = Math.max(discardedBelow, slot);
    if (first < Math.min(slot, end)) {
      first = Math.min(slot, end);
      reallocate(end - first);
    }
  }

  /**
   * Copies the held slots into a new array, and returns that.
   *
   * @param slots the new array's capacity
   * @param width array elements per slot
   */
  final <A> A copy(A from, A to, int slots, int width) {
    for (long slot = first; slot != end; slot++) {
      System.arraycopy(from, place(slot) * width, to, ((int) slot & (slots - 1)) * width, width);
    }
    return to;
  }

  private void extendTo(long slot) {
    if (slot < floor()) {
      throw new AssertionError("slot " + slot + " is forgotten, all below " + floor() + " are");
    }
    first = Math.max(first, slot - length + 1);
    if (first > end - 1) {
      first = slot;
      end = slot;
    }
    long needed = Math.max(end - 1, slot) - Math.min(first, slot) + 1;
    if (needed > capacity) {
      reallocate(needed);
    }
    while (first > slot) {
      clear(place(--first));
    }
    while (end - 1 < slot) {
      clear(place(end++));
    }
  }

  private void reallocate(long slots) {
    int wanted = capacityFor((int) slots);
    resize(wanted);
    capacity = wanted;
  }

  private int place(long slot) {
    return (int) slot & (capacity - 1);
  }

  private static int capacityFor(int slots) {
    return slots <= 1 ? slots : Integer.highestOneBit(slots - 1) << 1;
  }
}
