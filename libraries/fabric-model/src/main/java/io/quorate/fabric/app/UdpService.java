package io.quorate.fabric.app;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A deterministic UDP service that sends at most one reply per datagram. Replication requires that
 * instances which receive the same datagrams in the same order give the same replies and reach the
 * same state.
 */
public interface UdpService {

  /**
   * Handles a datagram.
   *
   * @param request arbitrary bytes; must not be modified
   * @return the reply, owned by the caller; null for none
   */
  byte @Nullable [] answer(byte[] request);

  /** The datagrams that carry a reply of {@link #answer}; by default one. */
  default List<byte[]> datagrams(byte[] reply) {
    return List.of(reply);
  }

  /** A digest of all the state on which answers depend; equal states have equal digests. */
  long stateDigest();
}
