package io.quorate.store.service;

import io.netty.util.concurrent.EventExecutor;
import io.quorate.node.Registration;
import io.quorate.store.keys.Keyspace;
import io.quorate.store.watch.WatchStream;
import io.quorate.store.watch.Watchers;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/** Shows the member's keys to the watches of one event loop, for as long as that has streams. */
final class WatchFeed {

  private final Backend backend;
  private final EventExecutor loop;
  private final Watchers watchers;
  private final Queue<Keyspace> beforeCompactions = new ConcurrentLinkedQueue<>();
  private final Consumer<Keyspace> compactionListener = beforeCompactions::add;
  private final AtomicBoolean isRefreshDue = new AtomicBoolean();
  private final Registration registration;
  private int streams;

  WatchFeed(Backend backend, EventExecutor loop) {
    this.backend = backend;
    this.loop = loop;
    backend.machine().compactionListeners().add(compactionListener);
    this.watchers = new Watchers(backend.machine().keys(), backend::header);
    this.registration = backend.group().onApplied(_ -> refreshSoon());
  }

  private void refreshSoon() {
    try {
      if (!isRefreshDue.getAndSet(true)) {
        loop.execute(this::refresh);
      }
    } catch (RejectedExecutionException _) {
      // The server is closing, and its streams with it.
    }
  }

  /** Brings the watches up to what the member has applied. */
  void refresh() {
    isRefreshDue.set(false);
    Keyspace latest = backend.machine().keys();
    for (Keyspace each; (each = beforeCompactions.poll()) != null; ) {
      watchers.advance(each);
    }
    watchers.advance(latest);
  }

  WatchStream open(WatchStream.Client client) {
    streams++;
    return watchers.open(client);
  }

  /** Returns true if that was the last stream; then the feed has ended. */
  boolean close(WatchStream stream) {
    stream.close();
    if (--streams > 0) {
      return false;
    }
    registration.close();
    backend.machine().compactionListeners().remove(compactionListener);
    return true;
  }
}
