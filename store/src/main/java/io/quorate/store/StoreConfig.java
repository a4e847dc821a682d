package io.quorate.store;

import io.quorate.node.NodeConfig;
import io.quorate.store.http.HttpServer;
import io.quorate.store.service.StoreLimits;
import io.quorate.trunk.config.Address;
import io.quorate.trunk.config.TrunkConfig;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The settings of one member of a store; immutable. {@code docs/store.md} describes the file. */
public final class StoreConfig {

  private static final Address ANY_LOCAL_PORT = new Address("127.0.0.1", 0);

  /** Changed only before a configuration is made from it. */
  private static final class Settings implements Cloneable {
    Address listen = ANY_LOCAL_PORT;
    long memoryBytes = Math.min(2L << 30, Runtime.getRuntime().maxMemory() / 2);
    int txnOperations = 128;
    int connections = 10_000;
    int streams = 10_000;
    int watches = 100_000;
    Duration progressInterval = Duration.ofMinutes(10);

    Settings copy() {
      try {
        return (Settings) clone();
      } catch (CloneNotSupportedException e) {
        throw new AssertionError(e);
      }
    }
  }

  /** Null for a temporary store, whose directory is made when it is opened. */
  private final @Nullable NodeConfig node;

  private final Settings settings;

  private StoreConfig(@Nullable NodeConfig node, Settings settings) {
    this.node = node;
    this.settings = settings;
  }

  /** One member on a free port of the loopback interface, whose data is deleted when it closes. */
  public static StoreConfig temporary() {
    return new StoreConfig(null, new Settings());
  }

  /** One member with its data in a directory, on a free port of the loopback interface. */
  public static StoreConfig of(Path data) {
    return of(alone(data));
  }

  /** One member of the store that a node's peers form, on a free port of the loopback interface. */
  public static StoreConfig of(NodeConfig node) {
    return new StoreConfig(Objects.requireNonNull(node), new Settings());
  }

  static NodeConfig alone(Path data) {
    return NodeConfig.of(TrunkConfig.of(1, ANY_LOCAL_PORT), data);
  }

  /** Where clients connect; port 0 means any free one. */
  public StoreConfig withListen(Address address) {
    return with(next -> next.listen = Objects.requireNonNull(address));
  }

  /**
   * The memory for keys, their history and leases; by default 2 GiB, or half of the heap if that is
   * less. At the limit, puts fail until keys are deleted and the history is compacted.
   */
  public StoreConfig withMemoryBytes(long bytes) {
    return with(next -> next.memoryBytes = positive("memory", bytes));
  }

  /** The most compares, and operations in each branch, of a transaction; 128 by default. */
  public StoreConfig withTxnOperations(int operations) {
    return with(next -> next.txnOperations = (int) positive("txn-operations", operations));
  }

  /** The most client connections; 10,000 by default. */
  public StoreConfig withConnections(int connections) {
    return with(next -> next.connections = (int) positive("connections", connections));
  }

  /** The most open calls on one connection; 10,000 by default. */
  public StoreConfig withStreams(int streams) {
    return with(next -> next.streams = (int) positive("streams", streams));
  }

  /** The most watches on one connection; 100,000 by default. */
  public StoreConfig withWatches(int watches) {
    return with(next -> next.watches = (int) positive("watches", watches));
  }

  /** How often a quiet watch that asks for it is told the revision; 10 minutes by default. */
  public StoreConfig withProgressInterval(Duration interval) {
    positive("progress-interval in milliseconds", interval.toMillis());
    return with(next -> next.progressInterval = interval);
  }

  private static long positive(String name, long value) {
    if (value < 1) {
      throw new IllegalArgumentException(name + " must be at least 1, not " + value);
    }
    return value;
  }

  private StoreConfig with(Consumer<Settings> change) {
    Settings next = settings.copy();
    change.accept(next);
    return new StoreConfig(node, next);
  }

  @Nullable NodeConfig node() {
    return node;
  }

  Address listen() {
    return settings.listen;
  }

  Duration progressInterval() {
    return settings.progressInterval;
  }

  StoreLimits limits() {
    return new StoreLimits(settings.memoryBytes, settings.txnOperations, settings.watches);
  }

  HttpServer.Capacity capacity() {
    return new HttpServer.Capacity(settings.connections, settings.streams);
  }
}
