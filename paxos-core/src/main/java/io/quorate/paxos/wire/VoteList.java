package io.quorate.paxos.wire;

import static io.quorate.paxos.wire.Layout.i32;
import static io.quorate.paxos.wire.Layout.i64;
import static io.quorate.paxos.wire.Layout.put16;
import static io.quorate.paxos.wire.Layout.put32;
import static io.quorate.paxos.wire.Layout.put64;
import static io.quorate.paxos.wire.Layout.u16;
import static io.quorate.paxos.wire.Layout.u8;

import io.quorate.paxos.Ballot;
import io.quorate.paxos.BatchFormat;
import io.quorate.paxos.Value;
import io.quorate.paxos.message.Message.Vote;
import io.quorate.paxos.wire.Decoded.Malformed;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Encodes and decodes the votes in a PROMISE or RECOVERED. */
final class VoteList {

  private VoteList() {}

  static int length(List<Vote> votes) {
    int total = 0;
    for (Vote vote : votes) {
      total += Layout.VOTE_HEADER_BYTES + vote.value().length();
    }
    return total;
  }

  static void write(List<Vote> votes, byte[] bytes, int from) {
    int to = from;
    for (Vote vote : votes) {
      Value value = vote.value();
      put64(bytes, to + Layout.VOTE_SLOT, vote.slot());
      put32(bytes, to + Layout.VOTE_ROUND, vote.ballot().round());
      put16(bytes, to + Layout.VOTE_NODE, vote.ballot().node());
      bytes[to + Layout.VOTE_FLAGS] = (byte) Layout.flags(value);
      bytes[to + Layout.VOTE_LENGTH_HIGH] = (byte) (value.length() >>> Short.SIZE);
      put64(bytes, to + Layout.VOTE_SESSION, value.session());
      put64(bytes, to + Layout.VOTE_SEQUENCE, value.sequence());
      put16(bytes, to + Layout.VOTE_LENGTH, value.length());
      System.arraycopy(value.bytes(), 0, bytes, to + Layout.VOTE_HEADER_BYTES, value.length());
      to += Layout.VOTE_HEADER_BYTES + value.length();
    }
  }

  /**
   * Reads the votes that follow the first {@code skipped} bytes of the value, and must ascend from
   * {@code fromSlot}. Returns null if they are well formed.
   */
  static @Nullable Malformed read(
      byte[] bytes, int at, int skipped, long fromSlot, List<Vote> votes) {
    int from = Layout.valueAt(bytes, at) + skipped;
    int end = Layout.valueEnd(bytes, at);
    long previous = fromSlot - 1;
    while (from < end) {
      if (end - from < Layout.VOTE_HEADER_BYTES
          || end - from - Layout.VOTE_HEADER_BYTES < valueBytes(bytes, from)) {
        return new Malformed("a vote is cut short");
      }
      Vote vote = vote(bytes, at, from);
      if (vote == null || vote.slot() <= previous) {
        return new Malformed("a vote is out of range or out of order");
      }
      previous = vote.slot();
      votes.add(vote);
      from += Layout.VOTE_HEADER_BYTES + vote.value().length();
    }
    return null;
  }

  private static @Nullable Vote vote(byte[] bytes, int frameAt, int from) {
    int round = i32(bytes, from + Layout.VOTE_ROUND);
    Value value = votedValue(bytes, frameAt, from);
    if (value == null || round < 0) {
      return null;
    }
    return new Vote(
        i64(bytes, from + Layout.VOTE_SLOT),
        new Ballot(round, u16(bytes, from + Layout.VOTE_NODE)),
        value);
  }

  private static @Nullable Value votedValue(byte[] bytes, int frameAt, int from) {
    long session = i64(bytes, from + Layout.VOTE_SESSION);
    long sequence = i64(bytes, from + Layout.VOTE_SEQUENCE);
    int at = from + Layout.VOTE_HEADER_BYTES;
    int end = at + valueBytes(bytes, from);
    return switch (u8(bytes, from + Layout.VOTE_FLAGS)) {
      case 0 -> Value.of(session, sequence, Arrays.copyOfRange(bytes, at, end));
      case Layout.FLAG_NOOP -> end == at ? Layout.noop(bytes, frameAt, sequence) : null;
      case Layout.FLAG_CHANGE ->
          Value.change(session, sequence, Arrays.copyOfRange(bytes, at, end));
      case Layout.FLAG_BATCH ->
          session == 0 && sequence == 0 && BatchFormat.isWellFormed(bytes, at, end)
              ? Value.batch(Arrays.copyOfRange(bytes, at, end))
              : null;
      default -> null;
    };
  }

  private static int valueBytes(byte[] bytes, int from) {
    return u8(bytes, from + Layout.VOTE_LENGTH_HIGH) << Short.SIZE
        | u16(bytes, from + Layout.VOTE_LENGTH);
  }
}
