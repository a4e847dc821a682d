package io.quorate.store.service;

import io.netty.util.concurrent.EventExecutor;
import io.quorate.node.Registration;
import io.quorate.store.keys.Keyspace;
import io.quorate.store.watch.WatchStream;
import io.quorate.store.watch.Watchers;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/** Shows the member's keys to the watches of one event loop, for as long as that has streams. */
final class WatchFeed {

  /** About what it takes to send one watch a message. */
  private static final long WAKE_UP_NS = 2_000;

  private static final long REST_NS_MIN = 1_000_000;
  private static final long REST_NS_MAX = 100_000_000;

  private final Backend backend;
  private final EventExecutor loop;
  private final Watchers watchers;
  private final Queue<Keyspace> beforeCompactions = new ConcurrentLinkedQueue<>();
  private final Consumer<Keyspace> compactionListener = this::beforeCompaction;
  private final AtomicBoolean isRefreshDue = new AtomicBoolean();
  private final Registration registration;
  private int streams;
  private boolean isResting;

  WatchFeed(Backend backend, EventExecutor loop) {
    this.backend = backend;
    this.loop = loop;
    backend.compactionListeners().add(compactionListener);
    this.watchers = new Watchers(backend.machine().keys(), backend::header);
    this.registration = backend.group().onApplied(_ -> refreshSoon());
  }

  private void beforeCompaction(Keyspace keys) {
    beforeCompactions.add(keys);
    refreshSoon();
  }

  private void refreshSoon() {
    try {
      if (!isRefreshDue.getAndSet(true)) {
        loop.execute(this::refreshAndRest);
      }
    } catch (RejectedExecutionException _) {
      // The server is closing, and its streams with it.
    }
  }

  /**
   * After serving many watches, it leaves the loop to other calls for as long again. The changes of
   * that time then share one message to each watch.
   */
  private void refreshAndRest() {
    isRefreshDue.set(false);
    if (isResting) {
      return;
    }
    long before = watchers.wakeUps();
    refresh();
    long restNs = Math.min(WAKE_UP_NS * (watchers.wakeUps() - before), REST_NS_MAX);
    if (restNs >= REST_NS_MIN) {
      isResting = true;
      var _ = loop.schedule(this::endRest, restNs, TimeUnit.NANOSECONDS);
    }
  }

  private void endRest() {
    isResting = false;
    refreshAndRest();
  }

  /** Brings the watches up to what the member has applied. */
  void refresh() {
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
    backend.compactionListeners().remove(compactionListener);
    return true;
  }
}
