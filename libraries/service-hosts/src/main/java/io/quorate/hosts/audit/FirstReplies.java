package io.quorate.hosts.audit;

import io.quorate.hosts.votes.Reply;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;

/** One host's recent replies, which a retry or an edge gets again. */
final class FirstReplies {

  private static final long BYTES_MAX = 16 << 20;

  /** Counted for each datagram beside its payload. */
  private static final long OVERHEAD_BYTES = 192;

  private final long reachBytes;

  /** By the request's offset, oldest first. */
  private final LinkedHashMap<Long, List<Reply>> replies = new LinkedHashMap<>();

  private long bytes;

  /** {@code reachBytes} is how far back in the log the original of a retry may lie. */
  FirstReplies(long reachBytes) {
    this.reachBytes = reachBytes;
  }

  void add(Reply reply) {
    long offset = reply.request().offset();
    replies.computeIfAbsent(offset, _ -> new ArrayList<>(1)).add(reply);
    bytes += bytes(reply);
    while (bytes > BYTES_MAX
        || (!replies.isEmpty() && replies.firstEntry().getKey() < offset - reachBytes)) {
      bytes -= replies.pollFirstEntry().getValue().stream().mapToLong(FirstReplies::bytes).sum();
    }
  }

  private static long bytes(Reply reply) {
    return OVERHEAD_BYTES + reply.payload().length + reply.request().payload().length;
  }

  /** The datagrams of the reply to the request at this offset; none if it is not known. */
  List<Reply> to(long offset) {
    return replies.getOrDefault(offset, List.of());
  }

  void clear() {
    replies.clear();
    bytes = 0;
  }
}
