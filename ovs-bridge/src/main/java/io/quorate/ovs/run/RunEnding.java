package io.quorate.ovs.run;

import io.quorate.check.history.History;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.app.Workload;
import io.quorate.fabric.cause.ViolationFile;
import io.quorate.fabric.client.BrokenConnection;
import io.quorate.fabric.fault.FaultSchedule;
import io.quorate.fabric.fault.TimedFault;
import io.quorate.fabric.measure.Load;
import io.quorate.fabric.measure.MeasureOptions;
import io.quorate.fabric.measure.MeasuredLines;
import io.quorate.fabric.measure.Measurement;
import io.quorate.fabric.measure.RequestsFile;
import io.quorate.fabric.observe.BreachLog;
import io.quorate.fabric.report.Label;
import io.quorate.fabric.report.Line;
import io.quorate.fabric.report.RunLines;
import io.quorate.fabric.scenario.LongWaits;
import io.quorate.fabric.scenario.WaitCauses;
import io.quorate.fabric.switchprogram.ProgramCounters.Reason;
import io.quorate.fabric.trace.TimelineFile;
import io.quorate.fabric.verdict.JudgedHistory;
import io.quorate.hosts.driver.HostEvent;
import io.quorate.hosts.supervision.HostStatus;
import io.quorate.ovs.record.RecordingFolder;
import io.quorate.ovs.replay.ReplayedRun;
import io.quorate.ovs.topology.RunFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Ends a live, an attached or a several-machine run, once its recordings are in its directory. For
 * each service it checks the history, compares the hosts' logs and finds the longest wait. Then it
 * replays the members' inputs.
 */
public final class RunEnding {

  /**
   * What a run has seen of one service.
   *
   * @param history is checked
   * @param estimate the same operations at their likeliest times, for the timeline and the waits
   * @param settled false if a host's last packets may still be on their way
   */
  public record Seen(History history, History estimate, HostVerdict said, boolean settled) {}

  private final Fabric fabric;
  private final @Nullable Workload workload;
  private final FaultSchedule faults;
  private final WaitCauses.Setting setting;
  private final GroupProgress progress;
  private final Path directory;
  private final Map<String, String> figures = new LinkedHashMap<>();
  private final Map<String, Object> numbers = new LinkedHashMap<>();
  private final List<LiveResult.ServiceResult> services = new ArrayList<>();
  private final List<History> estimates = new ArrayList<>();
  private final List<String> unsettled = new ArrayList<>();

  /** {@code workload} is null if only the user's clients ran, for which no wait has a bound. */
  public RunEnding(
      Fabric fabric,
      @Nullable Workload workload,
      FaultSchedule faults,
      WaitCauses.Setting setting,
      GroupProgress progress,
      Path directory) {
    this.fabric = fabric;
    this.workload = workload;
    this.faults = faults;
    this.setting = setting;
    this.progress = progress;
    this.directory = directory;
  }

  /** Adds lines to the report, by their labels. A label keeps its first place. */
  public void addFigures(Map<String, String> lines) {
    figures.putAll(lines);
  }

  /** Adds a line that has JSON fields of its own. */
  public void add(Line line) {
    if (!line.texts().isEmpty()) {
      figures.put(line.label(), String.join("\n", line.texts()));
    }
    numbers.putAll(line.fields());
  }

  /** Checks the next of the fabric's services. */
  public void addService(Seen seen, Function<History, JudgedHistory> judge) {
    int index = services.size();
    Fabric serviceFabric = fabric.perService().get(index);
    int group = serviceFabric.group().id();
    if (workload != null) {
      figures.put(
          Label.LONGEST_WAIT.word() + (index == 0 ? "" : " " + group),
          ClientWaits.text(serviceFabric, workload, faults, seen.estimate()));
      List<String> causes =
          new LongWaits(serviceFabric, workload, setting).explain(faults, seen.estimate());
      if (!causes.isEmpty()) {
        figures.put(
            Label.LONG_WAIT.word() + (index == 0 ? "" : " " + group), String.join("\n", causes));
      }
    }
    HostLogs hosts = compareHosts(index, seen.said(), true);
    if (!seen.settled() && !hosts.differences().isEmpty()) {
      unsettled.add("whether every host gets the last packets: the run ended before all had them");
      hosts = compareHosts(index, seen.said(), false);
    }
    services.add(
        new LiveResult.ServiceResult(group, judge.apply(seen.history()), hosts, seen.said()));
    estimates.add(seen.estimate());
  }

