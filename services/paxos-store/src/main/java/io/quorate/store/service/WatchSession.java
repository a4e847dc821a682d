package io.quorate.store.service;

import io.netty.util.concurrent.EventExecutor;
import io.quorate.store.proto.Event;
import io.quorate.store.proto.WatchResponse;
import io.quorate.store.watch.WatchStream;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;

/** A stream of watches that follows the member's keys. It belongs to one event loop. */
public final class WatchSession implements WatchStream.Client {

  private final Map<EventExecutor, WatchFeed> feeds;
  private final EventExecutor loop;
  private final WatchFeed feed;
  private final WatchStream stream;
  private final BooleanSupplier isWritable;
  private final BiConsumer<WatchResponse, List<Event>> receiver;
  private boolean isClosed;

  WatchSession(
      Backend backend,
      Map<EventExecutor, WatchFeed> feeds,
      EventExecutor loop,
      BooleanSupplier isWritable,
      BiConsumer<WatchResponse, List<Event>> receiver) {
    assert loop.inEventLoop();
    this.feeds = feeds;
    this.loop = loop;
    this.isWritable = isWritable;
    this.receiver = receiver;
    this.feed = feeds.computeIfAbsent(loop, _ -> new WatchFeed(backend, loop));
    this.stream = feed.open(this);
  }

  /** The stream, brought up to date, so that a request sees every write answered here before. */
  public WatchStream current() {
    feed.refresh();
    return stream;
  }

  /** How many watches it has. */
  int size() {
    return stream.size();
  }

  /** Goes on after the receiver could not take more. */
  public void resume() {
    stream.resume();
  }

  @Override
  public boolean isWritable() {
    return isWritable.getAsBoolean();
  }

  @Override
  public void send(WatchResponse head, List<Event> events) {
    receiver.accept(head, events);
  }

  /** A scheduled task, unlike a plain one, lets the loop look at its sockets first. */
  @Override
  public void resumeLater() {
    var _ = loop.schedule(this::resume, 0, TimeUnit.NANOSECONDS);
  }

  public void close() {
    if (!isClosed) {
      isClosed = true;
      if (feed.close(stream)) {
        feeds.remove(loop);
      }
    }
  }
}
