package io.quorate.paxos.consensus;

import io.quorate.paxos.Value;

/**
 * The requests that a leader has taken and not yet delivered, so that a retry takes no second slot.
 * The sessions remember those that are delivered.
 *
 * <p>A hash table with linear probing in arrays (Knuth, "The Art of Computer Programming", volume
 * 3, section 6.4, algorithms L and R); it grows with the pending requests, which the caller bounds.
 * It is kept so empty that a request mostly finds its first place free: an unpredictable branch
 * costs more than the memory.
 */
public final class PendingRequests {

  private static final int LENGTH_MIN = 8;
  private static final int PLACES_EACH = 8;

  /** Session and sequence of the request at each place, side by side. */
  private long[] names = new long[2 * LENGTH_MIN];

  private boolean[] taken = new boolean[LENGTH_MIN];
  private int size;

  public int size() {
    return size;
  }

  public boolean contains(Value request) {
    return taken[find(request.session(), request.sequence())];
  }

  /** Adds the request; returns true if it was not pending. */
  public boolean add(Value request) {
    int place = find(request.session(), request.sequence());
    if (taken[place]) {
      return false;
    }
    put(place, request.session(), request.sequence());
    if (++size * PLACES_EACH > taken.length) {
      grow();
    }
    return true;
  }

  /** Adds all requests of a proposed value; a no-op has none. */
  public void addParts(Value proposed) {
    if (!proposed.isNoop()) {
      proposed.parts().forEach(this::add);
    }
  }

  public void remove(Value request) {
    int gap = find(request.session(), request.sequence());
    if (!taken[gap]) {
      return;
    }
    size--;
    taken[gap] = false;
    for (int next = after(gap); taken[next]; next = after(next)) {
      int home = home(names[2 * next], names[2 * next + 1]);
      // Entries whose probe sequence crosses the gap move into it.
      if (distance(home, next) >= distance(gap, next)) {
        put(gap, names[2 * next], names[2 * next + 1]);
        taken[next] = false;
        gap = next;
      }
    }
  }

  public void clear() {
    names = new long[2 * LENGTH_MIN];
    taken = new boolean[LENGTH_MIN];
    size = 0;
  }

  /** The place of the request, or the free one where it would go. */
  private int find(long session, long sequence) {
    int place = home(session, sequence);
    while (taken[place] && (names[2 * place] != session || names[2 * place + 1] != sequence)) {
      place = after(place);
    }
    return place;
  }

  private int home(long session, long sequence) {
    long mixed = (session * 0xc2b2ae3d27d4eb4fL + sequence) * 0x9e3779b185ebca87L;
    return (int) (mixed >>> Long.numberOfLeadingZeros(taken.length - 1L));
  }

  private int after(int place) {
    return (place + 1) & (taken.length - 1);
  }

  private int distance(int from, int to) {
    return (to - from) & (taken.length - 1);
  }

  private void put(int place, long session, long sequence) {
    names[2 * place] = session;
    names[2 * place + 1] = sequence;
    taken[place] = true;
  }

  private void grow() {
    long[] oldNames = names;
    boolean[] old = taken;
    names = new long[oldNames.length * 2];
    taken = new boolean[old.length * 2];
    for (int place = 0; place < old.length; place++) {
      if (old[place]) {
        long session = oldNames[2 * place];
        long sequence = oldNames[2 * place + 1];
        put(find(session, sequence), session, sequence);
      }
    }
  }
}
