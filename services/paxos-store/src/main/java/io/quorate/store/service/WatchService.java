package io.quorate.store.service;

import io.netty.util.AttributeKey;
import io.netty.util.concurrent.EventExecutor;
import io.netty.util.concurrent.Future;
import io.quorate.node.Registration;
import io.quorate.store.proto.Event;
import io.quorate.store.proto.WatchCreateRequest;
import io.quorate.store.proto.WatchProto;
import io.quorate.store.proto.WatchRequest;
import io.quorate.store.proto.WatchResponse;
import io.quorate.store.rpc.Reply;
import io.quorate.store.rpc.RpcCall;
import io.quorate.store.rpc.RpcRoutes;
import io.quorate.store.status.StatusException;
import io.quorate.store.watch.WatchStream;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;

/** Watches. Each event loop serves those of its own connections, and shares nothing with others. */
public final class WatchService {

  private static final AttributeKey<Integer> WATCHES = AttributeKey.valueOf("quorate.watches");

  /** About what a watch takes of the heap, with keys of less than a KiB. */
  private static final int WATCH_BYTES = 1 << 10;

  private final Backend backend;
  private final long progressMs;
  private final Map<EventExecutor, WatchFeed> feeds = new ConcurrentHashMap<>();

  /**
   * Serves one member's watches.
   *
   * @param progressInterval how often a quiet watch that asks for it is told the revision
   */
  WatchService(Backend backend, Duration progressInterval) {
    this.backend = backend;
    this.progressMs = progressInterval.toMillis();
  }

  void addTo(RpcRoutes routes) {
    Api.of(routes, WatchProto.getDescriptor(), "Watch").stream(
        "Watch", WatchRequest.getDefaultInstance(), WatchCall::new, "watch");
  }

  /** Opens a session on the calling event loop, whose responses go to a receiver. */
  public WatchSession open(
      EventExecutor loop,
      BooleanSupplier isWritable,
      BiConsumer<WatchResponse, List<Event>> receiver) {
    return new WatchSession(backend, feeds, loop, isWritable, receiver);
  }

  /** As {@link StopGuard#whenStopped}. */
  public Registration whenStopped(Runnable ending) {
    return backend.stopGuard().whenStopped(ending);
  }

  private final class WatchCall implements RpcCall.Listener<WatchRequest> {
    private final RpcCall call;
    private final Origin from;
    private final WatchSession session;

    /** This call's part of the connection's watches. */
    private int counted;

    WatchCall(RpcCall call) {
      backend.stopGuard().add(call);
      this.call = call;
      this.from = Origin.of(call);
      this.session = open(call.executor(), call::isWritable, this::send);
      Future<?> timer =
          call.executor()
              .scheduleWithFixedDelay(
                  () -> session.current().notifyProgress(),
                  progressMs,
                  progressMs,
                  TimeUnit.MILLISECONDS);
      call.whenClosed(() -> {
        timer.cancel(false);
        session.close();
        countWatches();
      });
    }

    private void send(WatchResponse head, List<Event> events) {
      call.send(Reply.of(head, WatchResponse.EVENTS_FIELD_NUMBER, events));
      if (head.getCreated() || head.getCanceled()) {
        countWatches();
      }
    }

    /** Returns those of the whole connection. */
    private int countWatches() {
      int others = Objects.requireNonNullElse(call.channel().attr(WATCHES).get(), 0) - counted;
      counted = session.size();
      var _ = call.keep((long) counted * WATCH_BYTES);
      call.channel().attr(WATCHES).set(others + counted);
      return others + counted;
    }

    @Override
    public void onRequest(WatchRequest request) {
      WatchStream stream = session.current();
      switch (request.getRequestCase()) {
        case CREATE_REQUEST -> create(stream, request.getCreateRequest());
        case CANCEL_REQUEST -> stream.cancel(request.getCancelRequest().getWatchId());
        case PROGRESS_REQUEST -> stream.requestProgress();
        case REQUEST_NOT_SET -> {}
      }
      call.setPaused(!call.isWritable());
    }

    private void create(WatchStream stream, WatchCreateRequest request) {
      try {
        backend.rightsOf(from).requireRead(WatchStream.rangeOf(request));
      } catch (StatusException e) {
        stream.refuse(e.asGoPrintsIt());
        return;
      }
      int limit = backend.limits().watchesPerConnection();
      if (countWatches() >= limit) {
        stream.refuse("this connection has reached its limit of " + limit + " watches");
      } else if (!call.keep((counted + 1L) * WATCH_BYTES + request.getSerializedSize())) {
        stream.refuse("this member has no memory for further watches");
      } else {
        stream.create(request);
      }
    }

    /** Requests go first, so that a stream which is always behind can still be cancelled. */
    @Override
    public void onWritable() {
      call.setPaused(false);
      session.resumeLater();
    }
  }
}
