package io.quorate.fabric.hosts.packetfeed;

import io.quorate.fabric.hosts.log.ReplyDigest;
import io.quorate.fabric.hosts.log.Request;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.SequencedSet;

/**
 * Judges a replay by the {@linkplain SentRequest#isUnsure unsure} replies that clients have got.
 *
 * <p>Such a reply may belong to a neighbouring request, but a deterministic server still sends the
 * reply at some point of the replay. The exception is a late reply to a request from before the
 * replay. So one missing reply proves nothing, and several close together do.
 *
 * <p>After a restart of the switch or the load of a saved state, the server's earlier replies are
 * unknown. Every client may then have had a late reply, so its first request is not counted.
 */
final class UnsureReplies {

  private static final int SENT_MAX = 1 << 14;

  /** So many missing replies fail the proof, if each is at most so many requests after the last. */
  private static final int MISSING_MAX = 3;

  private static final int DISTANCE_MAX = 8;

  /** A late reply from before the first request is expected only for so many requests. */
  private static final int OPENING_REQUESTS = 256;

  /** The hashes of the server's latest datagrams and replies, oldest first. */
  private final SequencedSet<Integer> hashes = new LinkedHashSet<>();

  /** By socket, the number of the request that may have been matched with an unknown reply. */
  private final Map<Long, Long> firstOfSocket = new LinkedHashMap<>();

  /** The number of the first request that was sent, or 0. */
  private long first;

  private int missing;
  private long lastMissing;

  void clear() {
    hashes.clear();
    firstOfSocket.clear();
    first = 0;
    missing = 0;
  }

  void sent(Request request) {
    first = first == 0 ? request.number() : first;
    if (first > 1 && request.number() - first < OPENING_REQUESTS) {
      firstOfSocket.putIfAbsent(request.socket(), request.number());
    }
  }

  /** Takes the hash of a datagram that {@code sent} has counted, even outside a replay. */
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
  boolean countMissing(Request request) {
    long number = request.number();
    if (firstOfSocket.getOrDefault(request.socket(), 0L) == number) {
      return false;
    }
    missing = Math.abs(number - lastMissing) <= DISTANCE_MAX ? missing + 1 : 1;
    lastMissing = number;
    return missing >= MISSING_MAX;
  }
}
