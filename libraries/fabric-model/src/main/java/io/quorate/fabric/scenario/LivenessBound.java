package io.quorate.fabric.scenario;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.Link;
import io.quorate.fabric.Service;
import io.quorate.fabric.Tenant;
import io.quorate.fabric.app.Workload;
import io.quorate.fabric.fault.Fault;
import io.quorate.fabric.fault.FaultSchedule;
import io.quorate.fabric.fault.ServerHabit;
import io.quorate.fabric.fault.TimedFault;
import io.quorate.fabric.plan.GroupCapacity;
import io.quorate.hosts.ServiceHosts;
import java.util.Set;

/**
 * The time after healing within which every request must be answered, and again within which every
 * replica must catch up. It includes the time by which clocks are set back, the time that each
 * reconfiguration takes, and the time that the group needs to serve all clients in turn.
 */
public record LivenessBound(Fabric fabric, Workload workload, FaultSchedule faults) {

  /** Election timeouts allowed for electing a leader. */
  private static final long ELECTIONS_MAX = 20;

  /** Retransmission intervals allowed until a change of the group is in force. */
  private static final long CHANGE_ROUNDS = 8;

  /** BFD packets allowed until a healed link counts as up. */
  private static final long BFD_INTERVALS = 3;

  /** Client timeouts allowed for an answer. */
  private static final long RETRIES_MAX = 10;

  private static final long HOST_WAITS_MAX = 15;

  /** The simulated user needs three waits to notice a server, and may have to restart it twice. */
  private static final long USER_WAITS = 6;

  /**
   * For 30 waits after its start, a switch may need a look for each request that it feeds. Slow
   * looks then all but stop the feed, and they delay each step of a host's way back.
   */
  private static final long SLOW_LOOK_WAITS = 50;

  /** A server that cannot be fed again has three tries, and each may end with a missing reply. */
  private static final long TRIES_WAITS = 150;

  /** A host's proof and its client's retry may each wait for a late reply. */
  private static final long LATE_WAITS = 50;

  /** A replay that lacks a datagram waits so long for the reply to an unanswered request. */
  private static final long QUIET_WAITS = 30;

  public long ns() {
    return (ELECTIONS_MAX * fabric.group().electionTicksMax() + ticksSetBack())
            * fabric.group().tickNs()
        + RETRIES_MAX * workload.timeoutMaxNs()
        + changes() * changeNs()
        + hostsNs()
        + ServiceBound.transferNs(fabric, workload)
        + BFD_INTERVALS * fabric.links().stream().mapToLong(Link::bfdIntervalNs).max().orElse(0)
        + GroupCapacity.processingNs(fabric, workload.processesPerClient())
        + GroupCapacity.backlogNs(fabric, workload.processesPerClient());
  }

  /** Finding a host's fault, and then restarting, loading and feeding it, take some waits each. */
  private long hostsNs() {
    return fabric.services().stream()
        .filter(each -> each.service().delivery() == Service.Delivery.PACKETS)
        .mapToLong(each -> hostWaits() * ServiceHosts.patienceNs(each.group()))
        .max()
        .orElse(0);
  }

  private long hostWaits() {
    Set<ServerHabit> habits = ServerHabit.in(faults);
    return HOST_WAITS_MAX
        + (habits.stream().anyMatch(ServerHabit::breaksConditions) ? TRIES_WAITS : 0)
        + (habits.contains(ServerHabit.LATE) ? LATE_WAITS : 0)
        + (habits.contains(ServerHabit.QUIET) && !habits.contains(ServerHabit.DETERMINISTIC)
            ? QUIET_WAITS
            : 0)
        + (habits.contains(ServerHabit.OWN) ? USER_WAITS : 0)
        + (habits.contains(ServerHabit.SLOW_LOOKS) ? SLOW_LOOK_WAITS : 0);
  }

  private long changes() {
    return faults.faults().stream()
        .filter(timed -> timed.fault() instanceof Fault.Reconfigure)
        .count();
  }

  /** How long the longest change of a group may take, where nothing fails. */
  private long changeNs() {
    return fabric.services().stream()
        .map(Tenant::group)
        .mapToLong(group -> CHANGE_ROUNDS * group.retransmitTicks() * group.tickNs())
        .max()
        .orElse(0);
  }

  /** By how much all clocks together are set back. */
  private long ticksSetBack() {
    long ticks = 0;
    for (TimedFault timed : faults.faults()) {
      ticks += timed.fault() instanceof Fault.ClockJump(_, int jump) ? Math.max(0, -jump) : 0;
    }
    return ticks;
  }
}
