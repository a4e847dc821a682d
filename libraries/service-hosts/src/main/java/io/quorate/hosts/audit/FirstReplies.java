package io.quorate.hosts.audit;

import io.quorate.hosts.votes.Reply;
import java.util.ArrayList;
import java.util.List;

/**
 * One host's recent replies, which a retry or an edge gets again. They stay for thousands of
 * requests, which is long enough to reach the heap's old generation. So long payloads are copied
 * into a ring, and leave no garbage there.
 */
final class FirstReplies {

  private static final long BYTES_MAX = 16 << 20;

  /** Counted for each datagram beside its payload. */
  private static final long OVERHEAD_BYTES = 192;

  /** A shorter payload is a small part of its reply's garbage. */
  private static final int RING_BYTES_MIN = 128;

  private static final byte[] IN_RING = {};

  /** A reply whose payload is these bytes of the ring, or is its own if {@code length} is 0. */
  private record Kept(Reply reply, long position, int length) {}

  private final long reachBytes;
  private final ByteRing payloads = new ByteRing();

  /** The datagrams from {@link #oldest} on, ordered by their requests' offsets. */
  private final List<Kept> replies = new ArrayList<>();

  private int oldest;
  private long bytes;

  /** {@code reachBytes} is how far back in the log the original of a retry may lie. */
  FirstReplies(long reachBytes) {
    this.reachBytes = reachBytes;
  }

  void add(Reply reply) {
    long offset = reply.request().offset();
    boolean isNewest = oldest == replies.size() || offsetAt(replies.size() - 1) <= offset;
    byte[] payload = reply.payload();
    // The ring must have the payloads in the order in which they are dropped.
    Kept kept =
        isNewest && payload.length >= RING_BYTES_MIN
            ? new Kept(with(reply, IN_RING), payloads.add(payload), payload.length)
            : new Kept(reply, 0, 0);
    replies.add(isNewest ? replies.size() : indexOf(offset + 1), kept);
    bytes += bytes(kept);
    while (oldest < replies.size()
        && (bytes > BYTES_MAX || offsetAt(oldest) < offset - reachBytes)) {
      dropOldestReply();
    }
    if (oldest > replies.size() / 4) {
      replies.subList(0, oldest).clear();
      oldest = 0;
    }
  }

  private void dropOldestReply() {
    long offset = offsetAt(oldest);
    while (oldest < replies.size() && offsetAt(oldest) == offset) {
      Kept kept = replies.get(oldest++);
      bytes -= bytes(kept);
      if (kept.length() > 0) {
        payloads.dropBelow(kept.position() + kept.length());
      }
    }
  }

  private long offsetAt(int index) {
    return replies.get(index).reply().request().offset();
  }

  /** The index of the first datagram for this offset or a higher one. */
  private int indexOf(long offset) {
    int low = oldest;
    int high = replies.size();
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (offsetAt(middle) < offset) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low;
  }

  private static long bytes(Kept kept) {
    Reply reply = kept.reply();
    return OVERHEAD_BYTES
        + kept.length()
        + reply.payload().length
        + reply.request().payload().length;
  }

  private Reply whole(Kept kept) {
    return kept.length() == 0
        ? kept.reply()
        : with(kept.reply(), payloads.read(kept.position(), kept.length()));
  }

  private static Reply with(Reply reply, byte[] payload) {
    return new Reply(
        reply.request(),
        reply.datagram(),
        reply.tos(),
        payload,
        reply.mayDiffer(),
        reply.sockets());
  }

  /** The datagrams of the reply to the request at this offset; none if it is not known. */
  List<Reply> to(long offset) {
    return replies.subList(indexOf(offset), indexOf(offset + 1)).stream().map(this::whole).toList();
  }

  void clear() {
    replies.clear();
    payloads.clear();
    oldest = 0;
    bytes = 0;
  }
}
