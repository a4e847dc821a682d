package io.quorate.node.snapshots;

import io.quorate.node.StreamingStateMachine;
import io.quorate.node.StreamingStateMachine.View;
import io.quorate.paxos.machine.PiecewiseStateMachine;
import io.quorate.paxos.machine.SnapshotBytes;
import io.quorate.paxos.machine.SnapshotReader;
import io.quorate.paxos.machine.SnapshotWriter;
import io.quorate.paxos.machine.StateMachine;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;

/** Saves and restores each of the three kinds of state machine in the way that it supports. */
public final class MachineSnapshots {

  private static final int PIECE_BYTES = 64 << 10;

  private MachineSnapshots() {}

  /**
   * The machine's present state in parts. The loop takes each part, and another thread writes it.
   */
  public static Iterator<View> freeze(StateMachine machine) {
    return switch (machine) {
      case StreamingStateMachine streaming -> List.of(streaming.freeze()).iterator();
      case PiecewiseStateMachine piecewise -> new Pieces(piecewise.save());
      default -> List.of(viewOf(machine.snapshot().clone())).iterator();
    };
  }

  public static View viewOf(byte[] bytes) {
    return out -> out.write(bytes);
  }

  /** Replaces the machine's state; the caller has exclusive use of the machine. */
  public static void restore(StateMachine machine, InputStream in) throws IOException {
    switch (machine) {
      case StreamingStateMachine streaming ->
          streaming.restore(new BufferedInputStream(in, PIECE_BYTES));
      case PiecewiseStateMachine piecewise -> load(piecewise.load(), in);
      default -> machine.restore(in.readAllBytes());
    }
  }

  private static void load(PiecewiseStateMachine.Loading loading, InputStream in)
      throws IOException {
    List<byte[]> pieces = new ArrayList<>();
    for (byte[] next = in.readNBytes(PIECE_BYTES);
        next.length > 0;
        next = in.readNBytes(PIECE_BYTES)) {
      pieces.add(next);
    }
    SnapshotReader reader = new SnapshotReader(SnapshotBytes.of(pieces));
    while (loading.load(reader)) {}
    reader.end();
    loading.become();
  }

  private static final class Pieces implements Iterator<View> {
    private final PiecewiseStateMachine.Saving saving;
    private boolean hasMore = true;
    private long size;

    Pieces(PiecewiseStateMachine.Saving saving) {
      this.saving = saving;
    }

    @Override
    public boolean hasNext() {
      return hasMore;
    }

    @Override
    public View next() {
      SnapshotWriter piece = new SnapshotWriter();
      while (hasMore && (piece.end() < PIECE_BYTES || piece.hasOpenSection())) {
        hasMore = saving.save(piece);
      }
      size += piece.end();
      if (size > Integer.MAX_VALUE) {
        throw new IllegalStateException("a state of more than 2 GiB needs a StreamingStateMachine");
      }
      return out -> out.write(piece.toBytes());
    }
  }
}
