package io.quorate.cli;

import io.quorate.control.etcd.EtcdKind;
import io.quorate.control.server.ControlConfig;
import io.quorate.control.server.ControlServer;
import io.quorate.control.store.ControlStore;
import io.quorate.operations.lab.LabSwitch;
import io.quorate.operations.lab.SwitchLab;
import io.quorate.store.Store;
import io.quorate.store.StoreConfig;
import io.quorate.trunk.config.Address;
import io.quorate.trunk.config.ConfigValue;
import java.net.UnixDomainSocketAddress;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;

/** Controllers in this process, which share a store and dial the switches of a lab. */
final class LabControllers implements AutoCloseable {

  private final SwitchLab lab;
  private final Store store =
      Store.open(StoreConfig.temporary().withTxnOperations(ControlStore.WRITES_MAX + 1));
  private final List<String> log = new CopyOnWriteArrayList<>();

  LabControllers(SwitchLab lab) {
    this.lab = lab;
  }

  /** What all controllers have reported. */
  List<String> log() {
    return log;
  }

  ControlServer start(String name, boolean dials, int port) {
    return start(name, dials, port, newLink());
  }

  StoreLink newLink() {
    return new StoreLink();
  }

  ControlServer start(String name, boolean dials, int port, StoreLink link) {
    ControlConfig config =
        ControlConfig.of(() -> link)
            .withName(name)
            .withListen(new Address("127.0.0.1", port))
            .withLog(line -> {
              log.add(line);
              System.err.println(name + ": " + line);
            });
    for (LabSwitch each : dials ? lab.switches() : List.<LabSwitch>of()) {
      config =
          config.withDialledSwitch(
              UnixDomainSocketAddress.of(each.runDirectory().resolve("db.sock")));
    }
    return ControlServer.open(config);
  }

  /** Drops all history. */
  void compact() {
    store.compact(store.put("/elsewhere", new byte[0]).join()).join();
  }

  /** One controller's connection to the store. */
  final class StoreLink implements ControlStore {
    final AtomicInteger reads = new AtomicInteger();

    /** How often a watch has found its history gone. */
    final AtomicInteger compactions = new AtomicInteger();

    private final CompletableFuture<Boolean> watchEnded = new CompletableFuture<>();
    private final ControlStore inner =
        new EtcdKind()
            .configure(ConfigValue.parse("store", "endpoints: ['" + store.endpoint() + "']"))
            .get();
    private volatile CompletableFuture<Boolean> gate = CompletableFuture.completedFuture(true);

    /** Holds all calls. The future completes when the next commit has ended the watch. */
    CompletableFuture<Boolean> cut() {
      gate = new CompletableFuture<>();
      return watchEnded;
    }

    void restore() {
      gate.complete(true);
    }

    @Override
    public CompletableFuture<Contents> read() {
      reads.incrementAndGet();
      return gate.thenCompose(_ -> inner.read());
    }

    @Override
    public CompletableFuture<Long> revision() {
      return gate.thenCompose(_ -> inner.revision());
    }

    @Override
    public CompletableFuture<Boolean> commit(Commit commit) {
      return gate.thenCompose(_ -> inner.commit(commit));
    }

    @Override
    public CompletableFuture<List<Commit>> watch(long after) {
      if (!gate.isDone()) {
        // A call abandons the watch before it, as a broken connection would.
        var _ = inner.watch(-1).thenRun(() -> watchEnded.complete(true));
      }
      return gate.thenCompose(_ -> inner.watch(after))
          .thenApply(commits -> {
            compactions.addAndGet(commits.isEmpty() ? 1 : 0);
            return commits;
          });
    }

    @Override
    public void close() {
      inner.close();
    }
  }

  @Override
  public void close() {
    store.close();
  }
}
