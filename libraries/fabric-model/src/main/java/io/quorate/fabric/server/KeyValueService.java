package io.quorate.fabric.server;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.quorate.fabric.app.UdpService;
import io.quorate.fabric.switchprogram.ClientReads;
import io.quorate.paxos.machine.KeyValueMachine;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.regex.Pattern;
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
public final class KeyValueService implements UdpService, ClientReads.Store {

  public static final int CLIENTS_MAX = DuplicateRequestCache.CLIENTS_MAX;

  private static final Pattern READ = Pattern.compile("[!-~]{1,64} [1-9]\\d{0,17} get ");

  private final KeyValueMachine store = new KeyValueMachine();
  private final DuplicateRequestCache requests = new DuplicateRequestCache(store::apply);

  @Override
  public byte @Nullable [] answer(byte[] request) {
    return requests.answer(request);
  }

  @Override
  public boolean isRead(byte[] datagram) {
    return READ.matcher(new String(datagram, ISO_8859_1)).lookingAt();
  }

  @Override
  public byte[] read(byte[] datagram) {
    int command = DuplicateRequestCache.request(datagram).length() + 1;
    byte[] answer = store.query(Arrays.copyOfRange(datagram, command, datagram.length));
    return ByteBuffer.allocate(command + answer.length)
        .put(datagram, 0, command)
        .put(answer)
        .array();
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
