package io.quorate.fabric.run;

import static io.quorate.fabric.report.Line.counted;
import static io.quorate.fabric.report.Line.object;
import static io.quorate.fabric.report.RunLines.ms;

import io.quorate.check.judge.HistoryJudge;
import io.quorate.check.verdict.Verdict;
import io.quorate.fabric.Host;
import io.quorate.fabric.app.OwnMachine;
import io.quorate.fabric.client.ClientProcesses;
import io.quorate.fabric.fault.Disturbances;
import io.quorate.fabric.fault.PlayedFaults;
import io.quorate.fabric.file.Units;
import io.quorate.fabric.measure.MeasuredLines;
import io.quorate.fabric.observe.Violation;
import io.quorate.fabric.real.RealCopies;
import io.quorate.fabric.report.IgnoredSettings;
import io.quorate.fabric.report.IgnoredSettings.Circumstance;
import io.quorate.fabric.report.IgnoredSettings.Driver;
import io.quorate.fabric.report.Label;
import io.quorate.fabric.report.Line;
import io.quorate.fabric.report.LostFrames;
import io.quorate.fabric.report.Report;
import io.quorate.fabric.report.RunLines;
import io.quorate.fabric.report.RunOutcome;
import io.quorate.fabric.report.SetUpLines;
import io.quorate.fabric.sampling.SamplerResult;
import io.quorate.fabric.scenario.LongWaits;
import io.quorate.fabric.scenario.WaitCauses;
import io.quorate.fabric.switchprogram.ProgramCounters;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The report of a simulated run, and the lines that a campaign prints for its totals too. */
public final class SimulatedReport {

  private static final double NS_PER_S = 1e9;

  private static final Pattern PLACEHOLDER = Pattern.compile("\\{([a-z-]+)(?: ([a-z -]+))?}");

  private final Scenario scenario;
  private final RunResult result;

  private SimulatedReport(Scenario scenario, RunResult result) {
    this.scenario = scenario;
    this.result = result;
  }

  public static Report of(Scenario scenario, RunResult result) {
    return new SimulatedReport(scenario, result).report();
  }

  /** The report of a repeated run, which also compares its digest with the recorded one. */
  public static Report ofReplay(RunDirectory.Recorded recorded, RunResult result) {
    return ofReplay(recorded, result, List.of());
  }

  /** As above, with the ways in which a real server differs from the recorded one. */
  public static Report ofReplay(
      RunDirectory.Recorded recorded, RunResult result, List<String> serverChanges) {
    boolean isSameServer = serverChanges.isEmpty();
    boolean same = result.digestText().equals(recorded.digest());
    RunOutcome compared =
        same
            ? RunOutcome.FINE
            : isSameServer ? RunOutcome.ofDifference(recorded.version()) : RunOutcome.UNKNOWN;
    String differs = "the recorded digest is " + recorded.digest();
    Line replay =
        switch (compared) {
          case FINE -> replay("same", "the same digest as recorded, " + recorded.digest());
          case VIOLATION, BUG -> replay("different", "DIFFERS: " + differs);
          case UNKNOWN ->
              replay(
                  "unknown",
                  "unknown: "
                      + differs
                      + ", but "
                      + (isSameServer
                          ? RunLines.versions(recorded.version())
                          : "another version of the server made the run"));
        };
    Report run = of(recorded.scenario(), result);
    return new Report(run.outcome().worse(compared), run.indented(), run.lines())
        .plus(
            Line.of(
                    Label.REAL_SERVER,
                    "another version than recorded: " + String.join("; ", serverChanges))
                .with("server-changes", serverChanges)
                .when(!isSameServer))
        .plus(Line.field("recorded-digest", recorded.digest()))
        .plus(Line.field("recorded-version", recorded.version()), replay);
  }

  private static Line replay(String word, String text) {
    return Line.of(Label.REPLAY, text).with("replay", word);
  }

  public static RunOutcome outcome(RunResult.Outcome outcome) {
    return switch (outcome) {
      case FINE -> RunOutcome.FINE;
      case VIOLATION -> RunOutcome.VIOLATION;
      case UNKNOWN -> RunOutcome.UNKNOWN;
    };
  }

  /**
   * Returns the outcome to report for one or more runs. If no reply was checked, a passing outcome
   * becomes unknown.
   */
  public static RunOutcome outcome(RunResult.Outcome found, Map<Figure, Long> figures) {
    boolean isEmpty = RealServerRuns.hasTestedNothing(figures) || hasCheckedNothing(figures);
    return outcome(found).worse(isEmpty ? RunOutcome.UNKNOWN : RunOutcome.FINE);
  }

