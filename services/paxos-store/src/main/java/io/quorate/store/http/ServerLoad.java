package io.quorate.store.http;

import io.netty.channel.Channel;
import io.netty.util.NetUtil;
import io.quorate.trunk.log.ThrottledLog;
import java.net.InetSocketAddress;
import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Consumer;

/**
 * What all clients of a server take together, and the log of those that were turned away. The
 * memory has three parts, so that no kind of client can starve the others. Thread-safe.
 */
final class ServerLoad {

  /** Why a client was turned away. Each reason gets at most one line a minute. */
  enum Drop {
    CONNECTIONS("refused a connection"),
    RATE("refused a request beyond the rate"),
    MEMORY("refused a request for lack of memory"),
    IDLE("closed an idle connection"),
    STALLED("broke off a request"),
    MALFORMED("closed a connection after an error");

    private final String label;

    Drop(String label) {
      this.label = label;
    }
  }

  /**
   * Connections, exchanges, and what these keep while they are open. Beyond it, they are refused.
   */
  final Allowance open;

  /** Large requests until they are answered, and answers that wait. Beyond it, they are refused. */
  final Allowance held;

  /** Bytes that wait for a socket. Beyond it, responses go on in small pieces. */
  final Allowance unsent;

  private final Map<Drop, ThrottledLog> drops = new EnumMap<>(Drop.class);
  private final RateLimit rate;

  ServerLoad(HttpServer.Capacity capacity, ScheduledExecutorService timer, Consumer<String> log) {
    long fifth = capacity.memoryBytes() / 5;
    this.open = new Allowance(2 * fifth);
    this.held = new Allowance(2 * fifth);
    this.unsent = new Allowance(fifth);
    this.rate = new RateLimit(capacity.requestsPerSecond(), System.nanoTime());
    for (Drop drop : Drop.values()) {
      drops.put(drop, new ThrottledLog(drop.label, timer, log));
    }
  }

  /** Counts a request, unless it exceeds the rate by more than a few seconds' worth. */
  boolean isWithinRate() {
    return rate.admits(System.nanoTime());
  }

  void log(Drop drop, Channel channel, String detail) {
    String client =
        channel.remoteAddress() instanceof InetSocketAddress address
            ? NetUtil.toSocketAddressString(address)
            : "a client that has left";
    Objects.requireNonNull(drops.get(drop)).add(client + ": " + detail);
  }

  long dropped() {
    return drops.values().stream().mapToLong(ThrottledLog::count).sum();
  }

  long usedBytes() {
    return open.usedBytes() + held.usedBytes() + unsent.usedBytes();
  }
}
