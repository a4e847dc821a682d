package io.quorate.paxos.consensus;

import io.quorate.paxos.Value;
import org.jspecify.annotations.Nullable;

/**
 * The requests that a leader has taken and not yet delivered, so that a retry takes no second slot.
 * The sessions remember those that are delivered.
 *
 * <p>A hash table with linear probing (Knuth, "The Art of Computer Programming", volume 3, section
 * 6.4, algorithms L and R); it grows with the pending requests, which the caller bounds. It is kept
 * so empty that a request mostly finds its first place free: an unpredictable branch costs more
 * than the memory.
 */
public final class PendingRequests {

  private static final int LENGTH_MIN = 8;
  private static final int PLACES_EACH = 8;

  private @Nullable Value[] places = new @Nullable Value[LENGTH_MIN];
  private int size;

  public int size() {
    return size;
  }

  public boolean contains(Value request) {
    return places[find(request)] != null;
  }

  /** Adds the request; returns true if it was not pending. */
  public boolean add(Value request) {
    int place = find(request);
    if (places[place] != null) {
      return false;
    }
    places[place] = request;
    if (++size * PLACES_EACH > places.length) {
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
    int gap = find(request);
    if (places[gap] == null) {
      return;
    }
    size--;
    places[gap] = null;
    int next = after(gap);
    for (Value moved = places[next]; moved != null; moved = places[next]) {
      // Entries whose probe sequence crosses the gap move into it.
      if (distance(home(moved), next) >= distance(gap, next)) {
        places[gap] = moved;
        places[next] = null;
        gap = next;
      }
      next = after(next);
    }
  }

  public void clear() {
    places = new @Nullable Value[LENGTH_MIN];
    size = 0;
  }

  /** The place of the request, or the free one where it would go. */
  private int find(Value request) {
    int place = home(request);
    for (Value held = places[place]; held != null; held = places[place]) {
      if (held.session() == request.session() && held.sequence() == request.sequence()) {
        break;
      }
      place = after(place);
    }
    return place;
  }

  private int home(Value request) {
    long mixed =
        (request.session() * 0xc2b2ae3d27d4eb4fL + request.sequence()) * 0x9e3779b185ebca87L;
    return (int) (mixed >>> Long.numberOfLeadingZeros(places.length - 1L));
  }

  private int after(int place) {
    return (place + 1) & (places.length - 1);
  }

  private int distance(int from, int to) {
    return (to - from) & (places.length - 1);
  }

  private void grow() {
    @Nullable Value[] old = places;
    places = new @Nullable Value[old.length * 2];
    for (Value each : old) {
      if (each != null) {
        places[find(each)] = each;
      }
    }
  }
}
