package io.quorate.fabric.run;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.Host;
import io.quorate.fabric.Service;
import io.quorate.fabric.app.Protocol;
import io.quorate.fabric.app.Workload;
import io.quorate.fabric.breach.Invariant;
import io.quorate.fabric.client.ClientProcesses;
import io.quorate.fabric.client.RetryIds;
import io.quorate.fabric.fault.Fault;
import io.quorate.fabric.fault.ServerHabit;
import io.quorate.fabric.observe.ViolationSink;
import io.quorate.fabric.plan.RoundTrips;
import io.quorate.fabric.scenario.HealthyQuorum;
import io.quorate.fabric.scenario.ServiceBound;
import io.quorate.fabric.switchprogram.ProgramCounters.Reason;
import io.quorate.hosts.feed.Feed;
import io.quorate.hosts.supervision.HostStatus;
import io.quorate.hosts.supervision.RestartStatus;
import io.quorate.paxos.Ballot;
import io.quorate.paxos.Replica;
import io.quorate.sim.Aftereffects;
import io.quorate.sim.SimulatedInstance;
import io.quorate.sim.SimulatedKeeper;
import io.quorate.sim.real.RealCopies;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The invariant "a minority stops nobody": while a client has a way to a {@link HealthyQuorum}, no
 * request of it waits longer than the {@link ServiceBound}. The time counts from the last change of
 * the conditions. docs/guarantees/replication.md states the promise and what it leaves out.
 */
final class ServedClients {

  /** A member's time as the leader in one ballot, as far as it was seen. */
  private record Term(Ballot ballot, long fromNs, long toNs) {}

  /** The counts also change with what begins and ends between two checks. */
  private record Seen(
      HealthyQuorum.Conditions conditions, List<Host> hosts, long faults, long overflows) {}

  private final RunContext context;
  private final ServiceRun service;
  private final Fabric fabric;
  private final ViolationSink report;
  private final ServiceBound bound;
  private final Aftereffects aftereffects;
  private final List<Host> clients;
  private final HealthyQuorum.Network network;

  /** By member, its last term. */
  private final Map<String, Term> terms = new LinkedHashMap<>();

  /** By service host, when its link was last seen to lose frames. */
  private final Map<Host, Long> unpluggedNs = new LinkedHashMap<>();

  private @Nullable Seen seen;
  private long steadySinceNs;
  private long refusals;
  private long answers;

  ServedClients(RunContext context, ServiceRun service, ViolationSink report) {
    this.context = context;
    this.service = service;
    this.fabric = service.serviceFabric;
    this.report = report;
    this.network = new HealthyQuorum.Network(fabric);
    Workload workload = context.scenario.workload();
    this.bound =
        ServiceBound.of(
            fabric,
            context.scenario.application().hasStreams()
                ? workload.withProtocol(Protocol.REDIS)
                : workload);
    this.aftereffects = new Aftereffects(new RoundTrips(fabric).requestNs());
    this.clients = fabric.hosts().stream().filter(host -> host.role() == Host.Role.CLIENT).toList();
  }

  /** Call at short intervals. Nothing is known of a user's protocol, or of a user's flows. */
  void check() {
    if (fabric.ownProtocol() != null || !fabric.flows().isEmpty()) {
      return;
    }
    long nowNs = context.simulator.nowNs();
    Seen now =
        new Seen(conditions(), hostsInStep(), context.faults.begunCount(), context.overflows());
    boolean isOverloaded =
        isOverloaded()
            || context.saturation.holds()
            || SimulatedKeeper.isOverloaded(context.habits(), nowNs)
            || areLooksTooSlow();
    if (seen != null && !now.equals(seen)) {
      noteLosses(seen.conditions(), nowNs);
    }
    if (!now.equals(seen)
        || isOverloaded
        || isRestarting()
        || context.fabric.isChanging(service.serviceIndex)) {
      seen = now;
      steadySinceNs = nowNs;
    }
    service.members().forEach(member -> noteTerm(member, nowNs));
    if (nowNs - steadySinceNs > bound.withLeaderNs()) {
      for (int place = 0; place < service.clients.size(); place++) {
        ClientProcesses each = service.clients.get(place);
        if (nowNs - each.waitingSinceNs() > bound.withLeaderNs()) {
          judge(clients.get(place), each, now);
        }
      }
    }
  }

