package io.quorate.cli;

import io.quorate.base.file.BadFile;
import io.quorate.base.file.Units;
import io.quorate.check.verdict.Budget;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.FabricSetting;
import io.quorate.fabric.GroupProtocol;
import io.quorate.fabric.Service;
import io.quorate.fabric.ServiceClass;
import io.quorate.fabric.UserClass;
import io.quorate.fabric.app.Application;
import io.quorate.fabric.app.OwnService;
import io.quorate.fabric.app.Protocol;
import io.quorate.fabric.app.ProvidedStore;
import io.quorate.fabric.app.RealServer;
import io.quorate.fabric.app.Workload;
import io.quorate.fabric.campaign.FabricScenarios;
import io.quorate.fabric.fault.FaultFile;
import io.quorate.fabric.fault.FaultSchedule;
import io.quorate.fabric.plan.FlowBook;
import io.quorate.fabric.plan.ReachabilityCheck;
import io.quorate.fabric.plan.RoundTrips;
import io.quorate.fabric.reach.ReachProbe;
import io.quorate.fabric.run.ProvidedController;
import io.quorate.fabric.run.RealServerRuns;
import io.quorate.fabric.run.Scenario;
import io.quorate.fabric.server.UserClasses;
import io.quorate.fabric.switchprogram.ProtocolCode;
import io.quorate.paxos.Durability;
import io.quorate.paxos.machine.KeyValueMachine;
import io.quorate.sim.swarm.DrawnServers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options that, with a fabric and a seed, decide a run. */
sealed class ScenarioOptions permits SimulatorOptions {

  static final String RANDOM = "random";
  static final String NONE = "none";
  static final String DETERMINISTIC = "--deterministic";
  static final String LASTING = "--lasting";

  private static final String WORKLOAD = "kv";
  static final long DURATION_NS = 8_000_000_000L;
  private static final long DURATION_NS_MIN = 1_000_000;
  private static final long BUDGET_NS = 60_000_000_000L;

  @Option(
      names = "--workload",
      paramLabel = "KIND:SETTINGS",
      description =
          "The requests that clients send, like kv:clients=4,keys=3,reads=20"
              + " (docs/files/workload.md). Default: kv.")
  private String workload = WORKLOAD;

  @Option(names = OwnCode.PROTOCOL, paramLabel = "PATH:CLASS", description = OwnCode.PROTOCOL_TEXT)
  private @Nullable String protocol;

  @Option(
      names = "--service",
      paramLabel = "PATH:CLASS",
      description =
          "Your own service, like target/tickets.jar:com.example.Tickets (docs/test/testkit.md)."
              + " Short for --set service.class. Default: that of the fabric, or a key-value service.")
  private @Nullable String service;

  @Option(
      names = "--model",
      paramLabel = "CLASS",
      description =
          "The model that defines that service's correct answers: a class on the same path"
              + " (docs/test/testkit.md). Default: a single, unreplicated copy of the service.")
  private @Nullable String model;

  @Option(
      names = "--duration",
      paramLabel = "TIME",
      converter = TimeConverter.class,
      description =
          "Time until all faults are healed: virtual in the simulator, real on a live fabric. With"
              + " randomized settings, this is the maximum. Default: 8s; for the controller, 30s;"
              + " longer if the fault file needs it.")
  private @Nullable Long givenDurationNs;

  @Option(
      names = "--budget",
      paramLabel = "TIME",
      converter = TimeConverter.class,
      description = "Real-time limit for checking a history. Default: 60s.")
  private long budgetNs = BUDGET_NS;

  @Mixin private BaselineOption baseline = new BaselineOption();

  @Option(
      names = "--set",
      paramLabel = "KEY=VALUE",
      description =
          "Change a key of the fabric file, like paxos.leader=S2 or links.loss=1%%"
              + " (docs/test/experiments.md). May be repeated.")
  private List<String> changes = List.of();

  private long durationNs() {
    return Objects.requireNonNullElse(givenDurationNs, DURATION_NS);
  }

  boolean isDeterministic() {
    return false;
  }

  boolean isLasting() {
    return false;
  }

  /** Null unless the simulator is to run a real server. */
  @Nullable RealServer realServer(Workload asked) {
    return null;
  }

  /** The options that name a real server and its requests. */
  List<String> serverWords(boolean isAbsolute) {
    return List.of();
  }

  RoundTrips roundTrips(Fabric fabric) {
    return new RoundTrips(fabric);
  }

  Budget budget() {
    return Budget.of(Duration.ofNanos(budgetNs));
  }

