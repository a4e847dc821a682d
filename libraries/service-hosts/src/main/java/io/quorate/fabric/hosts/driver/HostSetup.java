package io.quorate.fabric.hosts.driver;

import io.quorate.fabric.hosts.step.Step;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * What a switch needs for one service's hosts.
 *
 * @param logBytes the size of the packet log, unless {@code Retention} keeps more; the same at all
 *     switches
 * @param requestId null if every datagram is a new request; the same at all switches
 * @param mayDiffer finds the requests whose replies may differ between hosts; null for none
 * @param files used only by members
 * @param deterministic null unless the servers run under the log's clock; the same at all switches
 * @param areMembersEdges true if every member may have outside clients; the same at all switches
 */
public record HostSetup(
    long logBytes,
    @Nullable RequestId requestId,
    @Nullable Pattern mayDiffer,
    HostFiles files,
    HostKeeper keeper,
    @Nullable Deterministic deterministic,
    Upkeep upkeep,
    boolean areMembersEdges) {

  /**
   * Where the log's time and randomness come from.
   *
   * @param wallNs the nanoseconds since 1970
   * @param seeds gives secret seeds, of which the log keeps the first
   * @param hasStreams true if clients may use TCP too
   * @param revision the newest {@code Revision} that this machine can run, which it offers to a new
   *     log
   */
  public record Deterministic(
      LongSupplier wallNs, Supplier<Step.Seed> seeds, boolean hasStreams, int revision) {}

  public static final long LOG_BYTES_DEFAULT = 1L << 28;

  /** The least that users may choose: a log must hold the pieces of several long requests. */
  public static final long LOG_BYTES_MIN = 1L << 20;

  /** For servers that run as they are. */
  public HostSetup(
      long logBytes,
      @Nullable RequestId requestId,
      @Nullable Pattern mayDiffer,
      HostFiles files,
      HostKeeper keeper) {
    this(logBytes, requestId, mayDiffer, files, keeper, null, Upkeep.DEFAULT, false);
  }
}
