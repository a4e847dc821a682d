package io.quorate.control.core;

import io.quorate.base.file.BadFile;
import io.quorate.control.ControlModule;
import io.quorate.control.inventory.Bindings;
import io.quorate.control.inventory.InterfaceRecord;
import io.quorate.control.inventory.Ownership;
import io.quorate.control.inventory.SwitchRecord;
import io.quorate.control.records.Edit;
import io.quorate.control.records.Index;
import io.quorate.control.records.RecordSet;
import io.quorate.control.store.ControlStore;
import io.quorate.control.store.ControlStore.Commit;
import io.quorate.fabric.flow.TunnelKey;
import io.quorate.fabric.pipeline.App;
import io.quorate.fabric.plan.FlowBook.Entries;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One controller. Call it only on the thread of its {@link ControlLoop}, where its futures complete
 * too. The same calls and answers give the same result.
 */
public final class ControlCore {

  /** Of the records in the store. */
  private static final int FORMAT = 2;

  private final String name;
  private final ControlLoop loop;
  private final Mirror mirror;
  private final ControllerLeases leases;
  private final Committer committer;
  private final Switches switches;
  private final List<UpkeepRunner> reviews = new ArrayList<>();
  private final Set<Runnable> waiters = new LinkedHashSet<>();
  private final CompletableFuture<Void> ready = new CompletableFuture<>();
  private final CompletableFuture<String> failure = new CompletableFuture<>();
  private CompletableFuture<?> upkeep = CompletableFuture.completedFuture(null);
  private boolean hasJoined;
  private long storeFailures;
  private long storeId;

  /**
   * Throws {@link IllegalArgumentException} or {@link BadFile} if the modules do not fit together.
   *
   * @param name unique among the controllers of a store; a start replaces any other of this name
   * @param modules without {@link Bindings}, which every controller has
   */
  public ControlCore(
      String name, List<ControlModule> modules, ControlStore store, ControlLoop loop) {
    List<ControlModule> all =
        Stream.concat(Stream.of(new Bindings(), ResourceUpkeep.of(modules)), modules.stream())
            .toList();
    List<Index> indexes = all.stream().flatMap(module -> module.indexes().stream()).toList();
    this.name = name;
    this.loop = loop;
    this.leases = new ControllerLeases(name, loop.random().nextLong(1L << 53));
    this.mirror = new Mirror(store, indexes, loop, new Follower());
    this.committer = new Committer(store, mirror, all, leases, loop);
    this.switches = new Switches(all, indexes, mirror.records(), leases, committer, loop);
    store.reportTo(line ->
        loop.execute(() -> {
          storeFailures++;
          loop.report(line);
        }));
    for (Upkeep work : Stages.apps(all, Upkeep.class)) {
      reviews.add(
          new UpkeepRunner(
              work, review -> committer.submit(PendingTransaction.upkeep(review)), loop));
    }
  }

  private final class Follower implements Mirror.Listener {
    @Override
    public void changed(String key) {
      leases.changed(key, records());
      switches.changed(key);
      reviews.forEach(each -> each.changed(key, records()));
    }

    @Override
    public void reached(@Nullable Commit commit) {
      long format = Counter.read(records(), Counter.FORMAT);
      long id = Counter.read(records(), Counter.STORE);
      if (storeId != 0 && id != storeId) {
        stop("the store was emptied or replaced, so the switches keep their flows; restore it");
      } else if (format > FORMAT) {
        stop("the store has records of format " + format + ", which needs a later release");
      } else if (leases.isReplaced(records())) {
        stop("another controller called " + name + " has started; give each its own name");
      } else {
        storeId = id;
        committer.reached(commit);
        if (leases.isRegistered() && !hasJoined) {
          hasJoined = true;
          switches.reviewAll();
          ready.complete(null);
        }
        switches.reached();
        if (leases.isRegistered()) {
          reviews.forEach(UpkeepRunner::runIfDue);
        }
        List.copyOf(waiters).forEach(Runnable::run);
      }
    }
  }

  /** Reads the store and joins its controllers. The future waits for as long as that takes. */
  public CompletableFuture<Void> start() {
    mirror.read();
    tick();
    return ready;
  }

  /** Completes with the reason if this controller has stopped for good. */
  public CompletableFuture<String> failure() {
    return failure;
  }

  private void tick() {
    if (failure.isDone()) {
      return;
    }
    mirror.tick();
    committer.tick();
    leases.tick(records());
    if (committer.isRefusing()) {
      // It cannot join yet, but it serves what the store allows.
      ready.complete(null);
      if (!leases.isRegistered()) {
        switches.reviewAll();
        switches.reached();
      }
    }
    if (committer.isRefusing()
        || leases.hasPeers()
        || !leases.isOwnRecord(records().get(leases.ownKey()))) {
      committer.beat();
    }
    if (upkeep.isDone()) {
      // For a controller without peers, this read also shows whether its watch is alive.
      upkeep = transact(this::keepUp).thenRun(leases::reachedStore);
    }
    loop.after(ControllerLeases.TICK, this::tick);
  }

  private boolean keepUp(Edit edit) {
    if (Counter.read(edit, Counter.FORMAT) < FORMAT) {
      Bindings.upgrade(edit);
    }
    edit.put(Counter.FORMAT, new Counter(FORMAT));
    leases.sweep(edit);
    switches.release(edit);
    return true;
  }

