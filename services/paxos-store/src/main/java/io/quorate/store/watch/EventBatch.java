package io.quorate.store.watch;

import io.quorate.store.keys.KeyRange;
import io.quorate.store.keys.KeyVersion;
import io.quorate.store.keys.Keyspace;
import io.quorate.store.proto.Event;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The events of whole revisions for one message: as many as fit, and at least one revision's. */
final class EventBatch {

  private static final int BYTES_MAX = 256 << 10;
  private static final int SCANNED_MAX = 10_000;

  /** A key with more is busy enough to be found in the history of all. */
  private static final int CHANGES_OF_KEY_MAX = 256;

  /** With this much or more, a watch that asks for it gets its events in several messages. */
  private static final int FRAGMENT_BYTES = 2 << 20;

  private final Keyspace keys;
  private final Watch.Selection selection;
  private final List<KeyVersion> changes = new ArrayList<>();
  private final List<Event> events;
  private long bytes;
  private long next;
  private int scanned;

  EventBatch(Keyspace keys, Watch.Selection selection, long from, long to) {
    this.keys = keys;
    this.selection = selection;
    this.next = to + 1;
    KeyRange range = selection.range();
    List<KeyVersion> ofKey =
        range.isOneKey() ? keys.changesOf(range.start(), from, CHANGES_OF_KEY_MAX) : null;
    collect(
        ofKey == null
            ? keys.changes(from, to)
            : ofKey.stream().filter(each -> each.revision() <= to).toList());
    this.events = bytes <= BYTES_MAX ? List.copyOf(lazyEvents()) : lazyEvents();
  }

  private void collect(List<KeyVersion> history) {
    while (scanned < history.size()) {
      long revision = history.get(scanned).revision();
      if (scanned >= SCANNED_MAX || !addRevision(history, revision)) {
        next = revision;
        return;
      }
    }
  }

  /** Returns false, and adds nothing, if the revision belongs into the next message. */
  private boolean addRevision(List<KeyVersion> history, long revision) {
    int earlier = changes.size();
    long total = bytes;
    for (; scanned < history.size() && history.get(scanned).revision() == revision; scanned++) {
      KeyVersion change = history.get(scanned);
      if ((change.isTombstone() ? selection.deletes() : selection.puts())
          && selection.range().contains(change.key())) {
        changes.add(change);
        total += bytes(change);
      }
    }
    if (total > BYTES_MAX && earlier > 0) {
      changes.subList(earlier, changes.size()).clear();
      return false;
    }
    bytes = total;
    return true;
  }

  /** The first revision that it does not cover. */
  long next() {
    return next;
  }

  /** How many changes were looked at. */
  int scanned() {
    return scanned;
  }

  List<Event> events() {
    return events;
  }

  /** The events in parts that are below the size of a fragment, or have only one event. */
  List<List<Event>> fragments() {
    List<List<Event>> fragments = new ArrayList<>();
    int from = 0;
    long size = 0;
    for (int i = 0; bytes >= FRAGMENT_BYTES && i < changes.size(); i++) {
      long more = bytes(changes.get(i));
      if (size + more >= FRAGMENT_BYTES && i > from) {
        fragments.add(events.subList(from, i));
        from = i;
        size = 0;
      }
      size += more;
    }
    fragments.add(events.subList(from, events.size()));
    return fragments;
  }

  /** One revision may have a million changes, so each becomes an event only while it is sent. */
  private List<Event> lazyEvents() {
    return new AbstractList<>() {
      @Override
      public Event get(int i) {
        return event(changes.get(i));
      }

      @Override
      public int size() {
        return changes.size();
      }
    };
  }

  private Event event(KeyVersion change) {
    Event.Builder event = Event.newBuilder().setKv(change.toMessage(true));
    if (change.isTombstone()) {
      event.setType(Event.EventType.DELETE);
    }
    KeyVersion previous = previous(change);
    return (previous == null ? event : event.setPrevKv(previous.toMessage(true))).build();
  }

  private long bytes(KeyVersion change) {
    KeyVersion previous = previous(change);
    return change.bytes() + (previous == null ? 0 : previous.bytes());
  }

  private @Nullable KeyVersion previous(KeyVersion change) {
    boolean isWanted = selection.withPrevious() && change.number() != 1;
    return isWanted && change.revision() > keys.compacted()
        ? keys.asOf(change, change.revision() - 1)
        : null;
  }
}
