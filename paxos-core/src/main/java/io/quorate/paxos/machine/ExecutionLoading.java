package io.quorate.paxos.machine;

import io.quorate.paxos.machine.PiecewiseStateMachine.Loading;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Reads the snapshot of an {@link Execution}: the sessions, and then the machine's state. */
final class ExecutionLoading implements Loading {

  private final Sessions.Reader sessions;
  private final @Nullable StateMachine machine;

  private final Consumer<Sessions> install;

  /** Null while the sessions are being read. */
  private @Nullable Loading machineState;

  /** The number of bytes that follow the machine's state. */
  private int trailingBytes;

  ExecutionLoading(int sessionsMax, @Nullable StateMachine machine, Consumer<Sessions> install) {
    this.sessions = new Sessions.Reader(sessionsMax);
    this.machine = machine;
    this.install = install;
  }

  @Override
  public boolean load(SnapshotReader in) {
    if (machineState != null) {
      boolean hasMore = machineState.load(in);
      if (in.remaining() < trailingBytes || (!hasMore && in.remaining() > trailingBytes)) {
        throw new IllegalArgumentException(
            "the snapshot's state differs in length from its length field");
      }
      return hasMore;
    }
    if (!sessions.read(in)) {
      int length = in.readLength();
      trailingBytes = in.remaining() - length;
      machineState =
          machine instanceof PiecewiseStateMachine piecewise ? piecewise.load() : new Whole(length);
    }
    return true;
  }

  @Override
  public void become() {
    if (machineState != null) {
      machineState.become();
    }
    install.accept(sessions.sessions());
  }

  /** Loads a machine that is not piecewise, or no machine. */
  private final class Whole implements Loading {
    private final byte[] state;

    Whole(int length) {
      state = new byte[length];
    }

    @Override
    public boolean load(SnapshotReader in) {
      in.read(state);
      return false;
    }

    @Override
    public void become() {
      if (machine != null) {
        machine.restore(state);
      }
    }
  }
}
