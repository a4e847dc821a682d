package io.quorate.net.http;

import io.netty.channel.Channel;
import java.util.LinkedHashSet;
import java.util.Set;

/** What the exchanges of one connection share: their flushes, and their limits on memory. */
final class HttpConnection {

  private static final int UNSENT_BYTES_MAX = 32 << 20;
  private static final int HELD_BYTES_MAX = 64 << 20;

  private final Channel channel;
  private final Set<HttpExchange> awaitingRoom = new LinkedHashSet<>();
  private long unsentBytes;
  private long heldBytes;
  private boolean isFlushDue;

  HttpConnection(Channel channel) {
    this.channel = channel;
  }

  Channel channel() {
    return channel;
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

  boolean hold(long bytes) {
    heldBytes += bytes;
    return heldBytes <= HELD_BYTES_MAX;
  }

  boolean hasRoomFor(HttpExchange exchange) {
    if (unsentBytes >= UNSENT_BYTES_MAX) {
      awaitingRoom.add(exchange);
      return false;
    }
    return true;
  }

  void addUnsent(int bytes) {
    unsentBytes += bytes;
    if (unsentBytes < UNSENT_BYTES_MAX && !awaitingRoom.isEmpty()) {
      awaitingRoom.forEach(HttpExchange::offerRoom);
      awaitingRoom.clear();
    }
  }

  void forget(HttpExchange exchange) {
    awaitingRoom.remove(exchange);
  }
}
