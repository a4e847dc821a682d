package io.quorate.store;

import com.google.protobuf.ByteString;
import io.quorate.node.GroupStatus;
import io.quorate.node.Registration;
import io.quorate.store.keys.KeyRange;
import io.quorate.store.proto.CompactionRequest;
import io.quorate.store.proto.KeyValue;
import io.quorate.store.proto.LeaseGrantRequest;
import io.quorate.store.proto.LeaseId;
import io.quorate.store.proto.RangeRequest;
import io.quorate.store.proto.RangeResponse;
import io.quorate.store.proto.WatchCreateRequest;
import io.quorate.store.rpc.Reply;
import io.quorate.store.service.Origin;
import io.quorate.store.service.Services;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * One member of a store, which serves etcd's v3 API as gRPC and JSON on one port. Thread-safe.
 *
 * {@snippet :
 * try (Store store = Store.open(StoreConfig.temporary())) {
 *   String endpoint = store.endpoint();
 *   long revision = store.put("/net/port1", "up".getBytes(UTF_8)).get();
 * }
 * }
 *
 * <p>The program can also call it directly, with all rights and with keys as UTF-8 text. These
 * calls are linearizable and do not block. Their futures complete on threads that may block, and
 * fail with a {@link StoreException}.
 */
public final class Store implements AutoCloseable {

  /**
   * Some keys at one moment.
   *
   * @param revision of the store; a {@linkplain #watch watch} from the next one misses nothing
   * @param entries by ascending key
   */
  public record Listing(long revision, List<StoreEntry> entries) {}

  static final Executor CALLBACKS = Thread::startVirtualThread;

  private static final Origin LOCAL = Origin.local(CALLBACKS);

  private final RunningStore running;
  private final Services services;

  private Store(RunningStore running) {
    this.running = running;
    this.services = running.services();
  }

  /**
   * Loads the member's data and starts serving. A store of one member is ready on return; others
   * answer once they have found a majority. If a port, a file or the directory cannot be used, it
   * throws an unchecked exception whose message says why, and leaves nothing open.
   */
  public static Store open(StoreConfig config) {
    return new Store(new RunningStore(config));
  }

  /** The URL for clients, such as {@code http://127.0.0.1:2379}. */
  public String endpoint() {
    return running.endpoint();
  }

  /** What this member knows of the leader, the other members and its own problem. */
  public GroupStatus status() {
    return services.backend().group().status();
  }

  /** Calls the listener with the current status and with each later one. */
  public Registration listen(Consumer<GroupStatus> listener) {
    return services.backend().group().listen(listener);
  }

  /**
   * Completes with the reason if this member stops for good, as it does when its disk fails or it
   * is removed. It then answers no more writes: close it. The future of a member that works never
   * completes.
   */
  public CompletableFuture<String> failure() {
    return services.backend().failure().thenApplyAsync(reason -> reason, CALLBACKS);
  }

  /** Whether its {@link #failure} is that it was removed, so that no restart would help. */
  public boolean isRemoved() {
    return running.isRemoved();
  }

  public CompletableFuture<Optional<StoreEntry>> get(String key) {
    return range(RangeRequest.newBuilder().setKey(ByteString.copyFromUtf8(key)))
        .thenApply(found -> found.entries().stream().findFirst());
  }

  /** All keys that begin with a prefix, which may be empty. */
  public CompletableFuture<Listing> list(String prefix) {
    return range(RangeRequest.newBuilder().setKey(start(prefix)).setRangeEnd(end(prefix)));
  }

  private CompletableFuture<Listing> range(RangeRequest.Builder request) {
    return call(() -> services.kv().range(LOCAL, request.build()), Store::listing);
  }

  private static Listing listing(Reply reply) {
    List<StoreEntry> entries = new ArrayList<>();
    reply.items().forEach(each -> entries.add(new StoreEntry((KeyValue) each)));
    return new Listing(
        ((RangeResponse) reply.head()).getHeader().getRevision(), List.copyOf(entries));
  }

