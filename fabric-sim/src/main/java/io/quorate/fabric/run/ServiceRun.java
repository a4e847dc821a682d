package io.quorate.fabric.run;

import io.quorate.base.random.SeededRandom;
import io.quorate.check.history.HistoryRecorder;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.Host;
import io.quorate.fabric.breach.Breach;
import io.quorate.fabric.breach.Invariant;
import io.quorate.fabric.client.ClientCounts;
import io.quorate.fabric.client.ClientProcesses;
import io.quorate.fabric.client.OfferedRate;
import io.quorate.fabric.client.SessionPlace;
import io.quorate.fabric.fault.Moment;
import io.quorate.fabric.trace.TraceEvent;
import io.quorate.paxos.Ballot;
import io.quorate.paxos.Configuration;
import io.quorate.paxos.Counters;
import io.quorate.sim.Excuse;
import io.quorate.sim.HostNode;
import io.quorate.sim.SimulatedInstance;
import io.quorate.sim.hosts.ClockedHosts;
import io.quorate.sim.hosts.HostsRun;
import io.quorate.sim.hosts.StreamsRun;
import io.quorate.sim.invariant.Conversation;
import io.quorate.sim.invariant.LogOrder;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One service in a run: its clients, hosts, history and observers. Each service is checked
 * separately.
 */
final class ServiceRun {

  final Fabric serviceFabric;
  final HistoryRecorder history = new HistoryRecorder();
  final LogOrder logOrder = new LogOrder();
  final Invariants invariants;
  final RunWatch watch;
  final ServedClients served;
  final List<ClientProcesses> clients = new ArrayList<>();
  final HostsRun hosts;

  /** Null unless clients use TCP. */
  final @Nullable StreamsRun streams;

  private final RunContext context;
  final int serviceIndex;

  /** Ends the texts about this service: the name of its group, if the fabric has several. */
  final String suffix;

  private int processes;

  /** Empty until they are first asked for, since the fabric is built after its observers. */
  private List<SimulatedInstance> members = List.of();

  /**
   * @param serviceFabric the fabric, as the service has it
   * @param serviceIndex of the service among the fabric's services
   */
  ServiceRun(RunContext context, Fabric serviceFabric, int serviceIndex) {
    this.context = context;
    this.serviceFabric = serviceFabric;
    this.serviceIndex = serviceIndex;
    this.hosts =
        new HostsRun(
            new RunSurroundings(context),
            serviceFabric,
            serviceIndex,
            this::isLearner,
            this::violated);
    this.streams = hosts.clocked == null ? null : hosts.clocked.streams;
    boolean alone = context.scenario.fabric().others().isEmpty();
    this.suffix = alone ? "" : " (group " + serviceFabric.group().id() + ")";
    this.invariants =
        new Invariants(
            serviceFabric.group(),
            hosts.observers(),
            this::violated,
            context.scenario.application()::request,
            this::chosen,
            logOrder,
            faults -> new Excuse(() -> context.faults, faults),
            serviceFabric.ownProtocol() == null);
    ChangeWatch changes =
        new ChangeWatch(
            context.simulator, context.digest, context.timeline, serviceFabric.group(), suffix);
    this.watch =
        new RunWatch(
            context.simulator,
            context.digest,
            context.outputs,
            serviceFabric.group().id(),
            invariants.all(),
            changes,
            new FaultTriggers(),
            hosts::noted,
            at -> new MemberTrace(context, at, serviceFabric.group().members(), suffix),
            suffix);
    this.served = new ServedClients(context, this, this::violated);
  }

  /** Faults may wait for what happens in the group. */
  private final class FaultTriggers implements Milestones {
    @Override
    public void led(int node) {
      context.faults.led(momentGroup(), serviceFabric.group().members().get(node - 1));
    }

    @Override
    public void decided(long slot) {
      context.faults.decided(momentGroup(), slot);
    }

    private int momentGroup() {
      return serviceIndex == 0 ? Moment.FIRST_GROUP : group();
    }
  }

  int group() {
    return serviceFabric.group().id();
  }

