package io.quorate.node.peers;

import io.quorate.node.NodeConfig;
import io.quorate.node.engine.Formats;
import io.quorate.node.spi.EventLoop;
import io.quorate.node.spi.Transport;
import io.quorate.trunk.PeerListener;
import io.quorate.trunk.Trunk;
import io.quorate.trunk.TrunkEnvelope;
import io.quorate.trunk.TrunkStats;
import io.quorate.trunk.config.Address;
import io.quorate.trunk.config.PeerConfig;
import io.quorate.trunk.config.PeerOptions;
import io.quorate.trunk.config.TrunkConfig;
import java.io.IOException;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Sends frames over a {@link Trunk}, whose thread is also the node's event loop. */
public final class TrunkTransport implements Transport, EventLoop, PeerListener {

  static final String APPLICATION = "quorate-node";

  private static final long PAUSE_NS = 10_000;
  private static final int ENDPOINT = 0;
  private static final TrunkEnvelope ENVELOPE = TrunkEnvelope.of(ENDPOINT, ENDPOINT);

  private final TrunkConfig config;
  private final Trunk trunk;
  private @Nullable Listener listener;
  private volatile @Nullable Thread thread;
  private volatile Function<byte[], CompletableFuture<byte[]>> answers =
      _ -> CompletableFuture.failedFuture(new IllegalStateException("the node is starting"));

  public TrunkTransport(NodeConfig node) {
    config = node.trunk();
    trunk =
        Trunk.builder(config)
            .application(APPLICATION, Formats.OLDEST, node.format())
            .hostCertificates(node.hostCertificates())
            .answers(question -> answers.apply(question))
            .listener(this)
            .bind(ENDPOINT, message -> listener().received(message.peer(), message.toByteArray()))
            .build();
  }

  /** Asks the node at an address, with the TLS files of a configuration. */
  public static byte[] ask(NodeConfig node, Address address, byte[] question) throws IOException {
    return Trunk.builder(node.trunk())
        .hostCertificates(node.hostCertificates())
        .ask(address, question);
  }

  public void answerWith(Function<byte[], CompletableFuture<byte[]>> answers) {
    this.answers = answers;
  }

  private Listener listener() {
    return Objects.requireNonNull(listener, "received a frame before the transport was started");
  }

  public Optional<String> certificateProblem() {
    return trunk.certificateProblem();
  }

  public TrunkStats stats() {
    return trunk.stats();
  }

  public void close() {
    trunk.close();
  }

  @Override
  public void up(int peer, int applicationVersion) {
    listener().up(peer, applicationVersion);
  }

  /** Deferred, because a failed write may report this from within {@link #send}. */
  @Override
  public void down(int peer, String reason) {
    execute(() -> {
      if (!trunk.isUp(peer)) {
        listener().down(peer);
      }
    });
  }

  @Override
  public void start(Listener started) {
    listener = started;
    thread = Thread.currentThread();
    trunk.start();
  }

  @Override
  public Address address() {
    return trunk.address();
  }

  @Override
  public void send(int peer, byte[] frame, int length) {
    trunk.send(peer, ENVELOPE, frame, 0, length);
  }

  @Override
  public void flush() {
    trunk.flush();
  }

  @Override
  public boolean isWritable(int peer) {
    return trunk.isWritable(peer);
  }

  @Override
  public void putPeer(int peer, Address address) {
    PeerOptions options =
        config.peers().stream()
            .filter(each -> each.id() == peer)
            .map(PeerConfig::options)
            .findFirst()
            .orElse(config.defaults());
    trunk.putPeer(new PeerConfig(peer, address, options));
  }

  @Override
  public void removePeer(int peer) {
    trunk.removePeer(peer);
  }

  @Override
  public boolean verify(int peer) {
    return trunk.verify(peer);
  }

  @Override
  public void reject(int peer, String reason) {
    trunk.reject(peer, reason);
  }

  @Override
  public void execute(Runnable task) {
    try {
      trunk.executor().execute(task);
    } catch (RejectedExecutionException _) {
      // The node is closed.
    }
  }

  @Override
  @SuppressWarnings("FutureReturnValueIgnored") // The engine handles what its tasks throw.
  public void schedule(Runnable task, long delayNs) {
    try {
      trunk.executor().schedule(task, delayNs, TimeUnit.NANOSECONDS);
    } catch (RejectedExecutionException _) {
      // The node is closed.
    }
  }

  @Override
  public long nanoTime() {
    return System.nanoTime();
  }

  @Override
  public boolean inEventLoop() {
    return trunk.inEventLoop();
  }

  @Override
  public boolean pauseBriefly() {
    LockSupport.parkNanos(PAUSE_NS);
    return true;
  }

  @Override
  public void interrupt() {
    Thread running = thread;
    if (running != null) {
      running.interrupt();
    }
  }
}