  /**
   * True if the runs have recorded client histories, but no reply in them could be checked. False
   * for runs that record no history, such as simulations of the controller.
   */
  public static boolean hasCheckedNothing(Map<Figure, Long> figures) {
    return figures.getOrDefault(Figure.HISTORIES_CHECKED, 1L) == 0;
  }

  private Report report() {
    RunOutcome outcome =
        result.services().stream()
            .map(ServiceVerdict::outcome)
            .reduce(outcome(result.outcome(), result.counts()), RunOutcome::worse);
    String how = "seed " + scenario.seed() + ", " + load();
    String digest = result.digestText();
    return Report.indented(
            outcome,
            RunLines.fabric(scenario.fabric(), how).with("seed", scenario.seed()),
            RunLines.outcome(outcome),
            Line.fields(byWord(result.counts(), Figure::word)))
        .plus(SetUpLines.baseline(scenario.fabric()), cost(), ignored())
        .plus(figures())
        .plus(RealServerRuns.lines(result.outcome(), result.counts(), 1))
        .plus(
            Line.each(
                Label.REAL_SERVER,
                result.troubles().stream().filter(SimulatedReport::isPrinted).toList()))
        .plus(LostFrames.in(result.drops()).line(), roles(), longWaits(), leftOut())
        .plus(samplers(), Line.of(Label.INVARIANTS, "all held").when(held()), violations())
        .plus(Line.of(Label.NOT_CHECKED, RunResult.SATURATED).when(has(Figure.SATURATED)))
        .plus(histories())
        .plus(line(Label.DIGEST, digest + " over {events} events").with("digest", digest))
        .plus(Line.field("drops", LostFrames.othersIn(result.drops())));
  }

  /** The run goes on after the load, for its checks. */
  private String load() {
    long startNs = result.count(Figure.LOAD_START_NS);
    boolean isMoved = result.count(Figure.LOAD_END_NS) > scenario.durationNs();
    long endNs = result.count(Figure.END_NS);
    return Units.time(scenario.durationNs())
        + " of virtual time"
        + (isMoved ? " after a start of " + Units.time(startNs) : "")
        + (endNs < scenario.durationNs() ? ", ended after " + ms(endNs) + " ms" : "");
  }

  private boolean hasNodes() {
    return scenario.application() instanceof OwnMachine
        || ProvidedController.isIn(scenario.fabric());
  }

  private Line cost() {
    return SetUpLines.cost(scenario.fabric()).when(!hasNodes());
  }

  private Line ignored() {
    boolean isDrawn =
        Disturbances.areIn(scenario.faults()) || scenario.application() instanceof OwnMachine;
    return new IgnoredSettings(
            hasNodes() ? Driver.SIMULATED_NODES : Driver.SIMULATOR,
            scenario.fabric(),
            scenario.workload(),
            scenario.application(),
            isDrawn ? EnumSet.of(Circumstance.MAY_BE_DRAWN) : EnumSet.noneOf(Circumstance.class))
        .line();
  }

  private PlayedFaults played() {
    return PlayedFaults.of(scenario.faults(), result.moments());
  }

  private Line roles() {
    List<String> texts = played().describe(scenario.fabric());
    return Line.each(Label.ROLES, texts).with("roles", texts).when(!texts.isEmpty());
  }

  private Line longWaits() {
    List<String> texts = new ArrayList<>();
    WaitCauses.Setting setting =
        scenario.application() instanceof OwnMachine
            ? WaitCauses.Setting.NODES
            : WaitCauses.Setting.SIMULATED;
    for (int index = 0; index < result.services().size(); index++) {
      ServiceVerdict service = result.services().get(index);
      String group = result.services().size() == 1 ? "" : "group " + service.group() + ": ";
      new LongWaits(scenario.fabric().perService().get(index), scenario.workload(), setting)
          .explain(played().schedule(), service.history())
          .forEach(text -> texts.add(group + text));
    }
    return Line.each(Label.LONG_WAIT, texts).with("long-waits", texts).when(!texts.isEmpty());
  }

  /** A violation ends a run early, which needs no further line. */
  private Line leftOut() {
    boolean hasClients = result.counts().containsKey(Figure.OPERATIONS);
    return RunLines.leftOut(
            hasClients ? RunLines.requests(scenario.workload(), scenario.fabric()) : 0,
            result.count(Figure.OPERATIONS),
            Disturbances.others(scenario.faults()).size(),
            result.count(Figure.FAULTS))
        .when(held());
  }

