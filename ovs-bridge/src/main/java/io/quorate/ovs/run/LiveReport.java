package io.quorate.ovs.run;

import static io.quorate.fabric.report.Line.counted;

import io.quorate.base.file.Units;
import io.quorate.base.text.Printable;
import io.quorate.check.verdict.Verdict;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.cause.SavedRun;
import io.quorate.fabric.report.Label;
import io.quorate.fabric.report.Line;
import io.quorate.fabric.report.Report;
import io.quorate.fabric.report.RunLines;
import io.quorate.fabric.report.RunOutcome;
import io.quorate.fabric.report.SetUpLines;
import io.quorate.fabric.scenario.ProgramVersion;
import io.quorate.fabric.verdict.JudgedHistory;
import io.quorate.hosts.supervision.HostStatus;
import io.quorate.ovs.replay.ReplayReport;
import io.quorate.ovs.replay.ReplayedRun;
import io.quorate.ovs.switchprocess.HostNotes;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/** The reports of live runs, attached runs and their replays. */
public final class LiveReport {

  /** The number of the format of {@code live.json}. */
  private static final int FORMAT = 2;

  private LiveReport() {}

  static Report of(LiveRunDirectory.Heading heading, LiveResult result) {
    ReplayedRun replayed = result.replayed();
    List<Line> hosts = new ArrayList<>();
    result.services().forEach(each -> hosts.addAll(hosts(each.hosts(), each.said())));
    return begin(heading.fabric(), heading.kind(), heading.durationNs(), result.outcome())
        .plus(Line.field("seed", heading.seed()).with("workload", heading.workload()))
        .plus(labelled(result.figures()))
        .plus(Line.fields(result.numbers()), Line.field("figures", result.figures()))
        .plus(hosts)
        .plus(
            RunLines.violations(result.problems()).with("problems", result.problems()),
            replay(replayed).with("replay", logs(replayed)),
            violations(replayed))
        .plus(
            result.services().stream()
                .flatMap(each -> Stream.of(history(each), reason(each.judged())))
                .toList())
        .plus(
            RunLines.despite(
                result.outcome(),
                result.services().stream().map(LiveResult.ServiceResult::verdict).toList()),
            Line.field("services", result.services().stream().map(LiveReport::json).toList()),
            Line.each(Label.NOT_CHECKED, result.unchecked())
                .with("not-checked", result.unchecked()),
            Line.of(
                    Label.OUTCOME,
                    "unknown: nothing was found wrong, but not everything was checked")
                .when(result.outcome() == RunOutcome.UNKNOWN));
  }

  public static Report of(LiveNetworkResult result) {
    Fabric fabric = result.fabric();
    RunOutcome passed = result.faults() < result.scheduled() ? RunOutcome.UNKNOWN : RunOutcome.FINE;
    RunOutcome outcome = result.isFine() ? passed : RunOutcome.VIOLATION;

    return Report.compact(
            outcome, Line.rows(result.reachability().matrix()), Line.rows(List.of("")))
        .plus(begin(fabric, "live", result.durationNs(), outcome).lines())
        .plus(
            RunLines.faults(result.faults()).with("faults", result.faults()),
            RunLines.leftOut(0, 0, result.scheduled(), result.faults()),
            Line.of(Label.REACHABILITY, result.reachability().summary())
                .with("probes", result.reachability().documents()))
        .plus(result.lost().line())
        .plus(labelled(result.sampling()))
        .plus(
            Line.field("sampling", result.sampling()).when(!result.sampling().isEmpty()),
            Line.each(Label.APP_FAILED, result.appFailures())
                .with("app-failures", result.appFailures()),
            RunLines.violations(result.violations()).with("violations", result.violations()),
            Line.of(Label.EXPECT, expect(fabric, result.violations())));
  }

  static String expect(Fabric fabric, List<String> violations) {
    if (fabric.expect().isEmpty()) {
      return "no rules, nothing was checked";
    }
    return violations.isEmpty() ? "holds" : "does NOT hold";
  }

  /** {@code version} is that of the program that recorded the run. */
  public static Report ofReplay(ReplayedRun replayed, String version) {
    RunOutcome outcome =
        replayed.isFine()
            ? RunOutcome.FINE
            : replayed.violations().isEmpty()
                ? replayed.isExecuted() ? RunOutcome.ofDifference(version) : RunOutcome.UNKNOWN
                : RunOutcome.VIOLATION;
    return Report.compact(
        outcome,
        Line.rows(replayed.instances().stream().map(LiveReport::row).toList()),
        replay(replayed)
            .with(
                "replay",
                replayed.isSame() ? "same" : replayed.isExecuted() ? "different" : "not executed"),
        violations(replayed).with("violations", replayed.violations()),
        Line.field("logs", logs(replayed)));
  }

  /**
   * Adds a live run's original verdict to the report that {@code quorate replay} prints for the
   * run.
   */
  public static Report withVerdict(Report replay, SavedRun run) {
    RunOutcome recorded =
        switch (run.outcome()) {
          case "fine" -> RunOutcome.FINE;
          case "violation" -> RunOutcome.VIOLATION;
          default -> RunOutcome.UNKNOWN;
        };
    List<String> histories =
        run.histories().stream()
            .flatMap(each -> each.findings().explanation().lines().limit(1))
            .map(Printable::visible)
            .toList();
    return new Report(replay.outcome().worse(recorded), replay.indented(), replay.lines())
        .plus(
            Line.each(Label.HISTORY, histories).with("recorded-outcome", run.outcome()),
            Line.of(Label.OUTCOME, run.outcome() + "; summary.txt says why")
                .when(recorded != RunOutcome.FINE));
  }

