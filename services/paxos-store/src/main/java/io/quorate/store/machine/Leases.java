package io.quorate.store.machine;

import io.quorate.store.keys.KeyVersion;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** The leases that exist, by id and by their end, and the keys that are attached to each. */
final class Leases {

  /** About what a lease takes of the heap. */
  static final int LEASE_BYTES = 256;

  /**
   * One lease.
   *
   * @param endMs the logged time from which on it may be revoked
   */
  record Lease(long id, long ttlSeconds, long endMs) {
    long digest() {
      return KeyVersion.mix(KeyVersion.mix(KeyVersion.mix(1, id), ttlSeconds), endMs);
    }
  }

  private final NavigableMap<Long, Lease> byId = new TreeMap<>();
  private final NavigableSet<Lease> byEnd =
      new TreeSet<>(Comparator.comparingLong(Lease::endMs).thenComparingLong(Lease::id));
  private final NavigableMap<Long, NavigableSet<byte[]>> keys = new TreeMap<>();
  private long digest;

  @Nullable Lease find(long id) {
    return byId.get(id);
  }

  boolean exists(long id) {
    return byId.containsKey(id);
  }

  /** By ascending id. */
  Collection<Lease> all() {
    return byId.values();
  }

  /** The lease that ends first; null if there is none. */
  @Nullable Lease next() {
    return byEnd.isEmpty() ? null : byEnd.first();
  }

  /** Ascending. */
  Collection<byte[]> keysOf(long id) {
    Collection<byte[]> attached = keys.get(id);
    return attached == null ? List.of() : attached;
  }

  long bytes() {
    return (long) LEASE_BYTES * byId.size();
  }

  long digest() {
    return digest;
  }

  /** Adds a lease, or replaces the one with its id. */
  void put(Lease lease) {
    forget(byId.put(lease.id(), lease));
    byEnd.add(lease);
    digest += lease.digest();
  }

  void remove(long id) {
    forget(byId.remove(id));
    keys.remove(id);
  }

  private void forget(@Nullable Lease lease) {
    if (lease != null) {
      byEnd.remove(lease);
      digest -= lease.digest();
    }
  }

  /** Moves a key from the lease of one version to that of another; null means no version. */
  void move(@Nullable KeyVersion from, @Nullable KeyVersion to) {
    NavigableSet<byte[]> attached = from == null ? null : keys.get(from.lease());
    if (from != null && attached != null) {
      attached.remove(from.key());
    }
    if (to != null && to.lease() != 0) {
      keys.computeIfAbsent(to.lease(), _ -> new TreeSet<>(Arrays::compareUnsigned)).add(to.key());
    }
  }
}
