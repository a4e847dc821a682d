package io.quorate.sim.nodes;

import io.quorate.node.StreamingStateMachine;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;

/** Watches a machine that streams its state from a frozen view. */
final class WatchedStream extends WatchedMachine implements StreamingStateMachine {

  private interface Transfer {
    void run() throws IOException;
  }

  private final StreamingStateMachine machine;

  WatchedStream(String name, StreamingStateMachine machine, Ledger ledger) {
    super(name, machine, ledger);
    this.machine = machine;
  }

  @Override
  public View freeze() {
    int count = commands();
    View view = call("freeze", machine::freeze);
    beginSave();
    return new View() {
      @Override
      public void writeTo(OutputStream out) throws IOException {
        new DataOutputStream(out).writeInt(count);
        transfer("View.writeTo", () -> view.writeTo(out));
      }

      @Override
      public void release() {
        run("View.release", view::release);
        endSave();
      }
    };
  }

  @Override
  public void restore(InputStream in) throws IOException {
    int count = new DataInputStream(in).readInt();
    transfer("restore", () -> machine.restore(in));
    restoredTo(count);
  }

  /** The streams of a simulated disk never fail, so an exception is the machine's own. */
  private void transfer(String method, Transfer transfer) {
    run(
        method,
        () -> {
          try {
            transfer.run();
          } catch (IOException e) {
            throw new UncheckedIOException(e);
          }
        });
  }
}
