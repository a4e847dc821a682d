package io.quorate.ovs.run;

import io.quorate.base.file.BadFile;
import io.quorate.check.history.History;
import io.quorate.check.verdict.Budget;
import io.quorate.fabric.report.Label;
import io.quorate.fabric.report.Report;
import io.quorate.fabric.scenario.WaitCauses;
import io.quorate.fabric.tally.SwitchTally;
import io.quorate.fabric.verdict.JudgedHistory;
import io.quorate.ovs.launch.FabricProcesses;
import io.quorate.ovs.sampling.LiveSampling;
import io.quorate.ovs.server.ServersMain;
import io.quorate.ovs.switchprocess.LaunchOptions;
import io.quorate.ovs.switchprocess.UnusedMark;
import io.quorate.ovs.topology.DataMounts;
import io.quorate.ovs.topology.LinkMode;
import io.quorate.ovs.topology.LiveFabric;
import io.quorate.ovs.topology.TopologyException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Runs a scenario on a live fabric and checks the result. */
public final class LiveRun {
  private final LiveFabric live;
  private final LiveScenario scenario;
  private final Path directory;
  private final Consumer<String> logger;
  private final RunFaults faults;
  private @Nullable RunCounters counters;
  private long originNs;

  private LiveRun(
      LiveFabric live,
      LiveScenario scenario,
      Path directory,
      Consumer<String> logger,
      RunFaults faults) {
    this.live = live;
    this.scenario = scenario;
    this.directory = directory;
    this.logger = logger;
    this.faults = faults;
  }

  /**
   * Runs and checks a scenario on a fabric with or without Paxos, and finishes the directory.
   * Restarts the fabric's processes first if they have state from an earlier run, and refuses if
   * they may have an application's. The fabric stays up.
   */
  public static Report execute(
      LiveFabric live,
      LiveScenario scenario,
      LiveRunDirectory directory,
      Budget budget,
      Consumer<String> logger) {
    if (!scenario.fabric().hasPaxos()) {
      LiveNetworkResult result =
          new LiveNetwork(live, logger)
              .run(scenario.faults(), scenario.durationNs(), directory.draft());
      LiveSettings settings = new LiveSettings(live.fabric(), live.links(), null);
      return directory.finish(
          scenario.faults(), LiveReport.of(result).plus(settings.ignored(scenario)));
    }
    LaunchOptions launch = LaunchOptions.of(live);
    UnusedMark.require(live);
    LaunchOptions wanted =
        scenario.relaunch(launch, DataMounts.folderOf(live.runDirectory()).isPresent());
    FabricProcesses processes = FabricProcesses.sharing(live, wanted, scenario.faults());
    String restart = "";
    if (needsEmulation(live, scenario)) {
      restart = "the faults need emulated links";
      processes.killAll();
      live.emulateLinks();
    } else if (processes.sharesProcessHitBy(scenario.faults())) {
      restart = "a fault hits a process that serves several switches";
    } else if (processes.isUsed()) {
      restart = "they have state from before this run";
    } else if (!launch.equals(wanted)) {
      restart = "the workload needs other options";
    } else if (!ServersMain.tapsHosts(live)) {
      restart = "the hosts' packets must be recorded";
    }
    if (!restart.isEmpty()) {
      logger.accept("restarting all processes: " + restart);
      processes.killAll();
      UnusedMark.require(live); // A request may have come since the first look.
      processes.startAnew();
    }
    LiveResult result = execute(live, processes, scenario, directory.draft(), budget, logger);
    return directory.finish(LiveRunDirectory.Heading.of(scenario).with(result.faults()), result);
  }

  /** True if a fault may hit a link that is direct at present, but can be emulated. */
  private static boolean needsEmulation(LiveFabric live, LiveScenario scenario) {
    return live.links() == LinkMode.ON_DEMAND
        ? scenario.faults().faults().stream()
            .anyMatch(each -> SwitchFaultInjector.isOfLinks(each.fault()))
        : !ShortLinks.of(live.fabric(), scenario.faults()).containsAll(live.directLinks());
  }

