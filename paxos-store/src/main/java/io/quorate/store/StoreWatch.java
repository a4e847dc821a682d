package io.quorate.store;

import io.netty.util.concurrent.EventExecutor;
import io.netty.util.concurrent.FutureListener;
import io.quorate.store.proto.Event;
import io.quorate.store.proto.WatchCreateRequest;
import io.quorate.store.proto.WatchResponse;
import io.quorate.store.service.WatchService;
import io.quorate.store.service.WatchSession;
import io.quorate.store.status.EtcdError;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;

/**
 * A cursor into the changes of some keys, as this member has applied them. It buffers nothing, so a
 * reader may take its time, until the history that it needs is compacted. Thread-safe.
 */
public final class StoreWatch implements AutoCloseable {

  private final EventExecutor loop;
  private final FutureListener<Object> onStoreClosed = _ -> end(EtcdError.STOPPED);
  private final Deque<CompletableFuture<List<StoreEntry>>> waiting = new ArrayDeque<>();
  private @Nullable EtcdError ending;

  /** Belongs to the loop. */
  private @Nullable WatchSession session;

  StoreWatch(WatchService watches, EventExecutor loop, WatchCreateRequest request) {
    this.loop = loop;
    loop.terminationFuture().addListener(onStoreClosed);
    onLoop(
        () -> {
          session = watches.open(loop, this::isAsked, this::receive);
          session.current().create(request);
        });
  }

  /**
   * The next changes: one or more whole revisions, in order, each once. The future has no deadline;
   * after a wait that has timed out, wait for the same future again. It fails with a {@link
   * StoreException} if they are {@linkplain StoreException#isCompacted compacted}, or if the watch
   * or the store is closed.
   */
  public synchronized CompletableFuture<List<StoreEntry>> next() {
    if (ending != null) {
      return CompletableFuture.failedFuture(StoreException.of(ending.exception()));
    }
    CompletableFuture<List<StoreEntry>> changes = new CompletableFuture<>();
    waiting.add(changes);
    onLoop(this::resume);
    return changes;
  }

  private void resume() {
    if (session != null) {
      session.resume();
    }
  }

  private synchronized boolean isAsked() {

    return !waiting.isEmpty();
  }

  private synchronized void receive(WatchResponse head, List<Event> events) {
    if (head.getCanceled()) {
      end(EtcdError.COMPACTED);
    } else if (!events.isEmpty() && !waiting.isEmpty()) {
      waiting
          .remove()
          .completeAsync(
              () -> events.stream().map(each -> new StoreEntry(each.getKv())).toList(),
              Store.CALLBACKS);
    }
  }

  private synchronized void end(EtcdError reason) {
    if (ending != null) {
      return;
    }
    ending = reason;
    waiting.forEach(
        each ->
            Store.CALLBACKS.execute(
                () -> each.completeExceptionally(StoreException.of(reason.exception()))));
    waiting.clear();
    loop.terminationFuture().removeListener(onStoreClosed);
    onLoop(
        () -> {
          if (session != null) {
            session.close();
          }
        });
  }

  private void onLoop(Runnable task) {
    try {
      loop.execute(task);
    } catch (RejectedExecutionException _) {
      end(EtcdError.STOPPED);
    }
  }

  @Override
  public void close() {
    end(EtcdError.STOPPED);
  }
}
