package io.quorate.store.clients;

import static io.quorate.store.clients.Eventually.eventually;
import static io.quorate.store.clients.Jetcd.bytes;
import static io.quorate.store.clients.Jetcd.text;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.Election;
import io.etcd.jetcd.KV;
import io.etcd.jetcd.KeyValue;
import io.etcd.jetcd.Lease;
import io.etcd.jetcd.Watch;
import io.etcd.jetcd.election.CampaignResponse;
import io.etcd.jetcd.election.LeaderKey;
import io.etcd.jetcd.election.LeaderResponse;
import io.etcd.jetcd.election.NoLeaderException;
import io.etcd.jetcd.election.NotLeaderException;
import io.etcd.jetcd.kv.TxnResponse;
import io.etcd.jetcd.lock.LockResponse;
import io.etcd.jetcd.op.Cmp;
import io.etcd.jetcd.op.CmpTarget;
import io.etcd.jetcd.op.Op;
import io.etcd.jetcd.options.GetOption;
import io.etcd.jetcd.options.LeaseOption;
import io.etcd.jetcd.options.PutOption;
import io.etcd.jetcd.options.WatchOption;
import io.etcd.jetcd.watch.WatchEvent;
import io.etcd.jetcd.watch.WatchResponse;
import io.quorate.store.Gateway;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** etcd's Java client against three processes, with a connection to each. */
@Timeout(300)
@Tag("real")
class JetcdTest {
  private static final GetOption COUNT =
      GetOption.builder().isPrefix(true).withCountOnly(true).build();

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  private static Path folder;

  private static StoreProcesses store;
  private static List<Client> clients;

  @BeforeAll
  static void start() throws Exception {
    store = new StoreProcesses(folder, 3, "request-timeout: 60s");
    clients = Stream.of(1, 2, 3).map(store::endpoint).map(Jetcd::connect).toList();
  }

  @AfterAll
  static void stop() {
    clients.forEach(Client::close);
    store.close();
  }

  private static Client at(int id) {
    return clients.get(id - 1);
  }

  private static KV kv(int id) {
    return at(id).getKVClient();
  }

  private static long grant() throws Exception {
    return at(1).getLeaseClient().grant(600).get().getID();
  }

  private static void awaitCount(String prefix, long count) throws Exception {
    eventually(() -> assertThat(kv(1).get(bytes(prefix), COUNT).get().getCount()).isEqualTo(count));
  }

  @Test
  void aTransactionComparesAndSwaps() throws Exception {
    ByteSequence key = bytes("/txn");
    long revision = kv(1).put(key, bytes("old")).get().getHeader().getRevision();
    Callable<TxnResponse> swap =
        () ->
            kv(2)
                .txn()
                .If(new Cmp(key, Cmp.Op.EQUAL, CmpTarget.modRevision(revision)))
                .Then(Op.put(key, bytes("new"), PutOption.DEFAULT))
                .Else(Op.get(key, GetOption.DEFAULT))
                .commit()
                .get();

    assertThat(swap.call().isSucceeded()).isTrue();
    KeyValue found = swap.call().getGetResponses().getFirst().getKvs().getFirst();
    assertThat(text(found.getValue())).isEqualTo("new");
    assertThat(found.getVersion()).isEqualTo(2);
    assertThat(kv(3).delete(key).get().getDeleted()).isEqualTo(1);
  }

  /** Xline has given two writes one revision (xline-kv/Xline#848), and lost events (#677). */
  @Test
  void concurrentWritesHaveTheirOwnRevisionsAndAreAllWatched() throws Exception {
    long first = kv(1).get(bytes("/")).get().getHeader().getRevision() + 1;
    Map<Long, String> written = new ConcurrentSkipListMap<>();
    List<CompletableFuture<?>> puts = new ArrayList<>();
    for (int i = 0; i < 600; i++) {
      String key = "/many/" + i;
      puts.add(
          kv(i % 3 + 1)
              .put(bytes(key), bytes("v"))
              .thenAccept(put -> written.put(put.getHeader().getRevision(), key + "=v")));
    }
    puts.get(100).get();
    Queue<WatchEvent> events = new ConcurrentLinkedQueue<>();
    WatchOption option = WatchOption.builder().isPrefix(true).withRevision(first).build();

    try (var _ =
        at(2)
            .getWatchClient()
            .watch(bytes("/many/"), option, got -> events.addAll(got.getEvents()))) {
      puts.forEach(CompletableFuture::join);
      assertThat(written).hasSize(600);
      eventually(() -> assertThat(events).hasSize(600));
    }
    assertThat(events).map(Jetcd::text).containsExactlyElementsOf(written.values());
  }

  @Test
  void aLeaseIsRenewedAndAShortOneEnds() throws Exception {
    long lease = grant();
    kv(2).put(bytes("/lease/long"), bytes("v"), Jetcd.leased(lease)).get();
    Lease leases = at(3).getLeaseClient();

    assertThat(leases.keepAliveOnce(lease).get().getTTL()).isEqualTo(600);
    LeaseOption withKeys = LeaseOption.builder().withAttachedKeys().build();
    assertThat(leases.timeToLive(lease, withKeys).get().getKeys())
        .containsExactly(bytes("/lease/long"));

    long brief = leases.grant(2).get().getID();
    eventually(() -> assertThat(leases.timeToLive(brief, withKeys).get().getTTL()).isEqualTo(-1));
    assertThatThrownBy(leases.keepAliveOnce(brief)::get).hasMessageContaining("lease not found");
    awaitCount("/lease/", 1);
    leases.revoke(lease).get();
    awaitCount("/lease/", 0);
  }

