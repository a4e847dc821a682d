package io.quorate.store.http;

import io.netty.channel.Channel;
import io.netty.channel.EventLoopGroup;
import io.netty.util.concurrent.EventExecutor;
import io.quorate.store.http.ServerLoad.Drop;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Admits a server's connections, and ends those that are idle or stalled. Thread-safe. */
final class Connections {

  /** About what a connection takes of the heap. */
  private static final int PLAIN_BYTES = 6 << 10;

  private static final int TLS_BYTES = 24 << 10;
  private static final long SWEEP_NS_MAX = TimeUnit.SECONDS.toNanos(1);
  private static final long DRAIN_STEP_NS = TimeUnit.MILLISECONDS.toNanos(5);

  private final Map<EventExecutor, Set<HttpConnection>> byLoop = new HashMap<>();
  private final AtomicInteger count = new AtomicInteger();
  private final ServerLoad load;
  private final int countMax;

  Connections(EventLoopGroup loops, HttpServer.Capacity capacity, ServerLoad load) {
    this.load = load;
    this.countMax = capacity.connections();
    loops.forEach(loop -> byLoop.put(loop, ConcurrentHashMap.newKeySet()));
    long idleNs = capacity.idle().toNanos();
    long sweepNs = Math.min(SWEEP_NS_MAX, idleNs / HttpConnection.STALLED_SWEEPS_MAX);
    var _ = repeat(sweepNs, each -> each.sweep((int) (idleNs / sweepNs)));
  }

  private Iterable<Future<?>> repeat(long intervalNs, Consumer<HttpConnection> action) {
    return byLoop.entrySet().stream()
        .<Future<?>>map(loop ->
            loop.getKey()
                .scheduleWithFixedDelay(
                    () -> loop.getValue().forEach(action), 0, intervalNs, TimeUnit.NANOSECONDS))
        .toList();
  }

  int count() {
    return count.get();
  }

  /** Returns null, and closes the channel, if there is no room and no idle connection makes any. */
  @Nullable HttpConnection admit(Channel channel, boolean hasTls) {
    int bytes = hasTls ? TLS_BYTES : PLAIN_BYTES;
    HttpConnection connection = new HttpConnection(channel, load);
    boolean isWithinCount = count.incrementAndGet() <= countMax;
    if (!(isWithinCount && load.open.takeForLong(bytes))) {
      if (!evictIdlest()) {
        int others = count.decrementAndGet();
        String limit = isWithinCount ? "all that the memory allows" : "the limit";
        connection.drop(Drop.CONNECTIONS, others + " are in use, which is " + limit);
        return null;
      }
      load.open.add(bytes);
    }
    Set<HttpConnection> ofLoop = Objects.requireNonNull(byLoop.get(channel.eventLoop()));
    ofLoop.add(connection);
    channel
        .closeFuture()
        .addListener(_ -> {
          ofLoop.remove(connection);
          load.open.add(-bytes);
          count.decrementAndGet();
        });
    return connection;
  }

  private boolean evictIdlest() {
    return byLoop.values().stream()
        .flatMap(Set::stream)
        .filter(each -> each.idleSweeps() > 0)
        .max(Comparator.comparingInt(HttpConnection::idleSweeps))
        .map(HttpConnection::evict)
        .orElse(false);
  }

  /** It comes before all that the caller gives the loops afterwards. */
  void dismiss() {
    byLoop.forEach((loop, ofLoop) -> loop.execute(() -> ofLoop.forEach(HttpConnection::drain)));
  }

  /** Returns when all connections have closed after their last answers, or the time is over. */
  void drain(Duration patience) {
    long endNs = System.nanoTime() + patience.toNanos();
    Iterable<Future<?>> timers = repeat(DRAIN_STEP_NS, HttpConnection::drain);
    while (count() > 0
        && System.nanoTime() - endNs < 0
        && !Thread.currentThread().isInterrupted()) {
      LockSupport.parkNanos(DRAIN_STEP_NS);
    }
    timers.forEach(each -> each.cancel(false));
    byLoop.values().stream()
        .flatMap(Set::stream)
        .forEach(each -> each.drop(Drop.STALLED, "the server stops, and cannot wait any longer"));
  }
}