  /**
   * Reads the files that are named.
   *
   * @param faultsName {@link #RANDOM}, {@link #NONE} or a file
   * @param knobs true if the seed decides about constants, load and length too; only with random
   *     faults
   * @throws BadFile if something that is named cannot be used
   */
  Scenarios read(Console console, String fabricName, String faultsName, boolean knobs) {
    ProjectFiles files = new ProjectFiles(console.home());

    requireLongEnough(durationNs());
    Fabric fabric = baseline.applyTo(fabric(console, files.foundFabric(fabricName)));
    boolean isController = ProvidedController.isIn(fabric);
    FaultSchedule faults = faults(files, fabric, faultsName);
    long defaultNs = faults.covering(isController ? ProvidedController.DURATION_NS : DURATION_NS);
    long durationNs = Objects.requireNonNullElse(givenDurationNs, defaultNs);
    // Checks flows and apps before anything is written.
    var _ = new FlowBook(fabric);
    Workload asked = Workload.parse(workload);
    if (isController) {
      requireNoService(fabricName, "runs the controller, which has a workload of its own");
    } else if (fabric.hasPaxos()) {
      checkPaxos(console, fabric, fabricName, asked);
    } else {
      requireNoService(fabricName, "is a plain network, which has no service");
    }
    if (fabric.hasNetwork()) {
      var _ = ReachProbe.all(fabric);
    }
    if (isDeterministic()) {
      requireHosts(fabric, fabricName);
    }
    Application application = application(fabric, asked);
    var _ = ProtocolCode.features(fabric); // Loads the class before anything is written.
    boolean drawsKnobs = knobs && fabric.hasPaxos() && !isController && faultsName.equals(RANDOM);
    LongFunction<Scenario> bySeed;
    if (isLasting()) {
      bySeed = lasting(new FabricScenarios(fabric, asked, durationNs, application), drawsKnobs);
    } else if (drawsKnobs) {
      FabricScenarios campaign = new FabricScenarios(fabric, asked, durationNs, application);
      bySeed = isDeterministic() ? campaign.deterministic() : campaign;
    } else if (faultsName.equals(RANDOM)) {
      bySeed = seed -> withClock(Scenario.drawn(fabric, asked, seed, durationNs, application));
    } else {

      bySeed =
          seed -> withClock(new Scenario(fabric, asked, faults, seed, durationNs, application));
    }
    String knobsOption = drawsKnobs ? " --knobs" : "";
    return new Scenarios(
        fabric, bySeed, fabricName, faultsName, knobsOption + settings(durationNs, defaultNs));
  }

  private Fabric fabric(Console console, ProjectFiles.Found file) {
    List<FabricSetting> settings =
        new ArrayList<>(changes.stream().map(FabricSetting::parse).toList());
    Fabric fabric = KeptTables.fabric(console, file, settings);
    if (!fabric.hasPaxos() || (protocol == null && service == null && model == null)) {
      return fabric;
    }
    if (protocol != null) {
      settings.add(OwnCode.protocol(protocol));
    }
    if (service != null) {
      settings.add(
          FabricSetting.ofText("service.class", UserClass.parse("service", service).text()));
    }
    if (model != null && service == null && fabric.ownService() == null) {
      throw BadFile.whole(
          "--model " + model,
          "a model needs a service of your own",
          "add --service, or leave it out");
    } else if (model != null) {
      settings.add(FabricSetting.ofText("service.model", model));
    }
    return KeptTables.fabric(console, file, settings);
  }

  private static LongFunction<Scenario> lasting(FabricScenarios campaign, boolean drawsKnobs) {
    if (!drawsKnobs || !campaign.canLast()) {
      throw BadFile.whole(
          LASTING,
          "needs randomized settings, a durable group with service hosts, and the workload kv or redis",
          "try `quorate soak three-machines --lasting`");
    }
    return campaign::lasting;
  }

  private Scenario withClock(Scenario scenario) {
    return isDeterministic()
        ? scenario.with(DrawnServers.deterministic(scenario.faults()))
        : scenario;
  }

  private static void requireHosts(Fabric fabric, String fabricName) {
    if (!fabric.hasPaxos()
        || fabric.services().stream()
            .noneMatch(each -> each.service().delivery() == Service.Delivery.PACKETS)) {
      throw BadFile.whole(
          DETERMINISTIC,
          fabricName + " has no service hosts",
          "use a fabric with `delivery: packets`, or leave it out");
    }
  }

  static void requireLongEnough(long durationNs) {
    if (durationNs < DURATION_NS_MIN) {
      throw BadFile.whole(
          "--duration " + Units.time(durationNs),
          "too short",
          "write at least " + Units.time(DURATION_NS_MIN));
    }
  }

  private void checkPaxos(Console console, Fabric fabric, String fabricName, Workload asked) {
    roundTrips(fabric).warnings().forEach(each -> console.complain("warning: " + each));
    requireDatagrams(fabric, asked);
    requireStorable(asked);
    requireAnswers(fabric, fabricName, asked);
  }

  /** Parsing allows longer values, since saved runs may have them. */
  static void requireStorable(Workload asked) {
    if (asked.protocol() == Protocol.KEY_VALUE && asked.valueBytes() > KeyValueMachine.WORD_MAX) {
      throw BadFile.whole(
          "--workload bytes=" + asked.valueBytes(),
          "the service kv would refuse every such value",
          "write at most " + KeyValueMachine.WORD_MAX + ", or use the workload memcached or redis");
    }
  }

  private void requireNoService(String fabricName, String why) {
    if (!workload.equals(WORKLOAD) || service != null || model != null || protocol != null) {
      throw BadFile.whole(
          fabricName, why, "leave out --workload, --protocol, --service and --model");
    }
  }

