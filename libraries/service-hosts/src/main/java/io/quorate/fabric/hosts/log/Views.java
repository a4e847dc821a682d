package io.quorate.fabric.hosts.log;

import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The {@link View}s of a member's log, by the entries that they cover. */
public final class Views {
  public static final String PREFIX = "views1-";

  private final TreeMap<Long, View> byFrom = new TreeMap<>();
  private View latest = View.FIRST;
  private long sealedAt = -1;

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
    latest = named == null ? new View(offset, offset, View.ALL) : named;
    sealedAt = latest.isSeal() ? latest.since() : sealedAt;
    byFrom.tailMap(latest.from()).clear();
    byFrom.put(latest.from(), latest);
    return true;
  }

  public View latest() {
    return latest;
  }

  public View at(long offset) {
    return offset >= latest.from() ? latest : byFrom.floorEntry(offset).getValue();
  }

  /** False if the entry at this offset is sealed, or another host's alone. */
  public boolean mayVote(int host, long offset) {
    View view = at(offset);
    return view.since() > sealedAt && (view.isAll() || view.host() == host);
  }

  /** No host of this member votes on an entry below this offset any more. */
  public long sealedBelow() {
    return sealedAt < 0 ? 0 : at(sealedAt).from();
  }

  /** The offset at which the last view of one host has ended, before this entry's view; or 0. */
  public long endOfAlone(long offset) {
    long end = at(offset).from();
    while (end > 0 && !at(end - 1).isAlone()) {
      end = at(end - 1).from();
    }
    return end;
  }

  /** The views of one host that cover an entry from {@code from} on and below {@code to}. */
  public Stream<View> aloneIn(long from, long to) {
    return byFrom.subMap(at(from).from(), to).values().stream().filter(View::isAlone);
  }

  /** The first entry that views from this offset on have given to another host alone. */
  public long takenFrom(long since, int host) {
    return byFrom.values().stream()
        .filter(each -> each.since() >= since && each.isAlone() && each.host() != host)
        .mapToLong(View::from)
        .min()
        .orElse(Long.MAX_VALUE);
  }
}
