package io.quorate.ovs.live;

import io.quorate.check.Checker;
import io.quorate.check.history.History;
import io.quorate.check.verdict.Budget;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.Host;
import io.quorate.fabric.Service;
import io.quorate.fabric.Switch;
import io.quorate.fabric.fault.Fault;
import io.quorate.fabric.fault.FaultSchedule;
import io.quorate.fabric.fault.TimedFault;
import io.quorate.fabric.file.BadFile;
import io.quorate.fabric.tally.SwitchTally;
import io.quorate.ovs.json.Fields;
import io.quorate.ovs.sampling.LiveSampling;
import io.quorate.ovs.topology.LiveFabric;
import io.quorate.ovs.topology.RunFile;
import io.quorate.ovs.topology.TopologyException;
import io.quorate.ovs.topology.Wait;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Runs a scenario on a live fabric in the simulator's two phases: load with faults, then healing,
 * after which every request must be answered and every replica must catch up.
 */
public final class LiveRun {

  private static final long LOOK_MS = 20;

  /** Polls between two status requests to the clients, which slow them down. */
  private static final int LOOKS_BETWEEN = 5;

  /** Polls between two checks for remaining service hosts. */
  private static final int LOOKS_AT_HOSTS = 50;

  private static final long TIMEOUT_NS = 20_000_000_000L;

  /** Time for the recorders to flush. */
  private static final long RECORDED_MS = 400;

  private final LiveFabric live;
  private final FabricProcesses processes;
  private final LiveScenario scenario;
  private final Path directory;
  private final Consumer<String> logger;
  private final SwitchFaultInjector switches;
  private final LinkFaultInjector links;
  private final LiveOperators operators;
  private final FaultPlayer faults;
  private final ControllerProcess controller;
  private final List<String> problems = new ArrayList<>();
  private long originNs;
  private int looks;

  private LiveRun(
      LiveFabric live,
      FabricProcesses processes,
      LiveScenario scenario,
      Path directory,
      Consumer<String> logger) {
    this.live = live;
    this.processes = processes;
    this.scenario = scenario;
    this.directory = directory;
    this.logger = logger;
    this.switches = new SwitchFaultInjector(live, processes, scenario.seed());
    this.controller = new ControllerProcess(live);
    this.faults = new FaultPlayer(this::inject, logger);
    this.links = new LinkFaultInjector(live);
    this.operators = new LiveOperators(live, switches, logger);
  }

  /**
   * Runs and checks a scenario; the fabric stays up. After an earlier run call {@link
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
    refuseMoments(scenario.faults());
    SwitchFaultInjector.check(scenario.faults(), live.links());
    if (processes.sharesProcessHitBy(scenario.faults())) {
      throw new TopologyException(
          "a fault strikes the process of a switch that others share; start all anew");
    }
    LiveRun run = new LiveRun(live, processes, scenario, directory, logger);
    try (LiveSampling sampling = LiveSampling.open(live, directory, logger)) {
      return run.run(budget, sampling);
    } catch (IOException e) {
      throw new TopologyException("cannot write into " + directory + ": " + e.getMessage(), e);
    } finally {
      run.links.close();
    }
  }

  /** Rejects faults triggered by events, because no single process observes a whole live fabric. */
  public static void refuseMoments(FaultSchedule schedule) {
    for (TimedFault timed : schedule.faults()) {
      if (!timed.isTimed() || timed.until() != null) {
        throw BadFile.whole(
            "fault \"" + timed.describe() + "\"",
            "cannot be had live: it waits for a moment of the run",
            "give it a time, or run the file in the simulator");
      }
    }
  }

  private LiveResult run(Budget budget, @Nullable LiveSampling sampling) throws IOException {
    Path clientsDirectory = Files.createDirectory(directory.resolve("clients"));
    controller.start();
    controller.awaitSynced();
    Wait.until("no leader leads", processes::isLed);
    List<Fields> answers;
    long drainedNs;
    RunCounters tally;
    try (LiveClients clients =
        new LiveClients(
            live,
            scenario.workload(),
            LaunchOptions.of(live).service(),
            scenario.seed(),
            clientsDirectory)) {
      tally = new RunCounters(live, nextSlots(), logger);
      if (sampling != null) {
        sampling.start();
      }
      originNs = System.nanoTime();
      var _ = clients.all("start");
      faults.play(
          scenario.faults(), originNs, scenario.durationNs(), healed -> isOver(clients, healed));
      var _ = clients.all("drain");
      drainedNs = drain(clients);
      answers = clients.all("finish");
    }
    awaitCaughtUp();
    problems.addAll(controller.takeProblems());
    Wait.sleep(RECORDED_MS);
    List<SwitchTally> counted = tally.writeFlows(directory);
    Map<String, String> sampled = sampling == null ? Map.of() : sampling.finish(counted);
    Map<String, String> figures = figures(answers, drainedNs);
    figures.putAll(sampled);
    return judge(tally, figures, budget);
  }

