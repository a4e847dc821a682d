package io.quorate.hosts.stream;

import io.quorate.hosts.stream.Segment.Kind;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedMap;
import java.util.SequencedSet;
import java.util.function.Predicate;

/**
 * The connections of one service's clients at one edge switch. All their I/O happens in {@link
 * #pump}. A restart of the switch makes a new instance, whose first heartbeat closes the former
 * one's connections at the servers. Not thread-safe.
 */
public final class StreamEdge {

  private static final int BEAT_PATIENCES_MIN = 5;
  private static final int LEAP_MIN = 1 << 20;
  private static final int LEAP_SPREAD = 1 << 30;

  /** A sixth of the time after which the servers give an edge up. */
  private static final long BEAT_NS_MAX = ServerStreams.SILENCE_NS / 6;

  /** Heartbeats are so much closer than the time for which the connections have been idle. */
  private static final int BEATS_PER_IDLE_TIME = 4;

  /**
   * The settings of an edge, which is the switch at which clients' TCP connections end.
   *
   * @param edge the index that identifies this switch in each {@link Segment}
   * @param address a client's address, so that the servers' answers to heartbeats are routed here
   * @param firstNumber the number of the first connection, such as the time of day. It should
   *     exceed the numbers used before the switch restarted, or the old connections are closed late
   * @param isRestarted true if an earlier process of this switch may have had connections
   * @param pieceBytesMax the most input in a segment that fits one frame
   * @param patienceNs how long a segment may be in flight before it counts as lost
   * @param mayDiffer finds the input whose answers may differ between hosts
   */
  public record Setup(
      int edge,
      int address,
      long firstNumber,
      boolean isRestarted,
      int pieceBytesMax,
      long patienceNs,
      Predicate<byte[]> mayDiffer) {}

  /** What an edge counts. */
  public enum Trouble {
    /** There are too many connections, or the server takes none. */
    REFUSED,

    /** The servers have forgotten a connection, for a save or because the edge was silent. */
    LOST,

    /** No majority of the hosts has sent the same bytes. */
    DISPUTED,

    /** A connection has had no answer in time, or its server does not read. */
    TIMED_OUT
  }

  /** The switch in which an edge runs. No method may call back. */
  public interface Output {

    /** A monotonic clock. */
    long nowNs();

    /**
     * Asks the leader to order an encoded segment, or {@link Joined} segments, from this client's
     * address and port; it may be lost.
     */
    void order(int address, int port, byte[] datagram);

    void count(Trouble what);
  }

  private final Setup setup;
  private final Output output;
  private final Pace pace;
  private final Gathering gathering;
  private final ReadBuffers buffers;

  /** The times below count from here, so that no stamp is 0. */
  private final long originNs;

  /** By their numbers, the lowest first. */
  private final SequencedMap<Long, EdgeConnection> connections = new LinkedHashMap<>();

  /** Those that may be able to write, and those that may have something to send, in turn. */
  private final SequencedSet<EdgeConnection> woken = new LinkedHashSet<>();

  private final Turns senders = new Turns();

  private long nextNumber;

  /** No connection times out before this. */
  private long timerNs = Long.MAX_VALUE;

  /** When the latest connection began or carried bytes. */
  private long activeNs;

  /** When the latest heartbeat left, the number in it, and whether it has been answered. */
  private long beatNs;

  private long beatNumber;
  private boolean isBeatAnswered;

  /** True once a heartbeat was above all numbers of former instances, whose clock may be ahead. */
  private boolean hasSwept;

  /** An edge that joins no segments. */
  public StreamEdge(Setup setup, Output output) {
    this(setup, output, Long.MAX_VALUE, 0, 0);
  }

  /**
   * Creates an edge that batches its TCP clients' segments. The Paxos leader can order {@code
   * leaderRoom} segments at a time, and drops further segments. A batch has at most {@code
   * joinedBytesMax} bytes, or {@code longBytesMax} if the servers accept input longer than a frame.
   * One segment may fill half of a long batch.
   */
  public StreamEdge(
      Setup setup, Output output, long leaderRoom, int joinedBytesMax, int longBytesMax) {
    this.setup = setup;
    this.output = output;
    this.pace = new Pace(setup.patienceNs(), leaderRoom);
    this.gathering =
        new Gathering(
            output,
            pace,
            new Joined(setup.edge(), Math.max(joinedBytesMax, longBytesMax)),
            joinedBytesMax);
    this.buffers = new ReadBuffers(setup.pieceBytesMax(), longBytesMax / 2);
    this.originNs = output.nowNs() - 1;
    this.nextNumber = setup.firstNumber();
    this.isBeatAnswered = !setup.isRestarted();
    this.hasSwept = !setup.isRestarted();
    this.beatNs = -BEAT_NS_MAX;
  }

  /** The longest time for which a connection waits before it sends a segment again. */
  public static long longestTimeoutNs(long patienceNs) {
    return new Pace(patienceNs, 1).timeoutNs(Integer.MAX_VALUE);
  }

  private long nowNs() {
    return output.nowNs() - originNs;
  }

  /**
   * Takes a client's new connection. Run the result whenever the socket may have become readable,
   * writable or broken.
   */
  public Runnable accept(ClientSocket socket) {
    if (connections.size() == Segment.CONNECTIONS_MAX || setup.edge() >= Segment.EDGES_MAX) {
      output.count(Trouble.REFUSED);
      socket.reset();
      return () -> {};
    }
    activeNs = nowNs();
    beatNs = connections.isEmpty() && isBeatAnswered ? activeNs : beatNs;
    EdgeConnection connection = new EdgeConnection(socket, nextNumber++, setup, pace);
    connections.put(connection.number, connection);
    woken.add(connection);
    return () -> woken.add(connection);
  }

