package io.quorate.fabric.server;

import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import org.jspecify.annotations.Nullable;

/**
 * The clients that a service has seen most recently, by name. A lookup reads the name in place and
 * only stamps the client; the order of eviction is worked out when a client must go.
 */
final class RecentClients {

  static final int CLIENTS_MAX = 4096;

  private static final int BUCKET_BITS = 10;

  /** A client with its latest request and the answer to it. */
  static final class Client {
    final byte[] name;
    long requestId;
    byte[] answer = {};
    private long seenAt;

    /** Its rank in the eviction queue; at most {@link #seenAt}. */
    private long queuedAt;

    private @Nullable Client next;

    private Client(byte[] name) {
      this.name = name;
    }
  }

  private final @Nullable Client[] buckets = new Client[1 << BUCKET_BITS];
  private final PriorityQueue<Client> evictionQueue =
      new PriorityQueue<>(Comparator.comparingLong(client -> client.queuedAt));
  private long lookups;
  private long evictedCount;

  /** Finds or adds the client whose name is the first {@code length} bytes. */
  Client see(byte[] bytes, int length) {
    Client client = buckets[bucketOf(bytes, length)];
    while (client != null && !Arrays.equals(client.name, 0, client.name.length, bytes, 0, length)) {
      client = client.next;
    }
    if (client == null) {
      client = add(Arrays.copyOf(bytes, length));
    }
    client.seenAt = lookups++;
    return client;
  }

  List<Client> leastRecentFirst() {
    return evictionQueue.stream()
        .sorted(Comparator.comparingLong(client -> client.seenAt))
        .toList();
  }

  long evictedCount() {
    return evictedCount;
  }

  private Client add(byte[] name) {
    if (evictionQueue.size() == CLIENTS_MAX) {
      evict();
    }
    Client client = new Client(name);
    int bucket = bucketOf(name, name.length);
    client.next = buckets[bucket];
    buckets[bucket] = client;
    client.queuedAt = lookups;
    evictionQueue.add(client);
    return client;
  }

  private void evict() {
    Client oldest = evictionQueue.remove();
    while (oldest.queuedAt != oldest.seenAt) {
      oldest.queuedAt = oldest.seenAt;
      evictionQueue.add(oldest);
      oldest = evictionQueue.remove();
    }
    int bucket = bucketOf(oldest.name, oldest.name.length);
    if (oldest.equals(buckets[bucket])) {
      buckets[bucket] = oldest.next;
    }
    for (Client each = buckets[bucket]; each != null; each = each.next) {
      if (oldest.equals(each.next)) {
        each.next = oldest.next;
      }
    }
    evictedCount++;
  }

  private static int bucketOf(byte[] bytes, int length) {
    int hash = 0;
    for (int i = 0; i < length; i++) {
      hash = (hash + bytes[i]) * 0x9e3779b9;
    }
    return hash >>> (Integer.SIZE - BUCKET_BITS);
  }
}
