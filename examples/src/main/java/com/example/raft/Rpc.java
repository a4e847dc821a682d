package com.example.raft;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;

/**
 * The messages of figures 2 and 13 of the Raft paper, and those for reads. Indexes count from 1, so
 * an index is also a length.
 */
sealed interface Rpc {
  /** The sender's term. */
  int term();

  record RequestVote(int term, int lastIndex, int lastTerm) implements Rpc {}

  /** A refusal is not sent. */
  record Vote(int term) implements Rpc {}

  record Append(
      int term, int previousIndex, int previousTerm, int committed, List<RaftEntry> entries)
      implements Rpc {}

  /**
   * The answer to {@link Append}.
   *
   * @param index up to which the logs match or, if they do not, after which to try again
   */
  record Appended(int term, boolean matches, int index) implements Rpc {}

  /** A chunk of a snapshot. The last is answered like an {@link Append}. */
  record Install(int term, int offset, boolean isLast, Snapshot chunk) implements Rpc {}

  /** Asks whether the sender still leads, for the reads up to a round. */
  record Confirm(int term, int round) implements Rpc {}

  record Confirmed(int term, int round) implements Rpc {}

  static byte[] encode(Rpc rpc) {
    return switch (rpc) {
      case RequestVote(int term, int index, int lastTerm) ->
          bytes(List.of(), 'R', term, index, lastTerm);
      case Vote(int term) -> bytes(List.of(), 'V', term);
      case Appended(int term, boolean matches, int index) ->
          bytes(List.of(), matches ? 'Y' : 'N', term, index);
      case Append(int term, int index, int previousTerm, int committed, var entries) ->
          bytes(entries, 'A', term, index, previousTerm, committed);
      case Install(int term, int offset, boolean isLast, Snapshot chunk) ->
          chunk.bytesAfter(isLast ? 'L' : 'I', term, offset);
      case Confirm(int term, int round) -> bytes(List.of(), 'C', term, round);
      case Confirmed(int term, int round) -> bytes(List.of(), 'D', term, round);
    };
  }

  /** The numbers, and then the entries. */
  static byte[] bytes(List<RaftEntry> entries, int... numbers) {
    int entryBytes = entries.stream().mapToInt(RaftEntry::bytes).sum();
    ByteBuffer out = ByteBuffer.allocate(numbers.length * Integer.BYTES + entryBytes);
    Arrays.stream(numbers).forEach(out::putInt);
    entries.forEach(entry -> entry.writeTo(out));
    return out.array();
  }

  static Rpc decode(byte[] frame) {
    ByteBuffer in = ByteBuffer.wrap(frame);
    int type = in.getInt();
    int term = in.getInt();
    return switch (type) {
      case 'R' -> new RequestVote(term, in.getInt(), in.getInt());
      case 'V' -> new Vote(term);
      case 'Y', 'N' -> new Appended(term, type == 'Y', in.getInt());
      case 'A' -> new Append(term, in.getInt(), in.getInt(), in.getInt(), RaftEntry.readAll(in));
      case 'I', 'L' -> new Install(term, in.getInt(), type == 'L', Snapshot.read(in));
      case 'C' -> new Confirm(term, in.getInt());
      case 'D' -> new Confirmed(term, in.getInt());
      default -> throw new IllegalArgumentException("unknown type of message: " + type);
    };
  }
}
