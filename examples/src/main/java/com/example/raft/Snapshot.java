package com.example.raft;

import java.nio.ByteBuffer;
import java.util.List;

/**
 * What replaces the log up to an index.
 *
 * @param term of the entry at that index
 * @param state the service's state or, in a message, a chunk of it
 */
@SuppressWarnings("ArrayRecordComponent") // Snapshots are never compared.
record Snapshot(int index, int term, Voters voters, byte[] state) {
  static Snapshot read(ByteBuffer in) {
    int index = in.getInt();
    Voters voters = new Voters(in.getInt());
    RaftEntry rest = RaftEntry.readAll(in).getFirst();
    return new Snapshot(index, rest.term(), voters, rest.request());
  }

  /** The numbers, and then what {@link #read} reads. */
  byte[] bytesAfter(int... numbers) {
    byte[] own = Rpc.bytes(List.of(new RaftEntry(term, state)), index, voters.bits());
    byte[] first = Rpc.bytes(List.of(), numbers);
    return ByteBuffer.allocate(first.length + own.length).put(first).put(own).array();
  }

  Snapshot with(byte[] otherState) {
    return new Snapshot(index, term, voters, otherState);
  }

  @Override
  public String toString() {
    return "snapshot up to index %s of term %s, %s bytes".formatted(index, term, state.length);
  }
}
