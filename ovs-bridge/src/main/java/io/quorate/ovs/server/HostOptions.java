package io.quorate.ovs.server;

import io.quorate.fabric.hosts.HostSetup;
import io.quorate.fabric.hosts.RequestId;
import org.jspecify.annotations.Nullable;

/**
 * How the switches treat service hosts.
 *
 * @param requestId as {@link RequestId#parse} reads it; null if every datagram is a new request
 * @param logBytes the size of each member's packet log
 * @param save shell command that writes a server's state; null if {@code load} is
 * @param ownServers true if the user starts the servers
 */
public record HostOptions(
    @Nullable String requestId,
    long logBytes,
    @Nullable String save,
    @Nullable String load,
    boolean ownServers) {

  public static final HostOptions DEFAULT =
      new HostOptions(null, HostSetup.LOG_BYTES_DEFAULT, null, null, false);

  /** Takes the request id of a workload's protocol, unless one is set. */
  public HostOptions orRequestId(@Nullable RequestId implied) {
    return requestId != null || implied == null
        ? this
        : new HostOptions(implied.toString(), logBytes, save, load, ownServers);
  }
}
