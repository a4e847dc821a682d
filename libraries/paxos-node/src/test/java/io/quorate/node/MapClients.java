package io.quorate.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.check.Checker;
import io.quorate.check.history.History;
import io.quorate.check.history.HistoryRecorder;
import io.quorate.check.history.HistoryWriter;
import io.quorate.check.model.Models;
import io.quorate.check.model.Reading;
import io.quorate.check.verdict.Budget;
import io.quorate.check.verdict.Verdict;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;

/** Clients that append to and read a moving window of keys, and record their history. */
final class MapClients {

  private static final int CLIENTS_PER_NODE = 2;
  private static final int OPERATIONS_PER_KEY = 20;
  private static final int KEYS_AT_ONCE = 4;
  private static final long PAUSE_NS = 5_000_000;
  private static final long PATIENCE_NS = TimeUnit.MINUTES.toNanos(2);

  private final List<MapProcess> nodes;
  private final HistoryRecorder recorder = new HistoryRecorder();
  private final AtomicInteger operations = new AtomicInteger();
  private final ExecutorService threads = Executors.newCachedThreadPool();

  /** For each node, a permit for each append that it has acknowledged. */
  private final List<Semaphore> acknowledged;

  private volatile boolean stopped;

  MapClients(List<MapProcess> nodes) {
    this.nodes = nodes;
    this.acknowledged = nodes.stream().map(_ -> new Semaphore(0)).toList();
    IntStream.range(0, CLIENTS_PER_NODE * nodes.size())
        .forEach(client -> threads.execute(() -> run(client)));
  }

  private void run(int client) {
    Random random = new Random(client);
    MapProcess node = nodes.get(client % nodes.size());
    while (!stopped) {
      int key = operations.get() / OPERATIONS_PER_KEY + random.nextInt(KEYS_AT_ONCE);
      boolean append = random.nextInt(3) > 0;
      if (node.isServing() && call(node, key, append) && append) {
        acknowledged.get(client % nodes.size()).release();
      }
      LockSupport.parkNanos(random.nextLong(PAUSE_NS));
    }
  }

  /** Each operation is a process of its own, since one with an unknown outcome never ends. */
  private boolean call(MapProcess node, int key, boolean append) {
    int id = operations.getAndIncrement();
    String text = append ? id + "," : null;
    synchronized (recorder) {
      recorder.invoke(id, append ? "append" : "get", key, text, System.nanoTime());
    }
    String outcome =
        node.request(append ? "append " + key + " " + text : "get " + key)
            .completeOnTimeout("unknown", PATIENCE_NS, TimeUnit.NANOSECONDS)
            .join();
    synchronized (recorder) {
      switch (outcome) {
        case "refused" -> recorder.fail(id, outcome, System.nanoTime());
        case "unknown" -> recorder.info(id, outcome, System.nanoTime());
        default ->
            recorder.ok(id, append ? text : outcome.substring("ok ".length()), System.nanoTime());
      }
    }
    return outcome.startsWith("ok");
  }

  /** Waits until every node that is serving has acknowledged so many more appends. */
  void awaitAppends(int count) throws InterruptedException {
    acknowledged.forEach(Semaphore::drainPermits);
    for (int i = 0; i < nodes.size(); i++) {
      assertThat(
              !nodes.get(i).isServing()
                  || acknowledged.get(i).tryAcquire(count, PATIENCE_NS, TimeUnit.NANOSECONDS))
          .as("node %d makes progress", i + 1)
          .isTrue();
    }
  }

  /** Ends the history, saves it in the folder, and checks it. */
  Verdict check(Path folder) throws IOException {
    History history = finish();
    HistoryWriter.writeEdn(history, folder.resolve("history.edn"));
    Verdict verdict =
        Checker.check(
            history, Models.keyValue("", Reading.DEFAULT), Budget.of(Duration.ofMinutes(5)));
    System.out.println(history.size() + " operations: " + verdict.getClass().getSimpleName());
    return verdict;
  }

  /** Stops the load, reads every key at every node, and returns the history. */
  private History finish() {
    stop();
    int keys = operations.get() / OPERATIONS_PER_KEY + KEYS_AT_ONCE;
    List<CompletableFuture<Void>> reads = new ArrayList<>();
    try (ExecutorService readers = Executors.newFixedThreadPool(32)) {
      for (MapProcess node : nodes) {
        IntStream.range(0, keys)
            .forEach(key -> reads.add(CompletableFuture.runAsync(() -> read(node, key), readers)));
      }
    }
    reads.forEach(CompletableFuture::join);
    return recorder.history();
  }

  private void read(MapProcess node, int key) {
    for (int attempt = 0; !call(node, key, false); attempt++) {
      assertThat(attempt).as("failed reads of key %d", key).isLessThan(5);
    }
  }

  void stop() {
    stopped = true;
    threads.close();
  }
}
