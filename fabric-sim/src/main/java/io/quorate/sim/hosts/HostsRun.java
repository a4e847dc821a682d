package io.quorate.sim.hosts;

import io.quorate.base.random.SeededRandom;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.Link;
import io.quorate.fabric.Service;
import io.quorate.fabric.app.Application;
import io.quorate.fabric.app.Protocol;
import io.quorate.fabric.app.UdpService;
import io.quorate.fabric.breach.Invariant;
import io.quorate.fabric.client.RetryIds;
import io.quorate.fabric.fault.Fault;
import io.quorate.fabric.fault.ServerHabit;
import io.quorate.fabric.observe.HostAgreement;
import io.quorate.fabric.observe.Observer;
import io.quorate.fabric.observe.ViolationSink;
import io.quorate.fabric.switchprogram.ProtocolCode;
import io.quorate.hosts.ServiceHosts;
import io.quorate.hosts.driver.HostEvent;
import io.quorate.hosts.supervision.HostStatus;
import io.quorate.sim.Excuse;
import io.quorate.sim.HostNode;
import io.quorate.sim.PlainServer;
import io.quorate.sim.ServedPort;
import io.quorate.sim.SimulatedInstance;
import io.quorate.sim.SimulatedKeeper;
import io.quorate.sim.SimulatedServer;
import io.quorate.sim.invariant.RightAnswers;
import io.quorate.spi.Feature;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The service hosts of one service in a run: their servers, their checks and their figures. */
public final class HostsRun {

  /** Further findings are only counted. */
  private static final int FINDINGS_MAX = 10;

  /** A slow server takes one to three times this long for a datagram. */
  private static final long DATAGRAM_NS = 100_000;

  /**
   * The extra time that a run allows a restarted host whose replayed requests get other replies
   * than before, in reply timeouts. The replay is retried twice, and each retry may take 300
   * timeouts.
   */
  private static final int DOUBT_PATIENCES = 600;

  private final Surroundings context;
  private final Set<ServerHabit> habits;
  private final HabitsOfHosts ofHosts;
  private final Fabric serviceFabric;
  private final int serviceIndex;
  private final ViolationSink report;
  private final Predicate<String> isLearner;
  private final EqualAnswers equalAnswers;
  private final HostAgreement agreement;
  private final ExcusedHosts excused;
  private final ServerWatch watch;

  /** Null unless the servers run under the log's clock. */
  public final @Nullable ClockedHosts clocked;

  public final SaveWatch saves;
  public final RefusedWrites refusals;

  private final List<Observer> observers = new ArrayList<>();
  private final List<ServedPort> servers = new ArrayList<>();
  private final List<HostEvent> events = new ArrayList<>();

  /** {@code isLearner} tells by a switch's name whether the newest configuration has it learn. */
  public HostsRun(
      Surroundings context,
      Fabric serviceFabric,
      int serviceIndex,
      Predicate<String> isLearner,
      ViolationSink report) {
    this.context = context;
    this.habits = context.habits();
    this.serviceFabric = serviceFabric;
    this.serviceIndex = serviceIndex;
    this.isLearner = isLearner;
    this.report = report;
    this.saves = new SaveWatch(context, servers, report);
    this.refusals = new RefusedWrites(context, serviceFabric);
    this.excused = new ExcusedHosts(context, this::breaksConditions);
    long hosts = serviceFabric.hosts().stream().filter(serviceFabric::serves).count();
    this.watch = new ServerWatch(context, hosts, this::breaksConditions, report);
    this.equalAnswers = new EqualAnswers(report);
    Service service = serviceFabric.service();
    boolean hasHosts = service.delivery() == Service.Delivery.PACKETS;
    boolean ordersAll = !ProtocolCode.features(serviceFabric).contains(Feature.READS);
    HostAgreement.Listener listener = HostAgreement.Listener.NONE;
    this.clocked =
        hasHosts && habits.contains(ServerHabit.DETERMINISTIC)
            ? new ClockedHosts(context, serviceFabric, serviceIndex, refusals, report)
            : null;
    if (clocked != null) {
      observers.add(clocked.answers);
      listener = clocked.steps;
    } else if (hasHosts && ordersAll && context.application() instanceof Protocol shipped) {
      RightAnswers answers = new RightAnswers(service, refusals::hasRefused, report);
      observers.add(answers);
      listener = answers.expecting(withHabits(shipped.service()));
    }
    this.agreement = new HostAgreement(RetryIds.of(context.application()), listener, report);
    this.ofHosts =
        new HabitsOfHosts(context.simulator(), habits, context.seed(), agreement::expected, report);
    if (hasHosts) {
      observers.add(agreement);
      observers.add(ofHosts);
      observers.add(ofHosts.replays);
    }
    if (hasHosts && habits.contains(ServerHabit.FULL_DISK)) {
      SharedDisk.plan(context, serviceIndex);
    }
  }

  public List<Observer> observers() {
    return observers;
  }

