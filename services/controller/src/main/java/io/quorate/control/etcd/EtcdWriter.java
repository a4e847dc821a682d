package io.quorate.control.etcd;

import io.quorate.control.store.ControlStore.Commit;
import io.quorate.control.store.StoreRefusedException;
import io.quorate.store.proto.TxnRequest;
import io.quorate.store.proto.TxnResponse;
import io.quorate.store.status.EtcdError;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/**
 * Commits, compacts, and keeps the spare keys and the reserve of {@link EtcdLayout}. Thread-safe.
 */
final class EtcdWriter {

  /** A full store is compacted at most this often, unless something was deleted. */
  private static final Duration COMPACTION_GAP = Duration.ofSeconds(10);

  private static final int STOCKING_ATTEMPTS = 5;
  private static final List<String> REFUSALS =
      List.of(
          EtcdError.NO_SPACE.message(),
          EtcdError.PERMISSION_DENIED.message(),
          EtcdError.REQUEST_TOO_LARGE.message(),
          EtcdError.TOO_MANY_OPERATIONS.message(),
          "message larger than max");

  private final EtcdCalls etcd;
  private final EtcdLayout layout;
  private final int history;
  private final Consumer<String> log;

  /** True while the spare keys and the reserve are believed to be there. */
  private volatile boolean isStocked;

  private volatile long nextCompactionNs = System.nanoTime();
  private final AtomicLong compacted = new AtomicLong();

  EtcdWriter(EtcdCalls etcd, EtcdLayout layout, int history, Consumer<String> log) {
    this.etcd = etcd;
    this.layout = layout;
    this.history = history;
    this.log = log;
  }

  /** True if all members would answer the same. */
  static boolean isRefusal(IOException failure) {
    return REFUSALS.stream().anyMatch(String.valueOf(failure.getMessage())::contains);
  }

  private static boolean says(IOException failure, EtcdError error) {
    return String.valueOf(failure.getMessage()).contains(error.message());
  }

  void doubtStock() {
    isStocked = false;
  }

  /**
   * It needs room for the reserve too, so what a release of that has freed is not used up by it.
   */
  boolean commit(Commit commit) throws IOException, InterruptedException {
    try {
      stock();
      return write(commit);
    } catch (StoreRefusedException e) {
      if (!says(e, EtcdError.NO_SPACE)
          || System.nanoTime() - nextCompactionNs < 0
          || !compactAll()) {
        throw e;
      }
      stock();
      return write(commit);
    }
  }

  boolean commitFromReserve(Commit commit) throws IOException, InterruptedException {
    if (commit.writes().values().stream().allMatch(Objects::isNull)) {
      return spend(commit);
    }
    try {
      stockSpares();
      return write(commit);
    } catch (StoreRefusedException e) {
      if (!says(e, EtcdError.NO_SPACE) || history == 0) {
        throw e;
      }
      txn(layout.releasingReserve());
      doubtStock();
      compactAll();
      stockSpares();
      return write(commit);
    }
  }

  private boolean spend(Commit commit) throws IOException, InterruptedException {
    EtcdLayout.Tally tally = tally();
    if (tally.revision() != commit.revision() - 1) {
      return false;
    }
    if (tally.spares() < 2) {
      throw new StoreRefusedException("the store is full, and has no spare key left", null);
    }
    try {
      return txn(layout.spending(commit, tally)).getSucceeded();
    } finally {
      doubtStock();
      nextCompactionNs = System.nanoTime();
    }
  }

  private boolean write(Commit commit) throws IOException, InterruptedException {
    TxnResponse done = txn(layout.stockedTransaction(commit));
    if (commit.writes().values().stream().anyMatch(Objects::isNull)) {
      nextCompactionNs = System.nanoTime();
    }
    if (done.getSucceeded() && history > 0 && commit.revision() % history == 0) {
      compact(Math.max(1, done.getHeader().getRevision() - history));
    }
    return done.getSucceeded();
  }

  private synchronized void stock() throws IOException, InterruptedException {
    if (isStocked) {
      return;
    }
    // First, so that a doubt which comes meanwhile is kept.
    isStocked = true;
    try {
      stockSpares();
      if (etcd.range(layout.countOfReserve()).getCount() == 0) {
        txn(layout.reserving());
      }
    } catch (IOException | InterruptedException | RuntimeException e) {
      doubtStock();
      throw e;
    }
  }

  private void stockSpares() throws IOException, InterruptedException {
    for (int i = 0; i < STOCKING_ATTEMPTS; i++) {
      EtcdLayout.Tally tally = tally();
      if (tally.isStocked() || txn(layout.stocking(tally)).getSucceeded()) {
        return;
      }
    }
    throw new IOException(
        "the keys below " + layout.revisionKey() + "/ keep changing, or were edited");
  }

  EtcdLayout.Tally tally() throws IOException, InterruptedException {
    return layout.tally(etcd.range(layout.rangeOfRevision()));
  }

  private TxnResponse txn(TxnRequest request) throws IOException, InterruptedException {
    try {
      return etcd.txn(request);
    } catch (IOException e) {
      throw isRefusal(e) ? new StoreRefusedException(String.valueOf(e.getMessage()), e) : e;
    }
  }

  /** Returns false if that has made no room. */
  private boolean compactAll() throws IOException, InterruptedException {
    nextCompactionNs = System.nanoTime() + COMPACTION_GAP.toNanos();
    if (history == 0) {
      return false;
    }
    long latest = etcd.range(layout.rangeOfRevision()).getHeader().getRevision();
    return compacted.getAndSet(latest) != latest && compact(latest);
  }

  private boolean compact(long revision) throws InterruptedException {
    try {
      etcd.compact(revision);
      return true;
    } catch (IOException e) {
      if (!says(e, EtcdError.COMPACTED)) {
        log.accept("the store has not compacted its history: " + e.getMessage());
      }
      return false;
    }
  }
}