  private Application application(Fabric fabric, Workload asked) {
    RealServer server = realServer(asked);
    if (server != null) {
      if (fabric.ownService() != null) {
        throw BadFile.whole(
            "--server",
            "cannot be combined with --service or --model",
            "check a real server against your model with the test kit (docs/test/servers.md)");
      }
      RealServerRuns.requireAnswers(fabric, asked, server);
      return server;
    }
    ServiceClass named = fabric.ownService();
    if (named == null) {
      return ProvidedStore.orProtocol(fabric, asked);
    }
    if (asked.protocol() != Protocol.KEY_VALUE) {
      throw BadFile.whole(
          "--workload " + workload,
          "with --service, clients use that service's protocol",
          "write kv, with settings such as clients and think");
    }
    OwnService own = UserClasses.service(named);
    own.requireClock(fabric);
    return own;
  }

  /** Refuses a fabric that can never answer; its run would look like a protocol failure. */
  private void requireAnswers(Fabric fabric, String fabricName, Workload asked) {
    // The fabric is tried with the built-in code. Paxos may need the disks that a protocol does
    // not.
    Fabric plain =
        fabric.ownProtocol() == null
            ? fabric
            : fabric.withGroups(each -> each.with(GroupProtocol.PAXOS, Durability.DURABLE));
    Scenario calm =
        new Scenario(plain.withCode(null, null), asked, FaultSchedule.NONE, 1, durationNs());
    new ReachabilityCheck(fabric, calm.patienceNs(), asked.timeoutMaxNs())
        .complaint()
        .ifPresent(why -> {
          throw BadFile.whole(
              fabricName, why, "fix the fabric; temporary failures belong in a fault file");
        });
    TrialRun trial = new TrialRun(calm, fabricName);
    if (fabric.ownService() == null && !ProvidedStore.isIn(fabric)) {
      trial.requireRoom();
    }
    trial.requireAnswers();
  }

  /** Other protocols than ours need service hosts that speak them. */
  private void requireDatagrams(Fabric fabric, Workload asked) {
    boolean packets =
        fabric.perService().stream()
            .allMatch(
                serviceFabric -> serviceFabric.service().delivery() == Service.Delivery.PACKETS);
    if (asked.protocol() != Protocol.KEY_VALUE && !packets) {
      throw BadFile.whole(
          "workload \"" + workload + "\"",
          "the service of " + fabric.name() + " is a state machine",
          "use a fabric with `delivery: packets`, or the workload kv");
    }
  }

  private static FaultSchedule faults(ProjectFiles files, Fabric fabric, String name) {
    return name.equals(NONE) || name.equals(RANDOM)
        ? FaultSchedule.NONE
        : FaultFile.parse(files.faults(name), fabric);
  }

  /** These options as a command line that means the same in any working directory. */
  List<String> words() {
    List<String> words = new ArrayList<>();
    words.add("--workload=" + workload);
    changes.forEach(
        each -> words.add("--set=" + SweepInputs.withClassPath(each, ScenarioOptions::absolute)));
    if (givenDurationNs != null) {
      words.add("--duration=" + givenDurationNs + "ns");
    }
    words.addAll(baseline.words());
    words.add("--budget=" + budgetNs + "ns");
    if (protocol != null) {
      words.add(OwnCode.PROTOCOL + "=" + fromAnywhere(protocol));
    }
    if (service != null) {
      words.add("--service=" + fromAnywhere(service));
    }
    if (model != null) {
      words.add("--model=" + model);
    }
    if (isDeterministic()) {
      words.add(DETERMINISTIC);
    }
    if (isLasting()) {
      words.add(LASTING);
    }
    words.addAll(serverWords(true));
    return words;
  }

  private static String fromAnywhere(String type) {
    return SweepInputs.withPath(type, ScenarioOptions::absolute);
  }

  private static String absolute(String entry) {
    return Path.of(entry).toAbsolutePath().toString();
  }

  /** The options that are not at their defaults, each with a space before it. */
  private String settings(long durationNs, long defaultNs) {
    StringBuilder text = new StringBuilder();
    baseline.words().forEach(each -> text.append(' ').append(each));
    changes.forEach(each -> text.append(" --set ").append(ShellText.word(each)));
    if (!workload.equals(WORKLOAD)) {
      text.append(" --workload ").append(ShellText.word(workload));
    }
    if (protocol != null) {
      text.append(" --protocol ").append(ShellText.word(protocol));
    }
    if (service != null) {
      text.append(" --service ").append(ShellText.word(service));
    }
    if (model != null) {
      text.append(" --model ").append(ShellText.word(model));
    }
    serverWords(false).forEach(each -> text.append(' ').append(ShellText.word(each)));
    if (durationNs != defaultNs) {
      text.append(" --duration ").append(Units.time(durationNs));
    }
    if (budgetNs != BUDGET_NS) {
      text.append(" --budget ").append(Units.time(budgetNs));
    }
    return text
        + (isDeterministic() ? " " + DETERMINISTIC : "")
        + (isLasting() ? " " + LASTING : "");
  }
}