  private void stop(String reason) {
    mirror.stop();
    committer.stop();
    switches.closeAll();
    ready.completeExceptionally(new IllegalStateException(reason));
    failure.complete(reason);
  }

  /** Closes all switches and gives them up, so that other controllers need not wait for a lease. */
  public CompletableFuture<?> resign() {
    switches.closeAll();
    return transact(this::keepUp);
  }

  /**
   * Runs a transaction, perhaps several times, and gives the result of the run that counts. Reads
   * are linearizable too. The future fails with what the transaction throws, with {@link
   * TooLargeException}, or after ten seconds with {@link StoreUnavailableException}.
   */
  public <T> CompletableFuture<T> transact(Function<Edit, T> transaction) {
    PendingTransaction<T> request = PendingTransaction.linearizable(transaction);
    if (failure.isDone()) {
      request.fail(false);
      return request.result();
    }
    return committer.submit(request);
  }

  /** The number by which switches know their store; 0 until {@link #identifyStore} is called. */
  public long storeId() {
    return storeId;
  }

  /** Gives the {@link #storeId}, which it draws if no controller has. */
  public CompletableFuture<Long> identifyStore() {
    long drawn = loop.random().nextLong(1L << 52);
    return transact(edit -> {
      long id = Counter.read(edit, Counter.STORE);
      return id != 0 ? id : Counter.raise(edit, Counter.STORE, drawn);
    });
  }

  /** The store as this controller last saw it. Not for use within a transaction. */
  public RecordSet records() {
    return mirror.records();
  }

  public StoreStatus status() {
    String problem =
        failure.isDone()
            ? "the controller has stopped"
            : mirror.problem().orElse(ready.isDone() ? null : "the controller is starting");
    return committer.status(problem, storeFailures);
  }

  /** That of {@link #records}. */
  public long revision() {
    return mirror.revision();
  }

  /** Gives the revision once it is another than this one, or when the time is over. */
  public CompletableFuture<Long> awaitChange(long revision, Duration timeout) {
    return await(() -> revision() != revision, timeout).thenApply(_ -> revision());
  }

  /**
   * Waits until all switches that are not lost have confirmed all changes committed so far. Gives
   * the names of those that have not when the time is over.
   */
  public CompletableFuture<List<String>> awaitInstalled(Duration timeout) {
    return transact(edit -> Counter.raise(edit, Counter.WAIT, 0))
        .thenCompose(ticket ->
            await(() -> behind(ticket).findAny().isEmpty(), timeout)
                .thenApply(_ -> behind(ticket).toList()));
  }

  private Stream<String> behind(long ticket) {
    return records().under(SwitchRecord.PREFIX).values().stream()
        .map(json -> RecordSet.parse(SwitchRecord.class, json))
        .filter(known -> !known.lost())
        .map(SwitchRecord::name)
        .filter(each ->
            records()
                .find(Ownership.class, Ownership.key(each))
                .filter(owner -> owner.synced() && owner.waited() >= ticket)
                .isEmpty());
  }

  private CompletableFuture<Void> await(BooleanSupplier condition, Duration timeout) {
    CompletableFuture<Void> done = new CompletableFuture<>();
    Runnable check =
        () -> {
          if (condition.getAsBoolean()) {
            done.complete(null);
          }
        };
    waiters.add(check);
    loop.after(timeout, () -> done.complete(null));
    check.run();
    return done.whenComplete((_, _) -> waiters.remove(check));
  }

  /** The apps with their tables, in order. */
  public List<App> stages() {
    return switches.tables().stages();
  }

  /**
   * What a switch should hold. For one that this controller does not own, it is computed from
   * nothing. Throws {@link BadFile} if an app fails.
   */
  public Entries desired(String switchName) {
    switches.refreshIfDue();
    return switches.tables().desired(switchName);
  }

  /** Both connections to a switch are up. An earlier pair with the same name is closed. */
  public void connected(
      SwitchConnection connection, SwitchRecord described, List<InterfaceRecord> interfaces) {
    if (failure.isDone()) {
      connection.close();
    } else {
      switches.add(connection, described, interfaces);
    }
  }

  /** An interface has come or changed; for null, it has gone. */
  public void interfaceChanged(
      SwitchConnection connection, String interfaceName, @Nullable InterfaceRecord changed) {
    switches.refreshSoon();
    switches.of(connection).ifPresent(session -> session.interfaceChanged(interfaceName, changed));
  }

  /** A flow has sent a whole frame to the controller. Only the switch's owner acts on it. */
  public void packetIn(
      SwitchConnection connection, int inPort, TunnelKey tunnel, int table, byte[] frame) {
    switches.refreshIfDue();
    switches
        .of(connection)
        .filter(SwitchSession::isDriving)
        .ifPresent(each -> switches.tables().packetIn(each.name(), inPort, tunnel, table, frame));
  }

  /** Somebody else may have changed the switch's tables, or taken its master role. */
  public void tablesChanged(SwitchConnection connection) {
    switches.of(connection).ifPresent(each -> each.tables().auditSoon());
  }

  /** Either connection has ended. */
  public void disconnected(SwitchConnection connection) {
    switches
        .of(connection)
        .ifPresent(session -> {
          loop.report("switch " + session.name() + " is disconnected");
          switches.remove(session);
          var _ = transact(this::keepUp);
        });
  }
}