  private void judge(Host client, ClientProcesses processes, Seen now) {
    HealthyQuorum quorum = network.under(now.conditions());
    List<Host> servers =
        now.hosts().stream().filter(host -> quorum.canAnswer(host, client)).toList();
    if (!quorum.serves(client) || !suffice(withReply(servers, processes))) {
      return;
    }
    long nowNs = context.simulator.nowNs();
    long sinceNs = Math.max(steadySinceNs, processes.waitingSinceNs());
    if (servers.size() == service.hosts.needed()) { // No other host covers a pause for a save.
      for (Host each : servers) {
        sinceNs = Math.max(sinceNs, service.hosts.saves.pausedNs(each.name()));
      }
    }
    long ledSinceNs = Long.MAX_VALUE;
    for (Map.Entry<String, Term> each : terms.entrySet()) {
      String leader = each.getKey();
      Term term = each.getValue();
      List<Host> hearing =
          servers.stream().filter(host -> quorum.talk(leader, host.attachedTo())).toList();
      if (!quorum.isInReach(client, leader) || !suffice(hearing)) {
        sinceNs = Math.max(sinceNs, term.toNs());
      } else if (term.toNs() == nowNs && quorum.isInQuorum(leader)) {
        ledSinceNs = Math.min(ledSinceNs, term.fromNs());
      }
    }
    boolean isLed = nowNs - Math.max(sinceNs, ledSinceNs) > bound.withLeaderNs();
    if (isLed || nowNs - sinceNs > bound.ns()) {
      // A real server that hangs is not the fabric's fault.
      context.realServers().forEach(RealCopies::requireService);
      report.violation(
          Invariant.A_MINORITY_STOPS_NOBODY
              .broken(
                  String.format(
                      Locale.ROOT,
                      "%s has had a way to a healthy quorum%s for more than %s ms, and is not answered: %s",
                      client.name(),
                      isLed ? " and its leader" : "",
                      (isLed ? bound.withLeaderNs() : bound.ns()) / 1_000_000,
                      processes.longestPending()))
              .aboutRequest(processes.longestPendingName()));
    }
  }

  private void noteLosses(HealthyQuorum.Conditions until, long nowNs) {
    if (RetryIds.of(context.scenario.application()) != null) {
      HealthyQuorum quorum = network.under(until);
      fabric.hosts().stream()
          .filter(host -> fabric.serves(host) && !quorum.isPlugged(host))
          .forEach(host -> unpluggedNs.put(host, nowNs));
    }
  }

  /** A retry is not executed, so a host cannot answer it if its link has lost the first reply. */
  private List<Host> withReply(List<Host> servers, ClientProcesses processes) {
    return servers.stream()
        .filter(each -> unpluggedNs.getOrDefault(each, -1L) < processes.waitingSinceNs())
        .toList();
  }

  private void noteTerm(SimulatedInstance member, long nowNs) {
    Replica replica = member.replica();
    if (replica != null && replica.isLeader() && member.isRunning()) {
      Ballot ballot = replica.promised();
      Term last = terms.get(member.name());
      long fromNs = last != null && last.ballot().equals(ballot) ? last.fromNs() : nowNs;
      terms.put(member.name(), new Term(ballot, fromNs, nowNs));
    }
  }

  private HealthyQuorum.Conditions conditions() {
    Set<String> sick = new LinkedHashSet<>();
    for (SimulatedInstance member : service.members()) {
      if (!member.isWell()) {
        sick.add(member.name());
      }
    }
    List<Fault> faults = new ArrayList<>();
    context.faults.active().forEach(each -> faults.add(each.fault()));
    faults.addAll(aftereffects.among(context.fabric.cables(), context.simulator.nowNs()));
    return new HealthyQuorum.Conditions(
        faults, sick, context.fabric.linksDown(), service.watch.changes().newest());
  }

  /**
   * True while the servers restart from saved files. Clients get no replies during such a planned
   * restart, so a separate time limit applies to their waits.
   */
  private boolean isRestarting() {
    return context.habits().contains(ServerHabit.RESTARTS)
        && service.members().stream()
            .filter(SimulatedInstance::isRunning)
            .map(SimulatedInstance::logStatus)
            .anyMatch(log ->
                log != null
                    && log.restart() != null
                    && log.restart().stage() != RestartStatus.Stage.NONE);
  }

  private List<Host> hostsInStep() {
    List<Host> inStep = new ArrayList<>();
    for (SimulatedInstance member : service.members()) {
      for (HostStatus each : member.hosts()) {
        if (each.state() == HostStatus.State.IN_STEP
            && !service.hosts.refusals.mayDiffer(each.name())
            && !service.hosts.hasMetFatalRequest(each.name())) {
          inStep.add(fabric.host(each.name()));
        }
      }
    }
    return inStep;
  }

  /**
   * True if, since the last check, the group has served some clients and had no slot or session for
   * others. Nothing makes them take turns.
   */
  private boolean isOverloaded() {
    long refusalsBefore = refusals;
    long answersBefore = answers;
    answers = service.counts().answered();
    refusals = 0;
    for (SimulatedInstance member : service.members()) {
      refusals += member.counters().get(Reason.REFUSED_BUSY);
      refusals += member.counters().get(Reason.REFUSED_EXPIRED);
    }
    return refusals != refusalsBefore && answers != answersBefore;
  }

  /**
   * True if requests come faster than slow inspections of the hosts can confirm them. After a
   * silent or late request, a reply no longer shows that its request was read. A host then gets at
   * most one window of requests for each inspection, and too few hosts lag by less than that
   * window.
   */
  private boolean areLooksTooSlow() {
    Set<ServerHabit> habits = context.habits();
    return habits.contains(ServerHabit.SLOW_LOOKS)
        && !habits.contains(ServerHabit.DETERMINISTIC)
        && (habits.contains(ServerHabit.QUIET) || habits.contains(ServerHabit.LATE))
        && service.members().stream()
                .filter(SimulatedInstance::isRunning)
                .flatMap(member -> member.hosts().stream())
                .filter(host -> host.behind() <= Feed.WINDOW)
                .count()
            < service.hosts.needed();
  }

  private boolean suffice(List<Host> hosts) {
    return fabric.service().delivery() != Service.Delivery.PACKETS
        || hosts.size() >= service.hosts.needed();
  }
}
