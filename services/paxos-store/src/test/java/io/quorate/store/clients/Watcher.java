package io.quorate.store.clients;

import static io.quorate.store.clients.Jetcd.bytes;
import static io.quorate.store.clients.Jetcd.text;

import io.etcd.jetcd.Client;
import io.etcd.jetcd.Watch;
import io.etcd.jetcd.options.WatchOption;
import io.etcd.jetcd.watch.WatchEvent;
import io.etcd.jetcd.watch.WatchResponse;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;

/** Watches all keys from the first revision on, and moves to the next member after an error. */
final class Watcher {
  /**
   * One event.
   *
   * @param text as {@link Jetcd#text(WatchEvent)}
   */
  record Change(long revision, String text) {}

  private final List<Change> changes = new ArrayList<>();
  private final Map<String, Long> deletedAtNs = new HashMap<>();
  private volatile int member;

  Watcher(int member) {
    this.member = member;
  }

  /** Watches until the member ends the watch. */
  void follow(List<Client> clients) throws InterruptedException {
    BlockingQueue<Object> received = new LinkedBlockingQueue<>();
    WatchOption option = WatchOption.builder().isPrefix(true).withRevision(revision() + 1).build();
    Watch watch = clients.get(member - 1).getWatchClient();
    try (var _ = watch.watch(bytes("/"), option, received::add, received::add)) {
      while (received.take() instanceof WatchResponse response) {
        response.getEvents().forEach(this::add);
      }
    }
    member = member % clients.size() + 1;
  }

  private synchronized void add(WatchEvent event) {
    changes.add(new Change(event.getKeyValue().getModRevision(), text(event)));
    if (event.getEventType() == WatchEvent.EventType.DELETE) {
      deletedAtNs.put(text(event), System.nanoTime());
    }
  }

  /** Of the last event; an empty store is at revision 1. */
  synchronized long revision() {
    return changes.isEmpty() ? 1 : changes.getLast().revision();
  }

  synchronized List<Change> changes() {
    return List.copyOf(changes);
  }

  /** When it heard of each key's delete. */
  synchronized Map<String, Long> deletedAtNs() {
    return Map.copyOf(deletedAtNs);
  }
}
