package io.quorate.hosts.stream;

import java.util.ArrayDeque;
import java.util.EnumMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The order in which the connections of an edge may send.
 *
 * <p>Normally the first to come is the first to send. But one segment may draw a whole window of
 * output, so a short request would wait for many megabytes behind a crowd of downloads. While the
 * {@link Pace} is strained, each {@link Demand} therefore has a queue, and the queues take turns.
 *
 * <p>Nobody knows the cost of a request before its answer, so a crowd may stand in any queue of
 * requests. These queues are served from both ends: a latecomer passes the crowd, and the crowd
 * still moves.
 */
final class Turns {

  /** What a connection's next segment will probably draw from the servers. */
  enum Demand {
    /** It opens or closes. Openings must keep their order. */
    NOTHING,

    /** Its latest request has had a short answer. */
    LITTLE,

    /** It has had no answer yet, or the whole of a long one. */
    UNKNOWN,

    /** It fetches more of a long answer. */
    MUCH
  }

  private record Turn(Demand of, boolean isForNewest) {}

  private static final List<Turn> ROUND =
      List.of(
          new Turn(Demand.NOTHING, false),
          new Turn(Demand.LITTLE, true),
          new Turn(Demand.UNKNOWN, true),
          new Turn(Demand.MUCH, false),
          new Turn(Demand.LITTLE, false),
          new Turn(Demand.UNKNOWN, false));

  /** All that are in {@link #arrivals} or in one of the {@link #queues}. */
  private final Set<EdgeConnection> waiting = new LinkedHashSet<>();

  private final ArrayDeque<EdgeConnection> arrivals = new ArrayDeque<>();
  private final Map<Demand, ArrayDeque<EdgeConnection>> queues = new EnumMap<>(Demand.class);
  private int turn;

  boolean isEmpty() {
    return waiting.isEmpty();
  }

  /** A connection that waits already keeps its place. */
  void add(EdgeConnection connection) {
    if (waiting.add(connection)) {
      arrivals.add(connection);
    }
  }

  /** Takes the connection whose turn it is. The turn lasts until one has {@link #sent}. */
  EdgeConnection remove(boolean isStrained) {
    boolean areQueuesEmpty = arrivals.size() == waiting.size();
    EdgeConnection next =
        areQueuesEmpty && !isStrained ? arrivals.remove() : removeQueued(isStrained);
    waiting.remove(next);
    return next;
  }

  private EdgeConnection removeQueued(boolean isStrained) {
    while (!arrivals.isEmpty()) {
      queue(arrivals.element().demand()).add(arrivals.remove());
    }
    while (true) {
      Turn now = ROUND.get(turn);
      ArrayDeque<EdgeConnection> queue = queue(now.of());
      EdgeConnection next = isStrained && now.isForNewest() ? queue.pollLast() : queue.pollFirst();
      if (next == null) {
        turn = (turn + 1) % ROUND.size();
      } else if (next.demand() == Demand.MUCH && now.of() != Demand.MUCH) {
        queue(Demand.MUCH).add(next); // Its answer has come while it waited.
      } else {
        return next;
      }
    }
  }

  private ArrayDeque<EdgeConnection> queue(Demand of) {
    return queues.computeIfAbsent(of, _ -> new ArrayDeque<>());
  }

  /** The connection has used its turn, and may have more to send. */
  void sent(EdgeConnection connection) {
    turn = (turn + 1) % ROUND.size();
    add(connection);
  }
}
