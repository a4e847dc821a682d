package io.quorate.store;

import io.quorate.base.disk.FileTrees;
import io.quorate.node.Node;
import io.quorate.node.NodeConfig;
import io.quorate.store.http.HttpServer;
import io.quorate.store.http.ServerTls;
import io.quorate.store.machine.CompactedHistory;
import io.quorate.store.proto.Member;
import io.quorate.store.rpc.Backlogs;
import io.quorate.store.rpc.RpcRoutes;
import io.quorate.store.service.Backend;
import io.quorate.store.service.CallCounts;
import io.quorate.store.service.Compactor;
import io.quorate.store.service.Gathering;
import io.quorate.store.service.LeaderGuard;
import io.quorate.store.service.MetricsPage;
import io.quorate.store.service.PeerUrls;
import io.quorate.store.service.RemovalWatch;
import io.quorate.store.service.Services;
import io.quorate.store.service.StoreLimits;
import io.quorate.store.service.StoreMeters;
import io.quorate.store.service.StoredPeerUrl;
import io.quorate.store.service.Url;
import io.quorate.store.status.EtcdError;
import io.quorate.trunk.config.Address;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** Starts the parts of a member, connects them, and stops them in the opposite order. */
final class RunningStore {

  private static final int READERS = 2;
  private static final int WAITING_READS_MAX = 65_536;
  private static final int WAITING_PASSWORDS_MAX = 256;
  private static final int WAITING_SCRAPES_MAX = 16;

  /** Apart from that of clients, so that a busy member still passes its probes. */
  private static final HttpServer.Capacity PROBES = new HttpServer.Capacity(64, 16);

  private static final long BACKLOG_CHECK_MS = 50;
  private static final Duration CLOSING_TIME = Duration.ofSeconds(5);

  private final Deque<Runnable> closing = new ArrayDeque<>();
  private final HttpServer server;
  private final Services services;
  private final RemovalWatch removal;
  private final String endpoint;

  /** If it throws, nothing stays open. */
  RunningStore(StoreConfig config) {
    try {
      StoreLimits limits = config.limits();
      ServerTls tls = config.tls();
      Ports.Listening clients = config.clientPorts(tls).listen("quorate-store", config.capacity());
      this.server = clients.server();
      closing.push(server::close);
      Optional<HttpServer> probes =
          config.probePorts(tls).map(ports -> ports.listen("quorate-probes", PROBES).server());
      probes.ifPresent(each -> closing.push(each::close));
      NodeConfig nodeConfig = config.budget().limit(config.node().orElseGet(this::temporaryNode));
      Optional<Gathering> gathering = Gathering.of(nodeConfig);
      Node node = open(nodeConfig, config.peerAddress());
      Backend backend = new Backend(node, limits);
      gathering.ifPresent(each -> each.start(backend));
      backend.machine().compactedHistory().setRoom(config.budget().stateBytes());
      this.services =
          Services.of(
              backend, pool("reader", READERS, WAITING_READS_MAX), config.progressInterval());
      this.removal = new RemovalWatch(backend, nodeConfig);
      closing.push(removal::close);
      List<Url> advertised = config.advertised(tls != null);
      List<Url> urls = advertised.isEmpty() ? clients.urls(hostOf(nodeConfig)) : advertised;
      this.endpoint = urls.getFirst().toString();
      Member self =
          Member.newBuilder()
              .setID(node.id())
              .setName(config.name(node.id()))
              .addAllClientURLs(urls.stream().map(Url::toString).toList())
              .build();
      if (!config.servesClients()) {
        server.stopListening();
      }
      PeerUrls peerUrls =
          new PeerUrls(nodeConfig.trunk().tls() != null, node.address(), config.peerAddress());
      RpcRoutes routes = routes(node, nodeConfig, probes);
      Executor hashing = pool("passwords", 1, WAITING_PASSWORDS_MAX);
      services.addTo(routes, self, peerUrls, config.passwords(), config.tokenLifetime(), hashing);
      start(self, config, nodeConfig);
      if (config.servesClients()) {
        server.serve(routes);
      }
      closing.push(this::finishCalls);
    } catch (RuntimeException e) {
      close();
      throw e;
    }
  }

