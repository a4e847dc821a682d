package io.quorate.store.machine;

import io.quorate.store.access.Access;
import io.quorate.store.keys.Keyspace;
import io.quorate.store.machine.Leases.Lease;
import java.util.List;
import java.util.SortedMap;

/** The machines that new groups begin with, when they do not begin empty. */
public final class FirstState {

  private FirstState() {}

  /**
   * Has keys from elsewhere.
   *
   * @param ttlSeconds by lease, for at least all leases of the keys
   */
  public static StoreMachine of(Keyspace keys, SortedMap<Long, Long> ttlSeconds, Access access) {
    List<Lease> leases =
        ttlSeconds.entrySet().stream()
            .map(lease -> started(lease.getKey(), lease.getValue(), 0))
            .toList();
    return machine(new StoreImage(0, access, Cluster.NEW, leases, keys, List.of()));
  }

  /**
   * Continues a machine at a later revision, without its history, members and alarms. Leases get
   * their full time, since their holders may have renewed them later than the machine knows.
   *
   * @param timeMs the logged time at which the new group begins
   */
  public static StoreMachine after(StoreMachine old, long revision, long timeMs) {
    StoreImage image = old.image();
    assert revision > image.keys().revision();
    long nowMs = Math.max(timeMs, image.timeMs());
    List<Lease> leases =
        image.leases().stream().map(each -> started(each.id(), each.ttlSeconds(), nowMs)).toList();
    return machine(
        new StoreImage(
            nowMs, image.access(), Cluster.NEW, leases, image.keys().compact(revision), List.of()));
  }

  private static Lease started(long id, long ttlSeconds, long nowMs) {
    long granted =
        Math.clamp(ttlSeconds, StoreMachine.TTL_SECONDS_MIN, StoreMachine.TTL_SECONDS_MAX);
    return new Lease(id, granted, nowMs + granted * 1000);
  }

  private static StoreMachine machine(StoreImage image) {
    StoreMachine machine = new StoreMachine();
    machine.restore(image);
    return machine;
  }
}
