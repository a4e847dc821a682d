package io.quorate.testkit;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.GroupProtocol;
import io.quorate.fabric.PaxosGroup;
import io.quorate.fabric.Service;
import io.quorate.fabric.app.Application;
import io.quorate.fabric.app.OwnService;
import io.quorate.fabric.app.RealServer;
import io.quorate.fabric.app.Workload;
import io.quorate.fabric.campaign.FabricScenarios;
import io.quorate.fabric.campaign.Knobs;
import io.quorate.fabric.campaign.SoakReport;
import io.quorate.fabric.fault.Disturbances;
import io.quorate.fabric.fault.Fault;
import io.quorate.fabric.fault.FaultEffect;
import io.quorate.fabric.fault.FaultFile;
import io.quorate.fabric.fault.FaultSchedule;
import io.quorate.fabric.fault.TimedFault;
import io.quorate.fabric.measure.Measurement;
import io.quorate.fabric.run.Figure;
import io.quorate.fabric.run.RealServerRuns;
import io.quorate.fabric.run.Scenario;
import io.quorate.fabric.switchprogram.GroupInvariant;
import io.quorate.fabric.switchprogram.ProtocolCode;
import io.quorate.paxos.Configuration;
import io.quorate.sim.shrink.FewerHosts;
import io.quorate.spi.Feature;
import io.quorate.spi.OrderingProtocol;
import io.quorate.spi.ServiceModel;
import io.quorate.spi.TextService;
import io.quorate.testkit.origin.TrialCode;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Runs your service on a simulated fabric many times, each time with different faults, and checks
 * the replies that its clients get:
 *
 * <pre>{@code
 * Trial.service(Tickets::new).on("wan-three").requests(random -> "next").check();
 * }</pre>
 *
 * <p>Every setting has a default. A trial is not thread-safe. Service instances run on several
 * threads, each instance on one at a time, so they must not share mutable state.
 */
public final class Trial extends TrialSettings<Trial> {

  /** The system property that restricts every trial to one seed: {@code -Dquorate.seed=4711}. */
  public static final String SEED_PROPERTY = "quorate.seed";

  /** A shorter trial may miss a feature by chance. */
  private static final int RUNS_FOR_FEATURES = 20;

  /** Further hosts on a switch mostly test Quorate, and not the user's code. */
  private static final int WHOLE_FABRIC_ONE_IN = 4;

  private @Nullable Supplier<? extends TextService> copies;
  private @Nullable Supplier<? extends OrderingProtocol> protocol;
  private Fabric fabric = ShippedFabrics.read("wan-three");
  private @Nullable Function<? super RandomGenerator, String> requests;

  private @Nullable Server server;
  private @Nullable Path requestFile;
  private boolean restarts = true;
  private final List<GroupInvariant<OrderingProtocol, ?>> invariants = new ArrayList<>();
  private final Map<String, String> settings = new TreeMap<>();

  private Trial() {}

  /**
   * Tests a real server process. A run fails if the server crashes or hangs, if two copies of it
   * differ, or if an answer does not fit the model. The trial needs {@code requests}.
   */
  public static Trial server(Server program) {
    Trial trial = new Trial();
    trial.server = program;
    return trial;
  }

  /**
   * Tests a service. The fabric orders client requests and delivers them to an instance on each
   * service host.
   *
   * @param copies creates empty instances of the service, which may be a {@link
   *     io.quorate.spi.TimedService} or a {@link io.quorate.spi.StreamService}
   */
  public static Trial service(Supplier<? extends TextService> copies) {
    Trial trial = new Trial();
    trial.copies = copies;
    return trial;
  }

  /**
   * Tests a protocol in place of Paxos. The model, if set, executes the ordered requests; otherwise
   * each request is answered with its position.
   *
   * @param members creates an instance each time a member starts
   */
  public static Trial protocol(Supplier<? extends OrderingProtocol> members) {
    Trial trial = new Trial().orderedBy(members).runs(2 * RUNS);
    return members.get().features().contains(Feature.CHANGES)
        ? trial.on("wan-three-standby")
        : trial;
  }

