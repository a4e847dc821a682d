package io.quorate.paxos.state;

import io.quorate.paxos.Ballot;
import io.quorate.paxos.Durability;
import io.quorate.paxos.Effect;
import io.quorate.paxos.Value;
import io.quorate.paxos.store.RecordCodec;
import io.quorate.paxos.store.StoreRecord;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Emits the store records of a durable member; does nothing for a volatile one.
 *
 * <p>Callers record each change of state before any effect that depends on it. {@link Effect}
 * explains why that is enough.
 */
public final class Records {

  /** A shorter log is not worth a checkpoint. */
  private static final int LOG_BYTES_MIN = 1 << 12;

  /** Stored in place of a promise while there is none. No node owns this ballot. */
  public static final Ballot NO_PROMISE = new Ballot(0, 0);

  private final boolean durable;

  /** Whether the member may have promised anything. */
  private boolean begun = true;

  /** True if something has changed that only checkpoints store. */
  private boolean isOutdated;

  private int incarnation;
  private long logBytes;
  private long checkpointBytes;

  public Records(Durability durability) {
    this.durable = durability == Durability.DURABLE;
  }

  public boolean areKept() {
    return durable;
  }

  /** Which start of the node this is. */
  public int incarnation() {
    return incarnation;
  }

  public void started(int now, EffectSink out) {
    incarnation = now;
    if (durable) {
      write(new StoreRecord.Started(now), out);
    }
  }

  /**
   * Marks the store as that of a recovering member, in case it restarts before it has recovered.
   */
  public void begins(EffectSink out) {
    begun = false;
    promised(NO_PROMISE, out);
  }

  /** The member takes part from now on; the caller stores its promise. */
  public void begun() {
    begun = true;
  }

  /** True if these are the records of a member that takes part, and not of a recovering one. */
  public static boolean haveBegun(List<StoreRecord> found) {
    // A store of commit 8906a56 holds only starts until its first vote. Later versions mark an
    // empty store before they record a start.
    boolean begun =
        !found.isEmpty() && found.stream().allMatch(StoreRecord.Started.class::isInstance);
    for (StoreRecord record : found) {
      begun =
          switch (record) {
            case StoreRecord.Started _ -> begun;
            case StoreRecord.Promised(Ballot ballot) -> !ballot.equals(NO_PROMISE);
            case StoreRecord.Checkpoint checkpoint -> !checkpoint.promised().equals(NO_PROMISE);
            case StoreRecord.Voted _ -> true;
            case StoreRecord.Delivered _ -> begun || found.stream().noneMatch(Records::isNoPromise);
          };
    }
    return begun;
  }

  /** True if the store was empty, and its member is known to have had another. */
  public static boolean areLost(List<StoreRecord> found, int self) {
    return !haveBegun(found)
        && found.stream()
            .anyMatch(each ->
                each instanceof StoreRecord.Checkpoint checkpoint
                    && checkpoint.group().names(self));
  }

  private static boolean isNoPromise(StoreRecord record) {
    return switch (record) {
      case StoreRecord.Promised(Ballot ballot) -> ballot.equals(NO_PROMISE);
      case StoreRecord.Checkpoint checkpoint -> checkpoint.promised().equals(NO_PROMISE);
      default -> false;
    };
  }

  /** True if the member takes part. */
  public boolean haveBegun() {
    return begun;
  }

  public void promised(Ballot ballot, EffectSink out) {
    if (durable) {
      write(new StoreRecord.Promised(ballot), out);
    }
  }

  public void voted(Ballot ballot, long slot, Value value, EffectSink out) {
    if (durable) {
      write(new StoreRecord.Voted(ballot, slot, value), out);
    }
  }

  /**
   * The slot is about to be delivered.
   *
   * @param voted value of this member's vote for the slot, null if there is none: mostly the chosen
   *     one, which need not be written twice
   */
  public void delivered(long slot, Value value, @Nullable Value voted, EffectSink out) {
    if (durable) {
      boolean known = begun && !value.isRange() && value.equals(voted);
      write(new StoreRecord.Delivered(slot, known ? null : value), out);
    }
  }

  /**
   * True if a checkpoint is due: the last one is outdated, or the log has outgrown it. This bounds
   * the store to a few checkpoints, and at most doubles the bytes written.
   */
  public boolean areMany() {
    return durable && (isOutdated || logBytes >= Math.max(LOG_BYTES_MIN, checkpointBytes));
  }

  /** Makes a checkpoint due. */
  public void outdated() {
    isOutdated = true;
  }

  public boolean isOutdated() {
    return isOutdated;
  }

  public void checkpoint(StoreRecord.Checkpoint checkpoint, EffectSink out) {
    assert durable : "a volatile member takes no checkpoints";
    isOutdated = false;
    checkpointBytes = write(checkpoint, out);
    logBytes = 0;
  }

  /** No checkpoint can be taken now: the next is due when the log is twice as long. */
  public void putOff() {
    isOutdated = false;
    checkpointBytes = 2 * logBytes;
  }

  /** Accounts for a record found in the store at the start. */
  public void replayed(StoreRecord record) {
    long bytes = RecordCodec.length(record);
    if (record instanceof StoreRecord.Checkpoint) {
      checkpointBytes = bytes;
    } else {
      logBytes += bytes;
    }
  }

  private long write(StoreRecord record, EffectSink out) {
    out.add(new Effect.Store(record));
    long bytes = RecordCodec.length(record);
    logBytes += bytes;
    return bytes;
  }
}
