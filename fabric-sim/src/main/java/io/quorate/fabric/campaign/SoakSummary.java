package io.quorate.fabric.campaign;

import static io.quorate.fabric.run.FigureLines.byWord;
import static io.quorate.fabric.run.FigureLines.line;

import io.quorate.fabric.report.Label;
import io.quorate.fabric.report.Line;
import io.quorate.fabric.report.Report;
import io.quorate.fabric.report.RunLines;
import io.quorate.fabric.report.RunOutcome;
import io.quorate.fabric.run.Figure;
import io.quorate.fabric.run.FigureLines;
import io.quorate.fabric.run.RealServerRuns;
import io.quorate.fabric.run.RunResult;
import io.quorate.fabric.run.SimulatedReport;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.LongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The report of a campaign. */
public final class SoakSummary {

  private static final double NS_PER_MS = 1e6;
  private static final double NS_PER_S = 1e9;

  /** Missed situations that the text names; a short campaign misses many. */
  private static final int MISSED_MAX = 2;

  private SoakSummary() {}

  /** {@code command} gives the command line that runs one seed. */
  public static Report of(SoakReport soak, LongFunction<String> command) {
    RunOutcome outcome = SimulatedReport.outcome(soak.outcome(), soak.totals());
    boolean controller = soak.totals().containsKey(Figure.COMMITS);
    boolean paxos = !controller && !soak.totals().containsKey(Figure.PACKET_INS);
    List<Line> other =
        controller ? FigureLines.controller(soak::total) : FigureLines.networkTraffic(soak::total);
    return Report.indented(outcome, RunLines.outcome(outcome), seeds(soak))
        .plus(paxos ? paxos(soak) : other)
        .plus(RealServerRuns.lines(soak.outcome(), soak.totals(), soak.done()))
        .plus(
            Line.of(Label.NOT_CHECKED, RunLines.NOTHING_CHECKED)
                .when(soak.failure() == null && SimulatedReport.hasCheckedNothing(soak.totals())))
        .plus(
            paxos && soak.totals().containsKey(Figure.PROBES)
                ? FigureLines.probes(soak::total)
                : List.of())
        .plus(
            paxos ? failOver(soak) : Line.fields(failOver(soak).fields()),
            faults(soak),
            RunLines.leftOut(0, 0, scheduled(soak), soak.total(Figure.FAULTS)),
            Line.format(
                Label.SIMULATOR,
                "%s events, %.1f s of virtual time",
                soak.total(Figure.EVENTS),
                soak.total(Figure.END_NS) / NS_PER_S),
            Line.field("totals", byWord(soak.totals(), Figure::word)),
            Line.field("situations", byWord(soak.probes(), Probe::word)))
        .plus(paxos ? situations(soak) : List.of())
        .plus(verdicts(soak), unknown(soak, command))
        .plus(
            Line.of(
                    Label.UNKNOWN,
                    "the average run lacks a fault; use a longer --duration or earlier faults")
                .when(soak.lacksFaults()))
        .plus(failure(soak, command));
  }

  private static Line seeds(SoakReport soak) {
    return Line.format(
            Label.SEEDS,
            "%s of %s in %.1f s, %.2f a second; slowest %s, %.2f s",
            soak.done(),
            soak.seeds(),
            soak.elapsedNs() / NS_PER_S,
            soak.seedsPerSecond(),
            soak.slowestSeed(),
            soak.slowestNs() / NS_PER_S)
        .with("first-seed", soak.seeds().first())
        .with("last-seed", soak.seeds().last())
        .with("done", soak.done())
        .with("elapsed-ns", soak.elapsedNs())
        .with("slowest-seed", soak.slowestSeed())
        .with("slowest-ns", soak.slowestNs());
  }

