package io.quorate.control.core;

import io.quorate.base.text.Printable;
import io.quorate.control.records.Index;
import io.quorate.control.records.RecordMap;
import io.quorate.control.store.ControlStore;
import io.quorate.control.store.ControlStore.Commit;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A copy of the whole store: one read, and then each commit in order. */
final class Mirror {

  /** Runs on the controller's thread. */
  interface Listener {
    /** A record has changed; the others of its revision may not have yet. */
    void changed(String key);

    /** The mirror shows a new revision, after one commit or, for null, after a read. */
    void reached(@Nullable Commit commit);
  }

  private static final Duration RETRY = Duration.ofMillis(200);

  /** A watch may fall silent without failing, as that of a member cut off from the others does. */
  private static final int BEHIND_TICKS_MAX = 2;

  private static final int READ_TICKS_MAX = 15;

  private final ControlStore store;
  private final ControlLoop loop;
  private final Listener listener;
  private final RecordMap records;
  private long revision;
  private long expected;
  private int stalledTicks;
  private boolean isReading = true;
  private boolean isUnreachable;

  /** Answers to the calls of an earlier attempt are ignored. */
  private int attempt;

  Mirror(ControlStore store, List<Index> indexes, ControlLoop loop, Listener listener) {
    this.store = store;
    this.loop = loop;
    this.listener = listener;
    this.records = new RecordMap(indexes, _ -> {});
  }

  RecordMap records() {
    return records;
  }

  long revision() {
    return revision;
  }

  /** False until the whole store has been read, and while it is read again. */
  boolean isFollowing() {
    return !isReading;
  }

  /** Reads the whole store. The records stay as they are until that has succeeded. */
  void read() {
    int mine = ++attempt;
    isReading = true;
    stalledTicks = 0;
    loop.await(
        store.read(),
        contents -> during(mine, () -> replace(contents)),
        reason -> retry(mine, reason, this::read));
  }

  private void replace(ControlStore.Contents contents) {
    reachable();
    List<String> gone =
        records.under("").keySet().stream()
            .filter(key -> !RecordMap.isIndexKey(key) && !contents.values().containsKey(key))
            .toList();
    gone.forEach(key -> set(key, null));
    contents.values().forEach(this::set);
    revision = contents.revision();
    expected = revision;
    isReading = false;
    watch(revision);
    listener.reached(null);
  }

  private void watch(long after) {
    int mine = attempt;
    loop.await(
        store.watch(after),
        commits -> during(mine, () -> follow(commits)),
        reason -> retry(mine, reason, () -> watch(after)));
  }

  private void follow(List<Commit> commits) {
    reachable();
    int mine = attempt;
    commits.forEach(this::apply);
    if (commits.isEmpty() || commits.getLast().revision() > revision) {
      // The pause keeps a store that compacts all the time from causing a busy loop.
      loop.after(RETRY, () -> during(mine, this::read));
    } else {
      during(mine, () -> watch(commits.getLast().revision()));
    }
  }

  /** Takes the next commit, from the watch or from the controller that has just made it. */
  void apply(Commit commit) {
    if (!isReading && commit.revision() == revision + 1) {
      commit.writes().forEach(this::set);
      revision++;
      stalledTicks = 0;
      listener.reached(commit);
    }
  }

  private void set(String key, @Nullable String json) {
    if (Objects.equals(json, records.get(key))) {
      return;
    }
    if (RecordMap.isIndexKey(key)) {
      ignore(key, "a key must not begin with @");
      return;
    }
    try {
      if (json != null) {
        RecordCheck.require(key, json);
      }
      records.set(key, json);
    } catch (RuntimeException e) {
      // A module's index may throw anything at a record that somebody has edited.
      ignore(key, e instanceof IllegalArgumentException ? e.getMessage() : "a field is invalid");
      records.set(key, null);
    }
    listener.changed(key);
  }

  private void ignore(String key, @Nullable String reason) {
    loop.report("ignoring " + Printable.visible(key) + " in the store: " + reason);
  }

  /** The store is known to have reached a revision. */
  void expect(long reached) {
    expected = Math.max(expected, reached);
  }

  void tick() {
    boolean isStalled = isReading || expected > revision;
    stalledTicks = isStalled ? stalledTicks + 1 : 0;
    if (stalledTicks > (isReading ? READ_TICKS_MAX : BEHIND_TICKS_MAX)) {
      read();
    }
  }

  void stop() {
    attempt++;
    isReading = true;
  }

  private void retry(int failed, String reason, Runnable call) {
    during(failed, () -> unreachable(reason));
    loop.after(RETRY, () -> during(failed, call));
  }

  /** Tells the operator of the first failure in a row. */
  void unreachable(String reason) {
    if (!isUnreachable) {
      loop.report("the store does not answer: " + reason);
    }
    isUnreachable = true;
  }

  void reachable() {
    if (isUnreachable) {
      loop.report("the store answers again");
    }
    isUnreachable = false;
  }

  private void during(int started, Runnable step) {
    if (started == attempt) {
      step.run();
    }
  }
}
