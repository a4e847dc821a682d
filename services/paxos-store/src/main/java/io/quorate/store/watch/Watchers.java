package io.quorate.store.watch;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.quorate.store.keys.KeyRange;
import io.quorate.store.keys.KeyVersion;
import io.quorate.store.keys.Keyspace;
import io.quorate.store.proto.ResponseHeader;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongFunction;

/**
 * The watches that one thread serves. It is shown newer and newer keyspaces, and wakes the watches
 * that their changes concern. Writers never wait for it, and a watch that is behind takes no memory
 * but its cursor.
 */
public final class Watchers {

  /** Each watch that is woken scans the changes that woke it, so these come in slices. */
  private static final int SLICE_CHANGES = 256;

  private static final int SHARED_BATCHES_MAX = 64;

  private record BatchKey(Watch.Selection selection, long from) {}

  private final LongFunction<ResponseHeader> headers;
  private final Map<ByteString, Set<Watch>> byKey = new LinkedHashMap<>();
  private final Map<KeyRange, Set<Watch>> byRange = new LinkedHashMap<>();
  private final Map<BatchKey, EventBatch> sharedBatches = new LinkedHashMap<>();
  private final List<WatchStream> woken = new ArrayList<>();
  private Keyspace keys;
  private long revision;
  private long wakeUps;

  /**
   * Starts with no watches.
   *
   * @param headers makes a response's header from its revision
   */
  public Watchers(Keyspace keys, LongFunction<ResponseHeader> headers) {
    this.keys = keys;
    this.revision = keys.revision();
    this.headers = headers;
  }

  public WatchStream open(WatchStream.Client client) {
    return new WatchStream(this, client);
  }

  /** Sends what is new, as far as clients take it. A keyspace that is not newer is ignored. */
  public void advance(Keyspace newer) {
    boolean isLoaded = keys.isUnloaded() && newer.revision() == keys.revision();
    if (!isLoaded && newer.revision() <= keys.revision() && newer.compacted() <= keys.compacted()) {
      return;
    }
    keys = newer;
    sharedBatches.clear();
    while (revision < newer.revision()) {
      long from = revision + 1;
      if (from < newer.compacted()) {
        revision = newer.compacted() - 1;
        byKey.values().forEach(watches -> wake(watches, from));
        byRange.values().forEach(watches -> wake(watches, from));
      } else {
        wakeForSlice(from);
      }
      sharedBatches.clear();
      List<WatchStream> streams = List.copyOf(woken);
      woken.clear();
      streams.forEach(WatchStream::resume);
    }
  }

  private void wakeForSlice(long from) {
    List<KeyVersion> rest = keys.changes(from, keys.revision());
    revision = rest.size() > SLICE_CHANGES ? rest.get(SLICE_CHANGES).revision() : keys.revision();
    byte[][] changed =
        keys.changes(from, revision).stream().map(KeyVersion::key).toArray(byte[][]::new);
    for (int i = 0; i < changed.length && !byKey.isEmpty(); i++) {
      Set<Watch> watches = byKey.get(UnsafeByteOperations.unsafeWrap(changed[i]));
      if (watches != null) {
        wake(watches, from);
      }
    }
    Arrays.sort(changed, Arrays::compareUnsigned);
    byRange.forEach((range, watches) -> {
      int found = Arrays.binarySearch(changed, range.start(), Arrays::compareUnsigned);
      int first = found >= 0 ? found : -found - 1;
      if (first < changed.length && !range.endsBefore(changed[first])) {
        wake(watches, from);
      }
    });
  }

  private void wake(Set<Watch> watches, long from) {
    for (Watch watch : watches) {
      if (!watch.isBehind && watch.next <= revision) {
        wakeUps++;
        watch.next = Math.max(watch.next, from);
        if (watch.stream.enqueue(watch)) {
          woken.add(watch.stream);
        }
      }
    }
  }

  /** How often a watch has been woken so far: a measure of the work done. */
  public long wakeUps() {
    return wakeUps;
  }

  /** Up to this revision, every watch has been told or is behind. */
  long revision() {
    return revision;
  }

  long compacted() {
    return keys.compacted();
  }

  ResponseHeader header() {
    return headers.apply(revision);
  }

  /** The next events of a watch that is behind. */
  EventBatch read(Watch watch) {
    if (sharedBatches.size() >= SHARED_BATCHES_MAX) {
      sharedBatches.clear();
    }
    return sharedBatches.computeIfAbsent(
        new BatchKey(watch.selection, watch.next),
        key -> new EventBatch(keys, key.selection(), key.from(), revision));
  }

  void add(Watch watch) {
    KeyRange range = watch.selection.range();
    if (range.isOneKey()) {
      byKey.computeIfAbsent(keyOf(range), _ -> new LinkedHashSet<>()).add(watch);
    } else {
      byRange.computeIfAbsent(range, _ -> new LinkedHashSet<>()).add(watch);
    }
  }

  void remove(Watch watch) {
    KeyRange range = watch.selection.range();
    if (range.isOneKey()) {
      remove(byKey, keyOf(range), watch);
    } else {
      remove(byRange, range, watch);
    }
  }

  private static <K> void remove(Map<K, Set<Watch>> index, K key, Watch watch) {
    Set<Watch> watches = index.get(key);
    if (watches != null && watches.remove(watch) && watches.isEmpty()) {
      index.remove(key);
    }
  }

  private static ByteString keyOf(KeyRange range) {
    return UnsafeByteOperations.unsafeWrap(range.start());
  }
}
