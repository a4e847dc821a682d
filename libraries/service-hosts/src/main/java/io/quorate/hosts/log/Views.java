package io.quorate.hosts.log;

import java.util.Collection;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The {@link View}s of a member's log, by the entries that they cover. */
public final class Views {
  public static final String PREFIX = "views1-";

  private final TreeMap<Long, View> byFrom = new TreeMap<>();
  private View latest = View.FIRST;

  public Views() {
    byFrom.put(0L, latest);
  }

  /** Takes the view that the entry at this offset names; true if the view is new. */
  public boolean add(long offset, @Nullable View named) {
    if (named == null
        ? latest.isLikeFirst() || offset <= latest.since()
        : named.since() <= latest.since()) {
      return false;
    }
    // A log that was begun anew from another member's may lack the entry that ended a view.
    latest = named == null ? new View(offset, offset, View.ALL, 0) : named;

    byFrom.tailMap(latest.from()).clear();
    byFrom.put(latest.from(), latest);
    return true;
  }

  public View latest() {
    return latest;
  }

  /** The view of the entry at this offset, and then all later views. */
  public Collection<View> from(long offset) {
    return byFrom.tailMap(at(offset).from()).values();
  }

  public View at(long offset) {
    return offset >= latest.from() ? latest : byFrom.floorEntry(offset).getValue();
  }
}
