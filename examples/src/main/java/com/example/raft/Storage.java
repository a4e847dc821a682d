package com.example.raft;

import io.quorate.spi.ProtocolNode;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;

/**
 * What a member of Raft must not forget: its term, its vote, its snapshot and its log. Each change
 * is a record on the disk, and what the member sends afterwards waits until that is durable.
 */
final class Storage {
  static final int NOBODY = 0;

  private static final int VOTE = 'V';
  private static final int ENTRIES = 'E';
  private static final int SNAPSHOT = 'S';

  private final ProtocolNode node;

  /** The entries after the snapshot. */
  private final List<RaftEntry> log = new ArrayList<>();

  /** The indexes of the changes among them. */
  private final TreeSet<Integer> changes = new TreeSet<>();

  private Snapshot snapshot;
  private int term;
  private int votedFor = NOBODY;

  Storage(ProtocolNode node, List<byte[]> saved) {
    this.node = node;
    this.snapshot = new Snapshot(0, 0, Voters.of(node.firstVoters()), new byte[0]);
    for (byte[] record : saved) {
      ByteBuffer in = ByteBuffer.wrap(record);
      switch (in.getInt()) {
        case VOTE -> {
          term = in.getInt();
          votedFor = in.getInt();
        }
        case SNAPSHOT -> compact(Snapshot.read(in));
        default -> replace(in.getInt(), RaftEntry.readAll(in));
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
    return snapshot.index() + log.size();
  }

  /** The index is that of the snapshot, or a later one. */
  int termAt(int index) {
    return index == snapshot.index() ? snapshot.term() : entry(index).term();
  }

  RaftEntry entry(int index) {
    return log.get(index - snapshot.index() - 1);
  }

  /** Of index 0 and without state, until one is saved. */
  Snapshot snapshot() {
    return snapshot;
  }

  /** A change counts as soon as it is in the log, committed or not. */
  Voters votersAt(int index) {
    Integer change = changes.floor(index);
    return change == null ? snapshot.voters() : entry(change).voters();
  }

  boolean hasChangeAfter(int index) {
    return changes.higher(index) != null;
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
    log.subList(after - snapshot.index(), log.size()).clear();
    changes.tailSet(after, false).clear();
    for (RaftEntry entry : entries) {
      log.add(entry);
      if (entry.isChange()) {
        changes.add(lastIndex());
      }
    }
  }

  void saveSnapshot(Snapshot newer) {
    compact(newer);
    node.save(newer.bytesAfter(SNAPSHOT));
  }

  /** Entries that follow on from the snapshot stay, because they may have been acknowledged. */
  private void compact(Snapshot newer) {
    boolean matches = newer.index() <= lastIndex() && termAt(newer.index()) == newer.term();
    int dropped = matches ? newer.index() - snapshot.index() : log.size();
    List<RaftEntry> rest = List.copyOf(log.subList(dropped, log.size()));
    snapshot = newer;
    changes.clear();
    replace(newer.index(), rest);
  }

  static String describe(byte[] record) {
    ByteBuffer in = ByteBuffer.wrap(record);
    return switch (in.getInt()) {
      case VOTE -> "term " + in.getInt() + ", vote " + in.getInt();
      case SNAPSHOT -> Snapshot.read(in).toString();
      default -> "after index " + in.getInt() + ": " + RaftEntry.readAll(in);
    };
  }
}
