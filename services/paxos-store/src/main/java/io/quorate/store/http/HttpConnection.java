package io.quorate.store.http;

import io.netty.channel.Channel;
import io.quorate.store.http.ServerLoad.Drop;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/** What the exchanges of one connection share. It belongs to the channel's event loop. */
final class HttpConnection {

  /** What depends on the version of HTTP. */
  interface Protocol {

    /** Before the first bytes. */
    Protocol UNKNOWN = List::of;

    /** Those that still take memory, as a copy. */
    List<HttpExchange> exchanges();

    /** Tells the client to send no further request. Returns true if some may be on their way. */
    default boolean dismiss() {
      return false;
    }
  }

  /** How many sweeps a client may stall. */
  static final int STALLED_SWEEPS_MAX = 60;

  /** The same while others are refused for lack of the memory that it holds. */
  static final int STALLED_SWEEPS_IN_SHORTAGE = 3;

  private static final long LINGER_NS = 100_000_000;

  private final Channel channel;
  private final ServerLoad load;
  private final AtomicBoolean isEvicted = new AtomicBoolean();
  private Protocol protocol = Protocol.UNKNOWN;
  private int exchanges;
  private long unsentBytes;
  private long heldBytes;
  private int holdingSweeps;
  private boolean isFlushDue;
  private boolean isDismissed;
  private long lingerUntilNs;
  private volatile int idleSweeps;

  HttpConnection(Channel channel, ServerLoad load) {
    this.channel = channel;
    this.load = load;
  }

  Channel channel() {
    return channel;
  }

  ServerLoad load() {
    return load;
  }

  void speak(Protocol protocol) {
    this.protocol = protocol;
  }

  /** Flushes after the tasks that are already waiting, so that their responses share a write. */
  void flushSoon() {
    if (!isFlushDue) {
      isFlushDue = true;
      later(this::flush);
    }
  }

  private void flush() {
    isFlushDue = false;
    channel.flush();
  }

  void later(Runnable task) {
    if (!channel.eventLoop().isShuttingDown()) {
      channel.eventLoop().execute(task);
    }
  }

  /** Unlike {@link #later}, it lets the loop look at its sockets first. */
  void afterReading(Runnable task) {
    if (!channel.eventLoop().isShuttingDown()) {
      var _ = channel.eventLoop().schedule(task, 0, TimeUnit.NANOSECONDS);
    }
  }

  void addExchanges(int count) {
    exchanges += count;
    if (idleSweeps != 0) {
      idleSweeps = 0;
    }
  }

  void addUnsent(int bytes) {
    unsentBytes += bytes;
    load.unsent.add(bytes);
  }

  /** Sets the memory of requests that have no exchange yet; closes if there is not so much. */
  void hold(long bytes) {
    if (load.held.take(bytes - heldBytes)) {
      heldBytes = bytes;
    } else {
      drop(Drop.MEMORY, "its unfinished headers or pipelined requests do not fit");
    }
  }

  private boolean isIdle() {
    return exchanges == 0 && unsentBytes == 0;
  }

  /** For how many sweeps it has had no request. Any thread may ask. */
  int idleSweeps() {
    return isEvicted.get() ? 0 : idleSweeps;
  }

  /** Ends what has made no progress. It is called at regular times. */
  void sweep(int idleSweepsMax) {
    int idle = isIdle() ? idleSweeps + 1 : 0;
    idleSweeps = idle;
    holdingSweeps = heldBytes > 0 ? holdingSweeps + 1 : 0;
    if (idle > (protocol.equals(Protocol.UNKNOWN) ? STALLED_SWEEPS_MAX : idleSweepsMax)) {
      drop(Drop.IDLE, "it has sent no request for a long time");
    } else if (holdingSweeps > STALLED_SWEEPS_IN_SHORTAGE && load.held.isShort()) {
      drop(Drop.STALLED, "its unfinished or pipelined requests hold memory that others need");
    } else if (idle == 0) {
      protocol.exchanges().forEach(HttpExchange::sweep);
    }
  }

  /** Closes it for another connection. Returns false if that has been done. Any thread may call. */
  boolean evict() {
    if (isEvicted.getAndSet(true)) {
      return false;
    }
    later(() -> drop(Drop.IDLE, "a new connection needs its place"));
    return true;
  }

  /** Takes no further requests, and closes once the open ones are answered. It is called often. */
  void drain() {
    if (!isDismissed) {
      isDismissed = true;
      // Closing a socket that has unread bytes would destroy the answers on their way.
      lingerUntilNs = System.nanoTime() + (protocol.dismiss() ? LINGER_NS : 0);
    }
    if (isIdle() && System.nanoTime() - lingerUntilNs >= 0) {
      var _ = channel.close();
    }
  }

  boolean isDismissed() {
    return isDismissed;
  }

  void drop(Drop reason, String detail) {
    if (channel.isOpen()) {
      load.log(reason, channel, detail);
      var _ = channel.close();
    }
  }
}
