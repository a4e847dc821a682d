package io.quorate.sim.nodes;

import io.quorate.paxos.machine.PiecewiseStateMachine;
import io.quorate.paxos.machine.SnapshotReader;
import io.quorate.paxos.machine.SnapshotWriter;

/** Watches a machine that saves its state in pieces. */
final class WatchedPieces extends WatchedMachine implements PiecewiseStateMachine {

  /** A node takes 64 KiB at a time. This much padding lets commands come before the first piece. */
  private static final int PADDING_BYTES = 64 << 10;

  private final PiecewiseStateMachine machine;

  WatchedPieces(String name, PiecewiseStateMachine machine, Ledger ledger) {
    super(name, machine, ledger);
    this.machine = machine;
  }

  @Override
  public Saving save() {
    int count = commands();
    Saving saving = call("save", machine::save);
    beginSave();
    return new Saving() {
      private boolean begun;

      @Override
      public boolean save(SnapshotWriter out) {
        if (!begun) {
          begun = true;
          out.writeInt(count);
          out.writeBytes(new byte[PADDING_BYTES]);
          return true;
        }
        boolean hasMore = call("Saving.save", () -> saving.save(out));
        if (!hasMore) {
          endSave();
        }
        return hasMore;
      }
    };
  }

  @Override
  public Loading load() {
    Loading loading = call("load", machine::load);
    return new Loading() {
      private int count = -1;

      @Override
      public boolean load(SnapshotReader in) {
        if (count < 0) {
          count = in.readInt();
          in.readBytes();
        }
        boolean hasMore = call("Loading.load", () -> loading.load(in));
        if (!hasMore) {
          run("Loading.load", in::end);
        }
        return hasMore;
      }

      @Override
      public void become() {
        run("Loading.become", loading::become);
        restoredTo(count);
      }
    };
  }
}
