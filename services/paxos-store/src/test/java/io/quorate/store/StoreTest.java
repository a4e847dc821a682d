package io.quorate.store;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.quorate.trunk.config.Address;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A store in a program, called directly. */
@Timeout(120)
@Tag("real")
final class StoreTest {

  private static byte[] bytes(String text) {
    return text.getBytes(UTF_8);
  }

  private static StoreException failureOf(CompletableFuture<?> call) {
    return (StoreException) Objects.requireNonNull(catchThrowable(call::join).getCause());
  }

  @Test
  void aTransactionChangesAllItsKeysOrNone() {
    try (Store store = Store.open(StoreConfig.temporary())) {
      long first = store.put("/a", bytes("1")).join();
      StoreTransaction swap =
          new StoreTransaction()
              .ifUnchanged("/a", first)
              .ifAbsent("/b")
              .delete("/a")
              .put("/b", bytes("1"));

      assertThat(store.commit(swap).join()).hasValue(first + 1);
      assertThat(store.commit(swap).join()).isEmpty();
      assertThat(
              failureOf(store.commit(new StoreTransaction().delete("/b").put("/c", bytes(""), 77))))
          .hasMessage("etcdserver: requested lease not found")
          .matches(e -> !e.isOutcomeUnknown());
      assertThat(failureOf(store.put("", bytes("")))).hasMessage("etcdserver: key is not provided");
      assertThat(store.list("").join().entries())
          .map(Object::toString)
          .containsExactly("/b=1 at 3");
      assertThat(Gateway.of(store).post("kv/range", "{'key':</b>}")).contains("'value':<1>");
    }
  }

  @Test
  void keysHistoryAndLeasesSurviveARestart(@TempDir Path data) {
    long lease;
    try (Store store = Store.open(StoreConfig.of(data))) {
      lease = store.grant(Duration.ofHours(1)).join();
      store.put("k", bytes("old")).join();
      store.commit(new StoreTransaction().put("k", bytes("new"), lease)).join();
    }
    try (Store store = Store.open(StoreConfig.of(data));
        StoreWatch watch = store.watch("k", 1)) {
      assertThat(watch.next().join()).map(StoreEntry::text).containsExactly("old", "new");
      assertThat(store.renew(lease).join()).isTrue();

      store.revoke(lease).join();

      assertThat(watch.next().join()).singleElement().matches(StoreEntry::isDeleted);
      assertThat(store.renew(lease).join()).isFalse();
    }
  }

  @Test
  void aLeaseEndsByItselfButNotEarly() {
    try (Store store = Store.open(StoreConfig.temporary())) {
      long startNs = System.nanoTime();
      long lease = store.grant(Duration.ofSeconds(1)).join();
      long put =
          store.commit(new StoreTransaction().put("k", bytes(""), lease)).join().orElseThrow();

      assertThat(store.watch("", put + 1).next().join())
          .singleElement()
          .matches(StoreEntry::isDeleted);
      assertThat(Duration.ofNanos(System.nanoTime() - startNs))
          .isGreaterThan(Duration.ofSeconds(2));
    }
  }

  @Test
  void aWatchThatReadsLateGetsEveryChangeOnceOrLearnsOfTheCompaction() {
    try (Store store = Store.open(StoreConfig.temporary())) {
      StoreWatch late = store.watch("k", 2);
      StoreWatch tooLate = store.watch("k", 2);
      IntStream.range(0, 3_000)
          .mapToObj(i -> store.put("k" + i % 7, new byte[500]))
          .toList()
          .forEach(CompletableFuture::join);

      List<StoreEntry> seen = new ArrayList<>();
      while (seen.size() < 3_000) {
        seen.addAll(late.next().join());
      }
      store.compact(3_001).join();

      assertThat(seen)
          .map(each -> (int) each.revision())
          .isEqualTo(IntStream.rangeClosed(2, 3_001).boxed().toList());
      StoreWatch after = store.watch("k", 2);
      assertThat(failureOf(after.next()).isCompacted()).isTrue();
      assertThat(failureOf(tooLate.next()).isCompacted()).isTrue();
    }
  }

  @Test
  void thousandsOfWatchesAllGetTheLastChange() {
    try (Store store = Store.open(StoreConfig.temporary())) {
      Iterator<String> stream =
          Gateway.of(store).stream(
              "watch", "{'create_request':{'key':<k>,'start_revision':2}}".repeat(1_000));
      IntStream.range(0, 1_000).forEach(_ -> assertThat(stream.next()).contains("'created':true"));
      IntStream.range(0, 5).forEach(i -> store.put("k", bytes("v" + i)).join());

      int events = 0;
      for (int complete = 0; complete < 1_000; ) {
        String message = stream.next();
        events += message.split("'kv'", -1).length - 1;
        complete += message.contains("<v4>") ? 1 : 0;
      }
      assertThat(events).isEqualTo(5_000);
    }
  }

