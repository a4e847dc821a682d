package io.quorate.sim.hosts;

import io.quorate.fabric.breach.Invariant;
import io.quorate.fabric.fault.ServerHabit;
import io.quorate.fabric.observe.ViolationSink;
import java.util.Collections;
import java.util.EnumSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;

/** The invariants on what switches may do to servers outside deterministic mode. */
final class ServerWatch {

  /** With these a switch may take a healthy server for a wrong one, or outrun it. */
  private static final Set<ServerHabit> MISLEADING =
      EnumSet.complementOf(
          EnumSet.of(
              ServerHabit.FULL_DISK,
              ServerHabit.SMALL_SOCKET,
              ServerHabit.SLOW,
              ServerHabit.UNSAVED,
              ServerHabit.NO_QUICK_CHECK));

  private final Surroundings context;
  private final long hosts;
  private final BooleanSupplier hasDiffered;
  private final ViolationSink report;

  /** The hosts whose servers a switch has ended, and that are not in step again. */
  private final Set<String> ended = new TreeSet<>();

  /** The hosts whose present servers have not been in step, so that they hold nothing of value. */
  private final Set<String> fresh = new TreeSet<>();

  ServerWatch(Surroundings context, long hosts, BooleanSupplier hasDiffered, ViolationSink report) {
    this.context = context;
    this.hosts = hosts;
    this.hasDiffered = hasDiffered;
    this.report = report;
  }

  private boolean applies() {
    return !context.habits().contains(ServerHabit.DETERMINISTIC);
  }

  /** A socket that outlives its server still has that server's requests. */
  void overflowed(String host) {
    if (applies() && !context.habits().contains(ServerHabit.KEPT_SOCKET)) {
      report.violation(
          Invariant.SOCKETS_HOLD
              .broken("the socket of " + host + " is full, and drops a request")
              .at(host));
    }
  }

  void ended(String host) {
    if (!applies() || fresh.contains(host) || !ended.add(host) || hasDiffered.getAsBoolean()) {
      return;
    }
    if (hosts > 1 && ended.size() == hosts) {
      report.violation(
          Invariant.A_SERVER_STAYS
              .broken("the server of " + host + " is ended before any other host is back")
              .at(ended.toArray(String[]::new)));
    } else if (context.hasHadNoFault() && Collections.disjoint(context.habits(), MISLEADING)) {
      report.violation(
          Invariant.HEALTHY_SERVERS_RUN
              .broken("the server of " + host + " is ended, although nothing has failed")
              .at(host));
    }
  }

  void restarted(String host) {
    fresh.add(host);
  }

  void cameBack(String host) {
    fresh.remove(host);
    ended.remove(host);
  }
}
