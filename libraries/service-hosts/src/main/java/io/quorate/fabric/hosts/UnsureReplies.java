package io.quorate.fabric.hosts;

import java.util.LinkedHashSet;
import java.util.SequencedSet;

/**
 * Judges a replay by the {@linkplain SentRequest#isUnsure unsure} replies that clients have got.
 *
 * <p>Such a reply may belong to a neighbouring request, but a deterministic server still sends the
 * reply at some point of the replay. The exception is a late reply to a request from before the
 * replay. So one missing reply proves nothing, and several close together do.
 */
final class UnsureReplies {

  private static final int SENT_MAX = 1 << 14;

  /** So many missing replies fail the proof, if each is at most so many requests after the last. */
  private static final int MISSING_MAX = 3;

  private static final int DISTANCE_MAX = 8;

  /** The hashes of the server's latest datagrams and replies, oldest first. */
  private final SequencedSet<Integer> hashes = new LinkedHashSet<>();

  private int missing;
  private long lastMissing;

  void clear() {
    hashes.clear();
    missing = 0;
  }

  /** Takes the hash of a datagram that {@code sent} has counted. */
  void add(SentRequest sent, int hash) {
    hashes.addLast(hash);
    hashes.addLast(sent.sum);
    while (hashes.size() > SENT_MAX) {
      hashes.removeFirst();
    }
  }

  /** True if the server has sent another reply of the same length, and the former reply nowhere. */
  boolean isMissing(SentRequest sent, ReplyDigest former) {
    return sent.datagrams == former.datagrams()
        && sent.sum != former.sum()
        && !hashes.contains(former.sum())
        && !isCutElsewhere(sent, former);
  }

  /** True if the former reply began with a datagram that has now come for another request. */
  boolean isCutElsewhere(SentRequest sent, ReplyDigest former) {
    return sent.first != former.first() && hashes.contains(former.first());
  }

  /** Counts the missing reply to this request; true if the proof has failed. */
  boolean countMissing(long request) {
    missing = Math.abs(request - lastMissing) <= DISTANCE_MAX ? missing + 1 : 1;
    lastMissing = request;
    return missing >= MISSING_MAX;
  }
}
