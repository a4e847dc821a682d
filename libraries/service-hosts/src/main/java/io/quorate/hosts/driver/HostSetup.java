package io.quorate.hosts.driver;

import io.quorate.hosts.step.Step;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The settings with which a switch manages the hosts of one replicated service.
 *
 * @param logBytes the size of the packet log, unless replays need more of it kept; the same at all
 *     switches
 * @param requestId finds a request's id, so that retries are recognized; null if every datagram is
 *     a new request; the same at all switches
 * @param mayDiffer finds the requests whose replies may differ between hosts; null for none
 * @param files the switch's storage, which only Paxos members use
 * @param deterministic null unless the servers run in deterministic mode; the same at all switches
 * @param areMembersEdges true if every member may have clients that are not in the fabric file; the
 *     same at all switches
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
   * The sources of the time and the random numbers that servers see in deterministic mode.
   *
   * @param wallNs gives the nanoseconds since 1970
   * @param seeds gives secret random seeds; the log keeps the first seed that is ordered
   * @param hasStreams true if clients may use TCP as well as UDP
   * @param revision the newest version of deterministic mode that this machine can run
   * @param newRevision the revision that the switch proposes for new servers
   * @param majority null if all switches share one clock
   */
  public record Deterministic(
      LongSupplier wallNs,
      Supplier<Step.Seed> seeds,
      boolean hasStreams,
      int revision,
      int newRevision,
      @Nullable MajorityClock majority) {
    /** For switches that share one clock, and propose the newest revision that they can run. */
    public Deterministic(
        LongSupplier wallNs, Supplier<Step.Seed> seeds, boolean hasStreams, int revision) {
      this(wallNs, seeds, hasStreams, revision, revision, null);
    }

    /** The time for a request or a tick, at this monotonic time. */
    public long stampNs(long nowNs) {
      return majority == null ? wallNs.getAsLong() : majority.stampNs(wallNs.getAsLong(), nowNs);
    }

    /** What is known of the true time; null while too few members have been heard. */
    public MajorityClock.@Nullable Bounds bounds(long nowNs) {
      long ownNs = wallNs.getAsLong();
      return majority == null ? new MajorityClock.Bounds(ownNs, ownNs) : majority.bounds(nowNs);
    }
  }

  public static final long LOG_BYTES_DEFAULT = 1L << 28;

  /** The least that users may choose: a log must hold the pieces of several long requests. */
  public static final long LOG_BYTES_MIN = 1L << 20;
}
