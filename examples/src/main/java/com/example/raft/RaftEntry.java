package com.example.raft;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * A client's request in the log, with the term of the leader that put it there.
 *
 * @param request empty for the no-op with which a leader begins its term; a change has its voters
 *     here
 */
@SuppressWarnings("ArrayRecordComponent") // Entries are never compared.
record RaftEntry(int term, byte[] request) {
  static RaftEntry of(int term, Voters voters) {
    return new RaftEntry(term, Rpc.bytes(List.of(), voters.bits()));
  }

  /** A client's request is longer. */
  boolean isChange() {
    return request.length == Integer.BYTES;
  }

  Voters voters() {
    return new Voters(ByteBuffer.wrap(request).getInt());
  }

  int bytes() {
    return 2 * Integer.BYTES + request.length;
  }

  void writeTo(ByteBuffer out) {
    out.putInt(term).putInt(request.length).put(request);
  }

  static List<RaftEntry> readAll(ByteBuffer in) {
    List<RaftEntry> entries = new ArrayList<>();
    while (in.hasRemaining()) {
      RaftEntry entry = new RaftEntry(in.getInt(), new byte[in.getInt()]);
      in.get(entry.request());
      entries.add(entry);
    }
    return entries;
  }

  @Override
  public String toString() {
    return (isChange() ? voters() : request.length == 0 ? "no-op" : "request") + " of term " + term;
  }
}
