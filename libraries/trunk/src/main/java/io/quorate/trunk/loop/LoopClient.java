package io.quorate.trunk.loop;

import io.quorate.base.unit.SizeUnits;
import io.quorate.trunk.PeerListener;
import io.quorate.trunk.PeerStats;
import io.quorate.trunk.Receiver;
import io.quorate.trunk.SendResult;
import io.quorate.trunk.Traffic;
import io.quorate.trunk.Trunk;
import io.quorate.trunk.TrunkEnvelope;
import io.quorate.trunk.TrunkMessage;
import io.quorate.trunk.config.Address;
import io.quorate.trunk.config.PeerConfig;
import io.quorate.trunk.config.PeerOptions;
import io.quorate.trunk.config.TrunkConfig;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.HdrHistogram.Histogram;
import org.jspecify.annotations.Nullable;

/**
 * Measures the connection to a {@link LoopServer}. One thread calls it; the traffic runs on the
 * event loop.
 */
public final class LoopClient implements AutoCloseable {

  private static final Duration PATIENCE = Duration.ofSeconds(30);

  /** The number of round trips, and their times. */
  public record RoundTrips(long count, double medianMicros, double p99Micros, double maxMicros) {}

  /** What arrived one way; the bytes are those of the payloads. */
  public record Throughput(
      double messagesPerSecond,
      double bytesPerSecond,
      double messagesPerFrame,
      double compressionRatio) {}

  private final Trunk trunk;
  private final int peer;
  private final @Nullable Address address;
  private final @Nullable Trunk server;
  private final CompletableFuture<Boolean> up = new CompletableFuture<>();
  private final CompletableFuture<String> failure = new CompletableFuture<>();
  private @Nullable Phase phase;

  private LoopClient(TrunkConfig config, PeerConfig peer, @Nullable Trunk server) {
    this.peer = peer.id();
    this.address = peer.address();
    this.server = server;
    Events events = new Events();
    trunk =
        Trunk.builder(config.withPeers(List.of(peer)))
            .listener(events)
            .bind(LoopServer.ENDPOINT, events)
            .build();
    trunk.start();
  }

  /** A client of a server that runs elsewhere. */
  public static LoopClient to(TrunkConfig config, PeerConfig peer) {
    return new LoopClient(config, peer, null);
  }

  /** A client with a server of its own, over loopback. */
  public static LoopClient local(PeerOptions options) {
    Address anyPort = new Address("127.0.0.1", 0);
    Trunk server =
        Trunk.open(TrunkConfig.of(2, anyPort).withPeer(new PeerConfig(1, null, options)));
    LoopServer.serve(server);
    return new LoopClient(
        TrunkConfig.of(1, anyPort), new PeerConfig(2, server.address(), options), server);
  }

  /** Waits for the connection; throws {@link LoopException} with the reason if there is none. */
  public void awaitConnection(Duration limit) {
    if (!up.completeOnTimeout(false, limit.toMillis(), TimeUnit.MILLISECONDS).join()) {
      throw new LoopException(describe("no connection to", stats().downReason()));
    }
  }

  /** Names the peer, and its address unless the reason does. */
  private String describe(String problem, String reason) {
    String place =
        address == null ? " (expected to connect to " + trunk.address() + ")" : " at " + address;
    boolean named = address != null && reason.contains(address.toString());
    return problem + " peer " + peer + (named ? "" : place) + ": " + reason;
  }

  /** Sends one payload at a time, and checks that it comes back unchanged. */
  public RoundTrips roundTrips(Payloads payloads, Duration duration) {
    PingPong pingPong = new PingPong(payloads, duration);
    run(pingPong, duration);
    Histogram nanos = pingPong.nanos;
    return new RoundTrips(
        nanos.getTotalCount(),
        nanos.getValueAtPercentile(50) / 1e3,
        nanos.getValueAtPercentile(99) / 1e3,
        nanos.getMaxValue() / 1e3);
  }