  /**
   * Sets the fabric; the default is {@code wan-three}, or {@code wan-three-standby} for a {@link
   * #protocol} with {@link Feature#CHANGES}.
   *
   * @param fabricName name of a shipped fabric, or path of a fabric file
   * @throws io.quorate.base.file.BadFile if it is missing or invalid
   */
  public Trial on(String fabricName) {
    return on(ShippedFabrics.read(fabricName));
  }

  /** Sets the fabric. */
  public Trial on(Fabric newFabric) {
    if (!newFabric.hasPaxos()) {
      throw new IllegalArgumentException(
          newFabric.name() + " is a plain network; a trial needs a Paxos group");
    }
    fabric = newFabric;
    return this;
  }

  /**
   * Replaces Paxos with another protocol. The fabric must have service hosts ({@code delivery:
   * packets}).
   *
   * @param members creates an instance each time a member starts
   */
  public Trial orderedBy(Supplier<? extends OrderingProtocol> members) {
    protocol = members;
    return this;
  }

  /** Sets what the protocol reads by {@link io.quorate.spi.ProtocolNode#setting}. */
  public Trial setting(String key, Object value) {
    settings.put(key, value.toString());
    return this;
  }

  /**
   * Adds an invariant over the members of a protocol, which is checked after every step.
   *
   * @param <P> the protocol's class
   * @param view the part of a member that matters, as an immutable value with {@code equals}
   * @param holds gets the view of each member, in the order of their ids; for a member that is
   *     down, its last
   */
  @SuppressWarnings("unchecked") // A view of another class fails the first run.
  public <P extends OrderingProtocol, V> Trial invariant(
      String title, Function<P, ? extends V> view, Predicate<? super List<V>> holds) {
    invariants.add(
        new GroupInvariant<OrderingProtocol, V>(title, each -> view.apply((P) each), holds));
    return this;
  }

  /**
   * Leaves out the random faults that end a member's process, for a protocol that saves nothing.
   * Members are still paused and cut off.
   */
  public Trial withoutRestarts() {
    restarts = false;
    return this;
  }

  /** Sets the request generator; the default is {@link TextService#request}. */
  public Trial requests(Function<? super RandomGenerator, String> draw) {
    requests = draw;
    requestFile = null;
    givenRequests = List.of();
    return this;
  }

  /**
   * Makes the clients of a {@link #server} send the requests of a file, which no model checks.
   *
   * @param file lines, or the recording of a client ({@code docs/test/servers.md})
   */
  public Trial requests(Path file) {
    requestFile = file;
    givenRequests = List.of();
    return this;
  }

  /**
   * Makes the clients send these requests in every run, such as a list that a property-based test
   * generated. They are sent in order, spread evenly over the run, and overlap when replies are
   * slow. Such a trial does not rerun saved failures, and replaces those of the test's earlier
   * tries.
   *
   * @param list at least one request; of more than 12 per client host, some share a client, and the
   *     run goes on after its faults until all are sent
   */
  public Trial requests(List<String> list) {
    if (list.isEmpty()) {
      throw new IllegalArgumentException("a trial needs at least 1 request, but the list is empty");
    }
    givenRequests = List.copyOf(list);
    requestFile = null;
    return this;
  }

  /**
   * Runs the trial and returns its totals.
   *
   * @throws AssertionError if a run fails, with the seed, the problem and how to reproduce it
   * @throws InconclusiveTrial if the trial has tested too little, for example because no request
   *     was answered
   */
  public TrialReport check() {
    TrialCode code = code();
    SoakReport report = new TrialCheck(this, code, scenarios(code.application())).check();
    requireFeaturesUsed(report);
    return new TrialReport(
        report.done(), report.total(Figure.ANSWERED), report.total(Figure.FAULTS));
  }

