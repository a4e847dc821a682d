package io.quorate.control.etcd;

import com.google.protobuf.ByteString;
import io.quorate.control.store.BlockingStore;
import io.quorate.store.proto.Event;
import io.quorate.store.proto.KeyValue;
import io.quorate.store.proto.RangeRequest;
import io.quorate.store.proto.RangeResponse;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The records in a store that has etcd's API. */
public final class EtcdStore extends BlockingStore {

  /** Heartbeats alone would fill a store that nobody compacts. */
  public static final int USUAL_HISTORY = 2_000;

  private static final int POSITIONS_MAX = 16;
  private static final int KEYS_PER_PAGE = 2_000;

  /** A watch that is ready to go on after a commit. */
  private record Cursor(long after, EtcdCalls.Events events) {}

  private final EtcdCalls etcd;
  private final EtcdLayout layout;
  private final EtcdWriter writer;
  private volatile Consumer<String> log = _ -> {};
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
    this.writer = new EtcdWriter(etcd, layout, history, line -> log.accept(line));
  }

  @Override
  public void reportTo(Consumer<String> operator) {
    log = operator;
  }

  /** All pages are of the revision of the first. */
  @Override
  protected Contents readNow() throws IOException, InterruptedException {
    RangeRequest.Builder request = layout.rangeOfAll().toBuilder().setLimit(KEYS_PER_PAGE);
    RangeResponse page = etcd.range(request.build());
    request.setRevision(page.getHeader().getRevision());
    List<KeyValue> all = new ArrayList<>(page.getKvsList());
    while (page.getMore()) {
      request.setKey(all.getLast().getKey().concat(ByteString.copyFrom(new byte[1])));
      page = etcd.range(request.build());
      all.addAll(page.getKvsList());
    }
    Contents contents = layout.contents(all);
    remember(contents.revision(), request.getRevision());
    writer.doubtStock();
    // The open watch may be the reason for this read.
    replaceIdle(null);
    return contents;
  }

  @Override
  protected long revisionNow() throws IOException, InterruptedException {
    return writer.tally().revision();
  }

  @Override
  public CompletableFuture<Optional<String>> get(String key) {
    return callBlocking(() ->
        etcd.range(layout.rangeOf(key)).getKvsList().stream()
            .findFirst()
            .map(found -> found.getValue().toStringUtf8()));
  }

  @Override
  protected boolean commitNow(Commit commit) throws IOException, InterruptedException {
    return writer.commit(commit);
  }

  @Override
  public CompletableFuture<Boolean> commitFromReserve(Commit commit) {
    return callBlocking(() -> writer.commitFromReserve(commit));
  }

  @Override
  protected List<Commit> awaitCommits(long after) throws IOException, InterruptedException {
    Cursor cursor = idle.getAndSet(null);
    if (cursor != null && cursor.after() == after) {
      return next(after, cursor.events());
    }
    if (cursor != null) {
      cursor.events().close();
    }
    Long position = position(after);
    return position == null ? List.of() : next(after, etcd.watch(layout.watchAfter(position)));
  }

  private List<Commit> next(long after, EtcdCalls.Events events)
      throws IOException, InterruptedException {
    List<Commit> commits = List.of();
    try {
      List<Event> changes = nextOfCommits(events);
      commits = layout.commits(after, changes);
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

  private List<Event> nextOfCommits(EtcdCalls.Events events)
      throws IOException, InterruptedException {
    while (true) {
      List<Event> all = events.next();
      if (all.stream().noneMatch(layout::isOfStock)) {
        return all;
      }
      writer.doubtStock();
      List<Event> changes = layout.withoutStocking(all);
      if (!changes.isEmpty()) {
        return changes;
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
