package io.quorate.control.core;

import io.quorate.base.json.JsonText;
import io.quorate.control.inventory.ControllerRecord;
import io.quorate.control.records.RecordSet;
import io.quorate.control.resource.AttributeMap;
import io.quorate.control.store.ControlStore.Commit;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Requests that have run on one revision. Without writes, they wait for proof that it is new. */
final class Round {

  /** How the commit is offered to the store. Each way is tried when the one before is refused. */
  enum Way {
    ORDINARY,
    FROM_RESERVE,
    REMOVALS_ONLY
  }

  /** More than an update or a counter needs, and less than any resource has. */
  private static final int SMALL_GROWTH_CHARS = 128;

  final List<PendingTransaction<?>> requests;
  final Commit commit;
  final long startNs;
  Way way = Way.ORDINARY;

  /** True if no request but the last has written, so that a refusal is meant for that one. */
  boolean isSingle;

  /** {@link Mirror#restores} at its start. */
  long restores;

  int attempts;

  /** The attempts that were sent, and that the store has not refused. */
  int unrefused;

  int ticks;
  int unansweredTicks;

  Round(List<PendingTransaction<?>> requests, Commit commit, long startNs) {
    this.requests = requests;
    this.commit = commit;
    this.startNs = startNs;
  }

  long base() {
    return commit.revision() - 1;
  }

  boolean writes() {
    return !commit.writes().isEmpty();
  }

  boolean mayHaveHappened() {
    return writes() && unrefused > 0;
  }

  /** The commit as its present way has it. */
  Commit offered() {
    if (way != Way.REMOVALS_ONLY) {
      return commit;
    }
    Map<String, @Nullable String> removals = new LinkedHashMap<>(commit.writes());
    removals.values().removeIf(Objects::nonNull);
    return new Commit(commit.revision(), removals);
  }

  /** Takes the next way, if the commit may. The records are those that the requests have run on. */
  boolean tryNextWay(RecordSet records) {
    boolean isOwn =
        requests.stream()
            .filter(PendingTransaction::hasWritten)
            .allMatch(PendingTransaction::isUpkeep);
    if (isSingle && way == Way.ORDINARY && (isOwn || growth(records) <= SMALL_GROWTH_CHARS)) {
      way = Way.FROM_RESERVE;
      return true;
    }
    if (way == Way.FROM_RESERVE && !isOwn && onlyRemoves(records)) {
      way = Way.REMOVALS_ONLY;
      return true;
    }
    return false;
  }

  private Stream<String> keys() {
    return commit.writes().keySet().stream()
        .filter(key -> !key.startsWith(ControllerRecord.PREFIX));
  }

  private long growth(RecordSet records) {
    return keys()
        .mapToLong(key -> length(commit.writes().get(key)) - length(records.get(key)))
        .sum();
  }

  private static long length(@Nullable String json) {
    return json == null ? 0 : json.length();
  }

  /** A removal raises the revision of what the resource was a part of; that may be left out. */
  private boolean onlyRemoves(RecordSet records) {
    return keys().anyMatch(key -> commit.writes().get(key) == null)
        && keys()
            .allMatch(key -> {
              String next = commit.writes().get(key);
              String before = records.get(key);
              return next == null || (before != null && unstamped(before).equals(unstamped(next)));
            });
  }

  private static AttributeMap unstamped(String json) {
    return AttributeMap.from((Map<?, ?>) Objects.requireNonNull(JsonText.parse(json)))
        .with("revision_number", null)
        .with("updated_at", null);
  }
}
