package com.example.raft;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Cuts a snapshot into messages, and joins them again (figure 13 of the Raft paper). */
final class Chunks {
  /** The size of an {@link Rpc.Install} without any of the state. */
  private static final int HEADER_BYTES = 7 * Integer.BYTES;

  private final boolean checksOffsets;
  private final List<byte[]> parts = new ArrayList<>();
  private int length;

  /** Of the snapshot that is arriving. */
  private int index;

  Chunks(boolean checksOffsets) {
    this.checksOffsets = checksOffsets;
  }

  static List<Rpc.Install> cut(int term, Snapshot snapshot, int messageBytesMax) {
    byte[] state = snapshot.state();
    List<Rpc.Install> chunks = new ArrayList<>();
    for (int from = 0, to; from < state.length; from = to) {
      to = from + Math.min(state.length - from, messageBytesMax - HEADER_BYTES);
      Snapshot chunk = snapshot.with(Arrays.copyOfRange(state, from, to));
      chunks.add(new Rpc.Install(term, from, to == state.length, chunk));
    }
    return chunks;
  }

  /** The snapshot that this chunk completes, or null. After a gap, the leader must begin again. */
  @Nullable Snapshot join(Rpc.Install install) {
    if (install.offset() == 0) {
      parts.clear();
      length = 0;
      index = install.chunk().index();
    }
    if (install.chunk().index() != index || (checksOffsets && install.offset() != length)) {
      return null;
    }
    parts.add(install.chunk().state());
    length += install.chunk().state().length;
    if (!install.isLast()) {
      return null;
    }
    ByteBuffer joined = ByteBuffer.allocate(length);
    parts.forEach(joined::put);
    return install.chunk().with(joined.array());
  }
}
