package io.quorate.sim.hosts;

import io.quorate.fabric.app.Protocol;
import io.quorate.fabric.fault.ServerHabit;
import io.quorate.hosts.driver.HostEvent;
import io.quorate.hosts.supervision.HostStatus;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/**
 * Says which hosts need not serve again by the end of a run: the log lacks requests that the host
 * needs, a server was nondeterministic, or the host's replies to replayed requests cannot be
 * verified.
 */
final class ExcusedHosts {
  private static final int MISSES_MAX = 10;

  /**
   * True if a switch may be unable to verify the replies of a restarted server's log replay. This
   * happens if replies have no request ids, and vary in number, timing or content.
   */
  final boolean mayLeaveDoubt;

  private final Set<ServerHabit> habits;
  private final boolean hasShortLog;
  private final BooleanSupplier hasDiffered;
  private final Map<String, Integer> missesInARow = new TreeMap<>();

  ExcusedHosts(Surroundings context, BooleanSupplier hasDiffered) {
    this.habits = context.habits();
    this.hasShortLog = context.hasShortLog();
    this.hasDiffered = hasDiffered;
    this.mayLeaveDoubt =
        !habits.contains(ServerHabit.DETERMINISTIC)
            && context.application() == Protocol.KEY_VALUE
            && Stream.of(
                    ServerHabit.QUIET,
                    ServerHabit.LATE,
                    ServerHabit.GREETING,
                    ServerHabit.TRAILER,
                    ServerHabit.RARE_TRAILER,
                    ServerHabit.RANDOM)
                .anyMatch(habits::contains);
  }

  void noted(HostEvent event) {
    if (event.kind() == HostEvent.Kind.MISSED) {
      missesInARow.merge(event.host(), 1, Integer::sum);
    } else if (event.kind() == HostEvent.Kind.BACK) {
      missesInARow.remove(event.host());
    }
  }

  boolean has(HostStatus host) {
    return (mayBeGivenUp() && host.state() == HostStatus.State.GIVEN_UP)
        || isOutrun(host)
        || (hasDiffered.getAsBoolean() && host.state() == HostStatus.State.KEPT_OUT)
        || isKeptOutInDoubt(host);
  }

  /** True if servers have differed, and a short log has left this host behind at each new start. */
  private boolean isOutrun(HostStatus host) {
    return hasShortLog
        && hasDiffered.getAsBoolean()
        && missesInARow.getOrDefault(host.name(), 0) >= MISSES_MAX;
  }

  boolean mayBeGivenUp() {
    return (habits.contains(ServerHabit.UNSAVED) && !habits.contains(ServerHabit.ON_DISK))
        || hasDiffered.getAsBoolean();
  }

  boolean isKeptOutInDoubt(HostStatus host) {
    return mayLeaveDoubt
        && host.state() == HostStatus.State.KEPT_OUT
        && host.reason().contains("--deterministic");
  }
}
