package io.quorate.store.clients;

import static io.quorate.store.clients.Eventually.eventually;
import static io.quorate.store.clients.Jetcd.bytes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.KV;
import io.etcd.jetcd.options.DeleteOption;
import io.quorate.store.Gateway;
import io.quorate.store.clients.RudeClient.Method;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Members with 256 MiB and the launcher's collector, which end at once if their heap runs out. */
@Tag("long")
@Tag("real")
final class SmallHeapTest {

  private static final List<String> JAVA =
      List.of("-Xmx256m", "-XX:+UseG1GC", "-XX:+ExitOnOutOfMemoryError", "-XX:TieredStopAtLevel=1");

  private static final String FULL = "database space exceeded";
  private static final int ROUNDS_PER_CROWD = 4;

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  private Path folder;

  private StoreProcesses start(int members) throws Exception {
    return new StoreProcesses(folder, members, "request-timeout: 60s", JAVA);
  }

  private static ByteSequence zeros(int length) {
    return ByteSequence.from(new byte[length]);
  }

  /** Returns how many have succeeded. */
  private static int putUntilFull(IntFunction<CompletableFuture<?>> put) {
    for (int count = 0; ; count++) {
      CompletableFuture<?> next = put.apply(count);
      Throwable failure = catchThrowable(next::join);
      if (failure != null) {
        assertThat(failure).hasMessageContaining(FULL);
        return count;
      }
    }
  }

  private static long revision(KV store) {
    return store.get(bytes("/none")).join().getHeader().getRevision();
  }

  /** The collector would give an array of 520 KiB a whole MiB. */
  @Test
  void largeValuesAndKeysFillTheStoreUpToItsLimitAndItStartsAgain() throws Exception {
    try (StoreProcesses store = start(1)) {
      try (Client client = Jetcd.connect(store.endpoint(1))) {
        KV kv = client.getKVClient();
        assertThat(putUntilFull(_ -> kv.put(bytes("/k"), zeros(520 << 10)))).isEqualTo(252);
      }
      store.restartAll();
      try (Client client = Jetcd.connect(store.endpoint(1))) {
        KV kv = client.getKVClient();
        assertThat(kv.compact(revision(kv)).join().getHeader().getRevision()).isEqualTo(253);
        assertThat(putUntilFull(i -> kv.put(bytes("/" + i).concat(zeros(520 << 10)), zeros(0))))
            .isBetween(120, 126);
      }
      store.assertNoLackOfMemory();
    }
  }

  @Test
  void unreadTransactionsAndHalfSentPutsKeepNobodyOut() throws Exception {
    List<RudeClient> clients = new ArrayList<>();
    try (StoreProcesses store = start(1);
        Client polite = Jetcd.connect(store.endpoint(1))) {
      for (int i = 0; i < 100; i++) {
        polite.getKVClient().put(bytes("/k/" + i), zeros(200 << 10)).join();
      }
      byte[] txn = RudeClient.json(Method.TXN, Nuisances.writingAndReading("/k/"));
      for (int i = 0; i < 30; i++) {
        clients.add(new RudeClient(store.address(1)).send(txn, 0));
      }
      for (RudeClient client : clients) {
        assertThat(client.statusLine()).isEqualTo("HTTP/1.1 200");
      }
      byte[] put = RudeClient.json(Method.PUT, Nuisances.put("/k", 1_400 << 10));
      for (int i = 0; i < 200; i++) {
        clients.add(new RudeClient(store.address(1)).send(put, 9));
      }

      assertThat(new Gateway(store.endpoint(1), List.of()).post("kv/put", "{'key':</short>}"))
          .startsWith("200 ");
      awaitLargePut(polite.getKVClient());
      store.assertNoLackOfMemory();
    } finally {
      for (RudeClient client : clients) {
        client.close();
      }
    }
  }

  private static void awaitLargePut(KV store) throws Exception {
    eventually(() ->
        assertThat(catchThrowable(store.put(bytes("/long"), zeros(1_400 << 10))::join)).isNull());
  }

