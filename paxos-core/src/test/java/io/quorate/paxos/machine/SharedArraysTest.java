package io.quorate.paxos.machine;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.paxos.Value;
import io.quorate.paxos.machine.PiecewiseStateMachine.Saving;
import org.junit.jupiter.api.Test;

/** A machine that copies no array must change neither the log nor a snapshot under way. */
final class SharedArraysTest {

  /** Its first command becomes its state, and every later one counts that up in place. */
  private static class Thrifty implements StateMachine {
    private byte[] state = {};

    @Override
    public byte[] apply(byte[] command) {
      if (state.length == 0) {
        state = command;
      } else {
        state[0]++;
      }
      return new byte[0];
    }

    @Override
    public byte[] query(byte[] question) {
      return state.clone();
    }

    @Override
    public long digest() {
      return state[0];
    }

    @Override
    public byte[] snapshot() {
      return state;
    }

    @Override
    public void restore(byte[] snapshot) {
      state = snapshot;
    }
  }

  private final Execution execution = new Execution(8, new Thrifty());
  private final Value first = Value.of(7, 1, new byte[] {10});

  @Test
  void theLogKeepsItsCommand() {
    execution.execute(first);
    execution.execute(Value.of(7, 2, new byte[1]));

    assertThat(first.bytes()).containsExactly(10);
  }

  @Test
  void aMachineThatChangesNoCommandGetsNoCopy() {
    Thrifty reader =
        new Thrifty() {
          @Override
          public boolean changesCommands() {
            return false;
          }
        };

    new Execution(8, reader).execute(first);

    assertThat(reader.state).isSameAs(first.bytes());
  }

  @Test
  void aSnapshotHoldsTheStateAsItWasWhenItWasBegun() {
    execution.execute(first);
    byte[] expected = execution.snapshot();

    Saving saving = execution.save();
    execution.execute(Value.of(7, 2, new byte[1]));
    SnapshotWriter out = new SnapshotWriter();
    while (saving.save(out)) {}

    assertThat(out.toBytes()).isEqualTo(expected);
  }
}