  /** Creates a client host's processes for this service. */
  void addClient(SeededRandom random, HostNode host) {
    int many = context.scenario.workload().processesPerClient();
    if (streams != null) {
      streams.addClient(host);
    }
    clients.add(client(random, host, serviceIndex * many));
    int used = OfferedRate.of(context.scenario.workload(), serviceFabric).processesMax();
    for (int i = 0; i < used; i++) {
      int number = serviceIndex * many + i;
      logOrder.expect(processes + i, ClientProcesses.processName(host, number));
      logOrder.expect(
          processes + i, SessionPlace.of(host.mac(), serviceIndex * many, number, sharing()));
    }
    processes += many;
  }

  private int sharing() {
    return context.scenario.workload().sharing();
  }

  private ClientProcesses client(SeededRandom random, HostNode host, int firstNumber) {
    ClientProcesses.Records records = new ClientProcesses.Records(history, context.requests);
    return ClientProcesses.of(
        context.simulator,
        random,
        host,
        context.fabric.directory(serviceIndex),
        context.scenario.application(),
        context.scenario.workload(),
        records,
        processes,
        firstNumber);
  }

  private void violated(Breach breach) {
    context.violated(inOwnGroup(breach));
  }

  private Breach inOwnGroup(Breach breach) {
    return suffix.isEmpty() ? breach : breach.inGroup(serviceFabric.group().id());
  }

  private void chosen(int node, long slot, Ballot ballot) {
    if (context.timeline.isOn()) {
      String name = serviceFabric.group().members().get(node - 1);
      context.timeline.log(
          TraceEvent.at(
              context.simulator.nowNs(),
              name,
              TraceEvent.Kind.CHOSEN,
              slot,
              ballot.toString(),
              suffix.strip()));
    }
  }

  /** What its clients did so far. */
  ClientCounts counts() {
    return clients.stream()
        .map(ClientProcesses::counts)
        .reduce(ClientCounts.NONE, ClientCounts::plus);
  }

  /** True if no host can answer any more. */
  boolean isLost() {
    return pendingChanges().isEmpty() && hosts.areLost();
  }

  /** True if the switch acts on what is delivered, by the newest configuration. */
  private boolean isLearner(String switchName) {
    return watch.changes().newest().isLearner(serviceFabric.group().node(switchName));
  }

  /** Changes of the group that are neither in force nor known to be impossible. */
  private List<String> pendingChanges() {
    return context.fabric.operators().get(serviceIndex).pending();
  }

  /**
   * True if too many members have lost their state to recover. After the liveness bound, the group
   * then need not answer.
   */
  private boolean hasLostMemory() {
    return invariants.recovery().isLost()
        && context.simulator.nowNs() >= context.drainingSinceNs() + context.scenario.patienceNs();
  }

  /** Null unless the servers run under the log's clock, and the service has survived. */
  @Nullable ClockedHosts clocked() {
    return hosts.clocked == null || hasLostMemory() || hosts.areLost() ? null : hosts.clocked;
  }

  /** Every member that has lost its state must have reported it. */
  void demandReports() {
    List<Integer> without = invariants.recovery().recovering();
    if (hasLostMemory() && !watch.reportLoss().containsAll(without)) {
      violated(
          Invariant.LOSS_OF_MEMORY_IS_REPORTED
              .broken(
                  "nodes "
                      + without
                      + " are without memory, only "
                      + watch.reportLoss()
                      + " say so")
              .by(without));
    }
  }

  /**
   * No replica may have assembled a corrupt snapshot: damaged frames are refused, and a snapshot's
   * id includes its checksum.
   */
  void demandWholeSnapshots() {
    long broken =
        members().stream().mapToLong(each -> each.counted(Counters::snapshotsBroken)).sum();
    if (broken > 0) {
      violated(
          Invariant.SNAPSHOTS_ARE_WHOLE.broken(
              broken + " were not what their names say, or of no use"));
    }
  }

