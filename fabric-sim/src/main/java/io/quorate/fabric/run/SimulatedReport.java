package io.quorate.fabric.run;

import static io.quorate.fabric.report.Line.object;
import static io.quorate.fabric.report.RunLines.ms;

import io.quorate.base.file.Units;
import io.quorate.check.verdict.Verdict;
import io.quorate.fabric.app.OwnMachine;
import io.quorate.fabric.fault.Disturbances;
import io.quorate.fabric.fault.PlayedFaults;
import io.quorate.fabric.observe.Violation;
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
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** The report of a simulated run. */
public final class SimulatedReport {

  private static final double NS_PER_S = 1e9;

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
    FigureLines figures = new FigureLines(scenario, result);
    return Report.indented(
            outcome,
            RunLines.fabric(scenario.fabric(), how).with("seed", scenario.seed()),
            RunLines.outcome(outcome),
            Line.fields(FigureLines.byWord(result.counts(), Figure::word)))
        .plus(SetUpLines.baseline(scenario.fabric()), cost(), ignored())
        .plus(figures.lines())
        .plus(RealServerRuns.lines(result.checked(), result.counts(), 1))
        .plus(figures.printed())
        .plus(LostFrames.in(result.drops()).line(), roles(), longWaits(), leftOut())
        .plus(samplers(), Line.of(Label.INVARIANTS, "all held").when(held()), violations())
        .plus(Line.of(Label.UNKNOWN, RunResult.LEFT_OUT).when(result.outcome() != result.checked()))
        .plus(
            Line.of(Label.NOT_CHECKED, RunResult.SATURATED)
                .when(result.count(Figure.SATURATED) > 0))
        .plus(new HistoryLines(scenario, result).lines())
        .plus(figures.line(Label.DIGEST, digest + " over {events} events").with("digest", digest))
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

  /** As {@link RunResult#problems}, with the clients' names. */
  public static List<String> problems(Scenario scenario, RunResult result) {
    for (ServiceVerdict each : result.services()) {
      if (result.violations().isEmpty() && each.verdict() instanceof Verdict.Invalid invalid) {
        return new HistoryLines(scenario, result).explanation(each, invalid);
      }
    }
    return result.problems();
  }

  private boolean held() {
    return result.violations().isEmpty();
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
}
