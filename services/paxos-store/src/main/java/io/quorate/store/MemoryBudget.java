package io.quorate.store;

import io.quorate.net.http.HttpServer;
import io.quorate.node.NodeConfig;

/**
 * How a member divides Java's heap. Beside the keys, about half of the rest is given out here; the
 * other half is for the program, for commands on their way through the log, and for the collector.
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