  /** Starts the service on one of its hosts. */
  public void serve(HostNode host) {
    ServedPort server = host.serve(serviceFabric.service().udpPort(), () -> start(host.name()));
    server.behave(ofHosts.of(host.name(), watch), refusals.flawsOf(host.name()));
    if (clocked == null) {
      watchWhileSpared(host.name(), server);
    }
    if (habits.contains(ServerHabit.SLOW) || habits.contains(ServerHabit.BATCHES)) {
      SeededRandom random = new SeededRandom(context.seed()).split(host.name() + "/pace");
      server.slowDown(DATAGRAM_NS + random.nextLong(2 * DATAGRAM_NS));
    }
    if (habits.contains(ServerHabit.OWN)) {
      attend(server);
    }
    servers.add(server);
  }

  private SimulatedServer start(String host) {
    refusals.forget(host);
    return clocked == null
        ? new PlainServer(
            ofHosts.started(
                host,
                refusals.started(host, withHabits(copy(host))),
                () -> serverOf(host).receivedCount()))
        : clocked.start(
            host,
            service -> ofHosts.started(host, service, () -> serverOf(host).receivedCount() + 1),
            () -> served().allMatch(each -> status(each).state() == HostStatus.State.IN_STEP));
  }

  private ServedPort serverOf(String host) {
    return servers.stream()
        .filter(each -> each.host().name().equals(host))
        .findFirst()
        .orElseThrow();
  }

  private UdpService withHabits(UdpService service) {
    return habits.isEmpty() ? service : new ServiceWithHabits(service, habits);
  }

  /** Plays the user, who now and then reads the status, and restarts a server if it says so. */
  private void attend(ServedPort server) {
    context
        .simulator()
        .after(
            3 * ServiceHosts.patienceNs(serviceFabric.group()),
            () -> {
              if (status(server).state() == HostStatus.State.OUT_OF_STEP) {
                server.restart();
              }
              attend(server);
            });
  }

  /** A user's service may be nondeterministic, so the answers of its copies are compared. */
  private UdpService copy(String host) {
    Application application = context.application();
    return application instanceof Protocol
        ? application.service()
        : equalAnswers.compared(host, application.service());
  }

  /** Checks each packet that the server gets, until something may have made it miss one. */
  private void watchWhileSpared(String host, ServedPort server) {
    List<Link> links =
        serviceFabric.links().stream()
            .filter(e -> e.a().equals(host) || e.b().equals(host))
            .toList();
    if (links.stream().allMatch(link -> link.loss() == 0)) {
      Excuse harmed = new Excuse(context::faults, fault -> harms(fault, host, links));
      server.watch((port, _, _, payload) -> {
        if (!harmed.holds()) {
          agreement.handed(host, port.receivedCount() - 1, payload);
        }
      });
    }
  }

  /**
   * A link that doubles or reorders packets is no excuse: switches cannot see that, so the run
   * reports it.
   */
  private static boolean harms(Fault fault, String host, List<Link> links) {
    return switch (fault) {
      case Fault.OfHost of -> of.host().equals(host);
      case Fault.Duplication _, Fault.Reordering _ -> false;
      case Fault.OfLink on -> links.stream().anyMatch(e -> e.name().equals(on.link()));
      case Fault.Partition cut -> cut.from().contains(host) || cut.to().contains(host);
      default -> false;
    };
  }

  public void noted(HostEvent event) {
    events.add(event);
    excused.noted(event);
    if (event.kind() == HostEvent.Kind.BACK) {
      watch.cameBack(event.host());
      ofHosts.replays.cameBack(event.host(), status(serverOf(event.host())).packets());
    }
  }

  private SimulatedInstance memberOf(ServedPort server) {
    String at = server.host().host().attachedTo();
    return Objects.requireNonNull(context.fabric().switches().get(at))
        .instances()
        .get(serviceIndex);
  }

  private HostStatus status(ServedPort server) {
    return memberOf(server).hosts().stream()
        .filter(each -> each.name().equals(server.host().name()))
        .findFirst()
        .orElseGet(
            () -> new HostStatus(server.host().name(), HostStatus.State.NOT_SERVED, 0, 0, ""));
  }

  private Stream<ServedPort> served() {
    return servers.stream().filter(each -> isLearner.test(each.host().host().attachedTo()));
  }

  /** True if a request has made the host's present server end or hang. */
  public boolean hasMetFatalRequest(String host) {
    return habits.contains(ServerHabit.FATAL_REQUESTS)
        && servers.stream()
            .anyMatch(each ->
                each.host().name().equals(host)
                    && each.server().fate() != SimulatedServer.Fate.RUNS);
  }

  private boolean isGivenUp(ServedPort server) {
    return status(server).state() == HostStatus.State.GIVEN_UP;
  }

  /** The hosts that must be serving clients again by the end of the run. */
  private Stream<ServedPort> awaited() {
    return served().filter(each -> !excused.has(status(each)));
  }

  /** True once some server may have given another reply than the others. */
  public boolean breaksConditions() {
    return ofHosts.hasDeviated()
        || refusals.hasRefused()
        || (clocked != null && clocked.hasStrayed());
  }

  /**
   * The extra time for clients: none while enough hosts are in step, or else that of repeated
   * replays.
   */
  public long outageNs() {
    return count(HostStatus.State.IN_STEP) >= needed() ? 0 : doubtNs();
  }

