package io.quorate.control.core;

import io.quorate.base.text.Printable;
import io.quorate.control.records.Index;
import io.quorate.control.records.RecordMap;
import io.quorate.control.store.ControlStore;
import io.quorate.control.store.ControlStore.Commit;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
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

  /** Then a second read starts beside the first, and a third after twice as long. */
  private static final int READ_TICKS_MAX = 15;

  private final ControlStore store;
  private final ControlLoop loop;
  private final Listener listener;
  private final RecordMap records;
  private long revision;
  private long expected;
  private int stalledTicks;
  private boolean isReading = true;
  private long readTicksMax = READ_TICKS_MAX;
  private boolean isUnreachable;

  /** A call has failed, so the store may have been restarted from a backup. */
  private boolean isInDoubt;

  private int checks;
  private boolean hasDiverged;
  private long restores;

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

  /** True if the store, should it be at the mirror's revision, has the mirror's records. */
  boolean isTrusted() {
    return !isInDoubt;
  }

  /** How often the store was found to have lost commits. */
  long restores() {
    return restores;
  }

  /** Why the mirror may be behind for long. */
  Optional<String> problem() {
    return isUnreachable
        ? Optional.of("the store does not answer")
        : Optional.of("the store is being read").filter(_ -> isReading);
  }

  /** Reads the whole store. The records stay as they are until that has succeeded. */
  void read() {
    attempt++;
    isReading = true;
    stalledTicks = 0;
    readTicksMax = READ_TICKS_MAX;
    askForAll();
  }

  /** Of several reads, the first to be answered counts. Only the latest is repeated. */
  private void askForAll() {
    int mine = attempt;
    long patience = readTicksMax;
    loop.await(
        store.read(),
        contents -> during(mine, () -> replace(contents)),
        reason ->
            retry(
                mine,
                reason,
                () -> {
                  if (patience == readTicksMax) {
                    stalledTicks = 0;
                    askForAll();
                  }
                }));
  }

  private void replace(ControlStore.Contents contents) {
    attempt++;
    reachable();
    if (hasDiverged || Lineage.contradicts(contents, records, revision)) {
      restores++;
      loop.report(
          "the store has gone back, as after a restore: it lacks commits up to revision %s, and is now at %s; switches will follow it"
              .formatted(revision, contents.revision()));
    }
    hasDiverged = false;
    isInDoubt = false;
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
    long before = revision;
    commits.forEach(this::apply);
    if (revision > before && !isReading) {
      // The store has gone on from the mirror's records.
      isInDoubt = false;
    }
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
      if (!Lineage.continues(commit, records)) {
        hasDiverged = true;
        isInDoubt = true;
        read();
        return;
      }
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
    if (isReading && stalledTicks > readTicksMax) {
      loop.report("reading the store has taken " + stalledTicks + " s so far");
      readTicksMax *= 2;
      askForAll();
    } else if (!isReading && stalledTicks > BEHIND_TICKS_MAX) {
      read();
    } else if (isInDoubt) {
      check();
    }
  }

  /** Asks whether the store still has the last commit that the mirror has, or a later one. */
  private void check() {
    Optional<String> key = Lineage.lastKey(records);
    if (isReading || !isInDoubt) {
      return;
    }
    if (key.isEmpty()) {
      isInDoubt = false;
      return;
    }
    int mine = attempt;
    int asked = ++checks;
    String known = records.get(key.get());
    long knownRevision = revision;
    loop.await(
        store.get(key.get()),
        found ->
            during(
                mine,
                () ->
                    checked(
                        found
                            .filter(json ->
                                json.equals(known) || Lineage.revision(json) > knownRevision)
                            .isPresent())),
        reason ->
            retry(
                mine,
                reason,
                () -> {
                  if (asked == checks) {
                    check();
                  }
                }));
  }

  private void checked(boolean isSame) {
    if (isSame) {
      isInDoubt = false;
    } else {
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
    if (!isInDoubt) {
      isInDoubt = true;
      check();
    }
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
