package io.quorate.fabric.server;

import io.quorate.fabric.app.UdpService;
import io.quorate.paxos.machine.KeyValueMachine;
import org.jspecify.annotations.Nullable;

/**
 * A UDP key-value store that is unaware of replication. Requests and replies are one line of ASCII
 * each, and a {@link DuplicateRequestCache} filters retries:
 *
 * <pre>
 *   &lt;client> &lt;request-id> get K | put K V | append K V | cas K OLD NEW | del K
 *   &lt;client> &lt;request-id> ok [VALUE] | nil | fail VALUE | error REASON
 * </pre>
 */
public final class KeyValueService implements UdpService {

  public static final int CLIENTS_MAX = DuplicateRequestCache.CLIENTS_MAX;

  private final KeyValueMachine store = new KeyValueMachine();
  private final DuplicateRequestCache requests = new DuplicateRequestCache(store::apply);

  @Override
  public byte @Nullable [] answer(byte[] request) {
    return requests.answer(request);
  }

  /** Covers the store and the cached replies; takes linear time. */
  @Override
  public long stateDigest() {
    return requests.digest(store.digest());
  }

  public long executedCount() {
    return requests.executedCount();
  }

  /** Duplicate and stale requests, which were not executed. */
  public long repeatedCount() {
    return requests.repeatedCount();
  }

  /** Clients evicted from the duplicate request cache. */
  public long evictedCount() {
    return requests.evictedCount();
  }
}
