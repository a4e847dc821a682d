package io.quorate.ovs.run;

import io.quorate.check.history.History;
import io.quorate.fabric.app.Application;
import io.quorate.fabric.app.Workload;
import io.quorate.fabric.fault.Fault;
import io.quorate.fabric.fault.FaultSchedule;
import io.quorate.fabric.fault.TimedFault;
import io.quorate.fabric.measure.Load;
import io.quorate.fabric.report.IgnoredSettings;
import io.quorate.fabric.report.Label;
import io.quorate.fabric.report.Line;
import io.quorate.fabric.report.Report;
import io.quorate.fabric.report.RunLines;
import io.quorate.fabric.scenario.WaitCauses;
import io.quorate.ovs.host.PortRecorder;
import io.quorate.ovs.launch.Attachment;
import io.quorate.ovs.launch.FabricProcesses;
import io.quorate.ovs.mininet.AttachListener;
import io.quorate.ovs.mininet.AttachedFabric;
import io.quorate.ovs.replay.ReplayReport;
import io.quorate.ovs.replay.ReplayedRun;
import io.quorate.ovs.switchprocess.LaunchOptions;
import io.quorate.ovs.topology.LinkMode;
import io.quorate.ovs.topology.RunFile;
import io.quorate.ovs.topology.TopologyException;
import io.quorate.ovs.topology.Wait;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Records and checks a run beside an existing network, with the built-in clients or the user's. The
 * user may leave the network broken or keep sending, so progress is required only where neither is
 * the case.
 */
public final class AttachedRun {
  private static final Duration CATCH_UP_TIMEOUT = Duration.ofSeconds(20);

  /** The user may have stopped a server, and is waiting for the verdict. */
  private static final Duration HOSTS_TIMEOUT = Duration.ofSeconds(3);

  private static final Duration OBSTRUCTED_TIMEOUT = Duration.ofSeconds(1);
  private static final long MS = 1_000_000;

  /** The caller's side of a run. */
  public interface Observer extends AttachListener {
    /** The service is ready for requests. */
    void ready();

    /** Called many times a second while only the user's clients run and no fault is due. */
    void idle();
  }

  private record Finished(LiveRunDirectory.Heading heading, LiveResult result) {}

  private final AttachedFabric attached;
  private final AttachPlan plan;
  private final Observer observer;
  private final Path directory;
  private final PortRecorder ports;
  private final OutsideFaults outside;
  private final RunFaults faults;
  private final RunCounters counters;
  private final AttachedLinkFaults links;
  private final List<String> problems = new ArrayList<>();
  private final List<String> unchecked = new ArrayList<>();
  private long originNs;
  private long elapsedNs;

  private AttachedRun(
      Attachment attachment,
      AttachPlan plan,
      Observer observer,
      Path directory,
      PortRecorder ports,
      AttachedLinkFaults links) {
    this.attached = attachment.attached();
    this.plan = plan;
    this.observer = observer;
    this.directory = directory;
    this.ports = ports;
    this.links = links;
    Set<String> struck = FabricProcesses.struckProcesses(attached.fabric(), plan.faults());
    this.outside =
        new OutsideFaults(attached, ports, () -> attachment.revive(struck), observer::tell);
    BiConsumer<Fault, Boolean> onLinks =
        (fault, on) -> {
          if (fault instanceof Fault.LinkDown) {
            outside.inject(fault, on);
          } else {
            links.apply(fault, on);
          }
        };
    this.faults =
        new RunFaults(attached, attachment.processes(), plan.seed(), onLinks, observer::tell);
    faults.player().discount(links::missed);
    this.counters =
        new RunCounters(attached, Map.of(), faults.progress()::lostFrames, observer::tell);
  }

  /**
   * Starts the attachment's processes, runs the plan and finishes the directory. If the run cannot
   * be completed, the directory keeps the logs and recordings.
   */
  public static Report execute(
      Attachment attachment, AttachPlan plan, LiveRunDirectory directory, Observer observer) {
    try {
      Finished finished = record(attachment, plan, observer, directory.draft());
      return directory.finish(finished.heading, finished.result);
    } catch (RuntimeException | Error e) {
      if (attachment.attached().hasStarted()) {
        keepUnfinished(attachment.attached(), directory, observer);
      }
      throw e;
    }
  }

  private static Finished record(
      Attachment attachment, AttachPlan plan, Observer observer, Path draft) {
    // A new port can renumber the others, which then start over in the spanning tree.
    attachment.attached().tree().requireSettled(observer);
    try {
      Path capture = Files.createDirectory(draft.resolve("clients")).resolve("traffic.pcapng");
      try (PortRecorder ports = new PortRecorder(attachment.attached(), capture);
          AttachedLinkFaults links =
              new AttachedLinkFaults(attachment.attached(), plan.faults(), plan.seed())) {
        start(attachment, plan);
        Finished finished = new AttachedRun(attachment, plan, observer, draft, ports, links).run();
        Recordings.copy(attachment.attached(), RunFile.LOGS, draft);
        return finished;
      }
    } catch (IOException e) {
      throw new TopologyException("cannot write into " + draft + ": " + e.getMessage(), e);
    }
  }