  /**
   * The extra time for a host whose replies could not be verified, and which repeats its replay.
   */
  public long doubtNs() {
    long failures = count(HostEvent.Kind.UNPROVEN) + count(HostEvent.Kind.IN_DOUBT);
    return (excused.mayLeaveDoubt || ofHosts.replays.hasSpoiled()) && failures > 0
        ? DOUBT_PATIENCES * ServiceHosts.patienceNs(serviceFabric.group())
        : 0;
  }

  /** How many hosts must send a reply under the newest configuration. */
  public int needed() {
    return serviceFabric.service().needed((int) served().count());
  }

  /** True if the hosts cannot answer any more: too few have the state, at switches that learn. */
  public boolean areLost() {
    boolean areTooFew =
        (excused.mayBeGivenUp() || served().map(this::status).anyMatch(excused::isKeptOutInDoubt))
            && awaited().count() < needed();
    // A fabric on disks must never lose its data.
    boolean areAllGone =
        served().allMatch(each -> isGivenUp(each) && !habits.contains(ServerHabit.ON_DISK));
    return !servers.isEmpty() && (areTooFew || areAllGone);
  }

  /** True if every awaited host has handled all requests, and counts. */
  public boolean haveAll() {
    return areLost()
        || (awaited().allMatch(this::hasAll) && !hasTimer() && !agreement.isRestarting());
  }

  private boolean hasAll(ServedPort server) {
    boolean hasAll =
        clocked == null
            ? server.receivedCount() == agreement.expected()
            : server.receivedCount() == clocked.steps.count() && clocked.steps.hasAllRequests();
    return hasAll && status(server).hasAll();
  }

  /** True if the servers wait for a tick. */
  boolean hasTimer() {
    return clocked != null && clocked.hasTimer();
  }

  /** Hosts that their switches take to be in step must have had the same packets. */
  public void demandEqualHosts() {
    if (clocked != null) {
      return; // Each step was compared when a server got it.
    }
    List<ServedPort> inStep = served().filter(this::hasAll).toList();
    for (ServedPort each : inStep) {
      if (plain(each).digest() != plain(inStep.getFirst()).digest()) {
        report.violation(
            Invariant.SAME_PACKETS_IN_THE_SAME_ORDER
                .broken(
                    "%s and %s count as in step, but have had different packets%s"
                        .formatted(
                            inStep.getFirst().host().name(),
                            each.host().name(),
                            firstMisplaced(inStep.getFirst(), each)))
                .at(inStep.getFirst().host().name(), each.host().name()));
        return;
      }
    }
  }

  private static PlainServer plain(ServedPort port) {
    return (PlainServer) port.server();
  }

  private String firstMisplaced(ServedPort one, ServedPort other) {
    return Stream.of(one, other)
        .map(each -> agreement.firstMisplaced(each.host().name(), plain(each).payloads()))
        .filter(text -> !text.isEmpty())
        .map(text -> ": " + text)
        .findFirst()
        .orElse(": the same payloads, from different senders");
  }

  /** Client datagrams that were ordered whole. */
  public long ordered() {
    return agreement.ordered();
  }

  /** The progress of each host, each followed by a comma. */
  public String positions() {
    StringBuilder text = new StringBuilder();
    for (ServedPort server : servers) {
      HostStatus status = status(server);
      text.append(status.name()).append(" has ").append(server.receivedCount());
      text.append(status.reason().isEmpty() ? "" : " (" + status.reason() + ")").append(", ");
    }
    return text.toString();
  }

  /** The replies that differed, and the hosts that cannot come back. */
  public Stream<String> findings() {
    Stream<String> differences =
        events.stream()
            .filter(each ->
                List.of(
                        HostEvent.Kind.CONTRADICTED,
                        HostEvent.Kind.UNPROVEN,
                        HostEvent.Kind.IN_DOUBT,
                        HostEvent.Kind.KEPT_OUT,
                        HostEvent.Kind.SKIPPED,
                        HostEvent.Kind.SPLIT,
                        HostEvent.Kind.VARIED)
                    .contains(each.kind()))
            .limit(FINDINGS_MAX)
            .map(HostEvent::text);
    return Stream.concat(
        differences,
        served().filter(this::isGivenUp).map(this::status).map(e -> e.name() + ": " + e.reason()));
  }

  /** The most packets that a server has had. */
  public long packets() {
    return servers.stream().mapToLong(ServedPort::receivedCount).max().orElse(0);
  }

  /** The hosts at switches that learn, in this state. */
  public long count(HostStatus.State state) {
    return served().filter(each -> status(each).state() == state).count();
  }

  public long notServed() {
    return servers.size() - served().count();
  }

  public long proposedViews() {
    return agreement.proposedViews();
  }

  public long refusedImages() {
    return events.stream().filter(each -> each.text().endsWith(SimulatedKeeper.DAMAGED)).count();
  }

  public long count(HostEvent.Kind kind) {
    return events.stream().filter(each -> each.kind() == kind).count();
  }
}
