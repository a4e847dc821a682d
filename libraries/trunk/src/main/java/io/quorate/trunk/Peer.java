package io.quorate.trunk;

import io.netty.channel.ChannelException;
import io.quorate.trunk.config.Address;
import io.quorate.trunk.config.PeerConfig;
import io.quorate.trunk.wire.Hello;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps one connection to another trunk: dials with back-off, and chooses when both ends dial at
 * once. Runs on the event loop; the accessors are for any thread.
 */
final class Peer implements Connection.Owner {

  private static final Logger LOG = LoggerFactory.getLogger(Trunk.class);

  private final TrunkContext trunk;
  private final TrunkSockets sockets;
  private final Consumer<Peer> onDown;
  private final PeerCounters counters = new PeerCounters();
  private final Backoff backoff = new Backoff();
  private final PeerIdentity identity;
  private volatile PeerConfig config;
  private volatile @Nullable Session session;
  private volatile String downReason = "not connected yet";

  /** Kept until the peer is up, since further attempts may end before they learn the reason. */
  private volatile @Nullable String certificateProblem;

  /** The established connection or, without a session, the one that is being dialed. */
  private @Nullable Connection connection;

  /** The address of the current attempt or connection; null if the peer opened the connection. */
  private @Nullable Address dialed;

  /** The back-off or the name lookup in progress. */
  private Future<?> pending = CompletableFuture.completedFuture(true);

  private int attempts;
  private long upSinceNanos;
  private boolean preferredOwnDial;
  private boolean removed;

  Peer(TrunkContext trunk, TrunkSockets sockets, PeerConfig config, Consumer<Peer> onDown) {
    this.trunk = trunk;
    this.sockets = sockets;
    this.config = config;
    this.onDown = onDown;
    this.identity = new PeerIdentity(trunk, sockets, config.id(), this::takeOver);
  }

  int id() {
    return config.id();
  }

  @Nullable Session session() {
    return session;
  }

  PeerCounters counters() {
    return counters;
  }

  /** Stores settings for {@link #applyConfig}. */
  void setConfig(PeerConfig config) {
    this.config = config;
  }

  void applyConfig() {
    Session current = session;
    if (current != null) {
      current.setOptions(config.options());
    }
    if (Objects.equals(dialed, config.address()) || (current != null && dialed == null)) {
      return;
    }
    disconnect("the address of trunk " + id() + " has changed");
    backoff.reset();
    dial();
  }

  void remove() {
    removed = true;
    identity.cancel();
    Session current = session;
    if (current != null) {
      current.flush();
    }
    disconnect("trunk " + trunk.config().id() + " removed peer " + id());
  }

  private void dial() {
    Address address = config.address();
    dialed = address;
    if (address != null && !removed && !sockets.isClosing()) {
      CompletableFuture<List<InetAddress>> lookup = sockets.resolve(address.host());
      pending = lookup;
      var _ = lookup.thenAccept(hosts -> connect(address, hosts));
    }
  }

  private void connect(Address address, List<InetAddress> hosts) {
    if (hosts.isEmpty()) {
      retry("unknown host " + address.host());
    } else if (!sockets.isClosing()) {
      InetAddress host = hosts.get(Math.floorMod(attempts++, hosts.size()));
      try {
        connection = sockets.dial(id(), new InetSocketAddress(host, address.port()), this);
      } catch (ChannelException e) {
        retry("cannot open a socket to " + address + ": " + e.getCause());
      }
    }
  }

  private void retry(String reason) {
    LOG.debug("trunk {}: no connection to peer {}: {}", trunk.config().id(), id(), reason);
    downReason = reason;
    if (!sockets.isClosing()) {
      pending =
          trunk.threads().loop().schedule(this::dial, backoff.nextMillis(), TimeUnit.MILLISECONDS);
    }
  }

