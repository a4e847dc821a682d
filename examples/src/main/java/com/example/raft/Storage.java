package com.example.raft;

import io.quorate.spi.ProtocolNode;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * What a member of Raft must not forget: its term, its vote and its log. Each change is a record on
 * the disk, and what the member sends afterwards waits until that is durable.
 */
final class Storage {
  static final int NOBODY = 0;

  private static final int VOTE = 'V';
  private static final int ENTRIES = 'E';

  private final ProtocolNode node;
  private final List<RaftEntry> log = new ArrayList<>();
  private int term;
  private int votedFor = NOBODY;

  Storage(ProtocolNode node, List<byte[]> saved) {
    this.node = node;
    for (byte[] record : saved) {
      ByteBuffer in = ByteBuffer.wrap(record);
      if (in.getInt() == VOTE) {
        term = in.getInt();
        votedFor = in.getInt();
      } else {
        replace(in.getInt(), RaftEntry.readAll(in));
      }
    }
  }

  int term() {
    return term;
  }

  int votedFor() {
    return votedFor;
  }

  int lastIndex() {
    return log.size();
  }

  /** 0 for the index before the first entry. */
  int termAt(int index) {
    return index == 0 ? 0 : entry(index).term();
  }

  RaftEntry entry(int index) {
    return log.get(index - 1);
  }

  void saveVote(int newTerm, int candidate) {
    term = newTerm;
    votedFor = candidate;
    node.save(Rpc.bytes(List.of(), VOTE, term, votedFor));
  }

  void voteWithoutSaving(int candidate) {
    votedFor = candidate;
  }

  /** Replaces all entries after an index with these. */
  void saveEntries(int after, List<RaftEntry> entries) {
    replace(after, entries);
    node.save(Rpc.bytes(entries, ENTRIES, after));
  }

  private void replace(int after, List<RaftEntry> entries) {
    log.subList(after, log.size()).clear();
    log.addAll(entries);
  }

  static String describe(byte[] record) {
    ByteBuffer in = ByteBuffer.wrap(record);
    return in.getInt() == VOTE
        ? "term " + in.getInt() + ", vote " + in.getInt()
        : "after index " + in.getInt() + ": " + RaftEntry.readAll(in);
  }
}
