package io.quorate.trunk;

import io.quorate.trunk.config.Address;
import io.quorate.trunk.config.PeerConfig;
import io.quorate.trunk.config.TlsConfig;
import io.quorate.trunk.config.TrunkConfig;
import io.quorate.trunk.tls.MutualTls;
import io.quorate.trunk.wire.VersionRange;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Carries messages between the numbered endpoints of this process and those of its peers.
 *
 * <p>Messages to one peer arrive in order and at most once. None is lost while the connection
 * lasts; when it breaks, the last ones may be, and the trunk does not send them again.
 *
 * <p>A trunk has one thread, its event loop, on which all callbacks run. Any thread may call any
 * method, and only opening and closing block.
 */
public final class Trunk implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(Trunk.class);
  private static final Duration CLOSE_LIMIT = Duration.ofMillis(1_500);

  private final TrunkContext context;
  private final Address address;
  private final TrunkSockets sockets;
  private final PeerTable peers;
  private final CertificateWatch certificates;
  private final AtomicBoolean closed = new AtomicBoolean();

  private Trunk(Builder builder) {
    TrunkConfig config = builder.config;
    MutualTls tls = builder.loadTls();
    ServerSocketChannel listener = TrunkSockets.bind(config.resolveListen());
    address = new Address(config.listen().host(), listener.socket().getLocalPort());
    TrunkThreads threads = new TrunkThreads(config.id());
    context =
        new TrunkContext(
            config,
            threads,
            new Handshake(
                config,
                address.port(),
                builder.application,
                builder.versions,
                tls,
                this::addressOf),
            new Endpoints(config.limits().endpoints(), builder.autobind, builder.fallback),
            new RefusalLog(threads.loop(), builder.warnings),
            builder.listener,
            builder.clock);
    sockets = new TrunkSockets(context, listener, tls, builder.resolver);
    peers = new PeerTable(context, sockets);
    builder.bindings.forEach(context.endpoints()::bind);
    config.peers().forEach(peers::put);
    sockets.register(
        new IncomingConnections(context, sockets, peers, builder.admission, builder.answers)
            ::accept);
    certificates = new CertificateWatch(context, builder.warnings);
    if (tls != null) {
      threads.startBlocking("certificates", () -> certificates.watch(tls));
    }
  }

  private @Nullable Address addressOf(int id) {
    Peer peer = peers.get(id);
    return peer == null ? null : peer.stats().address();
  }

  /** Opens a trunk without callbacks; see {@link Builder#build} for the exceptions. */
  public static Trunk open(TrunkConfig config) {
    return builder(config).open();
  }

  /** Prepares a trunk with callbacks. */
  public static Builder builder(TrunkConfig config) {
    return new Builder(config);
  }

  /** Starts to dial and accept peers, after {@link Builder#build}. Further calls do nothing. */
  public void start() {
    context.threads().execute(sockets::startAccepting);
    peers.start();
  }

  /** This trunk's id. */
  public int id() {
    return context.config().id();
  }

  /** Where this trunk listens, with the real port if 0 was configured. */
  public Address address() {
    return address;
  }

  /** Binds an endpoint; throws IllegalStateException if it is already bound. */
  public void bind(int endpoint, Receiver receiver) {
    context.endpoints().bind(endpoint, receiver);
  }

  /** Unbinds an endpoint, if it is bound. */
  public void unbind(int endpoint) {
    context.endpoints().unbind(endpoint);
  }

  /** Queues a copy of the payload, from an endpoint of this trunk to one of the peer. */
  public SendResult send(int peer, int source, int destination, byte[] payload) {
    return send(peer, TrunkEnvelope.of(source, destination), payload, 0, payload.length);
  }

  /** Queues a copy of a part of an array. */
  public SendResult send(int peer, TrunkEnvelope envelope, byte[] payload, int offset, int length) {
    return send(peer, envelope, ByteBuffer.wrap(payload, offset, length));
  }

  /** Queues a copy of a buffer's remaining bytes, and leaves its position unchanged. */
  public SendResult send(int peer, TrunkEnvelope envelope, ByteBuffer payload) {
    if (closed.get()) {
      return SendResult.CLOSED;
    }
    Peer target = peers.get(peer);
    if (target == null) {
      return SendResult.UNKNOWN_PEER;
    }
    Session session = target.session();
    SendResult result = session == null ? SendResult.PEER_DOWN : session.send(envelope, payload);
    if (result != SendResult.QUEUED) {
      target.counters().dropped.incrementAndGet();
    }
    return result;
  }

  /**
   * On the event loop, writes queued messages now instead of after the current task, as far as the
   * sockets take them. Other threads need not call it: their messages wake the loop.
   */
  public void flush() {
    if (inEventLoop()) {
      for (Peer peer : peers.all()) {
        Session session = peer.session();
        if (session != null) {
          session.flush();
        }
      }
    }
  }

  /** Whether the peer is connected. */
  public boolean isUp(int peer) {
    return session(peer) != null;
  }

  /**
   * Whether the peer is up and not congested. Bulk senders pause until {@link
   * PeerListener#writable}.
   */
  public boolean isWritable(int peer) {
    Session session = session(peer);
    return session != null && !session.queue().isCongested() && !closed.get();
  }

  private @Nullable Session session(int id) {
    Peer peer = peers.get(id);
    return peer == null ? null : peer.session();
  }

  /**
   * Adds a peer, or changes its address or options. A new address ends a connection that this trunk
   * dialed, but not one that the peer opened.
   *
   * @throws IllegalArgumentException if the id is this trunk's
   * @throws IllegalStateException if the limit on peers is reached
   */
  public void putPeer(PeerConfig peer) {
    peers.put(peer);
  }

  /**
   * Whether the connected peer is known to be the one that this trunk's settings mean: it has this
   * cluster's name, listens at its configured address, or has none. If that is not known, the trunk
   * dials the address, and a trunk that answers there takes over the connection; so ask again
   * later.
   *
   * @throws IllegalStateException if it is not called on the event loop
   */
  public boolean verify(int peer) {
    if (!inEventLoop()) {
      throw new IllegalStateException("call verify on the trunk's thread");
    }
    Peer target = peers.get(peer);
    return target != null && target.verify();
  }

  /**
   * Ends the connection of a peer that has turned out to belong to another cluster, and refuses
   * that process for 3 s, in which the right one can connect.
   */
  public void reject(int peer, String reason) {
    Peer target = peers.get(peer);
    Session meant = session(peer);
    if (target != null && meant != null) {
      context.threads().execute(() -> target.reject(meant, reason));
    }
  }

  /** Disconnects and forgets a peer; false if there is none with this id. */
  public boolean removePeer(int id) {
    return peers.remove(id);
  }

  /**
   * The event loop, for the caller's own short tasks and timers. A task that a receiver submits
   * runs after the current round of reads. Only {@link #close} may shut it down.
   */
  public ScheduledExecutorService executor() {
    return context.threads().loop();
  }

  /** Whether the calling thread is the event loop. */
  public boolean inEventLoop() {
    return context.threads().loop().inEventLoop();
  }

  /**
   * What is wrong with certificates: one of this trunk's has expired or does so within 14 days,
   * changed files cannot be loaded, or a peer is down since one end has refused the other's. Usable
   * files are loaded within a second, for later connections.
   */
  public Optional<String> certificateProblem() {
    return Stream.concat(
            certificates.problem().stream(),
            peers.all().stream().flatMap(peer -> peer.certificateProblem().stream()))
        .reduce((first, second) -> first + "; " + second);
  }

  /** The current counters. */
  public TrunkStats stats() {
    return new TrunkStats(
        peers.all().stream()
            .map(Peer::stats)
            .sorted(Comparator.comparingInt(PeerStats::id))
            .toList(),
        context.endpoints().stats(),
        context.refusals().counts());
  }

  /**
   * Writes what is queued, for a second at most, and frees the port and the threads. Waits up to
   * 1.5 s for that, unless it is called on the event loop. If a callback still blocks the loop
   * then, the sockets are closed without it.
   */
  @Override
  public void close() {
    if (closed.compareAndSet(false, true)) {
      context.threads().execute(sockets::close);
    }
    if (!inEventLoop()) {
      context.threads().join(CLOSE_LIMIT);
    }
  }

  /** The callbacks of a trunk. All are optional. */
  public static final class Builder {

    private final TrunkConfig config;
    private final Map<Integer, Receiver> bindings = new HashMap<>();
    private String application = "trunk";
    private VersionRange versions = new VersionRange(1, 1);
    private PeerListener listener = new PeerListener() {};
    private Admission admission = _ -> false;
    private IntFunction<@Nullable Receiver> autobind = _ -> null;
    private @Nullable Receiver fallback;
    private HostResolver resolver = host -> List.of(InetAddress.getAllByName(host));
    private InstantSource clock = InstantSource.system();
    private Consumer<String> warnings;
    private boolean acceptsHosts;
    private Function<byte[], CompletableFuture<byte[]>> answers =
        _ -> CompletableFuture.failedFuture(new IllegalStateException("it answers no questions"));

    private Builder(TrunkConfig config) {
      this.config = config;
      warnings = line -> LOG.warn("trunk {}: {}", config.id(), line);
    }

    /**
     * Names the protocol inside the messages. Two trunks connect only if their names are equal, and
     * agree on the highest version that both speak.
     */
    public Builder application(String name, int minVersion, int maxVersion) {
      if (!name.matches("\\p{Print}{1,255}")) {
        throw new IllegalArgumentException(
            "an application's name must have 1 to 255 ASCII characters");
      }
      if (minVersion > maxVersion) {
        throw new IllegalArgumentException("version " + minVersion + " is above " + maxVersion);
      }
      application = name;
      versions = new VersionRange(minVersion, maxVersion);
      return this;
    }

    /** Sets who hears of peers that go up or down. */
    public Builder listener(PeerListener listener) {
      this.listener = listener;
      return this;
    }

    /** Sets who decides about unknown peers; by default they are refused. */
    public Builder admission(Admission admission) {
      this.admission = admission;
      return this;
    }

    /**
     * Lets a certificate name the host of a trunk's address instead of its id. Trunks on one host
     * can then pose as each other.
     */
    public Builder hostCertificates(boolean accepted) {
      this.acceptsHosts = accepted;
      return this;
    }

    /**
     * Sets who answers when a process {@linkplain #ask asks}, with at most 64 KiB. With TLS, any
     * trusted certificate may ask; without, anyone. By default questions are refused.
     */
    public Builder answers(Function<byte[], CompletableFuture<byte[]>> answers) {
      this.answers = answers;
      return this;
    }

    /**
     * Asks the trunk at an address, without being its peer or knowing its id. It opens no trunk,
     * uses only the TLS settings, and blocks for at most some seconds.
     *
     * @param question at most 4 KiB
     * @throws IOException if no answer comes
     * @throws IllegalArgumentException if a TLS file is wrong
     */
    public byte[] ask(Address address, byte[] question) throws IOException {
      return new Inquiry(address, loadTls()).ask(question);
    }

    private @Nullable MutualTls loadTls() {
      TlsConfig files = config.tls();
      return files == null
          ? null
          : new MutualTls(
              config.id(), acceptsHosts, files.certificate(), files.key(), files.trust());
    }

    /** Binds an endpoint before the first message can arrive. */
    public Builder bind(int endpoint, Receiver receiver) {
      if (bindings.putIfAbsent(endpoint, receiver) != null) {
        throw new IllegalStateException("endpoint " + endpoint + " is already bound");
      }
      return this;
    }

    /**
     * Sets who makes the receiver when a peer with the autobind option sends to an unbound
     * endpoint. If it returns null, it is asked again for the next message.
     */
    public Builder autobind(IntFunction<@Nullable Receiver> factory) {
      this.autobind = factory;
      return this;
    }

    /** Sets the receiver for all unbound endpoints; by default their messages are refused. */
    public Builder fallback(Receiver fallback) {
      this.fallback = fallback;
      return this;
    }

    /** Replaces the JVM's name lookup for peers. */
    public Builder resolver(HostResolver resolver) {
      this.resolver = resolver;
      return this;
    }

    /**
     * Replaces the clock that stamps frames and tells when certificates expire. Time-outs do not
     * use it.
     */
    public Builder clock(InstantSource clock) {
      this.clock = clock;
      return this;
    }

    /** Sends the lines about refusals and certificates here instead of to SLF4J. */
    public Builder warnings(Consumer<String> warnings) {
      this.warnings = warnings;
      return this;
    }

    /**
     * Binds the port and starts the event loop. No callback runs before {@link Trunk#start}.
     *
     * @throws java.io.UncheckedIOException if the port cannot be bound
     * @throws IllegalArgumentException if a TLS file is wrong, or {@link TrunkConfig#resolveListen}
     *     fails
     */
    public Trunk build() {
      return new Trunk(this);
    }

    /** Builds and starts the trunk. Callbacks may run before this method returns. */
    public Trunk open() {
      Trunk trunk = build();
      trunk.start();
      return trunk;
    }
  }
}
