package io.quorate.store.clients;

import static io.quorate.store.clients.Eventually.eventually;
import static io.quorate.store.clients.Jetcd.bytes;
import static io.quorate.store.clients.Jetcd.text;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.etcd.jetcd.Client;
import io.etcd.jetcd.KV;
import io.etcd.jetcd.options.GetOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Transactions, leases, watches and compactions at each of three members, and their checks. */
final class Load implements AutoCloseable {
  private static final int TTL_SECONDS = 2;
  private static final int WRITERS_PER_MEMBER = 3;

  private final List<Client> clients;
  private final ListAppends lists = new ListAppends();
  private final List<Watcher> watchers = List.of(new Watcher(1), new Watcher(2), new Watcher(3));
  private final AtomicIntegerArray commits = new AtomicIntegerArray(4);
  private final AtomicInteger compactions = new AtomicInteger();

  /** For each leased key, when the last grant or renewal that succeeded was called. */
  private final Map<String, Long> renewedAtNs = new ConcurrentHashMap<>();

  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final List<Future<?>> writers = new ArrayList<>();
  private volatile boolean isWriting = true;

  Load(StoreProcesses store) {
    this.clients = Stream.of(1, 2, 3).map(store::endpoint).map(Jetcd::connect).toList();
    for (int id = 1; id <= clients.size(); id++) {
      start(id, clients.get(id - 1));
    }
    writers.add(repeat(() -> isWriting, this::compact));
    watchers.forEach(each -> {
      var _ =
          repeat(
              () -> !threads.isShutdown(),
              () -> {
                each.follow(clients);
                Thread.sleep(50);
              });
    });
  }

  private void start(int id, Client client) {
    for (int i = 0; i < WRITERS_PER_MEMBER; i++) {
      int process = id * WRITERS_PER_MEMBER + i;
      Random random = new Random(process);
      writers.add(repeat(() -> isWriting, () -> transact(id, process, random)));
    }
    Random random = new Random(-id);
    writers.add(repeat(() -> isWriting, () -> holdLease(client, random.nextInt(4))));
  }

  /** Faults fail requests, so only other exceptions end it. */
  private Future<?> repeat(BooleanSupplier goesOn, Eventually.Check action) {
    return threads.submit(() -> {
      while (goesOn.getAsBoolean()) {
        try {
          action.run();
        } catch (ExecutionException | TimeoutException _) {
          Thread.sleep(100);
        }
      }
      return null;
    });
  }

  private void transact(int id, int process, Random random) throws InterruptedException {
    if (lists.run(process, clients.get(id - 1).getKVClient(), random)) {
      commits.incrementAndGet(id);
    } else {
      Thread.sleep(20);
    }
  }

  /** Renews a lease a few times, and then lets it run out. */
  private void holdLease(Client client, int renewals) throws Exception {
    long calledAtNs = System.nanoTime();
    long lease = Jetcd.answer(client.getLeaseClient().grant(TTL_SECONDS)).getID();
    String key = "/lease/" + lease;
    Jetcd.answer(client.getKVClient().put(bytes(key), bytes("held"), Jetcd.leased(lease)));
    renewedAtNs.put(key, calledAtNs);
    for (int i = 0; i < renewals; i++) {
      Thread.sleep(400);
      calledAtNs = System.nanoTime();
      Jetcd.answer(client.getLeaseClient().keepAliveOnce(lease));
      renewedAtNs.put(key, calledAtNs);
    }
  }

  /** As far as it can without taking from a watcher what that still needs. */
  private void compact() throws Exception {
    Thread.sleep(500);
    long revision = watchers.stream().mapToLong(Watcher::revision).min().orElseThrow() + 1;
    Client client = clients.get((int) (revision % clients.size()));
    Jetcd.answer(client.getKVClient().compact(revision));
    compactions.incrementAndGet();
  }

  /** Waits until further transactions have committed at each of these members. */
  void awaitCommits(List<Integer> ids) throws Exception {
    List<Integer> before = ids.stream().map(commits::get).toList();
    for (int i = 0; i < ids.size(); i++) {
      int id = ids.get(i);
      int goal = before.get(i) + 30;
      eventually(() -> assertThat(commits.get(id)).as("commits at %d", id).isGreaterThan(goal));
    }
  }

  /** Waits until every watcher has seen all that a member has now. */
  long awaitWatchers(int id) throws Exception {
    long revision =
        clients.get(id - 1).getKVClient().get(bytes("/")).get().getHeader().getRevision();
    eventually(
        () -> assertThat(watchers).map(Watcher::revision).allMatch(seen -> seen >= revision));
    return revision;
  }

  /** Stops writing, waits for the leases to end, and checks all that the clients have seen. */
  void check() throws Exception {
    eventually(() -> assertThat(compactions).hasPositiveValue());
    isWriting = false;
    for (Future<?> writer : writers) {
      writer.get();
    }
    lists.assertStrictlySerializable();
    KV kv = clients.getFirst().getKVClient();
    GetOption prefix = GetOption.builder().isPrefix(true).build();
    eventually(() -> assertThat(kv.get(bytes("/lease/"), prefix).get().getKvs()).isEmpty());
    long last = awaitWatchers(1);

    List<Watcher.Change> changes = upTo(last, watchers.getFirst());
    assertThat(changes)
        .doesNotHaveDuplicates()
        .isSortedAccordingTo(Comparator.comparingLong(Watcher.Change::revision));
    assertThat(changes.stream().map(Watcher.Change::revision).distinct().count())
        .isEqualTo(last - 1);
    assertThat(lists.written().stream().filter(Predicate.not(Set.copyOf(changes)::contains)))
        .as("answered, but not watched")
        .isEmpty();
    for (Watcher watcher : watchers) {
      assertThat(upTo(last, watcher)).isEqualTo(changes);
      assertNoLeaseEndedEarly(watcher.deletedAtNs());
    }
    assertEqualKeys(last);
  }

  private static List<Watcher.Change> upTo(long revision, Watcher watcher) {
    return watcher.changes().stream().filter(each -> each.revision() <= revision).toList();
  }

  private void assertNoLeaseEndedEarly(Map<String, Long> deletedAtNs) {
    assertThat(renewedAtNs)
        .isNotEmpty()
        .allSatisfy((key, calledAtNs) ->
            assertThat(deletedAtNs.get(key))
                .as(key)
                .isGreaterThanOrEqualTo(calledAtNs + SECONDS.toNanos(TTL_SECONDS)));
  }

  private void assertEqualKeys(long revision) throws Exception {
    GetOption all = GetOption.builder().isPrefix(true).withRevision(revision).build();
    List<List<String>> states = new ArrayList<>();
    for (Client client : clients) {
      states.add(
          client.getKVClient().get(bytes("/"), all).get().getKvs().stream()
              .map(kv -> kv.getModRevision() + text(kv.getKey()) + "=" + text(kv.getValue()))
              .toList());
    }
    assertThat(states).containsOnly(states.getFirst());
  }

  @Override
  public void close() {
    isWriting = false;
    threads.shutdownNow();
    threads.close();
    clients.forEach(Client::close);
  }
}