  private static void keepUnfinished(
      AttachedFabric attached, LiveRunDirectory directory, Observer observer) {
    for (RunFile each : List.of(RunFile.LOGS, RunFile.HOSTS, RunFile.INPUTS)) {
      try {
        if (!Files.exists(each.in(directory.draft()))) {
          Recordings.copy(attached, each, directory.draft());
        }
      } catch (IOException e) {
        observer.tell("cannot keep " + each.in(attached.runDirectory()) + ": " + e.getMessage());
      }
    }
    directory.keep();
    observer.tell("there is no verdict; the logs and recordings are in " + directory.place());
  }

  private static void start(Attachment attachment, AttachPlan plan) {
    boolean needed = plan.ownServers() && plan.workload() != null;
    if (needed
        && !Wait.atMost(
            Duration.ofSeconds(10),
            "your servers to listen",
            () -> attachment.serviceHosts(false).isEmpty())) {
      throw new TopologyException(
          "no server listens on UDP port %s of %s; start yours first, or leave out --own-servers"
              .formatted(
                  attachment.fabric().service().udpPort(),
                  String.join(", ", attachment.serviceHosts(false))));
    }
    attachment.start();
  }

  private Finished run() throws IOException {
    try (outside) {
      Workload workload = plan.workload();
      LiveLoad load = null;
      if (workload == null) {
        observe();
      } else {
        load = drive(workload);
      }
      LiveResult result = check(load);
      return new Finished(
          new LiveRunDirectory.Heading(
              attached.fabric(),
              "attached",
              plan.seed(),
              elapsedNs,
              workload == null ? "" : workload.toString(),
              happened()),
          result);
    }
  }

  /** The user's faults, and those of the plan that were injected. */
  private FaultSchedule happened() {
    List<TimedFault> all = new ArrayList<>(outside.faults());
    all.addAll(faults.player().begunAsScheduled());
    return FaultSchedule.inOrder(all);
  }

  private long begin() {
    originNs = System.nanoTime();
    outside.start(originNs);
    observer.ready();
    return originNs;
  }

  private boolean isOver() {
    boolean over =
        observer.isCancelled()
            || faults.progress().failure().isPresent()
            || !attached.isPresent()
            || !attached.orderedLinks().disorder().isEmpty();
    if (over && elapsedNs == 0) {
      elapsedNs = Math.ceilDiv(System.nanoTime() - originNs, MS) * MS;
    }
    return over;
  }

  private LiveLoad drive(Workload workload) {
    LiveScenario scenario =
        new LiveScenario(
            attached.fabric(), workload, plan.faults(), plan.seed(), plan.durationNs());
    LiveLoad load = faults.load(scenario, outside::obstacle);
    load.run(
        new LiveClients(attached, workload, plan.seed(), directory.resolve("clients")),
        this::begin,
        this::isOver,
        () -> attached.tree().awaitSettled(observer));
    elapsedNs = elapsedNs == 0 ? plan.durationNs() : Math.min(elapsedNs, plan.durationNs());
    problems.addAll(load.problems());
    unchecked.addAll(load.unchecked());
    return load;
  }

  private void observe() {
    Predicate<Boolean> poll =
        healed -> {
          faults.operators().goOn();
          if (healed) {
            observer.idle();
          }
          return false;
        };
    faults.player().play(plan.faults(), begin(), Long.MAX_VALUE, poll, this::isOver);
    GroupProgress progress = faults.progress();
    progress.failure().ifPresent(problems::add);
    long slot = progress.nextSlots().values().stream().findFirst().orElse(0L);
    String obstacle = problems.isEmpty() ? outside.obstacle() : "your code has failed";
    if (!Wait.atMost(
        obstacle.isEmpty() ? CATCH_UP_TIMEOUT : OBSTRUCTED_TIMEOUT,
        "the members to catch up",
        () -> progress.haveReached(slot))) {
      unchecked.add(
          "whether all members catch up: "
              + (obstacle.isEmpty()
                  ? "some were still behind after " + CATCH_UP_TIMEOUT.toSeconds() + " s"
                  : obstacle));
    }
    if (attached.isPresent()) {
      Duration patience = obstacle.isEmpty() ? HOSTS_TIMEOUT : OBSTRUCTED_TIMEOUT;
      progress
          .awaitHosts(patience)
          .forEach(each -> unchecked.add("whether all hosts catch up: " + each));
    }
  }

