package io.quorate.control.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.base.random.SeededRandom;
import io.quorate.control.store.ControlStore.Commit;
import io.quorate.control.store.ControlStore.Contents;
import io.quorate.trunk.config.ConfigValue;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** What every kind of store must do. Each test has a store of its own, on one server. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
public abstract class ControlStoreContract {

  private final List<ControlStore> opened = new ArrayList<>();
  private int tests;
  private ControlStore one;
  private ControlStore other;

  protected ControlStoreContract() {}

  /** A new client of the store of this name. */
  protected abstract ControlStore connect(String name);

  /** Kills the server, and starts it with its data. */
  protected abstract void restartServer() throws Exception;

  /** After so many commits, the store no longer has the first. */
  protected abstract int commitsUntilCompacted();

  /** Reads a store's settings as a controller's file has them. */
  protected static ControlStore configured(ControlStoreKind kind, String yaml) {
    return kind.configure(ConfigValue.parse("c1.yaml", yaml)).get();
  }

  private ControlStore client() {
    opened.add(connect("test" + tests));
    return opened.getLast();
  }

  @BeforeEach
  final void open() throws InterruptedException {
    tests++;
    one = client();
    other = client();
    assertThat(answer(one::read)).isEqualTo(new Contents(0, Map.of()));
    assertThat(answer(other::read).revision()).isZero();
  }

  @AfterEach
  final void close() {
    opened.forEach(ControlStore::close);
    opened.clear();
  }

  /** Any call may fail while a server starts, or on a slow machine. */
  private static <T> T answer(Supplier<CompletableFuture<T>> call) throws InterruptedException {
    for (int failures = 0; ; failures++) {
      try {
        return call.get().get();
      } catch (ExecutionException e) {
        if (failures == 1_200) {
          throw new AssertionError(e);
        }
        Thread.sleep(100);
      }
    }
  }

  /** A key and its value in turn; "-" removes. */
  private static Commit commit(long revision, String... writes) {
    Map<String, @Nullable String> map = new LinkedHashMap<>();
    for (int i = 0; i < writes.length; i += 2) {
      map.put(writes[i], writes[i + 1].equals("-") ? null : writes[i + 1]);
    }
    return new Commit(revision, map);
  }

  private void make(Commit commit) throws InterruptedException {
    // A repeated attempt is refused if the first has succeeded.
    if (!answer(() -> one.commit(commit))) {
      assertThat(answer(one::revision)).isEqualTo(commit.revision());
    }
  }

  private List<Commit> watch(long after, long until) throws InterruptedException {
    List<Commit> seen = new ArrayList<>();
    while (after + seen.size() < until) {
      List<Commit> next = answer(() -> other.watch(after + seen.size()));
      assertThat(next).isNotEmpty();
      seen.addAll(next);
    }
    return seen;
  }

  @Test
  final void anotherClientReadsWhatWasCommitted() throws InterruptedException {
    String odd = "{\"name\":\"Zoë \\\"/\\\\ \uD83D\uDE00\"}";
    make(commit(1, "ports/a", "{}", "ports/b", "{}", "interfaces/s 1/é%", odd));
    make(commit(2, "ports/a", "-", "ports/b", "{\"n\":2}", "ports/never", "-"));

    assertThat(answer(other::revision)).isEqualTo(2);
    assertThat(answer(other::read))
        .isEqualTo(new Contents(2, Map.of("ports/b", "{\"n\":2}", "interfaces/s 1/é%", odd)));
  }

  @Test
  final void oneValueCanBeRead() throws InterruptedException {
    make(commit(1, "a/1", "{}", "a/10", "{\"n\":1}"));

    assertThat(answer(() -> other.get("a/1"))).contains("{}");
    assertThat(answer(() -> other.get("a/"))).isEmpty();
  }

  @Test
  final void aCommitFromTheReserveIsACommitLikeAnyOther() throws InterruptedException {
    List<Commit> made =
        List.of(
            commit(1, "a/1", "{}", "a/2", "{}"),
            commit(2, "a/1", "-"),
            commit(3, "a/2", "-"),
            commit(4, "a/3", "{}"));
    make(made.getFirst());

    for (Commit next : made.subList(1, 4)) {
      var _ = answer(() -> one.commitFromReserve(next));
      assertThat(answer(() -> other.commit(commit(next.revision(), "a/stale", "{}")))).isFalse();
      assertThat(answer(() -> other.commitFromReserve(commit(next.revision(), "a/3", "-"))))
          .isFalse();
      assertThat(answer(other::revision)).isEqualTo(next.revision());
    }

    assertThat(watch(0, 4)).isEqualTo(made);
    assertThat(answer(other::read)).isEqualTo(new Contents(4, Map.of("a/3", "{}")));
  }