  /** Takes a connection that the peer opened, unless the existing one is to be preferred. */
  void accept(Connection incoming, Greeting greeting) {
    identity.requireNotRejected(greeting);
    if (prefersExisting(greeting.hello())) {
      incoming.dismiss("both ends connected at once");
      return;
    }
    disconnect("trunk " + id() + " opened a new connection");
    dialed = null;
    incoming.greet(id());
    establish(incoming, greeting);
  }

  private boolean prefersExisting(Hello offered) {
    Session current = session;
    if (current != null) {
      Hello existing = current.greeting().hello();
      if (existing.instance() != offered.instance()) {
        // After a restart the old connection soon fails, and the next attempt succeeds.
        throw new RefusalException(
            Refusal.WRONG_ID, "another trunk with id " + id() + " is still connected");
      }
      return offered.serial() < existing.serial();
    }
    // The lower id's dial wins, but only once: it may be going to an address that never answers.
    if (connection != null && trunk.config().id() < id() && !preferredOwnDial) {
      preferredOwnDial = true;
      return true;
    }
    return false;
  }

  @Override
  public void greeted(Connection outgoing, Greeting greeting) {
    identity.answered(Objects.requireNonNull(dialed), greeting);
    establish(outgoing, greeting);
  }

  /** See {@link Trunk#verify}. */
  boolean verify() {
    Session current = session;
    return current != null
        && identity.verify(
            current.greeting().hello(),
            Objects.requireNonNull(connection).remote(),
            config.address());
  }

  private void takeOver(Address address, Connection outgoing, Greeting greeting) {
    disconnect("trunk " + id() + " has answered at " + address);
    dialed = address;
    establish(outgoing, greeting);
  }

  void reject(Session meant, String reason) {
    if (meant.equals(session)) {
      identity.reject(meant.greeting().hello(), reason);
      Objects.requireNonNull(connection).refuse(Refusal.WRONG_CLUSTER, reason);
    }
  }

  private void establish(Connection chosen, Greeting greeting) {
    connection = chosen;
    certificateProblem = null;
    preferredOwnDial = false;
    upSinceNanos = System.nanoTime();
    counters.connections.incrementAndGet();
    counters.processId = greeting.header().processId();
    session = chosen.establish(this, greeting, config.options(), counters);
    LOG.info("trunk {}: peer {} is up at {}", trunk.config().id(), id(), chosen.remote());
    trunk.notifyListener(listener -> listener.up(id(), greeting.applicationVersion()));
  }

  @Override
  public void closed(Connection ended, String reason) {
    if (ended.equals(connection)) {
      connection = null;
      if (reason.contains(Refusal.WRONG_CERTIFICATE.label() + ":")) {
        certificateProblem = "no connection to peer %s at %s: %s".formatted(id(), dialed, reason);
      }
      endSession(reason);
      retry(reason);
      onDown.accept(this);
    }
  }

  /** Ends the connection or the attempt without starting another. */
  private void disconnect(String reason) {
    pending.cancel(false);
    Connection old = connection;
    connection = null;
    if (old != null) {
      old.dismiss(reason);
    }
    endSession(reason);
  }

  private void endSession(String reason) {
    if (session == null) {
      return;
    }
    downReason = reason;
    session = null;
    // A connection that fails at once must not restart the back-off.
    if (System.nanoTime() - upSinceNanos > TimeUnit.MILLISECONDS.toNanos(Backoff.MAX_MILLIS)) {
      backoff.reset();
    }
    LOG.info("trunk {}: peer {} is down: {}", trunk.config().id(), id(), reason);
    trunk.notifyListener(listener -> listener.down(id(), reason));
  }

  Optional<String> certificateProblem() {
    return Optional.ofNullable(certificateProblem);
  }

  PeerStats stats() {
    Session current = session;
    return new PeerStats(
        id(),
        config.address(),
        current != null,
        current != null && !current.queue().isCongested(),
        current == null ? downReason : "",
        counters.processId,
        counters.connections.get(),
        current == null ? 0 : current.queue().queuedBytes(),
        counters.sent,
        counters.received,
        counters.acknowledged.get(),
        counters.refused.get(),
        counters.dropped.get(),
        current == null ? null : current.clock());
  }
}