  /** Measures the built-in clients of a scenario; call it after {@link #addService}. */
  public void measure(LiveScenario scenario, LiveLoad ran, long originNs) throws IOException {
    Load load =
        new Load(
            Load.Kind.LIVE,
            fabric,
            workload,
            scenario.seed(),
            Math.min(scenario.durationNs(), ran.healedNs() - originNs),
            ran.endedNs() - originNs,
            estimates);
    measure(load, scenario.measuring(), ran.counts().retries());
    add(RunLines.repeated(ran.repeated()));
  }

  /** Adds the load's figures after the line of operations, and writes its table of requests. */
  public void measure(Load load, MeasureOptions options, long retries) throws IOException {
    Measurement measurement = load.measure(options);
    RequestsFile.write(measurement, directory);
    Map<String, String> later = new LinkedHashMap<>(figures);
    figures.keySet().retainAll(Set.of(Label.OPERATIONS.word()));
    numbers.putAll(MeasuredLines.counts(measurement, retries));
    for (Line line : MeasuredLines.of(measurement)) {
      line.texts().forEach(text -> figures.put(line.label(), text));
      numbers.putAll(line.fields());
    }
    if (workload != null && workload.isOpenLoop()) {
      String planned =
          figures.get(Label.LONGEST_WAIT.word()) + " from the planned time; once sent, ";
      later.computeIfPresent(
          Label.LONGEST_WAIT.word(),
          (_, sent) -> measurement.requests() == 0 ? sent : planned + sent);
    }
    figures.putAll(later);
  }

  /**
   * What is wrong with the connections that broke; call it after {@link #addService}.
   *
   * @param begun the faults that were injected or seen, with their real times
   */
  public List<String> judge(List<BrokenConnection> breaks, List<TimedFault> begun, long originNs) {
    long resetForSaves =
        services.stream()
            .map(each -> each.said().notes())
            .filter(
                notes -> notes.events().stream().anyMatch(e -> e.kind() == HostEvent.Kind.SAVED))
            .mapToLong(notes -> notes.counts().getOrDefault(Reason.CONNECTION_LOST.meaning(), 0L))
            .sum();
    return new ConnectionVerdict(fabric, begun, originNs, resetForSaves).problems(breaks);
  }

  private HostLogs compareHosts(int serviceIndex, HostVerdict said, boolean areFinal) {
    Map<String, HostLogs.Claim> claims = new TreeMap<>();
    progress
        .serviceHosts(serviceIndex)
        .forEach(name -> claims.put(name, new HostLogs.Claim(-1, true)));
    for (HostStatus host : said.hosts()) {
      long packets = areFinal && host.hasAll() ? host.packets() : -1;
      claims.put(host.name(), new HostLogs.Claim(packets, said.wasDisturbed(host.name())));
    }
    return HostLogs.compare(
        RunFile.HOSTS.in(directory),
        claims,
        progress.givenUp(serviceIndex),
        progress.notServed(serviceIndex));
  }

  /**
   * Replays the inputs, writes the {@link LiveTimeline} on the way, and returns the run's result.
   *
   * @param recordedBy the workload whose clients recorded the histories; null if they did not
   */
  public LiveResult finish(
      RunCounters counters,
      @Nullable Workload recordedBy,
      long originNs,
      List<String> problems,
      List<String> unchecked)
      throws IOException {
    add(counters.lost().line());
    int cut = new RecordingFolder(RunFile.INPUTS.in(directory)).cut();
    if (cut > 0) {
      figures.put(
          Label.RECORDING.word(),
          Line.counted(cut, "log")
              + " ended early or had to be deleted; the switches' logs say why");
    }
    Path file = directory.resolve(TimelineFile.NAME);
    try (LiveTimeline timeline = new LiveTimeline(file, fabric, recordedBy, estimates, originNs)) {
      services.forEach(each -> timeline.addHostEvents(each.said().notes().events()));
      BreachLog log = new BreachLog(timeline);
      ReplayedRun replayed =
          counters.replay(
              directory.resolve(LiveRunDirectory.FABRIC),
              RunFile.INPUTS.in(directory),
              directory,
              log);
      ViolationFile.write(directory.resolve(ViolationFile.NAME), log, originNs);
      List<String> open = Stream.concat(unchecked.stream(), unsettled.stream()).toList();
      return new LiveResult(services, replayed, problems, open, figures, faults, numbers);
    } catch (UncheckedIOException e) {
      throw e.getCause();
    }
  }
}
