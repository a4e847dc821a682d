package io.quorate.store;

import io.quorate.node.NodeConfig;
import io.quorate.store.http.HttpServer;
import io.quorate.store.service.StoreLimits;

/**
 * How a member divides Java's heap. Beside the keys, about half of the rest is given out here; the
 * other half is for the program, for commands on their way through the log, and for the collector.
 *
 * <table>
 *   <caption>The shares of the heap that the keys leave</caption>
 *   <tr><th>for<th>share<th>what happens beyond it
 *   <tr><td>Connections (6 KiB each, 24 with TLS), open calls (4 KiB) and watches (1
 *       KiB)<td>1/8<td>a connection replaces an idle one or is closed; {@code too many requests};
 *       the watch is refused
 *   <tr><td>Requests beyond 2 KiB until they are answered, at twice their length; answers that
 *       wait<td>1/8<td>{@code too many requests}; clients that have stalled for 3 s are dropped;
 *       an answer is replaced by {@code Unavailable}, though its write was made
 *   <tr><td>Bytes that wait for a socket<td>1/16<td>answers go on in small pieces
 *   <tr><td>Compacted history that an unread answer or a snapshot still needs<td>1/16, and what
 *       the keys leave free<td>the answer is broken off; puts wait for the snapshot
 *   <tr><td>Each of the node's {@code buffer-bytes}; {@code queue-bytes} is at most twice
 *       that<td>1/16<td>
 * </table>
 *
 * @param storedBytes the limit on keys, their history and leases
 */
record MemoryBudget(long heapBytes, long storedBytes) {

  private static final long BUFFER_BYTES_MIN = 4 << 20;

  static MemoryBudget ofThisProcess(long storedBytes) {
    return new MemoryBudget(Runtime.getRuntime().maxMemory(), storedBytes);
  }

  /** The heap is not all the member's if it shares the process, so a small store gets no more. */
  private long sixteenthOfRest() {
    return (heapBytes - Math.max(storedBytes, heapBytes / 2)) / 16;
  }

  /** For connections, calls, watches, requests and answers. */
  long clientBytes() {
    return Math.max(HttpServer.Capacity.MEMORY_BYTES_MIN, 5 * sixteenthOfRest());
  }

  /**
   * The longest write. Twice its length fits the share of requests even beside the most keys that a
   * heap may hold, and it is no more than etcd advises.
   */
  static int requestBytesMax(long heapBytes) {
    return Math.clamp(heapBytes / 48, StoreLimits.USUAL_REQUEST_BYTES, 10 << 20);
  }

  /** For the present state together with the older ones that answers and snapshots still need. */
  long stateBytes() {
    return Math.max(storedBytes, heapBytes / 2) + sixteenthOfRest();
  }

  /** Lowers the node's own limits where they do not fit. */
  NodeConfig limit(NodeConfig node) {
    long bufferBytes = Math.max(BUFFER_BYTES_MIN, sixteenthOfRest());
    return node.withBufferBytes(Math.min(node.bufferBytes(), bufferBytes))
        .withQueueBytes(Math.min(node.queueBytes(), 2 * bufferBytes));
  }
}
