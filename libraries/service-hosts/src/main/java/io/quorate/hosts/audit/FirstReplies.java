package io.quorate.hosts.audit;

import io.quorate.hosts.votes.Reply;
import java.util.ArrayList;
import java.util.List;

/** One host's recent replies, which a retry or an edge gets again. */
final class FirstReplies {

  private static final long BYTES_MAX = 16 << 20;

  /** Counted for each datagram beside its payload. */
  private static final long OVERHEAD_BYTES = 192;

  private final long reachBytes;

  /** The datagrams from {@link #oldest} on, ordered by their requests' offsets. */
  private final List<Reply> replies = new ArrayList<>();

  private int oldest;
  private long bytes;

  /** {@code reachBytes} is how far back in the log the original of a retry may lie. */
  FirstReplies(long reachBytes) {
    this.reachBytes = reachBytes;
  }

  void add(Reply reply) {
    long offset = reply.request().offset();
    boolean isNewest = oldest == replies.size() || offsetAt(replies.size() - 1) <= offset;
    replies.add(isNewest ? replies.size() : indexOf(offset + 1), reply);
    bytes += bytes(reply);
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
      bytes -= bytes(replies.get(oldest++));
    }
  }

  private long offsetAt(int index) {
    return replies.get(index).request().offset();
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

  private static long bytes(Reply reply) {
    return OVERHEAD_BYTES + reply.payload().length + reply.request().payload().length;
  }

  /** The datagrams of the reply to the request at this offset; none if it is not known. */
  List<Reply> to(long offset) {
    return List.copyOf(replies.subList(indexOf(offset), indexOf(offset + 1)));
  }

  void clear() {
    replies.clear();
    oldest = 0;
    bytes = 0;
  }
}
