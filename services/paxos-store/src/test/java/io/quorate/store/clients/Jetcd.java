package io.quorate.store.clients;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.options.PutOption;
import io.etcd.jetcd.watch.WatchEvent;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Shorthand for etcd's Java client. */
final class Jetcd {
  private Jetcd() {}

  /** A client of one member that does not repeat requests, since a write could then run twice. */
  static Client connect(String endpoint) {
    return Client.builder().endpoints(endpoint).retryMaxAttempts(0).waitForReady(false).build();
  }

  /** For a client that gives up on a member which does not answer. */
  static <T> T answer(Future<T> request)
      throws InterruptedException, ExecutionException, TimeoutException {
    return request.get(20, TimeUnit.SECONDS);
  }

  static ByteSequence bytes(String text) {
    return ByteSequence.from(text, UTF_8);
  }

  static String text(ByteSequence bytes) {
    return bytes.toString(UTF_8);
  }

  /** {@code key=value}, or only the key for a delete. */
  static String text(WatchEvent event) {
    String key = text(event.getKeyValue().getKey());
    return event.getEventType() == WatchEvent.EventType.DELETE
        ? key
        : key + "=" + text(event.getKeyValue().getValue());
  }

  static PutOption leased(long lease) {
    return PutOption.builder().withLeaseId(lease).build();
  }
}