  /**
   * Runs and checks a scenario on processes that are running. After an earlier run call {@link
   * FabricProcesses#startAnew} first.
   *
   * @param directory an empty directory for the results
   * @throws BadFile if a fault is not possible live
   */
  public static LiveResult execute(
      LiveFabric live,
      FabricProcesses processes,
      LiveScenario scenario,
      Path directory,
      Budget budget,
      Consumer<String> logger) {
    var _ = PlayableFaults.LIVE.require(scenario.faults());
    SwitchFaultInjector.check(scenario.faults(), live.links());
    if (processes.sharesProcessHitBy(scenario.faults())) {
      throw new TopologyException(
          "a fault hits a process that serves several switches; restart all processes");
    }
    try (LinkFaultInjector links = new LinkFaultInjector(live);
        LiveSampling sampling = LiveSampling.open(live, directory, logger)) {
      RunFaults faults = new RunFaults(live, processes, scenario.seed(), links::apply, logger);
      faults.player().discount(links::missed);
      faults.controller().start();
      faults.controller().awaitSynced();
      processes.awaitLeaders();
      return new LiveRun(live, scenario, directory, logger, faults).run(budget, sampling);
    } catch (IOException e) {
      throw new TopologyException("cannot write into " + directory + ": " + e.getMessage(), e);
    }
  }

  private LiveResult run(Budget budget, @Nullable LiveSampling sampling) throws IOException {
    LiveLoad load = faults.load(scenario, () -> "");
    Path clients = Files.createDirectory(directory.resolve("clients"));
    List<String> problems = new ArrayList<>();
    Map<String, String> probed = runLoad(load, clients, sampling, problems);
    problems.addAll(load.problems());
    problems.addAll(faults.controller().takeProblems());
    Recordings.awaitFlushed(live);
    RunCounters tally = Objects.requireNonNull(counters);
    List<SwitchTally> counted = tally.writeFlows(directory);
    Map<String, String> sampled = sampling == null ? Map.of() : sampling.finish(counted);
    RunEnding ending =
        new RunEnding(
            live.fabric(),
            scenario.workload(),
            faults.player().played().schedule(),
            WaitCauses.Setting.LIVE,
            faults.progress(),
            directory);
    List.of(load.figures(), probed, sampled).forEach(ending::addFigures);
    Recordings.copy(live, directory);
    for (int serviceIndex = 0; serviceIndex < live.fabric().services().size(); serviceIndex++) {
      History history =
          MergedHistory.of(
              LiveLoad.histories(live.fabric().hosts(), clients, serviceIndex),
              faults.player().marks(),
              originNs);
      HostVerdict said =
          faults
              .progress()
              .hostVerdict(serviceIndex, faults.player().begun(), originNs, Long.MAX_VALUE);
      ending.addService(
          new RunEnding.Seen(history, history, said, true),
          merged -> JudgedHistory.of(merged, scenario.application(), budget));
    }
    ending.measure(scenario, load, originNs);
    load.addLostFrames(tally.lost());
    ending.add(
        new LiveSettings(live.fabric(), live.links(), live.directLinks(), LaunchOptions.of(live))
            .ignored(scenario));
    problems.addAll(ending.judge(load.breaks(), faults.player().begun(), originNs));
    return ending.finish(tally, scenario.workload(), originNs, problems, load.unchecked());
  }

  /** Ordinary hosts probe each other meanwhile; returns the report's lines about that. */
  private Map<String, String> runLoad(
      LiveLoad load, Path clients, @Nullable LiveSampling sampling, List<String> problems)
      throws IOException {
    Consumer<Runnable> work =
        beginProbes ->
            load.run(
                new LiveClients(live, scenario.workload(), scenario.seed(), clients),
                () -> begin(sampling, beginProbes),
                () -> false,
                () -> {});
    if (!live.fabric().hasNetwork()) {
      work.accept(() -> {});
      return Map.of();
    }
    LiveNetwork.Probed probed = new LiveNetwork(live, logger).probeAround(work);
    probed.violations().forEach(each -> problems.add("expect: " + each));
    Map<String, String> lines = new LinkedHashMap<>();
    lines.put(Label.REACHABILITY.word(), probed.reachability().summary());
    lines.put(Label.EXPECT.word(), LiveReport.expect(live.fabric(), probed.violations()));
    return lines;
  }

  private long begin(@Nullable LiveSampling sampling, Runnable beginProbes) {
    counters =
        new RunCounters(live, faults.progress().nextSlots(), faults.progress()::lostFrames, logger);
    if (sampling != null) {
      sampling.start();
    }
    beginProbes.run();
    originNs = System.nanoTime();
    return originNs;
  }
}
