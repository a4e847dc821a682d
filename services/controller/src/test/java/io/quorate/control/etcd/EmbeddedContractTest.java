package io.quorate.control.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.control.store.ControlStore;
import io.quorate.control.store.ControlStoreContract;
import io.quorate.store.Store;
import io.quorate.store.StoreConfig;
import io.quorate.store.proto.RangeRequest;
import io.quorate.store.proto.RangeResponse;
import io.quorate.store.proto.TxnRequest;
import io.quorate.store.proto.TxnResponse;
import io.quorate.store.proto.WatchCreateRequest;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The store within the controller's process. */
@Tag("real")
final class EmbeddedContractTest extends ControlStoreContract {

  private StoreConfig config;
  private EmbeddedEtcd member;

  @BeforeAll
  void start(@TempDir Path folder) {
    config = StoreConfig.of(folder).withoutClients().withTxnOperations(ControlStore.WRITES_MAX + 1);
    member = new EmbeddedEtcd(Store.open(config));
  }

  @AfterAll
  void stop() {
    member.close();
  }

  @Override
  protected ControlStore connect(String name) {
    return new EtcdStore(new Borrowed(), new EtcdLayout("/" + name + "/"), 50);
  }

  @Override
  protected void restartServer() {
    member.close();
    member = new EmbeddedEtcd(Store.open(config));
  }

  @Override
  protected int commitsUntilCompacted() {
    return 100;
  }

  @Test
  void aHistoryThatAnotherHasCompactedIsNoFailure() throws Exception {
    List<String> log = new CopyOnWriteArrayList<>();
    try (ControlStore store = connect("twice")) {
      store.reportTo(log::add);
      for (int i = 1; i <= commitsUntilCompacted(); i++) {
        assertThat(store.commit(new ControlStore.Commit(i, Map.of("a/1", "{}"))).get()).isTrue();
        member.compact(
            member.range(new EtcdLayout("/twice/").rangeOfRevision()).getHeader().getRevision());
      }
    }

    assertThat(log).isEmpty();
  }

  /** The current member, which a client must not close. */
  private final class Borrowed implements EtcdCalls {
    @Override
    public RangeResponse range(RangeRequest request) throws IOException, InterruptedException {
      return member.range(request);
    }

    @Override
    public TxnResponse txn(TxnRequest request) throws IOException, InterruptedException {
      return member.txn(request);
    }

    @Override
    public void compact(long revision) throws IOException, InterruptedException {
      member.compact(revision);
    }

    @Override
    public Events watch(WatchCreateRequest request) {
      return member.watch(request);
    }

    @Override
    public void close() {}
  }
}
