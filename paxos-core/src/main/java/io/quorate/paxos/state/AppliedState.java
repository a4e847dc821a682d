package io.quorate.paxos.state;

import io.quorate.paxos.Value;
import io.quorate.paxos.machine.Execution;
import io.quorate.paxos.machine.PiecewiseStateMachine.Loading;
import io.quorate.paxos.machine.PiecewiseStateMachine.Saving;
import io.quorate.paxos.machine.Sessions;
import io.quorate.paxos.machine.SnapshotBytes;
import io.quorate.paxos.machine.SnapshotReader;
import io.quorate.paxos.machine.SnapshotWriter;
import java.util.List;
import java.util.function.ObjIntConsumer;
import org.jspecify.annotations.Nullable;

/** What the log is applied to: the state machine, the sessions and the configurations. */
public final class AppliedState {

  private final Epochs configurations;
  private final Execution execution;

  public AppliedState(Epochs configurations, Execution execution) {
    this.configurations = configurations;
    this.execution = execution;
  }

  /** What is known of a request, without executing anything. */
  public Sessions.Admission look(Value value) {
    return execution.look(value);
  }

  /** The sequence above which the session's client may go on. */
  public long highest(long session) {
    return execution.highest(session);
  }

  public long evictions() {
    return execution.evictions();
  }

  /** Executes the value of the next slot. */
  public Execution.Outcome execute(Value value) {
    return execution.execute(value);
  }

  /** Executes the values of a batch, and reports the outcome of each with its index. */
  public void execute(List<Value> batch, ObjIntConsumer<Execution.Outcome> executed) {
    execution.execute(batch, executed);
  }

  /** False if the host acts on deliveries itself; then no read can be answered. */
  public boolean hasMachine() {
    return execution.answers();
  }

  /**
   * Records a request that the caller executes itself, which it may do only if the request is
   * fresh.
   */
  public Execution.Outcome admit(Value value) {
    return execution.admit(value);
  }

  /** Keeps the result of a request that was just admitted. */
  public void remember(Value value, byte[] result) {
    execution.remember(value, result);
  }

  /** A snapshot of the state, with these configurations in place of the group's own. */
  public byte[] snapshot(Epochs governing) {
    SnapshotWriter out = new SnapshotWriter();
    governing.write(out);
    out.writeBytes(execution.snapshot());
    return out.toBytes();
  }

  /** Starts writing a snapshot of the state and the configurations. */
  public Saving save() {
    SnapshotWriter first = new SnapshotWriter();
    configurations.write(first);
    return execution.saveAfter(first.toBytes());
  }

  /** Starts reading a snapshot; nothing changes until it is complete. */
  public Loading load() {
    return new Restoration();
  }

  /**
   * Replaces the state with a snapshot.
   *
   * @throws IllegalArgumentException if the bytes are not a snapshot of this group
   */
  public void restore(SnapshotBytes snapshot) {
    SnapshotReader in = new SnapshotReader(snapshot);
    Loading loading = load();
    while (loading.load(in)) {}
    in.end();
    loading.become();
  }

  /** Reads the configurations, and then what was executed. */
  private final class Restoration implements Loading {
    private final Loading executed = execution.load();
    private @Nullable Epochs restored;

    @Override
    public boolean load(SnapshotReader in) {
      if (restored == null) {
        restored = configurations.read(in);
        int length = in.readInt();
        if (length != in.remaining()) {
          throw new IllegalArgumentException("the snapshot's length differs from its length field");
        }
        return true;
      }
      return executed.load(in);
    }

    @Override
    public void become() {
      executed.become();
      if (restored != null) {
        configurations.become(restored);
      }
    }
  }

  /** Digest of machine and configurations; 0 without a machine if no configuration followed. */
  public long stateDigest() {
    return execution.digest() ^ configurations.digest();
  }

  public String describeEvictions() {
    return execution.describeEvictions();
  }

  public String describeSessions() {
    return execution.describeSessions();
  }

  public long highestSequence() {
    return execution.highestSequence();
  }

  public long highestSequence(long session) {
    return execution.highest(session);
  }
}
