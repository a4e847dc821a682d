package io.quorate.hosts.packetfeed;

import io.quorate.hosts.log.ReplyDigest;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;

/**
 * The hashes of a server's latest datagrams, which a replay searches for the replies that clients
 * originally got.
 *
 * <p>Each datagram matches only one recorded reply, so one acknowledgement cannot confirm two
 * writes. The exception is a reply that some host {@linkplain ReplyDigest#isMissed saw too late},
 * and may have recorded again for a later request: one datagram may then match as many records as
 * there are hosts. The exception does not cover a one-datagram reply that follows an unanswered
 * request, because the server may really have sent that datagram twice.
 */
final class SentDatagrams {
  private static final int SOCKETS_MAX = 1 << 12;
  private static final int SPARE_PER_SOCKET_MAX = 128;

  /**
   * If datagrams of an original reply were lost, a replay tries subsets of the server's datagrams
   * against the recorded hash. These limits bound the reply's length and the number of subsets.
   */
  private static final int GAPPED_DATAGRAMS_MAX = 64;

  private static final int COMBINATIONS_MAX = 1 << 14;

  private static final class Datagram {
    final int hash;

    /** The number of the latest request sent to the server before this datagram arrived. */
    final long after;

    /**
     * True if this datagram is the first of its reply. Other hosts may have attributed a reply's
     * later datagrams to the next request.
     */
    final boolean beginsReply;

    /** The request whose recorded reply this datagram has already matched, or 0. */
    long usedBy;

    /** True if that reply may have been recorded again for a later request. */
    boolean isShared;

    int uses;

    Datagram(int hash, long after, boolean beginsReply) {
      this.hash = hash;
      this.after = after;
      this.beginsReply = beginsReply;
    }
  }

  /** The server's latest datagrams for each client socket, oldest first. */
  private final LinkedHashMap<Long, List<Datagram>> bySocket = new LinkedHashMap<>();

  private final int hosts;
  private int combinationsLeft;

  SentDatagrams(int hosts) {
    this.hosts = hosts;
  }

  void clear() {
    bySocket.clear();
  }

  void add(SentRequest sent, int hash, long lastSent, long oldestOpen) {
    List<Datagram> all = bySocket.computeIfAbsent(sent.request.socket(), _ -> new ArrayList<>());
    all.add(new Datagram(hash, lastSent, sent.datagrams == 1));
    while (all.size() > SPARE_PER_SOCKET_MAX && all.getFirst().after < oldestOpen) {
      all.removeFirst();
    }
    bySocket.putLast(sent.request.socket(), all);
    if (bySocket.size() > SOCKETS_MAX) {
      bySocket.pollFirstEntry();
    }
  }

  /** True if the server has sent the reply with this digest, whose datagrams then count as used. */
  boolean take(SentRequest sent, ReplyDigest digest, long oldestOpen) {
    long number = sent.request.number();
    List<Datagram> all = bySocket.getOrDefault(sent.request.socket(), new ArrayList<>());
    List<Datagram> usable = new ArrayList<>();
    if (all.size() < digest.datagrams()) {
      return false;
    }
    boolean mayShare = digest.datagrams() > 1 || !sent.followsSilence();
    for (Datagram each : all) {
      boolean isInPlace =
          each.after >= number || !digest.isBinding() || (!each.beginsReply && sent.datagrams > 0);
      boolean isSpare = each.usedBy < number && mayShare && each.isShared && each.uses < hosts;
      if (isInPlace && (each.usedBy == 0 || isSpare)) {
        usable.add(each);
      }
    }
    List<Datagram> reply = find(usable, sent, digest);
    for (Datagram each : reply) {
      each.usedBy = each.isShared ? each.usedBy : number;
      each.isShared |= digest.isMissed();
      each.uses++;
    }
    if (!reply.isEmpty() && !digest.isMissed()) {
      // Drop the datagrams that have matched the recorded reply, so that they match no other. If
      // that reply is known to answer this request, also drop older datagrams, except copies of the
      // reply's first datagram: a host may have recorded such a copy for another request.
      all.removeIf(each ->
          each.usedBy == number
              || (digest.isBinding() && each.after < oldestOpen && each.hash != digest.first()));
    }
    return !reply.isEmpty();
  }

  /** Finds the server's datagrams that make up a recorded reply; empty if there are none. */
  private List<Datagram> find(List<Datagram> usable, SentRequest sent, ReplyDigest digest) {
    combinationsLeft = digest.datagrams() > GAPPED_DATAGRAMS_MAX ? 0 : COMBINATIONS_MAX;
    for (int start = usable.size() - 1; start >= 0; start--) {
      if (usable.get(start).hash != digest.first()) {
        continue;
      }
      for (int end = start, sum = 0; end < usable.size(); end++) {
        sum += usable.get(end).hash;
        if (sum == digest.sum() && end + 1 - start >= digest.datagrams()) {
          return usable.subList(start, end + 1);
        }
      }
      List<Datagram> others = new ArrayList<>(usable.subList(start + 1, usable.size()));
      others.addAll(usable.subList(0, start).reversed());
      List<Datagram> reply = new ArrayList<>(List.of(usable.get(start)));
      if ((!digest.isGapless() || sent.isUnsure)
          && pick(others, 0, digest.datagrams() - 1, digest.sum() - digest.first(), reply)) {
        return reply;
      }
      // The recorded hash covers only some of the reply's datagrams, and there are too many subsets
      // to find out which. Accept the replayed reply, since its first datagram matches.
      if (combinationsLeft <= 0 && !digest.isGapless() && sent.datagrams > digest.datagrams()) {
        return reply;
      }
    }
    return List.of();
  }

  private boolean pick(List<Datagram> among, int from, int count, int sum, List<Datagram> reply) {
    for (int at = from; count > 0 && at + count <= among.size() && combinationsLeft-- > 0; at++) {
      if (pick(among, at + 1, count - 1, sum - among.get(at).hash, reply)) {
        return reply.add(among.get(at));
      }
    }
    return count == 0 && sum == 0;
  }
}
