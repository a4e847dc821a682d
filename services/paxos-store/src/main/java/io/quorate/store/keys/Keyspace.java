package io.quorate.store.keys;

import io.quorate.store.status.Code;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import org.jspecify.annotations.Nullable;

/**
 * All keys at all revisions that have not been compacted. Immutable, and cheap to change: a change
 * returns a new keyspace that shares nearly everything with this one. Changes must form one line; a
 * keyspace may be changed a second time only if the first result is dropped unread.
 */
public final class Keyspace {

  /** As etcd's, an empty store is at revision 1. */
  public static final Keyspace EMPTY = new Keyspace(KeyTree.EMPTY, ChangeLog.EMPTY, 1, -1, 0, 0, 0);

  private static final byte[] NO_VALUE = new byte[0];

  private final KeyTree index;
  private final ChangeLog history;
  private final long revision;
  private final long compacted;
  private final long bytes;
  private final long wastedBytes;
  private final long digest;

  Keyspace(
      KeyTree index,
      ChangeLog history,
      long revision,
      long compacted,
      long bytes,
      long wastedBytes,
      long digest) {
    this.index = index;
    this.history = history;
    this.revision = revision;
    this.compacted = compacted;
    this.bytes = bytes;
    this.wastedBytes = wastedBytes;
    this.digest = digest;
  }

  /** Stands in while the next state is loaded: it has this revision, and none that can be read. */
  public Keyspace unloaded() {
    return new Keyspace(KeyTree.EMPTY, ChangeLog.EMPTY, revision, revision + 1, 0, 0, 0);
  }

  public boolean isUnloaded() {
    return compacted > revision;
  }

  /** Throws the status that sends a reader elsewhere, who must not take the keys for missing. */
  public void requireLoaded() {
    if (isUnloaded()) {
      throw Code.UNAVAILABLE.with("this member is loading a snapshot");
    }
  }

  KeyTree index() {
    return index;
  }

  ChangeLog history() {
    return history;
  }

  public long revision() {
    return revision;
  }

  /** The oldest revision that can be read; -1 before the first compaction. */
  public long compacted() {
    return compacted;
  }

  /** The memory that all versions take. */
  public long bytes() {
    return bytes;
  }

  /** What long keys may take beyond {@link #bytes}, by which stored commands were decided. */
  public long wastedBytes() {
    return wastedBytes;
  }

  /** A digest of all versions up to a revision that can be read. */
  public long digest(long upTo) {
    long sum = digest;
    for (KeyVersion later : changes(upTo + 1, revision)) {
      sum -= later.digest();
    }
    return sum;
  }

  /** The key's latest version; null if it does not exist. */
  public @Nullable KeyVersion get(byte[] key) {
    requireLoaded();
    return asOf(index.get(key), revision);
  }

  /**
   * One key's changes from a revision on that can be read, in order. Null if there are more than
   * the limit, since they are found from the last one back.
   */
  public @Nullable List<KeyVersion> changesOf(byte[] key, long from, int limit) {
    List<KeyVersion> newestFirst = new ArrayList<>();
    for (KeyVersion each = index.get(key);
        each != null && each.revision() >= from;
        each = replacedBy(each)) {
      if (newestFirst.size() == limit) {
        return null;
      }
      newestFirst.add(each);
    }
    return newestFirst.reversed();
  }

  /** What the key of a version was at a revision that is no later; null if it did not exist. */
  public @Nullable KeyVersion asOf(@Nullable KeyVersion version, long at) {
    assert at >= compacted;
    KeyVersion found = version;
    while (found != null && found.revision() > at) {
      found = history.replaced(found.position());
    }
    return found == null || found.isTombstone() ? null : found;
  }

  /** The version, or tombstone, that one of the {@link #changes} has replaced. */
  public @Nullable KeyVersion replacedBy(KeyVersion change) {
    return history.replaced(change.position());
  }

  /** Walks only the range's ends, and the keys near those created or deleted since the revision. */
  public long count(KeyRange range, long at) {
    if (range.isOneKey()) {
      return asOf(index.get(range.start()), at) == null ? 0 : 1;
    }
    return index.count(range, at, version -> asOf(version, at) != null);
  }

  /** The keys that existed at a revision, ascending. They are looked up as they are asked for. */
  public Iterable<KeyVersion> range(KeyRange range, long at) {
    requireLoaded();
    if (range.isOneKey()) {
      KeyVersion only = asOf(index.get(range.start()), at);
      return only == null ? List.of() : List.of(only);
    }
    return () -> new Existing(index.iterator(range), at);
  }

