package io.quorate.fabric.run;

import io.quorate.base.random.SeededRandom;
import io.quorate.fabric.PaxosGroup;
import io.quorate.fabric.client.ClientProcesses;
import io.quorate.fabric.fault.Fault;
import io.quorate.hosts.supervision.HostStatus;
import io.quorate.sim.SimulatedInstance;
import java.util.List;
import java.util.Map;

/**
 * Decides when the clients of a run begin, and when their load ends. In a run that measures they
 * wait until every group can serve them, because a lost request costs a whole timeout. In a
 * campaign they meet the groups while these start.
 */
final class ClientsStart {
  private static final long POLL_NS = 1_000_000;
  private static final int EARLY_CLIENTS_ONE_IN = 8;

  /** A wait that is longer than the duration divided by this is added to the duration. */
  private static final int SHORT_WAITS = 10;

  private final RunContext context;

  /** Stays 0 in a campaign. */
  private long waitedNs;

  ClientsStart(RunContext context) {
    this.context = context;
  }

  /** Starts the clients now or later. */
  void begin() {
    boolean waits =
        context.scenario.workload().listed() == null
            && (context.hasDisturbances ? awaitsRealServers() : awaitsGroups());
    if (!context.hasDisturbances) {
      waitedNs = context.simulator.nowNs() + (waits ? POLL_NS : 0);
    }
    if (loadEndNs() > context.scenario.durationNs()) {
      context.faults.closeAt(context.scenario.durationNs() + 1); // Later faults still never begin.
    }
    if (waits) {
      context.simulator.after(POLL_NS, this::begin);
    } else {
      context.serviceRuns.forEach(each -> each.clients.forEach(ClientProcesses::start));
    }
  }

  void addFigures(Map<Figure, Long> figures) {
    if (waitedNs > 0) {
      figures.put(Figure.LOAD_START_NS, waitedNs);
      figures.put(Figure.LOAD_END_NS, loadEndNs());
    }
  }

  /** When everything is healed. It grows while the clients wait. */
  long loadEndNs() {
    long durationNs = context.scenario.durationNs();
    return durationNs + (waitedNs > durationNs / SHORT_WAITS ? waitedNs : 0);
  }

  /** The log drops what comes before its first tick, and a short run would only time out. */
  private boolean awaitsRealServers() {
    PaxosGroup group = context.scenario.fabric().group();
    SeededRandom lot = new SeededRandom(context.scenario.seed()).split("early clients");
    return lot.nextInt(EARLY_CLIENTS_ONE_IN) != 0
        && context.simulator.nowNs() < 2 * group.tickNs() * group.heartbeatTicks()
        && !haveRealServersStarted();
  }

  private boolean haveRealServersStarted() {
    return context.realServers().stream().allMatch(each -> each.steps() > 0);
  }

  private boolean awaitsGroups() {
    return !(haveRealServersStarted() && context.serviceRuns.stream().allMatch(this::canServe))
        && context.scenario.faults().faults().stream()
            .filter(each -> each.isTimed() && each.atNs() <= context.simulator.nowNs())
            .allMatch(each -> letsGroupsStart(each.fault()))
        && context.simulator.nowNs() < context.scenario.patienceNs();
  }

  /** Any other fault is something that the clients are meant to see. */
  private static boolean letsGroupsStart(Fault fault) {
    return fault instanceof Fault.Servers
        || fault instanceof Fault.Delay
        || fault instanceof Fault.OneWayDelay
        || fault instanceof Fault.SlowDisk
        || (fault instanceof Fault.OfFrames frames && frames.probability() < 1);
  }

  private boolean canServe(ServiceRun service) {
    List<SimulatedInstance> members =
        service.members().stream()
            .filter(each -> service.watch.changes().newest().isMember(each.node()))
            .toList();
    return members.stream().allMatch(ClientsStart::isReady)
        && members.stream()
            .filter(SimulatedInstance::claimsToLead)
            .anyMatch(each -> context.fabric.pointsTo(service.serviceIndex, each.node()));
  }

  private static boolean isReady(SimulatedInstance member) {
    return (member.protocol() != null || member.isWell())
        && member.hosts().stream().allMatch(host -> host.state() == HostStatus.State.IN_STEP);
  }
}