  /** True if the clients have finished, or no service host is left. */
  private boolean isOver(LiveClients clients, boolean healed) {
    operators.goOn();
    if (!healed || !operators.pending().isEmpty() || scenario.workload().requests() == 0) {
      return false;
    }
    looks++;
    return (looks % LOOKS_BETWEEN == 0 && clients.areDone())
        || (looks % LOOKS_AT_HOSTS == 0 && isNobodyLeft());
  }

  /** True if a service's hosts were all given up, so that it never answers again. */
  private boolean isNobodyLeft() {
    int[] served =
        IntStream.range(0, live.fabric().tenants().size())
            .filter(place -> !serviceHosts(place).isEmpty())
            .toArray();
    try {
      List<Fields> all = served.length == 0 ? List.of() : statuses();
      return IntStream.of(served)
          .anyMatch(place -> givenUp(place, all).containsAll(serviceHosts(place)));
    } catch (TopologyException silent) {
      return false;
    }
  }

  private void inject(Fault fault, boolean begins) {
    if (fault instanceof Fault.Reconfigure change) {
      operators.want(change);
    } else if (SwitchFaultInjector.isOne(fault)) {
      controller.inject(fault, begins);
      switches.apply(fault, begins);
    } else {
      links.apply(fault, begins);
    }
  }

  /** Waits for all answers and membership changes; returns the time of the last answer. */
  private long drain(LiveClients clients) {
    long until = System.nanoTime() + TIMEOUT_NS + scenario.patienceNs();
    long answeredNs = 0;
    while (true) {
      List<Fields> status = clients.all("status");
      if (answeredNs == 0 && LiveClients.sum(status, "pending") == 0) {
        answeredNs = System.nanoTime();
      }
      if (answeredNs > 0 && operators.pending().isEmpty()) {
        return answeredNs;
      }
      boolean nobodyLeft = answeredNs == 0 && looks++ % LOOKS_AT_HOSTS == 0 && isNobodyLeft();
      if (nobodyLeft) {
        problems.add("all hosts of a service were given up: nobody is left to answer");
      }
      if (nobodyLeft || System.nanoTime() > until) {
        status.stream()
            .flatMap(each -> each.texts("pending-requests").stream())
            .forEach(pending -> problems.add("not answered after healing: " + pending));
        operators
            .pending()
            .forEach(wish -> problems.add("not settled after healing: reconfigure " + wish));
        return System.nanoTime();
      }
      operators.goOn();
      Wait.sleep(LOOK_MS);
    }
  }

  private void awaitCaughtUp() {
    long until = System.nanoTime() + TIMEOUT_NS;
    while (!haveCaughtUp()) {
      if (System.nanoTime() > until) {
        problems.add("replicas have not caught up; their next slots: " + positions());
        return;
      }
      operators.goOn();
      Wait.sleep(LOOK_MS);
    }
    operators.goOn(); // Publishes the last step of a membership change.
  }

  /** Ignores nodes outside the configuration, which receive nothing. */
  private boolean haveCaughtUp() {
    try {
      List<Fields> all = statuses();
      for (int place = 0; place < live.fabric().tenants().size(); place++) {
        int at = place;
        List<Fields> members =
            all.stream()
                .map(each -> each.objects("instances").get(at))
                .filter(instance -> operators.isMember(at, (int) instance.number("node")))
                .toList();
        boolean same =
            members.stream().map(instance -> instance.number("next-slot")).distinct().count() == 1
                && members.stream()
                        .map(instance -> instance.number("state-digest"))
                        .distinct()
                        .count()
                    == 1
                && members.stream().noneMatch(instance -> instance.flag("waiting"));
        if (!same) {
          return false;
        }
      }
      return true;
    } catch (TopologyException silent) {
      return false;
    }
  }

  private Map<Integer, Long> nextSlots() {
    Map<Integer, Long> next = new TreeMap<>();
    for (Fields status : statuses()) {
      for (Fields instance : status.objects("instances")) {
        int group = live.fabric().views().get((int) instance.number("place")).group().id();
        next.merge(group, instance.number("next-slot"), Math::max);
      }
    }
    return next;
  }

  private List<Fields> statuses() {
    return live.fabric().switches().stream().map(each -> processes.status(each.name())).toList();
  }