  private LiveResult check(@Nullable LiveLoad load) throws IOException {
    String disorder = attached.orderedLinks().disorder();
    GroupProgress progress = faults.progress();
    Map<Integer, Long> slots = progress.nextSlots();
    boolean calm = problems.isEmpty() && outside.obstacle().isEmpty() && progress.haveCaughtUp();
    // The user's clients may go on, so the logs must be newer than what the switches claim of them.
    HostVerdict said = hostVerdict();
    Recordings.awaitFlushed(attached);
    if (attached.isPresent()) {
      var _ = counters.writeFlows(directory);
    }
    outside.close();
    PortRecorder.Recorded recorded = ports.stop();
    Recordings.copy(attached, directory);
    boolean settled = calm && slots.equals(progress.nextSlots());
    Map<String, String> figures = load == null ? new LinkedHashMap<>() : load.figures();
    List<History> ofClients =
        load == null
            ? null
            : LiveLoad.histories(attached.fabric().hosts(), directory.resolve("clients"), 0);
    AttachedHistory observed = new AttachedHistory(plan, application(), recorded, ofClients);
    figures.putIfAbsent(Label.OPERATIONS.word(), observed.operations());
    figures.put(Label.SLOTS.word(), progress.positions());
    figures.remove(Label.FAST_PATH.word());
    figures.put(
        Label.FAULTS.word(), Long.toString(faults.player().injected() + outside.faults().size()));
    figures.putAll(faults.player().figures(attached.fabric()));
    Line leftOut =
        RunLines.leftOut(0, 0, plan.faults().faults().size(), faults.player().injected());
    leftOut.texts().forEach(text -> figures.putIfAbsent(leftOut.label(), text));
    List<MergedHistory.FaultMark> marks = new ArrayList<>(faults.player().marks());
    marks.addAll(outside.marks());
    marks.sort(Comparator.comparingLong(MergedHistory.FaultMark::timeNs));
    History history = observed.merged(marks, originNs);
    RunEnding ending =
        new RunEnding(
            attached.fabric(),
            plan.workload(),
            happened(),
            WaitCauses.Setting.ATTACHED,
            progress,
            directory);
    ending.addFigures(figures);
    ending.addService(new RunEnding.Seen(history, history, said, settled), observed::judge);
    // The built-in clients are measured by their own history, whichever one is checked.
    ending.measure(
        asked(load, ofClients == null ? history : MergedHistory.of(ofClients, List.of(), originNs)),
        plan.measuring(),
        load == null ? observed.retries() : load.counts().retries());
    addLossesAndIgnored(ending, load);
    problems.addAll(observed.problems());
    unchecked.addAll(observed.unchecked());
    if (!disorder.isEmpty()) {
      unchecked.add("the order of the last requests: the run was ended, because " + disorder);
    }
    if (load != null) {
      problems.addAll(ending.judge(load.breaks(), begun(), originNs));
    } else if (LaunchOptions.of(attached).hosts().hasStreams()) {
      unchecked.add("the history of clients that use TCP: only datagrams are recorded");
    }
    LiveResult result =
        ending.finish(counters, observed.recordedBy(), originNs, problems, unchecked);
    return result.withFigure(Label.MEMBERS.word(), members(result.replayed()));
  }

  private void addLossesAndIgnored(RunEnding ending, @Nullable LiveLoad load) {
    counters.lost().addAll(links.finish());
    if (load != null) {
      load.addLostFrames(counters.lost());
      ending.add(RunLines.repeated(load.repeated()));
    }
    ending.add(
        new LiveSettings(attached.fabric(), LinkMode.EMULATED, LaunchOptions.of(attached))
            .ignored(IgnoredSettings.Driver.ATTACHED, plan.workload(), application()));
  }

  private Application application() {
    return Application.of(
        attached.fabric(), Objects.requireNonNullElse(plan.workload(), Workload.DEFAULT));
  }

  private Load asked(@Nullable LiveLoad load, History history) {
    return new Load(
        Load.Kind.LIVE,
        attached.fabric(),
        plan.workload(),
        plan.seed(),
        elapsedNs,
        load == null ? elapsedNs : load.endedNs() - originNs,
        List.of(history));
  }

  /** The user's servers may end with the run, and do end with Mininet. */
  private HostVerdict hostVerdict() {
    long endNs = originNs + elapsedNs - (attached.isPresent() ? 0 : OutsideFaults.SHUTDOWN_NS);
    return faults.progress().hostVerdict(0, begun(), originNs, endNs);
  }

  private List<TimedFault> begun() {
    List<TimedFault> begun = new ArrayList<>(faults.player().begun());
    begun.addAll(outside.faults());
    return begun;
  }

  private String members(ReplayedRun replayed) {
    int members = attached.fabric().group().members().size();
    long slots = replayed.instances().stream().mapToLong(ReplayReport::nextSlot).max().orElse(0);
    return replayed.violations().isEmpty()
        ? "%s agree on the recorded slots (%s)".formatted(members, slots)
        : "%s, with a violation in the recorded slots (%s)".formatted(members, slots);
  }
}