  /** Sends as fast as the peer reads. The time ends when the peer has answered the last message. */
  public Throughput throughput(Payloads payloads, Duration duration) {
    Traffic before = stats().sent();
    long start = System.nanoTime();
    run(new Flood(payloads, duration), duration);
    double seconds = (System.nanoTime() - start) / 1e9;
    Traffic after = stats().sent();
    double messages = (double) (after.messages() - before.messages());
    return new Throughput(
        messages / seconds,
        messages * payloads.length() / seconds,
        messages / (after.frames() - before.frames()),
        (double) (after.plainBytes() - before.plainBytes())
            / (after.wireBytes() - before.wireBytes()));
  }

  private PeerStats stats() {
    return trunk.stats().peer(peer).orElseThrow();
  }

  private void run(Phase next, Duration duration) {
    trunk
        .executor()
        .execute(() -> {
          phase = next;
          next.start();
        });
    Future<?> timeout =
        trunk
            .executor()
            .schedule(
                () -> failure.complete(describe("no answer from", "does it run 'quorate trunk'?")),
                duration.plus(PATIENCE).toMillis(),
                TimeUnit.MILLISECONDS);
    CompletableFuture.anyOf(next.done, failure).join();
    timeout.cancel(false);
    if (failure.isDone()) {
      throw new LoopException(failure.join());
    }
  }

  private boolean send(TrunkEnvelope envelope, ByteBuffer payload) {
    SendResult result = trunk.send(peer, envelope, payload);
    if (result == SendResult.TOO_LARGE) {
      failure.complete(
          "blocks of "
              + SizeUnits.format(payload.remaining())
              + " exceed limits.message of one of the trunks");
    }
    return result == SendResult.QUEUED;
  }

  @Override
  public void close() {
    trunk.close();
    if (server != null) {
      server.close();
    }
  }

  private final class Events implements PeerListener, Receiver {
    @Override
    public void up(int id, int applicationVersion) {
      up.complete(true);
    }

    @Override
    public void down(int id, String reason) {
      failure.complete(describe("lost the connection to", reason));
    }

    @Override
    public void writable(int id) {
      if (phase != null) {
        phase.resume();
      }
    }

    @Override
    public void receive(TrunkMessage message) {
      if (phase != null) {
        phase.answered(message.payload());
      }
    }
  }

  /** One measurement. */
  private abstract static class Phase {
    final CompletableFuture<Boolean> done = new CompletableFuture<>();
    final Payloads payloads;
    private final long deadline;

    Phase(Payloads payloads, Duration duration) {
      this.payloads = payloads;
      deadline = System.nanoTime() + duration.toNanos();
    }

    boolean isOver() {
      return System.nanoTime() - deadline >= 0;
    }

    abstract void start();

    void resume() {}

    abstract void answered(ByteBuffer payload);
  }

  private final class PingPong extends Phase {
    final Histogram nanos = new Histogram(3);
    private ByteBuffer sent = ByteBuffer.allocate(0);
    private long sentNanos;

    PingPong(Payloads payloads, Duration duration) {
      super(payloads, duration);
    }

    @Override
    void start() {
      sent = payloads.next();
      sentNanos = System.nanoTime();
      send(LoopServer.ECHO, sent);
    }

    @Override
    void answered(ByteBuffer payload) {
      nanos.recordValue(System.nanoTime() - sentNanos);
      if (!payload.equals(sent)) {
        failure.complete("a payload was corrupted in transit");
      } else if (isOver()) {
        done.complete(true);
      } else {
        start();
      }
    }
  }

  private final class Flood extends Phase {
    private boolean lastSent;

    Flood(Payloads payloads, Duration duration) {
      super(payloads, duration);
    }

    @Override
    void start() {
      boolean queued = true;
      while (queued && trunk.isWritable(peer)) {
        queued = send(LoopServer.DISCARD, payloads.next());
      }
    }

    @Override
    void resume() {
      if (!isOver()) {
        start();
      } else if (!lastSent) {
        lastSent = send(LoopServer.ECHO, payloads.next());
      }
    }

    @Override
    void answered(ByteBuffer payload) {
      done.complete(true);
    }
  }
}
