package io.quorate.fabric.switchprogram;

import io.quorate.base.program.LogDisk;
import io.quorate.paxos.Bootstrap;
import io.quorate.paxos.Effect;
import io.quorate.paxos.message.Message;
import io.quorate.paxos.store.LogReader;
import io.quorate.paxos.store.RecordCodec;
import io.quorate.paxos.store.Recovered;
import io.quorate.paxos.store.StoreRecord;
import java.util.ArrayDeque;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Enforces the write-ahead rule of {@link Effect}: effects after a record wait until the record is
 * durable.
 *
 * <p>One sync runs at a time. Records appended meanwhile share the next sync (group commit).
 *
 * <p>A commit waits for one sync. A chosen value stays chosen whether or not this member remembers
 * its delivery: after a crash it learns the value again. Its state machine then gives the same
 * result, and its packet log drops what it has already. So deliveries, answers, ACCEPT and LEARN
 * wait for every earlier record except those of deliveries, and thus for this member's own vote,
 * which may have completed the quorum. Other messages may report how far the member has delivered,
 * which lets others discard slots, so they wait for every record. So does everything while the
 * configuration changes.
 *
 * <p>A replica that restarts from a checkpoint does not repeat the deliveries before it. If
 * deliveries have external consumers, a checkpoint and all later effects are therefore deferred
 * while a delivery is held. Otherwise a crash just after the checkpoint reached the disk would lose
 * that delivery. A power cut can still take the delivery from its consumer, so the records before a
 * checkpoint stay until the consumer is synced too.
 */
public final class Journal {

  /** An effect that waits until the log is durable up to an offset. */
  private record Held(Effect effect, long until) {}

  private final LogDisk disk;
  private final boolean actedOn;
  private final Consumer<Effect> release;
  private final ArrayDeque<Held> held = new ArrayDeque<>();
  private final ArrayDeque<StoreRecord> unsynced = new ArrayDeque<>();

  /** A deferred checkpoint and the effects after it; usually empty. */
  private final ArrayDeque<Effect> deferred = new ArrayDeque<>();

  /**
   * Log offsets: the first unsynced record, the end of the log, and the end of its durable part.
   */
  private long front;

  private long end;
  private long durable;

  /** The offset that the next effect must wait for. */
  private long barrier;

  /** The number of records in the running sync. */
  private int covered;

  /** Runs its argument once the consumer has made all deliveries so far durable. */
  private Consumer<Runnable> secure = Runnable::run;

  /** What the log had before its last checkpoint at the start. */
  private List<LogReader.Superseded> superseded = List.of();

  private boolean full;
  private boolean syncsOnRequest;

  /** True from when a configuration is known until it is in force. */
  private boolean isReconfiguring;

  private String damage = "";

  /** Counts restarts, so that the completion of a sync from before a crash is ignored. */
  private int start;

  private long syncs;
  private long records;
  private long checkpoints;
  private long tornBytes;

  /**
   * @param actedOn whether deliveries have a consumer outside the replica
   * @param release executes an effect that was held
   */
  public Journal(LogDisk disk, boolean actedOn, Consumer<Effect> release) {
    this.disk = disk;
    this.actedOn = actedOn;
    this.release = release;
  }

  void trimAfter(Consumer<Runnable> consumerIsSynced) {
    secure = consumerIsSynced;
  }

  /**
   * Hands out the records that {@link #read} has found before the last checkpoint, and then trims
   * them.
   */
  void takeSuperseded(Consumer<Recovered> reader) {
    superseded.forEach(each -> reader.accept(each.records()));
    if (!superseded.isEmpty()) {
      trim(superseded.getLast().end());
    }
    superseded = List.of();
  }

  private void trim(long below) {
    int of = start;
    secure.accept(() -> {
      if (of == start) {
        disk.trim(below);
      }
    });
  }

  /**
   * Submits an effect.
   *
   * @return true if the caller should execute it now
   */
  boolean pass(Effect effect) {
    if (isOut()) {
      return false;
    }
    if (!deferred.isEmpty() || mustDefer(effect)) {
      deferred.add(effect);
      return false;
    }
    return take(effect);
  }

  private boolean mustDefer(Effect effect) {
    return actedOn
        && effect instanceof Effect.Store(StoreRecord.Checkpoint _)
        && held.stream().anyMatch(each -> isDelivery(each.effect()));
  }

  private static boolean isDelivery(Effect effect) {
    return effect instanceof Effect.Deliver || effect instanceof Effect.Redelivered;
  }

  private boolean take(Effect effect) {
    if (effect instanceof Effect.Store(StoreRecord record)) {
      store(record);
    } else if (effect instanceof Effect.Reconfigured change) {
      isReconfiguring = !change.inForce();
    }
    if (isReconfiguring || !overtakesDeliveries(effect)) {
      barrier = end;
    }
    if (effect instanceof Effect.Store) {
      return false;
    }
    if (held.isEmpty() && barrier <= durable) {
      return true;
    }
    held.add(new Held(effect, barrier));
    return false;
  }