  private static Report begin(Fabric fabric, String kind, long durationNs, RunOutcome outcome) {
    return Report.compact(
        outcome,
        Line.field("format", FORMAT).with("version", ProgramVersion.current()),
        RunLines.fabric(fabric, kind + ", " + Units.time(durationNs) + " of real time")
            .with("duration-ns", durationNs),
        SetUpLines.baseline(fabric),
        RunLines.outcome(outcome));
  }

  /** Each key is a {@link Label}'s word, which the name of a group or a sampler may follow. */
  private static List<Line> labelled(Map<String, String> texts) {
    return texts.entrySet().stream()
        .map(each -> new Line(each.getKey(), List.of(each.getValue().split("\n", -1)), Map.of()))
        .toList();
  }

  private static List<Line> hosts(HostLogs logs, HostVerdict said) {
    return List.of(
        Line.format(
                Label.HOSTS,
                "%s received %s, %s%s%s",
                logs.hosts().size(),
                counted(logs.packets(), "packet"),
                logs.differences().isEmpty() ? "all the same in the same order" : "not the same",
                logs.givenUp().isEmpty() ? "" : "; given up: " + logs.givenUp(),
                logs.notServed().isEmpty() ? "" : "; not served: " + logs.notServed())
            .when(!logs.hosts().isEmpty()),
        Line.each(Label.HOST, said.notes().describe(said.hosts())),
        Line.each(Label.DROPPED, said.notes().describeLosses()),
        RunLines.violations(said.violations().stream().map(each -> "hosts: " + each).toList()),
        RunLines.violations(logs.differences().stream().map(each -> "hosts: " + each).toList()));
  }

  private static Line history(LiveResult.ServiceResult service) {
    String advice = "; `quorate check` explains it from history.edn in the run directory";
    return RunLines.history(
        service.verdict(), service.verdict() instanceof Verdict.Invalid ? advice : "");
  }

  /**
   * Returns the report's line that explains why a history is not linearizable, or that says that
   * none of its replies could be checked.
   */
  private static Line reason(JudgedHistory judged) {
    return judged.verdict() instanceof Verdict.Invalid invalid
        ? RunLines.explanation(
            invalid.explanation().lines().limit(1).map(Printable::visible).toList())
        : RunLines.explanation(List.of(RunLines.NOTHING_CHECKED))
            .when(judged.model() != null && !judged.hasCheckedReplies());
  }

  private static Map<String, Object> json(LiveResult.ServiceResult service) {
    HostLogs logs = service.hosts();
    return Line.object(
        "group",
        service.group(),
        "history",
        history(service).texts().getFirst(),
        "hosts",
        logs.hosts(),
        "packets",
        logs.packets(),
        "given-up",
        logs.givenUp(),
        "not-served",
        logs.notServed(),
        "differences",
        logs.differences(),
        "host-states",
        service.said().hosts().stream().map(LiveReport::json).toList(),
        "host-events",
        service.said().notes().events().stream().map(LiveReport::json).toList(),
        "host-violations",
        service.said().violations(),
        "differing-replies",
        service.said().notes().differing(),
        "dropped",
        service.said().notes().losses());
  }

  private static Map<String, Object> json(HostStatus host) {
    return Line.object(
        "host",
        host.name(),
        "state",
        host.state().words(),
        "packets",
        host.packets(),
        "behind",
        host.behind(),
        "reason",
        host.reason());
  }

  private static Map<String, Object> json(HostNotes.Event event) {
    String kind = event.kind().name().toLowerCase(Locale.ROOT).replace('_', ' ');
    return Line.object(
        "time-ns", event.timeNs(), "kind", kind, "host", event.host(), "text", event.text());
  }

  private static Line replay(ReplayedRun replayed) {
    List<ReplayReport> logs = replayed.instances();
    if (logs.isEmpty()) {
      return Line.of(Label.REPLAY, "there is no recording");
    }
    return Line.format(
        Label.REPLAY,
        "%s, %s, %s, %s",
        counted(logs.size(), "log"),
        counted(logs.stream().mapToLong(ReplayReport::inputs).sum(), "input"),
        counted(logs.stream().mapToLong(ReplayReport::digests).sum(), "digest"),
        replayed.isSame()
            ? "all the same as recorded"
            : replayed.isExecuted() ? "DIFFERS" : "read but not executed");
  }

  private static Line violations(ReplayedRun replayed) {
    List<String> texts = new ArrayList<>();
    replayed.instances().stream()
        .filter(each -> !each.agrees())
        .forEach(each -> texts.add(each.instance() + ": " + each.difference()));
    texts.addAll(replayed.violations());
    return RunLines.violations(texts);
  }

  private static String row(ReplayReport log) {
    if (!log.isExecuted()) {
      return String.format(Locale.ROOT, "%-22s %,12d inputs", log.instance(), log.inputs());
    }
    return String.format(
        Locale.ROOT,
        "%-22s %,12d inputs, digest %016x, next slot %s%s%s",
        log.instance(),
        log.inputs(),
        log.digest(),
        log.nextSlot(),
        log.stateDigest() == 0
            ? ""
            : String.format(Locale.ROOT, ", state %016x", log.stateDigest()),
        log.agrees() ? "" : "  DIFFERS");
  }

  private static List<Map<String, Object>> logs(ReplayedRun replayed) {
    return replayed.instances().stream().map(LiveReport::json).toList();
  }

  private static Map<String, Object> json(ReplayReport log) {
    return Line.object(
        "log", log.instance(),
        "inputs", log.inputs(),
        "digest", String.format(Locale.ROOT, "%016x", log.digest()),
        "next-slot", log.nextSlot(),
        "difference", log.difference(),
        "state-digest", String.format(Locale.ROOT, "%016x", log.stateDigest()));
  }
}