  private List<Line> figures() {
    if (ProvidedController.isIn(scenario.fabric())) {
      return Stream.concat(
              controller(result::count).stream(),
              Stream.of(RunLines.faults(result.count(Figure.FAULTS))))
          .toList();
    }
    List<Line> lines = new ArrayList<>(scenario.fabric().hasPaxos() ? paxos() : network());
    if (scenario.fabric().hasPaxos()) {
      lines.addAll(MeasuredLines.of(result.measurement(scenario)));
      lines.addAll(List.of(failOver(), Line.of(Label.HEALING, healing())));
    }
    lines.addAll(scenario.fabric().hasNetwork() ? expect() : List.of());
    return lines;
  }

  /** The figures of the controller, in one run or many. */
  public static List<Line> controller(ToLongFunction<Figure> count) {
    return List.of(
        line(
            count,
            Label.API,
            "{api-requests request}: {api-changes} changed something, {api-refusals} refused, {api-unanswered} unanswered"),
        line(
            count,
            Label.STORE,
            "{commits commit}, {commit-conflicts conflict}, {watches-compacted} watches compacted, {elections election}"),
        line(
            count,
            Label.SWITCHES,
            "{takeovers takeover}, {resyncs resync}, {fenced} refusals to former owners, {switches-lost} lost"),
        line(
            count,
            Label.GUESTS,
            "{guest-starts start}, {moves move}, {renumberings} renumbered; {guest-frames frame} checked, {tunnelled} tunnelled"),
        line(
            count,
            Label.AFTER_HEALING,
            "{flows-compared flow} compared; paths: {paths-switched} switched, {paths-routed} routed, {paths-translated} by NAT, {paths-closed} closed"));
  }

  private List<Line> paxos() {
    String lost = result.counts().containsKey(Figure.LOST) ? "; {lost} lost on the way in" : "";
    String changes =
        "{changes-chosen change} chosen, {changes-active} in force; {changes-refused} impossible";
    return List.of(
        RunLines.operations(
            result.count(Figure.OPERATIONS),
            result.count(Figure.ANSWERED),
            givenUp(),
            has(Figure.ANSWERED_TWICE)
                ? ", " + result.count(Figure.ANSWERED_TWICE) + " answered twice"
                : ""),
        line(Label.PACKETS, "{sent} sent, of these {retries} retries" + lost)
            .when(!has(Figure.CONNECTIONS)),
        connections(result::count),
        line(Label.SLOTS, "{slots} delivered, of these {noops} no-ops and {repeated} repeats"),
        line(Label.SERVICE_HOSTS, serviceHosts()).when(has(Figure.HOST_PACKETS)),
        line(
                Label.OUT_OF_STEP,
                "{hosts-restarted} restarted, {hosts-missed} missed a packet, {hosts-outvoted} outvoted, {hosts-silent} silent; {hosts-back} came back")
            .when(
                Stream.of(
                        Figure.HOSTS_RESTARTED,
                        Figure.HOSTS_MISSED,
                        Figure.HOSTS_OUTVOTED,
                        Figure.HOSTS_SILENT)
                    .anyMatch(this::has)),
        line(Label.NOT_SERVED, "{hosts-not-served service host} at switches that are not learners")
            .when(has(Figure.HOSTS_NOT_SERVED)),
        line(
                Label.GIVEN_UP,
                "{hosts-given-up service host} missed packets that no switch still has")
            .when(has(Figure.HOSTS_GIVEN_UP)),
        Line.each(Label.DROPPED, losses()),
        line(Label.CONFIGURATION, changes).when(has(Figure.CHANGES_ASKED)),
        line(Label.ELECTIONS, "{elections} won; {faults fault}"),
        disks(result::count).when(has(Figure.SYNCS)),
        troubles(Label.NEEDS_HELP));
  }

  private List<Line> network() {

    List<Line> lines = new ArrayList<>(networkTraffic(result::count));
    lines.add(RunLines.faults(result.count(Figure.FAULTS)));
    lines.add(troubles(Label.WARNING));
    return lines;
  }

  private List<Line> expect() {
    List<Line> lines =
        new ArrayList<>(scenario.fabric().hasPaxos() ? probes(result::count) : List.of());
    lines.add(
        has(Figure.EXPECTATIONS)
            ? line(Label.EXPECT, "holds for {expectations probe}").when(held())
            : Line.of(Label.EXPECT, "no rules, so reachability is not checked"));
    return lines;
  }

  /** The figures of a plain network, in one run or many. */
  public static List<Line> networkTraffic(ToLongFunction<Figure> count) {
    String controller =
        "{packet-ins} packet-ins, {packet-outs} packet-outs, {bundles} bundles, {reconnects} reconnects";
    List<Line> lines = new ArrayList<>(probes(count));
    lines.add(line(count, Label.CONTROLLER, controller));
    return lines;
  }