  private final class Existing implements Iterator<KeyVersion> {
    private final Iterator<KeyVersion> latest;
    private final long at;
    private @Nullable KeyVersion next;

    Existing(Iterator<KeyVersion> latest, long at) {
      this.latest = latest;
      this.at = at;
    }

    @Override
    public boolean hasNext() {
      while (next == null && latest.hasNext()) {
        next = asOf(latest.next(), at);
      }
      return next != null;
    }

    @Override
    public KeyVersion next() {
      if (!hasNext() || next == null) {
        throw new NoSuchElementException();
      }
      KeyVersion result = next;
      next = null;
      return result;
    }
  }

  /** The changes of some revisions, both ends included, in order. The list is a view. */
  public List<KeyVersion> changes(long from, long to) {
    assert from >= compacted;
    long first = history.positionOf(from);
    long end = to >= revision ? history.end() : history.positionOf(to + 1);
    int size = Math.toIntExact(Math.max(0, end - first));
    return new AbstractList<>() {
      @Override
      public KeyVersion get(int i) {
        return history.version(first + i);
      }

      @Override
      public int size() {
        return size;
      }
    };
  }

  /**
   * Gives a key a value.
   *
   * @param at the next revision or, for a further change of the same transaction, the current one
   */
  public Keyspace put(byte[] key, byte[] value, long lease, long at) {
    assert at >= revision;
    KeyVersion replaced = index.get(key);
    KeyVersion existing = asOf(replaced, revision);
    KeyVersion version =
        new KeyVersion(
            replaced == null ? key : replaced.key(),
            KeyVersion.store(value),
            existing == null ? at : existing.createRevision(),
            at,
            existing == null ? 1 : existing.number() + 1,
            lease,
            history.end(),
            KeyVersion.checksum(key, value));
    ChangeLog longer = history.extended(1);
    longer.set(version, replaced);
    return changed(List.of(version), index.with(version), longer, at);
  }

  /**
   * Deletes keys.
   *
   * @param latest their latest versions, by ascending key
   * @param at as for {@link #put}
   */
  public Keyspace delete(List<KeyVersion> latest, long at) {
    if (latest.isEmpty()) {
      return this;
    }
    ChangeLog longer = history.extended(latest.size());
    List<KeyVersion> tombstones = new ArrayList<>(latest.size());
    for (KeyVersion replaced : latest) {
      long position = history.end() + tombstones.size();
      int checksum = KeyVersion.checksum(replaced.key(), NO_VALUE);
      KeyVersion tombstone =
          new KeyVersion(replaced.key(), NO_VALUE, 0, at, 0, 0, position, checksum);
      longer.set(tombstone, replaced);
      tombstones.add(tombstone);
    }
    return changed(tombstones, index.with(tombstones), longer, at);
  }

  private Keyspace changed(List<KeyVersion> versions, KeyTree newIndex, ChangeLog longer, long at) {
    long newBytes = bytes;
    long newWaste = wastedBytes;
    long newDigest = digest;
    for (KeyVersion version : versions) {
      newBytes += version.bytes();
      newWaste += version.wastedBytes();
      newDigest += version.digest();
    }
    return new Keyspace(newIndex, longer, at, compacted, newBytes, newWaste, newDigest);
  }

  /**
   * Drops what only reads and watches before a revision could see. That revision's own changes
   * stay, deletes too. A revision in the future becomes the current one.
   */
  public Keyspace compact(long at) {
    assert at > compacted;
    long newBytes = bytes;
    long newWaste = wastedBytes;
    long newDigest = digest;
    for (KeyVersion change : changes(compacted, at)) {
      KeyVersion replaced = replacedBy(change);
      if (replaced != null && !replaced.isTombstone() && replaced.revision() < at) {
        newBytes -= replaced.bytes();
        newWaste -= replaced.wastedBytes();
        newDigest -= replaced.digest();
      }
      if (change.isTombstone() && change.revision() < at) {
        newBytes -= change.bytes();
        newWaste -= change.wastedBytes();
        newDigest -= change.digest();
      }
    }
    return new Keyspace(
        index.withoutTombstones(at),
        history.from(at),
        Math.max(revision, at),
        at,
        newBytes,
        newWaste,
        newDigest);
  }
}
