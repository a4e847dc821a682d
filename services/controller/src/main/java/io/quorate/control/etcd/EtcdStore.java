package io.quorate.control.etcd;

import io.quorate.control.store.BlockingStore;
import io.quorate.store.proto.Event;
import io.quorate.store.proto.RangeResponse;
import io.quorate.store.proto.TxnResponse;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** The records in a store that has etcd's API. */
public final class EtcdStore extends BlockingStore {

  /** Heartbeats alone would fill a store that nobody compacts. */
  public static final int USUAL_HISTORY = 2_000;

  private static final int POSITIONS_MAX = 16;

  /** A watch that is ready to go on after a commit. */
  private record Cursor(long after, EtcdCalls.Events events) {}

  private final EtcdCalls etcd;
  private final EtcdLayout layout;
  private final int history;
  private final AtomicReference<@Nullable Cursor> idle = new AtomicReference<>();

  /** For the latest revisions that were given out, etcd's own. */
  private final LinkedHashMap<Long, Long> positions = new LinkedHashMap<>();

  /**
   * Takes over the client.
   *
   * @param history how many of etcd's revisions survive a compaction; 0 never compacts
   */
  public EtcdStore(EtcdCalls etcd, EtcdLayout layout, int history) {
    this.etcd = etcd;
    this.layout = layout;
    this.history = history;
  }

  @Override
  protected Contents readNow() throws IOException, InterruptedException {
    RangeResponse all = etcd.range(layout.rangeOfAll());
    Contents contents = layout.contents(all.getKvsList());
    remember(contents.revision(), all.getHeader().getRevision());
    // The open watch may be the reason for this read.
    replaceIdle(null);
    return contents;
  }

  @Override
  protected long revisionNow() throws IOException, InterruptedException {
    return layout.contents(etcd.range(layout.rangeOfRevision()).getKvsList()).revision();
  }

  @Override
  protected boolean commitNow(Commit commit) throws IOException, InterruptedException {
    TxnResponse done = etcd.txn(layout.transaction(commit));
    if (done.getSucceeded() && history > 0 && commit.revision() % history == 0) {
      try {
        etcd.compact(Math.max(1, done.getHeader().getRevision() - history));
      } catch (IOException _) {
        // Somebody has compacted further already, or the next attempt will do it.
      }
    }
    return done.getSucceeded();
  }

  @Override
  protected List<Commit> awaitCommits(long after) throws IOException, InterruptedException {
    Cursor cursor = idle.getAndSet(null);
    if (cursor != null && cursor.after() == after) {
      return next(cursor.events());
    }
    if (cursor != null) {
      cursor.events().close();
    }
    Long position = position(after);
    return position == null ? List.of() : next(etcd.watch(layout.watchAfter(position)));
  }

  private List<Commit> next(EtcdCalls.Events events) throws IOException, InterruptedException {
    List<Commit> commits = List.of();
    try {
      List<Event> changes = events.next();
      commits = layout.commits(changes);
      if (!commits.isEmpty()) {
        remember(commits.getLast().revision(), changes.getLast().getKv().getModRevision());
        replaceIdle(new Cursor(commits.getLast().revision(), events));
      }
      return commits;
    } finally {
      if (commits.isEmpty()) {
        events.close();
      }
    }
  }

  private void replaceIdle(@Nullable Cursor next) {
    Cursor before = idle.getAndSet(next);
    if (before != null) {
      before.events().close();
    }
  }

  private synchronized void remember(long revision, long etcdRevision) {
    positions.putLast(revision, etcdRevision);
    if (positions.size() > POSITIONS_MAX) {
      positions.pollFirstEntry();
    }
  }

  private synchronized @Nullable Long position(long revision) {
    return positions.get(revision);
  }

  @Override
  protected void closeClient() {
    replaceIdle(null);
    etcd.close();
  }
}