  @Test
  final void aCommitOnAnyOtherRevisionChangesNothing() throws InterruptedException {
    assertThat(answer(() -> other.commit(commit(2, "a/early", "{}")))).isFalse();
    make(commit(1, "a/1", "{}"));
    make(commit(2, "a/2", "{}"));

    for (long stale : List.of(1L, 2L, 4L)) {
      assertThat(answer(() -> other.commit(commit(stale, "a/1", "-", "a/x", "{}")))).isFalse();
    }
    assertThat(answer(other::read)).isEqualTo(new Contents(2, Map.of("a/1", "{}", "a/2", "{}")));
  }

  @Test
  final void ofTwoCommitsAtOnceOneWinsWhole() throws InterruptedException, ExecutionException {
    for (int revision = 1; revision <= 20; revision++) {
      String mine = "{\"one\":" + revision + "}";
      String theirs = "{\"other\":" + revision + "}";
      Commit first = commit(revision, "a/x", mine, "a/y", mine);
      Commit second = commit(revision, "a/y", theirs, "a/x", theirs);
      var racing = other.commit(second).exceptionally(_ -> false);
      boolean hasWon = answer(() -> one.commit(first));

      assertThat(hasWon && racing.get()).isFalse();
      Contents after = answer(one::read);
      assertThat(after.revision()).isEqualTo(revision);
      assertThat(after.values())
          .isIn(hasWon ? List.of(first.writes()) : List.of(first.writes(), second.writes()));
    }
  }

  @Test
  final void aWatchGivesEachCommitWholeAndInOrder() throws Exception {
    List<Commit> made = new ArrayList<>(List.of(commit(1, "a/0", "{}")));
    CompletableFuture<List<Commit>> waiting = other.watch(0);
    assertThat(waiting).isNotDone();
    make(made.getFirst());
    assertThat(waiting.exceptionally(_ -> made).get()).isEqualTo(made);

    for (int i = 1; i < 30; i++) {
      made.add(commit(i + 1, "a/" + (i - 1), "-", "a/" + i, "{}"));
      make(made.getLast());
    }
    assertThat(answer(other::read).revision()).isEqualTo(30);
    make(commit(31, "b/1", "{}"));

    assertThat(watch(0, 31)).startsWith(made.toArray(Commit[]::new));
    assertThat(watch(30, 31)).containsExactly(commit(31, "b/1", "{}"));
  }

  @Test
  final void theLargestCommitFits() throws InterruptedException {
    Map<String, @Nullable String> writes = new TreeMap<>();
    RandomGenerator random = new SeededRandom(1);
    for (int i = 0; i < ControlStore.WRITES_MAX; i++) {
      String key = "ports/" + (10_000 + i);
      byte[] noise = new byte[(ControlStore.BYTES_MAX / ControlStore.WRITES_MAX - 20) * 3 / 4];
      random.nextBytes(noise);
      writes.put(key, "{\"n\":\"" + Base64.getEncoder().encodeToString(noise) + "\"}");
    }
    make(new Commit(1, writes));

    assertThat(answer(other::read).values()).isEqualTo(writes);
    assertThat(watch(0, 1)).containsExactly(new Commit(1, writes));
  }

  @Test
  final void aWatchThatIsCompactedPastSaysSo() throws InterruptedException {
    int last = commitsUntilCompacted();
    for (int i = 1; i <= last; i++) {
      make(commit(i, "a/" + (i - 1), "-", "a/" + i, "{}"));
    }
    while (!answer(() -> other.watch(0)).isEmpty()) {
      // Compaction may go on in the background.
      Thread.sleep(50);
    }

    assertThat(answer(other::read)).isEqualTo(new Contents(last, Map.of("a/" + last, "{}")));
    assertThat(answer(() -> other.commit(commit(1, "a/stale", "{}")))).isFalse();
    make(commit(last + 1, "b/1", "{}"));
    assertThat(watch(last, last + 1)).containsExactly(commit(last + 1, "b/1", "{}"));
  }

  @Test
  final void clientsGoOnAfterTheServerWasKilled() throws Exception {
    make(commit(1, "a/1", "{}"));
    assertThat(watch(0, 1)).hasSize(1);
    restartServer();
    make(commit(2, "a/2", "{}"));

    assertThat(watch(1, 2)).containsExactly(commit(2, "a/2", "{}"));
    assertThat(answer(other::read).values()).containsOnlyKeys("a/1", "a/2");
  }
}
