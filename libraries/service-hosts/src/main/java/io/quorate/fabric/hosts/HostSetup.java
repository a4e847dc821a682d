package io.quorate.fabric.hosts;

import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * What a switch needs for one service's hosts.
 *
 * @param logBytes the size of the packet log; the same at all switches
 * @param requestId null if every datagram is a new request; the same at all switches
 * @param mayDiffer finds the requests whose replies may differ between hosts; null for none
 * @param files used only by members
 */
public record HostSetup(
    long logBytes,
    @Nullable RequestId requestId,
    @Nullable Pattern mayDiffer,
    HostFiles files,
    HostKeeper keeper) {

  public static final long LOG_BYTES_DEFAULT = 1L << 28;

  /** The least that users may choose: a log must hold the pieces of several long requests. */
  public static final long LOG_BYTES_MIN = 1L << 20;
}