  /**
   * Measures one run with the trial's first seed, as {@code quorate run} does. The run has no
   * random faults or settings, but it has the faults of a given file.
   *
   * @param load the settings of a workload that pace the clients, like {@code clients=8,think=0} or
   *     {@code rate=1000}
   * @throws AssertionError if the run fails
   * @throws InconclusiveTrial if the run has no verdict, or no answer after its warm-up
   */
  public Measurement measure(String load, Duration duration) {
    if (!givenRequests.isEmpty()) {
      throw new IllegalArgumentException("a list of requests has no rate; pass a function instead");
    }
    TrialCode code = code();
    Workload workload = Workload.parse("kv:" + load);
    FaultSchedule written =
        schedule != null && faults ? FaultFile.read(schedule, fabric) : FaultSchedule.NONE;
    LongFunction<Scenario> calm =
        seed ->
            new Scenario(fabric, workload, written, seed, duration.toNanos(), code.application());
    return new TrialCheck(this, code, calm).measure();
  }

  /** Also puts the protocol and its settings into the fabric. */
  private TrialCode code() {
    if (protocol == null && fabric.ownProtocol() != null) {
      protocol = Objects.requireNonNull(ProtocolCode.of(fabric)).members();
    }
    if (protocol == null && !(invariants.isEmpty() && settings.isEmpty())) {
      throw new IllegalArgumentException("invariants and settings need a protocol of your own");
    }
    TrialCode code =
        new TrialCode(
            server == null ? ownService() : realServer(server),
            protocol == null ? null : new ProtocolCode(protocol, List.copyOf(invariants), _ -> {}));
    fabric = code.applyTo(fabric).withGroups(this::withSettings);
    return code;
  }

  private PaxosGroup withSettings(PaxosGroup group) {
    SortedMap<String, String> all = new TreeMap<>(group.protocol().settings());
    all.putAll(settings);
    return group.with(new GroupProtocol(group.protocol().source(), all), group.durability());
  }

  /** Every run demands an answer to a read, but snapshots and changes need the right faults. */
  private void requireFeaturesUsed(SoakReport report) {
    if (!faults || schedule != null || report.done() < RUNS_FOR_FEATURES) {
      return;
    }
    Set<Feature> features = ProtocolCode.features(fabric);
    if (features.contains(Feature.SNAPSHOTS) && report.total(Figure.SNAPSHOTS) == 0) {
      throw InconclusiveTrial.of(name, "no snapshot was restored; take one every few slots");
    }
    if (features.contains(Feature.CHANGES) && report.total(Figure.CHANGES_CHOSEN) == 0) {
      throw InconclusiveTrial.of(
          name, "the voters never changed; use a fabric with standby members");
    }
  }

  private RealServer realServer(Server program) {
    if (protocol != null) {
      throw new IllegalArgumentException("a real server needs Paxos; leave out orderedBy");
    }
    RealServerRuns.requireHosts(fabric);
    if (requestFile != null) {
      if (model != null) {
        throw new IllegalArgumentException(
            "a model needs requests from a function or a list, since a file does not say where answers end");
      }
      return program.sending(requestFile);
    }
    List<String> given = givenRequests;
    if (!given.isEmpty()) {
      return program.asking(random -> given.get(random.nextInt(given.size())), model);
    }
    if (requests == null) {
      throw new IllegalArgumentException("a trial of a real server needs requests");
    }
    return program.asking(requests, model);
  }

