package io.quorate.store;

import io.netty.util.concurrent.EventExecutor;
import io.netty.util.concurrent.FutureListener;
import io.quorate.node.Registration;
import io.quorate.store.proto.Event;
import io.quorate.store.proto.WatchCreateRequest;
import io.quorate.store.proto.WatchResponse;
import io.quorate.store.service.WatchService;
import io.quorate.store.service.WatchSession;
import io.quorate.store.status.EtcdError;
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
  private CompletableFuture<List<StoreEntry>> asked = CompletableFuture.completedFuture(List.of());

  /** What {@link #asked} has been given; empty while it waits. */
  private List<Event> given = List.of();

  private @Nullable EtcdError ending;

  // These belong to the loop.
  private @Nullable WatchSession session;
  private Registration untilStop = () -> {};

  StoreWatch(WatchService watches, EventExecutor loop, WatchCreateRequest request) {
    this.loop = loop;
    loop.terminationFuture().addListener(onStoreClosed);
    onLoop(() -> {
      session = watches.open(loop, this::isAsked, this::receive);
      session.current().create(request);
      untilStop = watches.whenStopped(this::close);
    });
  }

  /**
   * The next changes: one or more whole revisions, in order, each once. Until the future completes,
   * further calls return the same one; one that is cancelled or times out loses no change. It fails
   * with a {@link StoreException} if the changes are {@linkplain StoreException#isCompacted
   * compacted}, if the watch or the store is closed, or if the member has failed or was removed.
   */
  public synchronized CompletableFuture<List<StoreEntry>> next() {
    if (!asked.isDone()) {
      return asked;
    }
    List<Event> missed = asked.isCompletedExceptionally() ? given : List.of();
    asked = new CompletableFuture<>();
    given = List.of();
    if (!missed.isEmpty()) {
      give(missed);
    } else if (ending != null) {
      asked.completeExceptionally(StoreException.of(ending.exception()));
    } else {
      onLoop(this::resume);
    }
    return asked;
  }

  private void resume() {
    if (session != null) {
      session.resume();
    }
  }

  private synchronized boolean isAsked() {
    return !asked.isDone() && given.isEmpty();
  }

  private synchronized void receive(WatchResponse head, List<Event> events) {
    if (head.getCanceled()) {
      end(EtcdError.COMPACTED);
    } else if (!events.isEmpty()) {
      give(events);
    }
  }

  private void give(List<Event> events) {
    given = events;
    asked.completeAsync(
        () -> events.stream().map(each -> new StoreEntry(each.getKv())).toList(), Store.CALLBACKS);
  }

  private synchronized void end(EtcdError reason) {
    if (ending != null) {
      return;
    }
    ending = reason;
    CompletableFuture<?> waiting = asked;
    if (given.isEmpty()) {
      Store.CALLBACKS.execute(
          () -> waiting.completeExceptionally(StoreException.of(reason.exception())));
    }
    loop.terminationFuture().removeListener(onStoreClosed);
    onLoop(() -> {
      untilStop.close();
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
