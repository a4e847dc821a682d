package io.quorate.hosts.qualify;

import org.jspecify.annotations.Nullable;

/**
 * Runs one copy of the user's server at a time, and the client. All may throw {@link LabFailure}.
 */
public interface Lab {

  /**
   * How the client has fared.
   *
   * @param failure what went wrong, as the rest of a sentence about it; null for success
   * @param otherPackets those for the service that were not UDP, and were refused
   */
  record ClientRun(@Nullable String failure, int otherPackets) {}

  /** The real time, since 1970. */
  long nowNs();

  void waitUntil(long timeNs);

  /** Returns when the server listens. Its folder is empty. */
  Copy start(Conditions conditions);

  /**
   * Passes all datagrams between a new client and the copy, in real time, until the client ends.
   */
  ClientRun runClient(Copy copy);

  /** Runs the client against a new server on plain Linux. */
  default ClientRun runOnLinux() {
    try (Copy copy = start(Conditions.PLAIN)) {
      return runClient(copy);
    }
  }
}