  @Test
  void aLockSkipsAWaiterWhoseLeaseHasEnded() throws Exception {
    ByteSequence name = bytes("/lock");
    LockResponse held = at(1).getLockClient().lock(name, grant()).get();
    long lost = grant();
    Future<LockResponse> second = at(2).getLockClient().lock(name, lost);
    awaitCount("/lock/", 2);
    Future<LockResponse> third = at(3).getLockClient().lock(name, grant());
    awaitCount("/lock/", 3);

    at(1).getLeaseClient().revoke(lost).get();
    assertThatThrownBy(second::get).hasMessageContaining("session is expired");
    assertThat(third).isNotDone();

    long freed = at(1).getLockClient().unlock(held.getKey()).get().getHeader().getRevision();
    assertThat(third.get().getHeader().getRevision()).isGreaterThanOrEqualTo(freed);
  }

  /** In etcd-io/etcd#18879, new watches stayed silent after a client with many had gone. */
  @Test
  void aClientThatGoesAwayLeavesNoWatchAndNoPlaceInAQueue() throws Exception {
    ByteSequence key = bytes("/gone");
    long revision = kv(1).put(key, bytes("before")).get().getHeader().getRevision();
    at(1).getLockClient().lock(key, grant()).get();
    try (Client leaving = Jetcd.connect(store.endpoint(2))) {
      BlockingQueue<WatchResponse> seen = new LinkedBlockingQueue<>();
      for (int i = 0; i < 200; i++) {
        var _ =
            leaving
                .getWatchClient()
                .watch(key, WatchOption.builder().withRevision(revision).build(), seen::add);
      }
      var _ = leaving.getLockClient().lock(key, grant());
      eventually(() -> assertThat(seen).hasSize(200));
      awaitCount("/gone/", 2);
    }

    awaitCount("/gone/", 1);
    BlockingQueue<String> seen = new LinkedBlockingQueue<>();
    try (var _ = watch(2, key, WatchOption.builder().withRevision(revision + 1), seen)) {
      kv(1).put(key, bytes("after")).get();
      assertThat(seen.take()).isEqualTo("/gone=after");
    }
  }

  @Test
  void anElectionHasOneLeaderAtATime() throws Exception {
    ByteSequence name = bytes("/election");
    Election election = at(1).getElectionClient();
    assertThatThrownBy(election.leader(name)::get).hasCauseInstanceOf(NoLeaderException.class);
    LeaderKey anna = election.campaign(name, grant(), bytes("anna")).get().getLeader();
    Observer observer = new Observer(new LinkedBlockingQueue<>());
    at(3).getElectionClient().observe(name, observer);
    assertThat(observer.seen().take()).isEqualTo("anna");
    Future<CampaignResponse> ben = at(2).getElectionClient().campaign(name, grant(), bytes("ben"));
    awaitCount("/election/", 2);

    election.proclaim(anna, bytes("still anna")).get();
    assertThat(ben).isNotDone();
    election.resign(anna).get();

    assertThat(election.leader(name).get().getKv().getKey())
        .isEqualTo(ben.get().getLeader().getKey());
    assertThatThrownBy(election.proclaim(anna, bytes("again"))::get)
        .hasCauseInstanceOf(NotLeaderException.class);
    assertThat(observer.seen().take()).isEqualTo("still anna");
    assertThat(observer.seen().take()).isEqualTo("ben");
  }

  private record Observer(BlockingQueue<String> seen) implements Election.Listener {
    @Override
    public void onNext(LeaderResponse response) {
      seen.add(text(response.getKv().getValue()));
    }

    @Override
    public void onError(Throwable error) {
      seen.add(error.toString());
    }

    @Override
    public void onCompleted() {
      seen.add("the end");
    }
  }

  @Test
  void aLeaderThatIsCutOffEndsTheWatchesThatRequireALeader() throws Exception {
    int alone = store.leader();
    ByteSequence key = bytes("/cut-off");
    long revision = kv(alone).put(key, bytes("before")).get().getHeader().getRevision();
    BlockingQueue<String> strict = new LinkedBlockingQueue<>();
    BlockingQueue<String> patient = new LinkedBlockingQueue<>();
    try (var _ =
            watch(
                alone,
                key,
                WatchOption.builder().withRevision(revision).withRequireLeader(true),
                strict);
        var _ = watch(alone, key, WatchOption.builder().withRevision(revision), patient)) {
      assertThat(List.of(strict.take(), patient.take())).containsOnly("/cut-off=before");
      store.pause(alone % 3 + 1);
      store.pause((alone + 1) % 3 + 1);
      try {
        assertThat(strict.take()).contains("etcdserver: no leader");
        assertThat(new Gateway(store.endpoint(alone), List.of()).get("/health")).startsWith("503");
        GetOption old = GetOption.builder().withSerializable(true).build();
        assertThat(kv(alone).get(key, old).get().getCount()).isEqualTo(1);
      } finally {
        store.resume(alone % 3 + 1);
        store.resume((alone + 1) % 3 + 1);
      }
      kv(alone).put(key, bytes("after")).get();
      assertThat(patient.take()).isEqualTo("/cut-off=after");
    }
  }

  private static Watch.Watcher watch(
      int id, ByteSequence key, WatchOption.Builder option, Queue<String> seen) {
    return at(id)
        .getWatchClient()
        .watch(
            key,
            option.build(),
            response -> response.getEvents().forEach(event -> seen.add(text(event))),
            error -> seen.add(error.toString()));
  }
}