  /** Those about ordinary hosts. */
  public static List<Line> probes(ToLongFunction<Figure> count) {
    return List.of(
        line(count, Label.PROBES, "{probes} before healing, {probes-answered} answered"),
        line(count, Label.DHCP, "{leases} of {dhcp-hosts} hosts have a lease")
            .when(count.applyAsLong(Figure.DHCP_HOSTS) > 0));
  }

  /** Of clients that use TCP, in one run or many. */
  public static Line connections(ToLongFunction<Figure> count) {
    String text = "{connections} begun; {connections-broken} broke unexpectedly";
    text += count.applyAsLong(Figure.CUTS) > 0 ? "; all were reset for {cuts save}" : "";
    return line(count, Label.CONNECTIONS, text).when(count.applyAsLong(Figure.CONNECTIONS) > 0);
  }

  /** What durable members wrote, in one run or many. */
  public static Line disks(ToLongFunction<Figure> count) {
    double each =
        (double) count.applyAsLong(Figure.RECORDS_STORED) / count.applyAsLong(Figure.SYNCS);
    String syncs =
        String.format(Locale.ROOT, "{records-stored} records in {syncs} syncs (%.2f each)", each);
    String torn =
        count.applyAsLong(Figure.TORN_BYTES) > 0 ? "; {torn-bytes} torn bytes cut off" : "";
    return line(count, Label.DISKS, syncs + ", of these {checkpoints} checkpoints" + torn);
  }

  /** The times without service after the loss of a leader, in one run or many. */
  public static Line failOver(String text, long count, long p50Ns, long p99Ns, long maxNs) {
    return Line.of(Label.FAIL_OVER, text)
        .with("fail-over-ns", object("count", count, "p50", p50Ns, "p99", p99Ns, "max", maxNs));
  }

  private Line failOver() {
    FailOvers times = result.failOvers();
    long p50Ns = times.percentileNs(50);
    long p99Ns = times.percentileNs(99);
    String text =
        times.count() == 0
            ? "no leader was lost while clients were sending requests"
            : "%s: median %s ms, p99 %s, max %s"
                .formatted(times.count(), ms(p50Ns), ms(p99Ns), ms(times.maxNs()));
    return failOver(text, times.count(), p50Ns, p99Ns, times.maxNs());
  }

  private String serviceHosts() {
    String who = has(Figure.HOSTS_NOT_SERVED) ? "those served were" : "each was";
    return held()
        ? who + " handed the same {host-packets packet} in the same order"
        : "were handed up to {host-packets packet} each";
  }

  private List<String> losses() {
    return Stream.of(ProgramCounters.Reason.values())
        .filter(reason -> reason.isLoss() && result.drops().containsKey(reason.meaning()))
        .map(
            reason ->
                ProgramCounters.counted(
                    result.drops().getOrDefault(reason.meaning(), 0L), reason.meaning()))
        .toList();
  }

  private Line troubles(Label label) {
    return Line.each(label, result.troubles().stream().filter(each -> !isPrinted(each)).toList())
        .with("needs-help", result.troubles())
        .when(!result.troubles().isEmpty());
  }

  private static boolean isPrinted(String trouble) {
    return trouble.startsWith(RealCopies.PRINTED);
  }

  private String healing() {
    long unanswered = result.count(Figure.OPERATIONS) - result.count(Figure.ANSWERED) - givenUp();
    if (!held() && result.count(Figure.END_NS) < scenario.durationNs()) {
      return "not reached";
    } else if (unanswered > 0) {
      return "not all answered: " + counted(unanswered, "request") + " still pending";
    } else if (!has(Figure.DRAIN_NS)) {
      return "no request was pending";
    }
    return "%s ms to the last answer; %s are allowed"
        .formatted(ms(result.count(Figure.DRAIN_NS)), Math.round(scenario.patienceNs() / 1e6));
  }

  private Line samplers() {
    List<SamplerResult> all = result.samplers();
    return Line.each(
            Label.SAMPLER, all.stream().map(each -> each.name() + ": " + each.text()).toList())
        .with("samplers", all.stream().map(SimulatedReport::json).toList())
        .when(!all.isEmpty());
  }

  private static Map<String, Object> json(SamplerResult of) {
    return object(
        "name", of.name(),
        "one-in", of.oneIn(),
        "samples", of.samples(),
        "estimate", of.packets().value(),
        "low", of.packets().low(),
        "high", of.packets().high(),
        "counted", of.counted());
  }