  /** True while a request must be sent or answered, or a change must be settled. */
  boolean isPending() {
    boolean areDone =
        clients.stream().allMatch(ClientProcesses::isDone) && openStreams().findAny().isEmpty();
    return !hasLostMemory() && (!(areDone || isLost()) || !pendingChanges().isEmpty());
  }

  Stream<String> pendingInWords() {
    return Stream.of(
            clients.stream().flatMap(client -> client.pending().stream()),
            openStreams(),
            pendingChanges().stream().map(requested -> "reconfigure " + requested + suffix))
        .flatMap(each -> each);
  }

  private Stream<String> openStreams() {
    return streams == null ? Stream.empty() : streams.pending().map(Object::toString);
  }

  /** Clients send no new requests. */
  void drain() {
    clients.forEach(ClientProcesses::drain);
    if (streams != null) {
      streams.drain();
    }
  }

  void checkAnswers() {
    if (streams != null) {
      streams.checkAnswers(clients);
    }
  }

  /** Once the clients are gone, a connection that servers which can still answer have kept. */
  Optional<Conversation> leftOver() {
    return streams == null || clocked() == null ? Optional.empty() : streams.checks.leftOver();
  }

  /** Members that need an operator, with the reason. */
  Stream<String> troubles() {
    if (!serviceFabric.baseline().isReplicated() && invariants.recovery().isLost()) {
      return Stream.of(members().getFirst().name() + ": the only copy has lost its state" + suffix);
    }
    return members().stream()
        .filter(each -> each.replica() != null)
        .map(each -> new Trouble(each.name(), Objects.requireNonNull(each.replica()).trouble()))
        .filter(each -> each.what() != null)
        .map(each -> each.member() + ": " + each.what() + suffix);
  }

  /** The members of a user's protocol that claim a client's switch without a term. */
  long rivals() {
    boolean isClaimed =
        serviceFabric.hosts().stream()
            .filter(each -> each.role() == Host.Role.CLIENT)
            .anyMatch(each -> serviceFabric.group().node(each.attachedTo()) == 0);
    return isClaimed && serviceFabric.ownProtocol() != null && watch.leaders().elections() == 0
        ? members().stream().filter(SimulatedInstance::claimsToLead).count()
        : 0;
  }

  private record Trouble(String member, @Nullable String what) {}

  List<SimulatedInstance> members() {
    if (members.isEmpty()) {
      members = context.fabric.members(serviceIndex);
    }
    return members;
  }

  /** True if every replica and every host has all that was ordered. */
  boolean hasCaughtUp() {
    return hasLostMemory() || isRetryingForEver() || haveAll();
  }

  /** An edge cannot know that no host will answer again, so its segments go on filling slots. */
  boolean isRetryingForEver() {
    return streams != null && isLost();
  }

  /**
   * Ignores members without a role. Slots restored from a checkpoint are not reported as delivered.
   */
  private boolean haveAll() {
    Configuration now = watch.changes().newest();
    List<SimulatedInstance> current =
        members().stream().filter(each -> now.isMember(each.node()) && decides(each)).toList();
    long end =
        current.stream()
            .mapToLong(SimulatedInstance::nextSlot)
            .reduce(watch.tally().slots(), Math::max);
    return current.stream().allMatch(each -> each.nextSlot() == end) && hosts.haveAll();
  }

  /** A member of a user's protocol need not decide if it has no server. */
  private boolean decides(SimulatedInstance member) {
    return member.replica() != null || member.nextSlot() > 0 || !member.hosts().isEmpty();
  }

  /** Adds the members, their next slots and the hosts to a violation of convergence. */
  void addPositionsTo(Breach breach) {
    members().forEach(each -> inOwnGroup(breach).by(each.node()).inSlot(each.nextSlot()));
    serviceFabric.hosts().stream()
        .filter(serviceFabric::serves)
        .forEach(each -> breach.at(each.name()));
  }

  /** The progress of each replica and host, each followed by a comma. */
  String positions() {
    StringBuilder text = new StringBuilder();
    for (SimulatedInstance member : members()) {
      text.append(member.name()).append(" at slot ").append(member.nextSlot());
      text.append(suffix).append(", ");
    }
    return text + hosts.positions();
  }
}