  private OwnService ownService() {
    if (requestFile != null) {
      throw new IllegalArgumentException("only a trial of a real server takes a file of requests");
    }
    if (protocol != null && fabric.service().delivery() != Service.Delivery.PACKETS) {
      throw new IllegalArgumentException(
          "fabric %s has no service hosts, which execute what a protocol orders: use one with"
                  .formatted(fabric.name())
              + " delivery: packets, such as wan-three");
    }
    Configuration initial = fabric.group().initial();
    if (protocol != null
        && protocol.get().features().contains(Feature.CHANGES)
        && !initial.learners().equals(initial.acceptors())) {
      throw new IllegalArgumentException(
          "in fabric %s not all members both vote and learn; a protocol is told only its voters"
              .formatted(fabric.name()));
    }
    ServiceModel<?> specification = model;
    Supplier<? extends TextService> services =
        copies != null
            ? copies
            : specification == null ? RequestCounter::new : () -> new ModelService<>(specification);
    TextService first = services.get();
    OwnService service =
        new OwnService(services, requests == null ? first::request : requests, specification, null);
    service.requireClock(fabric);
    return service;
  }

  private LongFunction<Scenario> scenarios(Application application) {
    long longestNs = longestRun.toNanos();
    LongFunction<Scenario> drawn;
    if (schedule != null && faults) {
      FaultSchedule written = FaultFile.read(schedule, fabric);
      long endNs =
          written.faults().stream()
              .filter(each -> each.isTimed() && each.atNs() >= longestNs)
              .mapToLong(each -> each.atNs() + longestNs)
              .reduce(longestNs, Math::max);
      drawn =
          seed ->
              new Scenario(
                  fabric, Workload.DEFAULT, Disturbances.addTo(written), seed, endNs, application);
    } else if (faults && protocol != null && givenRequests.isEmpty()) {
      FabricScenarios limited =
          new FabricScenarios(fabric, Workload.DEFAULT, longestNs, application)
              .narrowed(fabrics(), this::allowed);
      drawn = isLongestRunGiven ? limited : limited.withTimeForElections();
    } else {
      // A service sees only the order of requests, and aimed faults would miss with given ones.
      LongFunction<Fabric> fabrics = fabrics();
      drawn =
          seed ->
              allowed(
                  Knobs.drawn(fabrics.apply(seed), Workload.DEFAULT, seed, longestNs, application));
    }
    return givenRequests.isEmpty()
        ? drawn
        : seed -> GivenRequests.spread(givenRequests, drawn.apply(seed));
  }

  /** A real server's time goes into its two processes, whatever the fabric. */
  private LongFunction<Fabric> fabrics() {
    Fabric whole = fabric;
    Fabric small = server == null ? FewerHosts.of(whole) : whole;
    return seed -> seed % WHOLE_FABRIC_ONE_IN == 0 ? whole : small;
  }

  private Scenario allowed(Scenario drawn) {
    List<TimedFault> all = ProtocolCode.suiting(fabric, drawn.faults()).faults();
    return drawn.with(new FaultSchedule(all.stream().filter(this::isAllowed).toList()));
  }

  private boolean isAllowed(TimedFault timed) {
    return timed.fault() instanceof Fault.Disturb
        || (faults && (restarts || !FaultEffect.LOSES_MEMORY.isOf(timed.fault())));
  }

  @Override
  boolean sendsDefaultRequests() {
    if (server != null || requests != null || !givenRequests.isEmpty()) {
      return false;
    }
    if (copies == null) {
      return model != null;
    }
    try {
      return copies.get().getClass().getMethod("request", RandomGenerator.class).getDeclaringClass()
          == TextService.class;
    } catch (NoSuchMethodException e) {
      throw new LinkageError("every TextService has this method", e);
    }
  }

  @Override
  Scenario calm(Scenario drawn) {
    return super.calm(drawn).with(fabric);
  }

  @Override
  String subject() {
    if (server != null) {
      return "a real server on " + fabric.name();
    }
    return (copies == null ? "a model" : className(copies.get()))
        + (protocol == null ? "" : " ordered by " + className(protocol.get()))
        + " on "
        + fabric.name();
  }

  @Override
  Trial self() {
    return this;
  }
}