  @Test
  void aWaitThatIsGivenUpLosesNoChange() {
    try (Store store = Store.open(StoreConfig.temporary());
        StoreWatch watch = store.watch("k", 2)) {
      for (int i = 0; i < 200; i++) {
        CompletableFuture<List<StoreEntry>> first = watch.next();
        long revision = store.put("k", bytes("")).join();

        List<StoreEntry> changes = (first.cancel(false) ? watch.next() : first).join();

        assertThat(changes).map(StoreEntry::revision).containsExactly(revision);
      }
    }
  }

  @Test
  void aTransactionMayNotHoldUpTheMembersWithSorts() {
    StoreTransaction keys = new StoreTransaction();
    IntStream.range(0, 2_000).forEach(i -> keys.put("k" + i, bytes("")));
    String sorts =
        "{'request_range':{'key':<k>,'range_end':<l>,'sort_target':'VALUE','limit':1}},"
            .repeat(126);
    try (Store store = Store.open(StoreConfig.temporary().withTxnOperations(2_000))) {
      store.commit(keys).join();
      Gateway gateway = Gateway.of(store);

      assertThat(gateway.post("kv/txn", "{'success':[" + sorts + "{'request_put':{'key':<a>}}]}"))
          .startsWith("429")
          .contains("too many keys");
      assertThat(gateway.post("kv/txn", "{'success':[" + sorts + "{'request_range':{'key':<a>}}]}"))
          .startsWith("200")
          .doesNotContain("<a>");
    }
  }

  @Test
  void closingEndsWatchesAndLaterCalls() {
    Store store = Store.open(StoreConfig.temporary());
    CompletableFuture<?> waiting = store.watch("", 2).next();

    store.close();

    assertThat(failureOf(waiting)).hasMessage("etcdserver: server stopped");
    assertThat(failureOf(store.get("k"))).hasMessage("etcdserver: server stopped");
    assertThat(failureOf(store.watch("", 2).next())).hasMessage("etcdserver: server stopped");
  }

  @Test
  void aFullStoreRefusesPutsUntilKeysAreDeletedAndCompacted() {
    try (Store store = Store.open(StoreConfig.temporary().withMemoryBytes(100_000))) {
      Gateway gateway = Gateway.of(store);
      store.put("a", new byte[60_000]).join();

      assertThat(failureOf(store.put("b", new byte[60_000])))
          .hasMessage("etcdserver: mvcc: database space exceeded");
      assertThat(gateway.post("maintenance/alarm", "{}"))
          .contains("'alarms':[{'alarm':'NOSPACE'}]");
      assertThat(gateway.get("/health"))
          .isEqualTo("503 {'health':'false','reason':'ALARM NOSPACE'}");

      store.compact(store.delete("a").join()).join();

      assertThat(gateway.get("/health")).isEqualTo("200 {'health':'true','reason':''}");
      assertThat(store.put("b", new byte[60_000]).join()).isEqualTo(4);
    }
  }

  @Test
  void theLimitOnOperationsCanBeRaised() {
    StoreTransaction large = new StoreTransaction();
    IntStream.range(0, 5_000).forEach(i -> large.put("k" + i, bytes("v")));
    try (Store store = Store.open(StoreConfig.temporary().withTxnOperations(5_000))) {
      assertThat(store.commit(large).join()).hasValue(2);
      assertThat(failureOf(store.commit(large.delete("x"))))
          .hasMessageContaining("too many operations");
      assertThat(store.list("k").join().entries()).hasSize(5_000);
      assertThat(
              Gateway.of(store)
                  .post("kv/range", "{'key':<k>,'range_end':<l>}")
                  .split("'value':<v>", -1))
          .hasSize(5_001);
    }
  }

  @Test
  void aRefusedStartLeavesNothingBehind(@TempDir Path folder) {
    StoreConfig config = StoreConfig.of(folder.resolve("data"));
    try (Store other = Store.open(StoreConfig.temporary())) {
      Address taken = Address.parse(other.endpoint().substring("http://".length()));

      assertThatThrownBy(() -> Store.open(config.withListen(taken)))
          .hasMessageStartingWith("cannot listen on " + taken);
      assertThatThrownBy(() -> Store.open(config.withListen(new Address("0.0.0.0", 0))))
          .hasMessageContaining("without TLS");
      assertThatThrownBy(() -> Store.open(config.withMemoryBytes(1L << 50)))
          .hasMessageContaining("raise -Xmx");
      assertThat(Files.exists(folder.resolve("data"))).isFalse();
    }
  }
}
