package io.quorate.control.core;

import io.quorate.control.inventory.ControllerRecord;
import io.quorate.control.inventory.Ownership;
import io.quorate.control.inventory.PortRecord;
import io.quorate.control.inventory.SwitchRecord;
import io.quorate.control.records.Edit;
import io.quorate.control.records.RecordSet;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Who is alive. A controller's lease lasts while its record changes. The others count their own
 * successful heartbeats in the meantime, so clocks need not agree, and nothing expires while the
 * store is down.
 */
final class ControllerLeases {

  static final Duration TICK = Duration.ofSeconds(1);

  private static final int LEASE_TICKS = 5;
  private static final int OVERDUE_TICKS = 2;
  private static final int PORTS_PER_GRACE_TICK = 250;

  /** Long enough for a switch to find another controller, or one that has restarted. */
  private static final int LOST_TICKS = 15;

  private final String name;
  private final long incarnation;

  /** For each other controller's key, the ticks since its record last changed. */
  private final Map<String, Integer> silentTicks = new TreeMap<>();

  /** For each switch that is not lost yet, the ticks since it last had an owner. */
  private Map<String, Integer> ownerlessTicks = new TreeMap<>();

  private long rounds;

  /** That of its last commit; 0 before the first. */
  private long committedRevision;

  private boolean hasReachedStore;

  ControllerLeases(String name, long incarnation) {
    this.name = name;
    this.incarnation = incarnation;
  }

  String ownKey() {
    return ControllerRecord.key(name);
  }

  /** For a commit on these records. No two calls give the same. */
  String ownRecord(long revision, RecordSet records) {
    return Lineage.stamp(new ControllerRecord(name, incarnation, revision), ++rounds, records);
  }

  boolean isOwnRecord(@Nullable String json) {
    return json != null
        && RecordSet.parse(ControllerRecord.class, json).incarnation() == incarnation;
  }

  boolean isOwn(Ownership owner) {
    return hasOwnName(owner) && owner.incarnation() == incarnation;
  }

  boolean hasOwnName(Ownership owner) {
    return owner.controller().equals(name);
  }

  Ownership ownership(long generation, boolean synced, long waited) {
    return new Ownership(name, incarnation, generation, synced, waited);
  }

  /**
   * True if a later controller has taken this one's name. A restored store may show an earlier one.
   */
  boolean isReplaced(RecordSet records) {
    String json = records.get(ownKey());
    return isRegistered() && !isOwnRecord(json) && Lineage.revision(json) > committedRevision;
  }

  boolean isRegistered() {
    return committedRevision > 0;
  }

  /** A commit of this controller has succeeded. */
  void renewed(long revision) {
    committedRevision = revision;
    hasReachedStore = true;
  }

  /** A read has succeeded, which is all that a controller without peers does when it is idle. */
  void reachedStore() {
    hasReachedStore |= !hasPeers();
  }

  boolean hasPeers() {
    return !silentTicks.isEmpty();
  }

  boolean isPeerOverdue() {
    return silentTicks.values().stream().anyMatch(ticks -> ticks >= OVERDUE_TICKS);
  }

  void changed(String key, RecordSet records) {
    if (key.startsWith(ControllerRecord.PREFIX) && !key.equals(ownKey())) {
      if (records.get(key) == null) {
        silentTicks.remove(key);
      } else {
        silentTicks.put(key, 0);
      }
    } else if (key.startsWith(Ownership.PREFIX)) {
      ownerlessTicks.remove(key.substring(Ownership.PREFIX.length()));
    }
  }

  void tick(RecordSet records) {
    if (!hasReachedStore) {
      return;
    }
    hasReachedStore = false;
    silentTicks.replaceAll((_, ticks) -> ticks + 1);
    Map<String, Integer> ownerless = new TreeMap<>();
    for (String json : records.under(SwitchRecord.PREFIX).values()) {
      SwitchRecord known = RecordSet.parse(SwitchRecord.class, json);
      if (!known.lost() && records.get(Ownership.key(known.name())) == null) {
        ownerless.put(known.name(), ownerlessTicks.getOrDefault(known.name(), 0) + 1);
      }
    }
    ownerlessTicks = ownerless;
  }

  /** Ends the leases that have run out, and marks the switches that nobody reaches. */
  void sweep(Edit edit) {
    silentTicks.forEach((key, ticks) -> {
      if (ticks >= LEASE_TICKS && ticks >= LEASE_TICKS + graceTicks(key, edit)) {
        edit.remove(key);
      }
    });
    for (String key : List.copyOf(edit.under(Ownership.PREFIX).keySet())) {
      if (!isAlive(edit.find(Ownership.class, key).orElseThrow(), edit)) {
        edit.remove(key);
      }
    }
    ownerlessTicks.forEach((switchName, ticks) -> {
      String key = SwitchRecord.key(switchName);
      if (ticks >= LOST_TICKS && edit.get(Ownership.key(switchName)) == null) {
        edit.find(SwitchRecord.class, key).ifPresent(known -> edit.put(key, known.asLost()));
      }
    });
  }

  /**
   * A controller has no heartbeat while it computes a switch's tables from nothing. If that cost it
   * the lease, a large switch would pass from one controller to the next for ever.
   */
  private static int graceTicks(String controllerKey, RecordSet records) {
    boolean isComputing =
        records.under(Ownership.PREFIX).values().stream()
            .map(json -> RecordSet.parse(Ownership.class, json))
            .anyMatch(owner ->
                !owner.synced() && ControllerRecord.key(owner.controller()).equals(controllerKey));
    return isComputing ? records.under(PortRecord.PREFIX).size() / PORTS_PER_GRACE_TICK : 0;
  }

  private boolean isAlive(Ownership owner, RecordSet records) {
    return hasOwnName(owner)
        ? isOwn(owner)
        : records
            .find(ControllerRecord.class, ControllerRecord.key(owner.controller()))
            .filter(running -> running.incarnation() == owner.incarnation())
            .isPresent();
  }
}