  /** The next slot of every member. */
  private String positions() {
    StringJoiner text = new StringJoiner(", ");
    for (Switch each : live.fabric().switches()) {
      try {
        for (Fields member : processes.status(each.name()).objects("instances")) {
          if (member.number("node") > 0) {
            String leads = member.flag("leads") ? " (leads)" : "";
            text.add(each.name() + " " + member.number("next-slot") + leads);
          }
        }
      } catch (TopologyException silent) {
        text.add(each.name() + " does not answer");
      }
    }
    return text.toString();
  }

  private LiveResult judge(RunCounters tally, Map<String, String> figures, Budget budget)
      throws IOException {
    Path inputs = copy(RunFile.INPUTS);
    Path hosts = copy(RunFile.HOSTS);
    List<LiveResult.ServiceResult> services = new ArrayList<>();
    for (int place = 0; place < live.fabric().tenants().size(); place++) {
      services.add(judge(place, hosts, budget));
    }
    Files.copy(
        RunFile.DESCRIPTION.in(live.runDirectory()), directory.resolve(LiveRunDirectory.FABRIC));
    ReplayedRun replayed =
        tally.replay(directory.resolve(LiveRunDirectory.FABRIC), inputs, directory);
    return new LiveResult(services, replayed, problems, figures);
  }

  private LiveResult.ServiceResult judge(int place, Path hosts, Budget budget) {
    List<Path> files =
        live.fabric().hosts().stream()
            .filter(host -> host.role() == Host.Role.CLIENT)
            .map(host -> directory.resolve("clients").resolve(host.name() + "-" + place + ".jsonl"))
            .toList();
    History history = MergedHistory.of(files, faults.marks(), originNs);
    return new LiveResult.ServiceResult(
        live.fabric().views().get(place).group().id(),
        Checker.check(history, scenario.application().model(), budget),
        history,
        HostLogs.compare(
            logs(place, hosts), givenUp(place, statuses()), operators.hostsNotServed(place)));
  }

  /** Copies a directory of the live fabric's, whose files may go on growing. */
  private Path copy(RunFile kept) throws IOException {
    Path to = Files.createDirectory(kept.in(directory));
    Path from = kept.in(live.runDirectory());
    if (Files.isDirectory(from)) {
      try (Stream<Path> files = Files.list(from)) {
        for (Path each : files.toList()) {
          Files.copy(each, to.resolve(each.getFileName()));
        }
      }
    }
    return to;
  }

  private Map<String, Path> logs(int place, Path hosts) {
    Map<String, Path> logs = new TreeMap<>();
    serviceHosts(place).forEach(name -> logs.put(name, hosts.resolve(name + ".packets")));
    return logs;
  }

  /** None where the service runs inside the switches. */
  private List<String> serviceHosts(int place) {
    Fabric view = live.fabric().views().get(place);
    return view.service().delivery() == Service.Delivery.PACKETS
        ? view.hosts().stream().filter(view::serves).map(Host::name).toList()
        : List.of();
  }

  private static List<String> givenUp(int place, List<Fields> statuses) {
    return statuses.stream()
        .flatMap(status -> status.objects("instances").get(place).texts("hosts-given-up").stream())
        .toList();
  }

  private Map<String, String> figures(List<Fields> answers, long drainedNs) {
    Map<String, String> figures = new LinkedHashMap<>();
    figures.put(
        "operations",
        "%d made, %d answered, %d given up, %d retries, %d answered twice"
            .formatted(
                LiveClients.sum(answers, "requests"),
                LiveClients.sum(answers, "answered"),
                LiveClients.sum(answers, "expired") + LiveClients.sum(answers, "given-up"),
                LiveClients.sum(answers, "retries"),
                LiveClients.sum(answers, "repeated-answers")));
    figures.put(
        "latency",
        String.format(
            Locale.ROOT,
            "p50 %.2f ms, p90 %.2f, p99 %.2f, max %.2f (real time; of the slowest client host)",
            most(answers, "p50-ns"),
            most(answers, "p90-ns"),
            most(answers, "p99-ns"),
            most(answers, "max-ns")));
    figures.put("slots", positions());
    if (!operators.summary().isEmpty()) {
      figures.put("changes", operators.summary());
    }
    figures.put("faults", faults.injected() + "");
    double healing = Math.max(0, drainedNs - originNs - scenario.durationNs()) / 1e9;
    figures.put("healing", String.format(Locale.ROOT, "all answered after %.2f s", healing));
    return figures;
  }

  private static double most(List<Fields> answers, String figure) {
    return answers.stream().mapToLong(each -> each.number(figure)).max().orElse(0) / 1e6;
  }
}