  // ---------------------------------------------------------------- from the servers

  /** Takes a segment that a majority of the hosts has sent. */
  public void take(Segment answer) {
    EdgeConnection connection = connections.get(answer.connection());
    if (answer.kind() != Kind.DATA) {
      passFormerNumber(answer.offset());
    } else if (answer.connection() >= nextNumber) {
      passFormerNumber(answer.connection()); // A former instance's opening was ordered late.
      hasSwept = false;
    }
    if (answer.kind() == Kind.BEAT) {
      beatAnswered(answer);
    } else if (connection != null && answer.kind() == Kind.DATA) {
      activeNs = answer.hasContent() ? nowNs() : activeNs;
      connection.take(answer, nowNs());
      woken.add(connection);
    } else if (connection != null) {
      closed(connection, answer.has(Segment.REFUSED));
    }
  }

  /**
   * Moves the next connection number far above a number that this switch used before it restarted.
   * Requests to open the numbers just above {@code used} may still be in flight, and a new client
   * must not get one of those connections. The distance differs with each restart.
   */
  private void passFormerNumber(long used) {
    if (used >= nextNumber) {
      nextNumber = used + LEAP_MIN + Math.floorMod(setup.firstNumber(), LEAP_SPREAD);
    }
  }

  /** A client that only listens would not learn otherwise of a close that was lost. */
  private void beatAnswered(Segment answer) {
    if (answer.connection() == beatNumber) { // Another may be a former instance's.
      isBeatAnswered = true;
      hasSwept |= answer.offset() < beatNumber;
    }
    for (EdgeConnection each : List.copyOf(connections.values())) {
      if (each.isOpenSinceBefore(answer.token())) {
        closed(each, false);
      }
    }
  }

  private void closed(EdgeConnection connection, boolean isRefused) {
    connections.remove(connection.number);
    if (connection.isOpening() && !isRefused) {
      connection.renumber(nextNumber++);
      connections.put(connection.number, connection);
      woken.add(connection);
      return;
    }
    if (!connection.isClosing()) {
      output.count(isRefused ? Trouble.REFUSED : Trouble.LOST);
    }
    connection.forget();
  }

  /** Takes a segment on which the hosts differ. Its client gets a reset in place of a guess. */
  public void dispute(Segment answer) {
    EdgeConnection connection = connections.get(answer.connection());
    if (connection != null && answer.kind() != Kind.BEAT && !connection.isClosing()) {
      output.count(Trouble.DISPUTED);
      connection.reset();
      woken.add(connection);
    }
  }

  /** Resets a connection of which a request is skipped. */
  public void abort(long number) {
    EdgeConnection connection = connections.get(number);
    if (connection != null) {
      connection.reset();
      woken.add(connection);
    }
  }

  // ---------------------------------------------------------------- turns

  /**
   * Does what has become possible or due. Call it after the other methods, and at {@link #dueNs}.
   */
  public void pump() {
    long nowNs = nowNs();
    if (nowNs >= nextBeatNs()) {
      beat(nowNs);
    }
    if (nowNs >= timerNs) {
      timeOut(nowNs);
    }
    while (!woken.isEmpty()) {
      EdgeConnection connection = woken.removeFirst();
      connection.write();
      timerNs = Math.min(timerNs, connection.dueNs);
      senders.add(connection);
    }
    while (!senders.isEmpty() && pace.hasRoom()) {
      EdgeConnection connection = senders.remove(pace.isStrained(nowNs));
      Segment segment = connection.next(nowNs, buffers);
      if (segment != null) {
        activeNs = segment.hasContent() ? nowNs : activeNs;
        gathering.add(connection, segment, nowNs);
        timerNs = Math.min(timerNs, connection.dueNs);
        senders.sent(connection);
      }
    }
    if (nowNs >= gathering.dueNs()) {
      gathering.flush();
    }
  }

  private void timeOut(long nowNs) {
    timerNs = Long.MAX_VALUE;
    for (EdgeConnection each : connections.values()) {
      if (nowNs >= each.dueNs) {
        output.count(Trouble.TIMED_OUT);
        each.timedOut(nowNs);
        woken.add(each);
      }
      timerNs = Math.min(timerNs, each.dueNs);
    }
  }

  private void beat(long nowNs) {
    beatNs = nowNs;
    isBeatAnswered = false;
    beatNumber = connections.isEmpty() ? nextNumber : connections.firstEntry().getKey();
    output.order(
        setup.address(), 0, Segment.of(Kind.BEAT, 0, setup.edge(), nowNs, beatNumber, 0).encode());
  }

  /** Heartbeats fill the log, so an idle edge sends few, and one without connections none. */
  private long nextBeatNs() {
    if (isBeatAnswered && hasSwept && connections.isEmpty()) {
      return Long.MAX_VALUE;
    }
    long idleNs = isBeatAnswered ? (beatNs - activeNs) / BEATS_PER_IDLE_TIME : 0;
    return beatNs
        + Math.min(BEAT_NS_MAX, Math.max(BEAT_PATIENCES_MIN * setup.patienceNs(), idleNs));
  }

  /** When to call {@link #pump}, which may be in the past. */
  public long dueNs() {
    boolean hasWork = !woken.isEmpty() || (!senders.isEmpty() && pace.hasRoom());
    long dueNs = hasWork ? 0 : Math.min(gathering.dueNs(), Math.min(timerNs, nextBeatNs()));
    return dueNs == Long.MAX_VALUE ? dueNs : originNs + dueNs;
  }
}