  /** True if neither the effect nor what follows it has to wait for the records of deliveries. */
  private static boolean overtakesDeliveries(Effect effect) {
    return switch (effect) {
      case Effect.Store(StoreRecord record) -> record instanceof StoreRecord.Delivered;
      case Effect.Deliver _, Effect.Answer _ -> true;
      case Effect.Send send -> isPhase2(send.message());
      case Effect.Broadcast broadcast -> isPhase2(broadcast.message());
      default -> false;
    };
  }

  private static boolean isPhase2(Message message) {
    return message instanceof Message.Accept || message instanceof Message.Learn;
  }

  private void store(StoreRecord record) {
    byte[] bytes = RecordCodec.encode(record, durable, disk.salt());
    if (disk.append(bytes)) {
      end += bytes.length;
      unsynced.add(record);
    } else {
      full = true;
    }
  }

  /** Starts a sync if one is needed. Call after submitting all effects of a step. */
  void sync() {
    if (!syncsOnRequest && needsSync()) {
      startSync();
    }
  }

  /** From now on only {@link #startSync} starts a sync, so that one can cover many steps. */
  public void syncOnRequest() {
    syncsOnRequest = true;
  }

  /**
   * True if no sync is running and something waits for one. The record of an early delivery does
   * not count: it shares the sync of the next vote or heartbeat.
   */
  public boolean needsSync() {
    return covered == 0 && barrier > durable;
  }

  /** Starts a sync of all records so far, unless one is running or all are durable. */
  public void startSync() {
    if (covered == 0 && !unsynced.isEmpty()) {
      covered = unsynced.size();
      long until = end;
      int of = start;
      disk.sync(() -> synced(of, until));
    }
  }

  private void synced(int of, long until) {
    if (of != start) {
      return;
    }
    syncs++;
    records += covered;
    durable = until;
    for (; covered > 0; covered--) {
      durable(unsynced.remove());
    }
    while (!held.isEmpty() && held.element().until() <= durable) {
      release.accept(held.remove().effect());
    }
    while (!deferred.isEmpty() && !isOut() && !mustDefer(deferred.getFirst())) {
      Effect next = deferred.removeFirst();
      if (take(next)) {
        release.accept(next);
      }
    }
    sync();
  }

  private void durable(StoreRecord record) {
    if (record instanceof StoreRecord.Checkpoint) {
      trim(front);
      checkpoints++;
    }
    front += RecordCodec.length(record);
  }

  /**
   * True if the disk had no room for a record. That record and all later effects are lost, and the
   * replica must not be stepped again. Earlier effects are still released.
   */
  public boolean isFull() {
    return full;
  }

  /** Why the log is unusable; empty if it is usable. */
  public String damage() {
    return damage;
  }

  /** True if the replica must not be stepped because its log is full or damaged. */
  public boolean isOut() {
    return full || !damage.isEmpty();
  }

  /** Discards all held effects after a crash. */
  public void crash() {
    start++;
    held.clear();
    deferred.clear();
    unsynced.clear();
    barrier = 0;
    isReconfiguring = false;
    covered = 0;
  }

  /**
   * Reads the log at startup and truncates a torn tail.
   *
   * @return null if durable data is damaged or missing; see {@link #damage}. The log is then left
   *     unchanged and the replica must not start: it has lost promises and votes that others rely
   *     on, and members of a durable group do not recover them from peers.
   */
  public @Nullable Recovered read() {
    long durableBefore = disk.durable();
    byte[] bytes = disk.read();
    return switch (LogReader.read(disk.start(), bytes, disk.salt())) {
      case LogReader.Intact(Recovered _, long sound, int _) when sound < durableBefore -> {
        damage =
            "the log is intact up to byte %s, but was durable up to byte %s"
                .formatted(sound, durableBefore);
        yield null;
      }
      case LogReader.Intact(Recovered recovered, long sound, int torn) -> {
        damage = "";
        superseded = actedOn ? LogReader.superseded(disk.start(), bytes, disk.salt()) : List.of();
        disk.cut(sound);
        tornBytes += torn;
        front = sound;
        end = sound;
        durable = sound;
        full = false;
        yield recovered;
      }
      case LogReader.Damaged(long at, String why) -> {
        damage = "the log is damaged at byte " + at + ": " + why;
        yield null;
      }
    };
  }

  /**
   * Like {@link #read()}, but initializes an empty log.
   *
   * @param first the record from {@link Bootstrap} for the current group
   */
  public @Nullable Recovered read(StoreRecord.Checkpoint first) {
    Recovered found = read();
    if (found == null || !found.records().isEmpty()) {
      return found;
    }
    boolean hasRoom = disk.append(RecordCodec.encode(first, durable, disk.salt()));
    return hasRoom ? read() : new Recovered(List.of(first));
  }

  /** Completed syncs. */
  public long syncs() {
    return syncs;
  }

  /** Records made durable. */
  public long records() {
    return records;
  }

  /** Checkpoints made durable. */
  public long checkpoints() {
    return checkpoints;
  }

  /** Bytes of torn records truncated at startup. */
  public long tornBytes() {
    return tornBytes;
  }
}
