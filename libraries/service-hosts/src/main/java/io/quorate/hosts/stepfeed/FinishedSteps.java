package io.quorate.hosts.stepfeed;

import static io.quorate.hosts.site.HostRegisters.FINISHED;
import static io.quorate.hosts.site.HostRegisters.PERHAPS_FINISHED;

import io.quorate.hosts.log.PacketLog;
import io.quorate.hosts.site.Barrier;
import io.quorate.hosts.site.HostRegisters;
import java.util.List;

/**
 * Knows how far a member's servers have ever come, so that no step is skipped whose reply a client
 * may have. The registers with that number are not synced. So after a power cut, all steps that
 * were chosen by then count as perhaps finished.
 */
public record FinishedSteps(PacketLog log, Barrier barrier, List<HostRegisters> hosts) {

  private static final long UNKNOWN = Long.MAX_VALUE;

  /** The last step that a local server is known to have finished. */
  public long surely() {
    return hosts.stream().mapToLong(each -> each.get(FINISHED)).max().orElse(0);
  }

  /** The last step that a local server may have finished before the registers were set back. */
  public long perhaps() {
    return hosts.isEmpty() ? 0 : hosts.getFirst().get(PERHAPS_FINISHED);
  }

  /** The registers may lack their latest changes. */
  public void distrust() {
    setPerhaps(UNKNOWN);
  }

  /**
   * True if a host with these registers must not get this step yet. The others may have skipped the
   * step while its machine was away, and the ruling comes later in the log.
   */
  static boolean mayLackRuling(HostRegisters host, long step) {
    return host.get(PERHAPS_FINISHED) == UNKNOWN && step > host.get(FINISHED);
  }

  public void pump() {
    if (perhaps() == UNKNOWN) {
      barrier.then(0, () -> setPerhaps(log.requests()));
    }
  }

  private void setPerhaps(long step) {
    hosts.forEach(each -> each.set(PERHAPS_FINISHED, step));
  }
}
