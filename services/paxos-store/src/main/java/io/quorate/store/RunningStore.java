package io.quorate.store;

import io.quorate.base.disk.FileTrees;
import io.quorate.net.http.HttpServer;
import io.quorate.net.http.ServerTls;
import io.quorate.node.Node;
import io.quorate.node.NodeConfig;
import io.quorate.store.machine.CompactedHistory;
import io.quorate.store.proto.Member;
import io.quorate.store.rpc.Backlogs;
import io.quorate.store.rpc.RpcRoutes;
import io.quorate.store.service.Backend;
import io.quorate.store.service.CallCounts;
import io.quorate.store.service.LeaderGuard;
import io.quorate.store.service.MetricsPage;
import io.quorate.store.service.Services;
import io.quorate.store.service.StoreLimits;
import io.quorate.store.service.StoreMeters;
import io.quorate.store.status.EtcdError;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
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

  private static final long BACKLOG_CHECK_MS = 50;
  private static final Duration CLOSING_TIME = Duration.ofSeconds(5);

  private final Deque<Runnable> closing = new ArrayDeque<>();
  private final HttpServer server;
  private final Services services;
  private final String endpoint;

  /** If it throws, nothing stays open. */
  RunningStore(StoreConfig config) {
    try {
      StoreLimits limits = config.limits();
      ServerTls tls = config.tls();
      this.server =
          new HttpServer(
              "quorate-store", config.resolveListen(tls != null), config.capacity(), tls);
      closing.push(server::close);
      NodeConfig nodeConfig = config.budget().limit(config.node().orElseGet(this::temporaryNode));
      Node node = Node.open(nodeConfig);
      closing.push(node::close);
      Backend backend = new Backend(node, limits);
      backend.machine().compactedHistory().setRoom(config.budget().stateBytes());
      this.services =
          Services.of(
              backend, pool("reader", READERS, WAITING_READS_MAX), config.progressInterval());
      this.endpoint =
          (tls == null ? "http://" : "https://")
              + config.advertised(server.address(), hostOf(nodeConfig));
      Member self =
          Member.newBuilder()
              .setID(node.id())
              .setName(config.name(node.id()))
              .addClientURLs(endpoint)
              .build();
      if (!config.servesClients()) {
        server.stopListening();
      }
      serve(self, node, nodeConfig, config.servesClients());
    } catch (RuntimeException e) {
      close();
      throw e;
    }
  }

  private void serve(Member self, Node node, NodeConfig config, boolean servesClients) {
    Backend backend = services.backend();
    CallCounts calls = new CallCounts();
    RpcRoutes routes =
        new RpcRoutes(
            calls.andThen(new LeaderGuard(backend, config.electionTimeout())), backlogs());
    routes.page(
        "/metrics",
        new MetricsPage(
            () -> new StoreMeters(node, backend, calls, server::connections),
            pool("metrics", 1, WAITING_SCRAPES_MAX)));
    services.addTo(routes, self, pool("passwords", 1, WAITING_PASSWORDS_MAX));
    if (config.trunk().peers().isEmpty() && backend.group().status().voters().size() <= 1) {
      backend.awaitLeadership();
    }
    services.start(self, server.loops());
    if (servesClients) {
      server.serve(routes);
    }
    closing.push(this::finishCalls);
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

  String endpoint() {
    return endpoint;
  }

  synchronized void close() {
    while (!closing.isEmpty()) {
      closing.pop().run();
    }
  }
}
