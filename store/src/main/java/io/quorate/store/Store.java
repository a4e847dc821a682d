package io.quorate.store;

import io.quorate.base.disk.FileTrees;
import io.quorate.node.Node;
import io.quorate.node.NodeConfig;
import io.quorate.store.http.HttpServer;
import io.quorate.store.rpc.Routes;
import io.quorate.store.service.Backend;
import io.quorate.store.service.LeaderGuard;
import io.quorate.store.service.LeaseClock;
import io.quorate.store.service.Services;
import io.quorate.trunk.config.Address;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/**
 * One member of a store, which serves etcd's v3 API as gRPC and JSON on one port. Thread-safe.
 *
 * {@snippet :
 * try (Store store = Store.open(StoreConfig.temporary())) {
 *   String endpoint = store.endpoint();
 * }
 * }
 */
public final class Store implements AutoCloseable {

  private static final int WORKERS = 2;

  /** What {@link #close} has to do, last opened first. */
  private final Deque<Runnable> closing;

  private final HttpServer server;
  private final Backend backend;

  private Store(StoreConfig config, Deque<Runnable> closing) {
    this.closing = closing;
    NodeConfig nodeConfig = config.node() != null ? config.node() : temporaryNode();
    this.server = new HttpServer("quorate-store", config.listen().resolve(), config.capacity());
    closing.push(server::close);
    ExecutorService workers =
        Executors.newFixedThreadPool(
            WORKERS, Thread.ofPlatform().name("quorate-store-worker-", 1).daemon().factory());
    closing.push(workers::shutdownNow);
    Node node = Node.open(nodeConfig);
    closing.push(node::close);
    this.backend = new Backend(node, config.limits());
    Routes routes = new Routes(new LeaderGuard(backend, nodeConfig.electionTimeout()));
    Services.of(backend, workers, config.progressInterval()).addTo(routes);
    LeaseClock.start(backend, server.loops());
    if (nodeConfig.trunk().peers().isEmpty() && backend.group().status().voters().size() <= 1) {
      backend.group().barrier().exceptionally(_ -> null).join();
    }
    server.serve(routes);
  }

  /**
   * Loads the member's data and starts serving. A store of one member is ready on return; others
   * answer once they have found a majority. If a port or the directory cannot be used, it throws an
   * unchecked exception whose message says why, and leaves nothing open.
   */
  public static Store open(StoreConfig config) {
    Deque<Runnable> closing = new ArrayDeque<>();
    try {
      return new Store(config, closing);
    } catch (RuntimeException e) {
      closing.forEach(Runnable::run);
      throw e;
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

  /** The URL for clients, such as {@code http://127.0.0.1:2379}. */
  public String endpoint() {
    return "http://" + Address.of(server.address());
  }

  /** The leader's id, as far as this member knows; 0 for none. */
  int leader() {
    return backend.group().status().leader();
  }

  /** Hands leadership over, ends all calls, and frees ports, threads and the data directory. */
  @Override
  public synchronized void close() {
    while (!closing.isEmpty()) {
      closing.pop().run();
    }
  }
}