  /** Gives a key a value, and returns the store's new revision. */
  public CompletableFuture<Long> put(String key, byte[] value) {
    return commit(new StoreTransaction().put(key, value)).thenApply(OptionalLong::orElseThrow);
  }

  /** Deletes a key if it exists, and returns the store's revision. */
  public CompletableFuture<Long> delete(String key) {
    return commit(new StoreTransaction().delete(key)).thenApply(OptionalLong::orElseThrow);
  }

  /** Makes all changes at once and returns their revision; empty if a condition does not hold. */
  public CompletableFuture<OptionalLong> commit(StoreTransaction transaction) {
    return call(
        () -> services.kv().txn(LOCAL, transaction.request()),
        done ->
            done.getSucceeded()
                ? OptionalLong.of(done.getHeader().getRevision())
                : OptionalLong.empty());
  }

  /** Frees the history before a revision. Reads and watches that need it then fail. */
  public CompletableFuture<Void> compact(long revision) {
    CompactionRequest request = CompactionRequest.newBuilder().setRevision(revision).build();
    return call(() -> services.kv().compact(LOCAL, request), done -> done).thenAccept(_ -> {});
  }

  /**
   * Creates a lease and returns its id. When it has not been renewed for its time to live, which is
   * rounded up to whole seconds and is at least two, it ends and its keys are deleted.
   */
  public CompletableFuture<Long> grant(Duration timeToLive) {
    long seconds = timeToLive.toSeconds() + (timeToLive.toNanosPart() > 0 ? 1 : 0);
    LeaseGrantRequest request = LeaseGrantRequest.newBuilder().setTTL(seconds).build();
    return call(() -> services.leases().grant(LOCAL, request), lease -> lease.getID());
  }

  /** Starts a lease's time anew. The result is false if it has already ended. */
  public CompletableFuture<Boolean> renew(long lease) {
    LeaseId id = LeaseId.newBuilder().setID(lease).build();
    return call(() -> services.leases().keepAlive(LOCAL, id), renewed -> renewed.getTTL() > 0);
  }

  /** Ends a lease, and deletes its keys. */
  public CompletableFuture<Void> revoke(long lease) {
    LeaseId id = LeaseId.newBuilder().setID(lease).build();
    return call(() -> services.leases().revoke(LOCAL, id), done -> done).thenAccept(_ -> {});
  }

  /**
   * Watches the keys that begin with a prefix, which may be empty.
   *
   * @param revision the first whose changes it reports; at least 1
   */
  public StoreWatch watch(String prefix, long revision) {
    if (revision < 1) {
      throw new IllegalArgumentException("a watch starts at revision 1 or later, not " + revision);
    }
    WatchCreateRequest request =
        WatchCreateRequest.newBuilder()
            .setKey(start(prefix))
            .setRangeEnd(end(prefix))
            .setStartRevision(revision)
            .build();
    return new StoreWatch(services.watches(), running.server().loops().next(), request);
  }

  /** No key is empty, so a zero byte is the lowest. */
  static ByteString start(String prefix) {
    return ByteString.copyFromUtf8(prefix.isEmpty() ? "\0" : prefix);
  }

  static ByteString end(String prefix) {
    return KeyRange.prefixEnd(ByteString.copyFromUtf8(prefix));
  }

  /** Starts a request at once, and gives the same kind of failure whenever it fails. */
  private <T, R> CompletableFuture<R> call(
      Supplier<CompletableFuture<T>> request, Function<T, R> result) {
    return CompletableFuture.completedFuture(request)
        .thenCompose(Supplier::get)
        .handleAsync(
            (response, failure) -> {
              if (failure != null) {
                throw StoreException.of(failure, status().problem());
              }
              return result.apply(response);
            },
            CALLBACKS);
  }

  /**
   * Ends watches and other streams, gives open calls five seconds to finish, hands leadership over,
   * and frees ports, threads and the data directory.
   */
  @Override
  public void close() {
    running.close();
  }
}
