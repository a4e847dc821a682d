package io.quorate.control.store;

import io.quorate.base.json.JsonText;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Keys and values with one revision, which each commit raises by one. An empty store has revision
 * 0. All calls are linearizable and do not block; their futures may complete on any thread, and
 * fail with a message of one line if the store cannot be reached.
 */
public interface ControlStore extends AutoCloseable {

  /** All keys at one revision. */
  record Contents(long revision, Map<String, String> values) {}

  /**
   * One commit.
   *
   * @param revision that the store has after it
   * @param writes null removes a key
   */
  record Commit(long revision, Map<String, @Nullable String> writes) {

    /** The writes as a JSON object of strings and nulls, for a store that keeps a log. */
    public String json() {
      return JsonText.write(writes);
    }

    /** Reads what {@link #json} has written. */
    public static Commit parse(long revision, String json) {
      if (!(JsonText.parse(json) instanceof Map<?, ?> fields)) {
        throw new IllegalArgumentException("commit " + revision + " is not a JSON object");
      }
      Map<String, @Nullable String> writes = new LinkedHashMap<>();
      fields.forEach((key, value) -> writes.put((String) key, (String) value));
      return new Commit(revision, writes);
    }
  }

  /** The most writes in a commit. */
  int WRITES_MAX = 4_000;

  /** The most bytes of a commit's keys and values, in UTF-8. */
  int BYTES_MAX = 1_200_000;

  CompletableFuture<Contents> read();

  CompletableFuture<Long> revision();

  /**
   * Makes all writes at once, if the store's revision is the one before the commit's; otherwise the
   * result is false. After a failure it may or may not have happened, and may be repeated. If the
   * store refuses it, the future fails with {@link StoreRefusedException}.
   */
  CompletableFuture<Boolean> commit(Commit commit);

  /**
   * As {@link #commit}, for one that was refused although it takes little room: the store may use
   * what it has kept for this. If that is refused too, the commit may come with its removals alone.
   */
  default CompletableFuture<Boolean> commitFromReserve(Commit commit) {
    return commit(commit);
  }

  /** One value. After each failure, a controller checks by it that the store is still the same. */
  default CompletableFuture<Optional<String>> get(String key) {
    return read().thenApply(contents -> Optional.ofNullable(contents.values().get(key)));
  }

  /** Says where failures go that belong to no call, such as a compaction's. Any thread may log. */
  default void reportTo(Consumer<String> log) {}

  /**
   * Waits for commits that follow a revision, and gives them in order. Returns an empty list if the
   * store no longer has the next of them; then the caller must {@link #read}. The revision is the
   * last that a read or a watch has given, and a call abandons the watch before it.
   */
  CompletableFuture<List<Commit>> watch(long after);

  @Override
  void close();
}