  private Node open(NodeConfig config, Optional<Address> advertised) {
    Node node = Node.open(config);
    closing.push(node::close);
    advertised.ifPresent(
        address -> new StoredPeerUrl(config.trunk().listen(), address).writeTo(config.data()));
    return node;
  }

  /** Those of clients, so far with the meters only. Probes are served from now on. */
  private RpcRoutes routes(Node node, NodeConfig config, Optional<HttpServer> probes) {
    Backend backend = services.backend();
    CallCounts calls = new CallCounts();
    MetricsPage meters =
        new MetricsPage(
            () -> new StoreMeters(node, backend, calls, server),
            pool("metrics", 1, WAITING_SCRAPES_MAX));
    Backlogs backlogs = backlogs();
    int requestBytes = backend.limits().requestBytes();
    probes.ifPresent(each -> {
      RpcRoutes pages = new RpcRoutes(_ -> {}, backlogs, requestBytes);
      pages.page("/metrics", meters);
      services.addHealthTo(pages);
      each.serve(pages);
    });
    RpcRoutes routes =
        new RpcRoutes(
            calls.andThen(new LeaderGuard(backend, config.electionTimeout())),
            backlogs,
            requestBytes);
    routes.page("/metrics", meters);
    return routes;
  }

  private void start(Member self, StoreConfig config, NodeConfig node) {
    Backend backend = services.backend();
    if (config.isNewStore()) {
      var _ = backend.group().create(); // The declaration outlasts this future's deadline.
    }
    if (node.trunk().peers().isEmpty() && backend.group().status().voters().size() <= 1) {
      backend.awaitLeadership();
    }
    services.start(self, server.loops());
    config.retention().ifPresent(each -> new Compactor(services, each).start(server.loops()));
    removal.start();
  }

  private Backlogs backlogs() {
    CompactedHistory history = services.backend().machine().compactedHistory();
    Backlogs backlogs = new Backlogs(history::mark, history::fits);
    var _ =
        server
            .loops()
            .scheduleWithFixedDelay(backlogs::check, 0, BACKLOG_CHECK_MS, TimeUnit.MILLISECONDS);
    return backlogs;
  }

  /** Sends clients elsewhere while the node still answers what they have asked. */
  private void finishCalls() {
    server.dismissClients();
    services.backend().stopGuard().beginClosing();
    server.drain(CLOSING_TIME);
  }

  private Executor pool(String name, int threads, int waitingMax) {
    ThreadPoolExecutor pool =
        new ThreadPoolExecutor(
            threads,
            threads,
            0,
            TimeUnit.SECONDS,
            new ArrayBlockingQueue<>(waitingMax),
            threads(name),
            (_, full) -> {
              throw (full.isShutdown() ? EtcdError.STOPPED : EtcdError.TOO_MANY_REQUESTS)
                  .exception();
            });
    closing.push(pool::shutdown);
    return pool;
  }

  private static ThreadFactory threads(String name) {
    return Thread.ofPlatform().name("quorate-store-" + name + "-", 1).daemon().factory();
  }

  private static String hostOf(NodeConfig node) {
    if (!node.trunk().listen().resolve().getAddress().isAnyLocalAddress()) {
      return node.trunk().listen().host();
    }
    try {
      return InetAddress.getLocalHost().getHostName();
    } catch (UnknownHostException _) {
      return "localhost";
    }
  }

  private NodeConfig temporaryNode() {
    try {
      Path data = Files.createTempDirectory("quorate-store-");
      closing.push(() -> delete(data));
      return StoreConfig.alone(data);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot create a temporary directory: " + e.getMessage(), e);
    }
  }

  private static void delete(Path data) {
    try {
      FileTrees.delete(data);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot delete " + data + ": " + e.getMessage(), e);
    }
  }

  Services services() {
    return services;
  }

  HttpServer server() {
    return server;
  }

  boolean isRemoved() {
    return removal.isRemoved();
  }

  String endpoint() {
    return endpoint;
  }

  synchronized void close() {
    while (!closing.isEmpty()) {
      closing.pop().run();
    }
  }
}
