package io.quorate.fabric.hosts;

import static io.quorate.fabric.hosts.HostRegisters.FINISHED;
import static io.quorate.fabric.hosts.HostRegisters.PERHAPS_FINISHED;

import io.quorate.fabric.hosts.LogEntry.Position;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Knows how far a member's servers have ever come, so that no step is skipped whose reply a client
 * may have.
 *
 * <p>The registers with that number are not synced. So after a power cut the member has a tick of
 * its own ordered, and takes all steps before that tick for perhaps finished.
 */
final class FinishedSteps {

  private static final long UNKNOWN = Long.MAX_VALUE;

  /**
   * A random time of so many bits tells the tick from all others, and is too early to move the
   * clock.
   */
  private static final int TIME_BITS = 48;

  private final Site site;
  private final HostSetup.Deterministic sources;
  private final PacketLog log;
  private final List<HostRegisters> hosts;

  private byte @Nullable [] tick;
  private @Nullable Position ordered;
  private long againNs = Long.MIN_VALUE;

  FinishedSteps(
      Site site, HostSetup.Deterministic sources, PacketLog log, List<HostRegisters> hosts) {
    this.site = site;
    this.sources = sources;
    this.log = log;
    this.hosts = hosts;
  }

  /** The last step that a local server is known to have finished. */
  long surely() {
    return hosts.stream().mapToLong(each -> each.get(FINISHED)).max().orElse(0);
  }

  /** The last step that a local server may have finished before the registers were set back. */
  long perhaps() {
    return hosts.isEmpty() ? 0 : hosts.getFirst().get(PERHAPS_FINISHED);
  }

  /** The registers may lack their latest changes. */
  void distrust() {
    hosts.forEach(each -> each.set(PERHAPS_FINISHED, UNKNOWN));
  }

  void delivered(Position position, byte[] value) {
    if (ordered == null && Arrays.equals(tick, value)) {
      ordered = position;
    }
  }

  /** Returns when to call again. */
  long pump() {
    if (perhaps() != UNKNOWN || log.clock() == null) {
      return Long.MAX_VALUE;
    }
    if (ordered != null) {
      if (ordered.isBefore(log.next())) {
        hosts.forEach(each -> each.set(PERHAPS_FINISHED, log.requests()));
        tick = null;
        ordered = null;
      }
      return Long.MAX_VALUE;
    }
    if (site.nowNs() >= againNs) {
      againNs = site.nowNs() + site.patienceNs;
      tick =
          tick == null ? Stamps.tick(sources.seeds().get().low() & ((1L << TIME_BITS) - 1)) : tick;
      var _ = site.output.propose(tick);
    }
    return againNs;
  }
}