  /**
   * {@code -Dquorate.minutes}, {@code .seed}, {@code .cores} (a share of one) and {@code .members}
   * make it a long run. Without them, each kind of nuisance comes once.
   */
  @Test
  void seededClientsLoseNoWrite() throws Exception {
    long seed = Long.getLong("quorate.seed", 1);
    int members = Integer.getInteger("quorate.members", 1);
    Duration time = Duration.ofMinutes(Integer.getInteger("quorate.minutes", 0));
    System.out.printf(
        "./test --only SmallHeapTest#seededClientsLoseNoWrite -Dquorate.seed=%d"
            + " -Dquorate.members=%d -Dquorate.minutes=%d%n",
        seed, members, time.toMinutes());
    CheckedWrites writes = new CheckedWrites(seed);
    try (StoreProcesses store = start(members)) {
      try (Client client = Jetcd.connect(store.endpoint(1))) {
        new Soak(store, members, client.getKVClient(), writes, seed).run(time);
        eventually(() -> assertThat(catchThrowable(() -> compact(client.getKVClient()))).isNull());
        awaitLargePut(client.getKVClient());
        putUntilFull(_ -> client.getKVClient().put(bytes("/long"), zeros(1_400 << 10)));
      } finally {
        store.assertNoLackOfMemory();
      }
      store.restartAll();
      for (int id = 1; id <= members; id++) {
        try (Client client = Jetcd.connect(store.endpoint(id))) {
          writes.checkAll(client.getKVClient());
        }
      }
      store.assertNoLackOfMemory();
    }
    assertThat(writes.outcomes()).containsKey("OK");
    System.out.println(
        "restarted with a full store and all writes; the puts: " + writes.outcomes());
  }

  /** Deletes what the nuisances have left, so that only the checked keys stay. */
  private static void compact(KV store) {
    store.delete(bytes("/other/"), DeleteOption.builder().isPrefix(true).build()).join();
    Throwable failure = catchThrowable(store.compact(revision(store))::join);
    if (failure != null) {
      assertThat(failure).hasMessageContaining("compacted");
    }
  }

  /** Checked writes among nuisances. The store fills up again and again, and is then compacted. */
  private static final class Soak {
    private final StoreProcesses store;
    private final int members;
    private final KV client;
    private final CheckedWrites writes;
    private final Random random;
    private final long beganNs = System.nanoTime();
    private final long processorNsBefore;
    private long reportedMinutes;
    private int compactions;
    private boolean isLastPaused;

    Soak(StoreProcesses store, int members, KV client, CheckedWrites writes, long seed) {
      this.store = store;
      this.members = members;
      this.client = client;
      this.writes = writes;
      this.random = new Random(seed);
      this.processorNsBefore = processorNs();
    }

    private long processorNs() {
      return store
          .processorTime()
          .plus(ProcessHandle.current().info().totalCpuDuration().orElseThrow())
          .toNanos();
    }

    private Duration elapsed() {
      return Duration.ofNanos(System.nanoTime() - beganNs);
    }

    void run(Duration time) throws Exception {
      Nuisances.Kind[] kinds = Nuisances.Kind.values();
      try (Nuisances nuisances = new Nuisances(random.nextLong())) {
        for (int crowd = 0; crowd < kinds.length || elapsed().compareTo(time) < 0; crowd++) {
          for (int round = 0; round < ROUNDS_PER_CROWD; round++) {
            write();
            nuisances.nextRound();
            keepPace();
          }
          pauseOrResumeLast();
          nuisances.arrive(
              kinds[crowd < kinds.length ? crowd : random.nextInt(kinds.length)],
              store.address(1 + random.nextInt(isLastPaused ? members - 1 : members)));
          store.assertNoLackOfMemory();
          report(crowd);
        }
      }
      if (isLastPaused) {
        store.resume(members);
      }
    }

    /** It then needs a snapshot, while it has a state of its own. */
    private void pauseOrResumeLast() throws Exception {
      if (members >= 3 && random.nextInt(8) == 0) {
        isLastPaused = !isLastPaused;
        if (isLastPaused) {
          store.pause(members);
        } else {
          store.resume(members);
        }
      }
    }

    private void write() {
      boolean compactsIfFull = random.nextInt(3) == 0;
      List<String> outcomes =
          writes.put(client, 1 + random.nextInt(random.nextInt(8) == 0 ? 64 : 16));
      if (compactsIfFull && outcomes.stream().anyMatch(each -> each.contains(FULL))) {
        compactions += catchThrowable(() -> compact(client)) == null ? 1 : 0;
      }
    }

    private void keepPace() throws InterruptedException {
      String cores = System.getProperty("quorate.cores");
      if (cores != null) {
        long dueNs = (long) ((processorNs() - processorNsBefore) / Double.parseDouble(cores));
        Thread.sleep(Duration.ofNanos(dueNs).minus(elapsed()));
      }
    }

    private void report(int crowds) {
      if (elapsed().toMinutes() > reportedMinutes) {
        reportedMinutes = elapsed().toMinutes();
        System.out.printf(
            "minute %d: %d crowds, %d compactions, puts %s%n",
            reportedMinutes, crowds, compactions, writes.outcomes());
      }
    }
  }
}
