package io.quorate.paxos.machine;

import io.quorate.paxos.Value;
import io.quorate.paxos.machine.PiecewiseStateMachine.Loading;
import io.quorate.paxos.machine.PiecewiseStateMachine.Saving;
import java.util.Arrays;
import java.util.List;
import java.util.function.ObjIntConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Executes ordered values, each request of a session at most once, however many slots it was put
 * into. Replicated state: it changes only by {@link #execute}, in slot order.
 */
public final class Execution {

  /** What became of a value. */
  public enum Outcome {
    /** Executed now, for the first and only time. */
    EXECUTED,
    /** Executed in an earlier slot. */
    REPEATED,
    /** So old that it may have been executed; not executed again. */
    STALE,
    /**
     * Of a session that was forgotten, so that it may have been executed, or with a sequence that
     * leaps too far; not executed again.
     */
    EXPIRED,
    /** A no-op: nothing to execute. */
    NOOP,
    /** A change of the configuration, which will be in force. */
    RECONFIGURED,
    /** A change of the configuration that does not follow the newest; without effect. */
    REJECTED
  }

  private final int sessionsMax;
  private final int resultBytesMax;
  private Sessions sessions;
  private final @Nullable StateMachine machine;
  private final boolean copiesCommands;

  /**
   * @param sessionsMax sessions remembered
   * @param machine what executes the values; null when delivered values are acted on outside the
   *     replica, as packets are
   */
  public Execution(int sessionsMax, @Nullable StateMachine machine) {
    this(sessionsMax, Integer.MAX_VALUE, machine);
  }

  /**
   * @param sessionsMax sessions remembered
   * @param resultBytesMax the longest result that fits a reply; a longer one is truncated to just
   *     above this length
   * @param machine what executes the values; null when they are acted on outside the replica
   */
  public Execution(int sessionsMax, int resultBytesMax, @Nullable StateMachine machine) {
    this.sessionsMax = sessionsMax;
    this.resultBytesMax = resultBytesMax;
    this.sessions = new Sessions(sessionsMax);
    this.machine = machine;
    this.copiesCommands = machine != null && machine.changesCommands();
  }

  /** Executes the value of the next slot. */
  public Outcome execute(Value value) {
    if (value.isNoop()) {
      return Outcome.NOOP;
    }
    Outcome outcome = admit(value);
    if (outcome == Outcome.EXECUTED && machine != null) {
      remember(value, apply(machine, value));
    }
    return outcome;
  }

  /**
   * Executes the values of a batch in order, as {@link #execute(Value)} would. It finds all their
   * sessions first, so that the processor waits for those loads together and not one by one.
   *
   * @param executed is told after each value, with the value's index
   */
  public void execute(List<Value> batch, ObjIntConsumer<Outcome> executed) {
    @Nullable SessionWindow[] windows = sessions.windowsOf(batch);
    long evictions = sessions.evictions();
    for (int index = 0; index < windows.length; index++) {
      SessionWindow window = sessions.evictions() == evictions ? windows[index] : null;
      Value value = batch.get(index);
      executed.accept(window == null ? execute(value) : execute(value, window), index);
    }
  }

  private Outcome execute(Value value, SessionWindow window) {
    Outcome outcome = outcome(sessions.admit(window, value.sequence()));
    if (outcome == Outcome.EXECUTED && machine != null) {
      window.remember(value.sequence(), apply(machine, value));
    }
    return outcome;
  }

  private byte[] apply(StateMachine to, Value value) {
    // The log still needs its array.
    byte[] result = to.apply(copiesCommands ? value.bytes().clone() : value.bytes());
    return result.length > resultBytesMax ? Arrays.copyOf(result, resultBytesMax + 1) : result;
  }

  /** True if there is a machine, which answers questions. */
  public boolean answers() {
    return machine != null;
  }

  /** The machine's answer to a question, as of the slots executed so far; changes nothing. */
  public byte[] query(byte[] question) {
    if (machine == null) {
      throw new AssertionError("there is no state machine to answer the query");
    }
    return machine.query(question);
  }

  /**
   * Records a request that is not for the machine. If it is fresh, the caller executes it and calls
   * {@link #remember}.
   */
  public Outcome admit(Value value) {
    return outcome(sessions.admit(value.session(), value.sequence()));
  }

  private static Outcome outcome(Sessions.Admission admission) {
    return switch (admission) {
      case REPEATED -> Outcome.REPEATED;
      case STALE -> Outcome.STALE;
      case EXPIRED -> Outcome.EXPIRED;
      case FRESH -> Outcome.EXECUTED;
    };
  }

  /** Keeps the result of a request that was just admitted. */
  public void remember(Value value, byte[] result) {
    sessions.remember(value.session(), value.sequence(), result);
  }

  /** What is known of a request, without executing anything. */
  public Sessions.Admission look(Value value) {
    return sessions.look(value.session(), value.sequence());
  }

  /** The sessions that were evicted since the start, or since a snapshot was restored. */
  public long evictions() {
    return sessions.evictions();
  }

  /** The sequence above which the session's client may go on. */
  public long highest(long session) {
    return sessions.highest(session);
  }

  /** The result of a request executed earlier, or null if there is none or it is forgotten. */
  public byte @Nullable [] result(Value value) {
    return sessions.result(value.session(), value.sequence());
  }

  /**
   * For diagnosis: which sessions were evicted since the last snapshot was loaded; may be empty.
   */
  public String describeEvictions() {
    return sessions.describeEvictions();
  }

  /** The highest sequence that any session has used. */
  public long highestSequence() {
    return sessions.highest();
  }

  /** For diagnosis: the session table's size and horizon, which all replicas have alike. */
  public String describeSessions() {
    return sessions.describe();
  }

  /** Sessions and machine in bytes, the same on every replica that executed the same slots. */
  public byte[] snapshot() {
    SnapshotWriter out = new SnapshotWriter();
    Saving saving = save();
    while (saving.save(out)) {}
    return out.toBytes();
  }

  /**
   * Replaces sessions and machine with a snapshot.
   *
   * @throws IllegalArgumentException if it is not a snapshot of this group; then nothing has
   *     changed
   */
  public void restore(byte[] snapshot) {
    SnapshotReader in = new SnapshotReader(snapshot);
    Loading loading = load();
    while (loading.load(in)) {}
    in.end();
    loading.become();
  }

  /**
   * Starts writing sessions and machine as they are now. A machine that is not piecewise writes its
   * whole state here.
   */
  public Saving save() {
    Saving first = sessions.save();
    Saving second =
        switch (machine) {
          case null -> out -> false;
          case PiecewiseStateMachine piecewise -> piecewise.save();
          // It is written in a later step, and may be the array that the machine works on.
          default -> whole(machine.snapshot().clone());
        };
    return new NestedSaving(first, second);
  }

  /** As {@link #save()}, after the given bytes and a length field. */
  public Saving saveAfter(byte[] header) {
    return new NestedSaving(whole(header), save());
  }

  private static Saving whole(byte[] state) {
    return out -> {
      out.write(state);
      return false;
    };
  }

  /** Starts reading a snapshot; nothing changes until it is complete. */
  public Loading load() {
    return new ExecutionLoading(sessionsMax, machine, loaded -> sessions = loaded);
  }

  /** Digest of the machine's state; 0 without a machine. */
  public long digest() {
    return machine == null ? 0 : machine.digest();
  }
}