  private Line violations() {
    List<String> texts = new ArrayList<>();
    List<Object> objects = new ArrayList<>();
    for (Violation each : result.violations()) {
      String time = String.format(Locale.ROOT, "%.6f", each.timeNs() / NS_PER_S);
      texts.add(each.invariant() + ", at " + time + " s: " + each.what());
      objects.add(
          object("invariant", each.invariant(), "time-ns", each.timeNs(), "what", each.what()));
    }
    return RunLines.violations(texts).with("violations", objects);
  }

  private List<Line> histories() {
    if (result.services().isEmpty()) {
      return List.of();
    }
    if (!scenario.application().hasModel()) {
      return List.of(
          RunLines.history(
                  result.verdict(),
                  ": these requests have no model, so answers are compared with a single server's")
              .with("history", RunLines.NOT_CHECKED));
    }
    boolean several = result.services().size() > 1;
    List<Line> lines = new ArrayList<>(List.of(Line.field("history", word(result.verdict()))));
    List<Object> groups = new ArrayList<>();
    for (ServiceVerdict each : result.services()) {
      String group =
          "; group %s, %s answered, %s"
              .formatted(each.group(), each.answered(), counted(each.slots(), "slot"));
      lines.add(RunLines.history(each.verdict(), several ? group : ""));
      lines.add(
          RunLines.explanation(List.of(RunLines.NOTHING_CHECKED))
              .when(held() && !each.hasCheckedReplies()));
      if (each.verdict() instanceof Verdict.Invalid invalid) {
        lines.add(RunLines.explanation(explanation(each, invalid)));
      }
      groups.add(
          object(
              "group", each.group(),
              "history", word(each.verdict()),
              "answered", each.answered(),
              "slots", each.slots()));
    }
    List<Verdict> verdicts = result.services().stream().map(ServiceVerdict::verdict).toList();
    lines.add(RunLines.despite(outcome(result.outcome()), verdicts));
    lines.add(Line.field("groups", groups).when(several));
    return lines;
  }

  /** As {@link RunResult#problems}, with the clients' names. */
  public static List<String> problems(Scenario scenario, RunResult result) {
    for (ServiceVerdict each : result.services()) {
      if (result.violations().isEmpty() && each.verdict() instanceof Verdict.Invalid invalid) {
        return new SimulatedReport(scenario, result).explanation(each, invalid);
      }
    }
    return result.problems();
  }

  private List<String> explanation(ServiceVerdict service, Verdict.Invalid invalid) {
    if (scenario.application() instanceof OwnMachine) {
      return invalid.explanation().lines().toList();
    }
    List<Host> clients =
        scenario.fabric().hosts().stream().filter(each -> each.role() == Host.Role.CLIENT).toList();
    int many = scenario.workload().processesPerClient();
    int first = result.services().indexOf(service) * many;
    return invalid
        .explanation(
            process ->
                ClientProcesses.processName(
                    clients.get(process / many).name(), first + process % many))
        .lines()
        .toList();
  }

  static String word(Verdict verdict) {
    return switch (verdict) {
      case Verdict.Valid _ -> "linearizable";
      case Verdict.Invalid _ -> "not-linearizable";
      case Verdict.Unknown _ ->
          HistoryJudge.hasCheckedNothing(verdict) ? RunLines.NOT_CHECKED : "unknown";
    };
  }

  /** Counts under their JSON keys. */
  public static <K> Map<String, Long> byWord(Map<K, Long> counts, Function<K, String> word) {
    Map<String, Long> named = new LinkedHashMap<>();
    counts.forEach((key, count) -> named.put(word.apply(key), count));
    return named;
  }

  /** Requests with an unknown outcome. */
  private long givenUp() {
    return result.count(Figure.EXPIRED) + result.count(Figure.GIVEN_UP);
  }

  private boolean held() {
    return result.violations().isEmpty();
  }

  private boolean has(Figure figure) {
    return result.count(figure) > 0;
  }

  private Line line(Label label, String template) {
    return line(result::count, label, template);
  }

  /**
   * Fills in the figures that a template names by their JSON keys: <code>{faults}</code> becomes
   * "2", and <code>{faults fault}</code> becomes "2 faults" or "1 fault".
   */
  public static Line line(ToLongFunction<Figure> count, Label label, String template) {
    Function<MatchResult, String> fill =
        found -> {
          String name = found.group(1).toUpperCase(Locale.ROOT).replace('-', '_');
          long number = count.applyAsLong(Figure.valueOf(name));
          return found.group(2) == null ? Long.toString(number) : counted(number, found.group(2));
        };
    return Line.of(label, PLACEHOLDER.matcher(template).replaceAll(fill));
  }
}
