package io.quorate.trunk;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fixture.Patience;
import io.quorate.trunk.config.Address;
import io.quorate.trunk.config.PeerConfig;
import io.quorate.trunk.config.PeerOptions;
import io.quorate.trunk.config.TrunkConfig;
import io.quorate.trunk.config.TrunkLimits;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/** Opens trunks on free loopback ports, records what they report, and closes them. */
public final class TestTrunks implements AutoCloseable {

  static final int INBOX = 7;
  static final Address ANY_PORT = new Address("127.0.0.1", 0);

  /** Patient, so that a busy machine does not break connections. */
  static final TrunkLimits PATIENT = TrunkLimits.DEFAULT.withDeadAfter(Duration.ofSeconds(60));

  record Received(int peer, TrunkEnvelope envelope, ByteBuffer payload) {}

  /** A trunk and what its callbacks saw. */
  static final class End implements PeerListener, Receiver {
    final BlockingQueue<Received> inbox = new LinkedBlockingQueue<>();
    final List<String> events = new CopyOnWriteArrayList<>();
    final List<String> warnings = new CopyOnWriteArrayList<>();
    final Trunk trunk;

    End(Trunk.Builder builder) {
      trunk =
          builder
              .listener(this)
              .warnings(warnings::add)
              .bind(INBOX, this)
              .autobind(endpoint -> endpoint < 0 ? null : this)
              .open();
    }

    @Override
    public void receive(TrunkMessage message) {
      TrunkEnvelope envelope =
          TrunkEnvelope.of(message.source(), message.destination())
              .withKind(message.kind())
              .withStamp(message.processId(), message.timeMicros());
      inbox.add(new Received(message.peer(), envelope, ByteBuffer.wrap(message.toByteArray())));
    }

    @Override
    public void up(int peer, int version) {
      events.add("up " + peer + " version " + version);
    }

    @Override
    public void down(int peer, String reason) {
      events.add("down " + peer + ": " + reason);
    }

    @Override
    public void writable(int peer) {
      events.add("writable " + peer);
    }

    Received take() {
      waitUntil(() -> !inbox.isEmpty());
      return inbox.remove();
    }

    PeerStats peer(int id) {
      return trunk.stats().peer(id).orElseThrow();
    }

    long refusals(Refusal kind) {
      return trunk.stats().refusals().getOrDefault(kind, -1L);
    }

    void expectPeer(int id) {
      trunk.putPeer(new PeerConfig(id, null, PeerOptions.DEFAULT));
    }

    void dial(End other) {
      trunk.putPeer(PeerConfig.of(other.trunk.id(), other.trunk.address()));
    }

    void onLoop(Runnable task) {
      CompletableFuture.runAsync(task, trunk.executor())
          .orTimeout(Patience.LIMIT_MS, TimeUnit.MILLISECONDS)
          .join();
    }

    String firstWarning() {
      waitUntil(() -> !warnings.isEmpty());
      return warnings.getFirst();
    }

    void assertReaches(End other) {
      byte[] payload = {1, 2, 3};
      waitUntil(() -> trunk.send(other.trunk.id(), 0, INBOX, payload) == SendResult.QUEUED);
      Received received = other.take();
      assertThat(received.peer()).isEqualTo(trunk.id());
      assertThat(received.payload().array()).isEqualTo(payload);
    }
  }

  private final List<End> ends = new ArrayList<>();

  static TrunkConfig config(int id) {
    return TrunkConfig.of(id, ANY_PORT).withLimits(PATIENT);
  }

  End open(int id) {
    return open(config(id));
  }

  End open(TrunkConfig config) {
    return open(Trunk.builder(config));
  }

  End open(Trunk.Builder builder) {
    ends.add(new End(builder));
    return ends.getLast();
  }

  static void connect(End from, End to) {
    connect(from, to, PeerOptions.DEFAULT);
  }

  static void connect(End from, End to, PeerOptions options) {
    to.trunk.putPeer(new PeerConfig(from.trunk.id(), null, options));
    from.trunk.putPeer(new PeerConfig(to.trunk.id(), to.trunk.address(), options));
    waitUntil(() -> from.trunk.isUp(to.trunk.id()) && to.trunk.isUp(from.trunk.id()));
  }

  public static void waitUntil(BooleanSupplier condition) {
    Patience.until("the condition did not come true", condition);
  }

  @Override
  public void close() {
    ends.forEach(end -> end.trunk.close());
  }
}
