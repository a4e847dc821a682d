package io.quorate.hosts.stream;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Gathers the segments of an edge's connections into {@link Joined} entries, and keeps their order.
 * An entry has at most one segment of a connection. It waits for more segments only while the
 * servers have other work of this edge, so one or two clients never wait.
 */
final class Gathering {

  private static final int SEGMENTS_MAX = 64;

  /** With so many earlier segments under way, an entry waits. */
  private static final int BUSY_SEGMENTS = 2;

  /**
   * On a long path, segments that are under way do not mean that the servers are busy. So an entry
   * waits as long as segments queue anyway, within these bounds.
   */
  private static final long WAIT_NS_MIN = 1_000_000;

  private static final long WAIT_NS_MAX = 4_000_000;

  private final StreamEdge.Output output;
  private final Pace pace;
  private final Joined joined;
  private final int shortBytesMax;
  private final List<EdgeConnection> senders = new ArrayList<>();

  /** A segment that stays alone keeps the format of a single one. */
  private @Nullable Segment first;

  private long dueNs = Long.MAX_VALUE;

  /**
   * Creates the batcher of a switch's TCP segments. A batch has at most {@code shortBytesMax} bytes
   * whenever log entries must fit one Ethernet frame.
   */
  Gathering(StreamEdge.Output output, Pace pace, Joined joined, int shortBytesMax) {
    this.shortBytesMax = shortBytesMax;
    this.output = output;
    this.pace = pace;
    this.joined = joined;
  }

  /** Takes the segment that the connection has just made. */
  void add(EdgeConnection sender, Segment segment, long nowNs) {
    boolean mayFollow =
        sender.mayJoin() && senders.size() < SEGMENTS_MAX && !senders.contains(sender);
    if (!mayFollow || !tryToJoin(sender, segment, nowNs)) {
      flush();
      if (!sender.mayJoin() || !tryToJoin(sender, segment, nowNs)) {
        order(sender, segment.encode());
        return;
      }
    }
    if (senders.isEmpty()) {
      first = segment;
      dueNs = nowNs + Math.clamp(pace.queueingNs(), WAIT_NS_MIN, WAIT_NS_MAX);
    }
    senders.add(sender);
    if (sender.underWay() > 1) {
      dueNs = nowNs; // The end of a long request must not wait for the answer to its beginning.
    }
  }

  private boolean tryToJoin(EdgeConnection sender, Segment segment, long nowNs) {
    return sender.mayBeLong(nowNs) ? joined.add(segment) : joined.add(segment, shortBytesMax);
  }

  /** When to call {@link #flush}, which may be in the past. */
  long dueNs() {
    return !senders.isEmpty() && pace.underWay() - senders.size() < BUSY_SEGMENTS ? 0 : dueNs;
  }

  /** Orders what has gathered, if anything. */
  void flush() {
    if (!senders.isEmpty()) {
      byte[] all = joined.finish();
      order(senders.getFirst(), senders.size() == 1 ? Objects.requireNonNull(first).encode() : all);
      senders.clear();
      dueNs = Long.MAX_VALUE;
    }
  }

  private void order(EdgeConnection from, byte[] datagram) {
    output.order(from.socket.address(), from.socket.port(), datagram);
  }
}