  private static List<Line> paxos(SoakReport soak) {
    return List.of(
        RunLines.operations(
            soak.total(Figure.OPERATIONS),
            soak.total(Figure.ANSWERED),
            soak.total(Figure.EXPIRED) + soak.total(Figure.GIVEN_UP),
            ""),
        FigureLines.connections(soak::total),
        line(soak::total, Label.SLOTS, "{slots} delivered, {noops} no-ops"),
        line(
                soak::total,
                Label.SERVICE_HOSTS,
                "{hosts-back} came back; kept out: {healthy-hosts-kept-out} healthy, {hosts-kept-out} with faulty servers")
            .when(soak.total(Figure.HOST_PACKETS) > 0),
        line(
                soak::total,
                Label.FAST_PATH,
                "{kernel-ordered} requests ordered, {kernel-answered} answered")
            .when(soak.total(Figure.KERNEL_ORDERED) + soak.total(Figure.KERNEL_ANSWERED) > 0),
        line(soak::total, Label.ELECTIONS, "{elections} won"),
        FigureLines.disks(soak::total).when(soak.total(Figure.SYNCS) > 0));
  }

  private static Line failOver(SoakReport soak) {
    SoakReport.FailOverTimes times = soak.failOvers();
    String text =
        String.format(
            Locale.ROOT,
            "%,d, in which clients waited: median %.0f ms, p99 %.0f, max %.0f",
            times.count(),
            times.p50Ns() / NS_PER_MS,
            times.p99Ns() / NS_PER_MS,
            times.maxNs() / NS_PER_MS);
    return FigureLines.failOver(text, times.count(), times.p50Ns(), times.p99Ns(), times.maxNs());
  }

  private static Line faults(SoakReport soak) {
    String none = scheduled(soak) == 0 ? "none scheduled" : "none began";
    String kinds =
        soak.faults().entrySet().stream()
            .map(each -> each.getValue() + " " + each.getKey())
            .collect(Collectors.joining(", "));
    return Line.of(
            Label.FAULTS, soak.total(Figure.FAULTS) + ": " + (kinds.isEmpty() ? none : kinds))
        .with("faults", soak.faults());
  }

  private static long scheduled(SoakReport soak) {
    return soak.faults().values().stream().mapToLong(Long::longValue).sum()
        + soak.total(Figure.FAULTS_LEFT_OUT);
  }

  private static List<Line> situations(SoakReport soak) {
    List<Probe> missed = Stream.of(Probe.values()).filter(each -> soak.count(each) == 0).toList();
    String first =
        missed.stream().limit(MISSED_MAX).map(Probe::meaning).collect(Collectors.joining("; "));
    int more = missed.size() - MISSED_MAX;
    int all = Probe.values().length;
    return List.of(
        Line.of(Label.SITUATIONS, (all - missed.size()) + " of " + all + " occurred"),
        RunLines.explanation(
                List.of("never: " + first + (more > 0 ? "; and " + more + " more (--json)" : "")))
            .when(!missed.isEmpty()));
  }

  private static Line verdicts(SoakReport soak) {
    return Line.format(
            Label.VERDICTS,
            "%s fine, %s, %s unknown",
            soak.count(RunResult.Outcome.FINE),
            Line.counted(soak.count(RunResult.Outcome.VIOLATION), "violation"),
            soak.count(RunResult.Outcome.UNKNOWN))
        .with("verdicts", byWord(soak.outcomes(), each -> each.name().toLowerCase(Locale.ROOT)));
  }

  private static Line unknown(SoakReport soak, LongFunction<String> command) {
    List<String> texts = new ArrayList<>();
    List<Object> objects = new ArrayList<>();
    for (long seed : soak.unknown()) {
      texts.add("seed " + seed + ": " + command.apply(seed));
      objects.add(Line.object("seed", seed, "replay-command", command.apply(seed)));
    }
    return Line.each(Label.UNKNOWN, texts).with("unknown", objects);
  }

  private static List<Line> failure(SoakReport soak, LongFunction<String> command) {
    SoakReport.Failure failure = soak.failure();
    if (failure == null) {
      return List.of();
    }
    String again = command.apply(failure.seed());
    Map<String, Object> json =
        Line.object(
            "seed", failure.seed(), "problems", failure.problems(), "replay-command", again);
    return List.of(
        RunLines.violations(List.of("seed " + failure.seed())).with("failure", json),
        RunLines.explanation(failure.problems()),
        RunLines.runItAgain(again));
  }
}
