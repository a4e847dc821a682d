package io.quorate.fabric.run;

import static io.quorate.fabric.report.Line.counted;
import static io.quorate.fabric.report.Line.object;
import static io.quorate.fabric.report.RunLines.ms;

import io.quorate.check.verdict.Verdict;
import io.quorate.fabric.observe.Violation;
import io.quorate.fabric.report.Line;
import io.quorate.fabric.report.Outcome;
import io.quorate.fabric.report.Report;
import io.quorate.fabric.report.RunLines;
import io.quorate.fabric.sampling.SamplerResult;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/** The report of a simulated run, and the lines that a campaign prints for its totals too. */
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
    boolean same = result.digestText().equals(recorded.digest());
    String differs = "the recorded digest is " + recorded.digest();
    Line replay =
        same
            ? Line.of("replay", "the same digest as recorded, " + recorded.digest())
            : recorded.isOfThisVersion()
                ? Line.of("replay", "DIFFERS: " + differs)
                : Line.of(
                    "replay",
                    "unknown: " + differs + ", but " + RunLines.versions(recorded.version()));
    Report run = of(recorded.scenario(), result);
    Outcome compared = same ? Outcome.FINE : Outcome.ofDifference(recorded.version());
    return new Report(run.outcome().worse(compared), run.indented(), run.lines())
        .plus(
            replay
                .with("recorded-digest", recorded.digest())
                .with("recorded-version", recorded.version())
                .with(
                    "replay",
                    same ? "same" : recorded.isOfThisVersion() ? "different" : "unknown"));
  }

  public static Outcome outcome(RunResult.Outcome outcome) {
    return switch (outcome) {
      case FINE -> Outcome.FINE;
      case VIOLATION -> Outcome.VIOLATION;
      case UNKNOWN -> Outcome.UNKNOWN;
    };
  }

  private Report report() {
    Outcome outcome = outcome(result.outcome());
    String how =
        String.format(
            Locale.ROOT,
            "seed %d, %.1f s of virtual time",
            scenario.seed(),
            result.count(Figure.END_NS) / NS_PER_S);
    return Report.indented(
            outcome,
            RunLines.fabric(scenario.fabric(), how).with("seed", scenario.seed()),
            RunLines.outcome(outcome),
            Line.fields(byWord(result.counts(), Figure::word)))
        .plus(scenario.fabric().hasPaxos() ? paxos() : network())
        .plus(samplers(), Line.of("invariants", "all held").when(held()), violations())
        .plus(histories())
        .plus(
            Line.format(
                    "digest", "%s over %d events", result.digestText(), result.count(Figure.EVENTS))
                .with("digest", result.digestText()),
            Line.field("drops", result.drops()));
  }

  private List<Line> paxos() {
    return List.of(
        RunLines.operations(
            result.count(Figure.OPERATIONS),
            result.count(Figure.ANSWERED),
            givenUp() == 0 ? null : givenUp(),
            null,
            result.counts().get(Figure.ANSWERED_TWICE)),
        line(
            "packets",
            "%d sent, of these %d retries"
                + (result.counts().containsKey(Figure.LOST) ? "; %d lost on the way in" : ""),
            Figure.SENT,
            Figure.RETRIES,
            Figure.LOST),
        line(
            "slots",
            "%d delivered, of these %d no-ops and %d repeats",
            Figure.SLOTS,
            Figure.NOOPS,
            Figure.REPEATED),
        serviceHosts().when(has(Figure.HOST_PACKETS)),
        line(
                "not served",
                "%d service hosts are at switches that are not learners",
                Figure.HOSTS_NOT_SERVED)
            .when(has(Figure.HOSTS_NOT_SERVED)),
        line(
                "given up",
                "%d service hosts missed packets that no switch still has; restart them",
                Figure.HOSTS_GIVEN_UP)
            .when(has(Figure.HOSTS_GIVEN_UP)),
        line(
                "configuration",
                "%d changes chosen, %d in force; %d impossible",
                Figure.CHANGES_CHOSEN,
                Figure.CHANGES_ACTIVE,
                Figure.CHANGES_REFUSED)
            .when(has(Figure.CHANGES_ASKED)),
        Line.of(
            "elections",
            result.count(Figure.ELECTIONS)
                + " won; "
                + counted(result.count(Figure.FAULTS), "fault")),
        disks(result::count).when(has(Figure.SYNCS)),
        troubles("needs help"),
        latency(),
        failOver(),
        Line.of("healing", healing()));
  }

  private List<Line> network() {
    long probes = result.count(Figure.EXPECTATIONS);
    List<Line> lines = new ArrayList<>(networkTraffic(result::count));
    lines.add(RunLines.faults(result.count(Figure.FAULTS)));
    lines.add(troubles("warning"));
    lines.add(
        probes == 0
            ? Line.of("expect", "no rules, so reachability is not checked")
            : Line.of("expect", "holds for " + counted(probes, "probe")).when(held()));
    return lines;
  }

  /** The figures of a plain network, in one run or many. */
  public static List<Line> networkTraffic(ToLongFunction<Figure> count) {
    return List.of(
        line(
            count,
            "probes",
            "%d before healing, %d answered",
            Figure.PROBES,
            Figure.PROBES_ANSWERED),
        line(count, "DHCP", "%d of %d hosts have a lease", Figure.LEASES, Figure.DHCP_HOSTS)
            .when(count.applyAsLong(Figure.DHCP_HOSTS) > 0),
        line(
            count,
            "controller",
            "%d packet-ins, %d packet-outs, %d bundles, %d reconnects",
            Figure.PACKET_INS,
            Figure.PACKET_OUTS,
            Figure.BUNDLES,
            Figure.RECONNECTS));
  }

  /** What durable members wrote, in one run or many. */
  public static Line disks(ToLongFunction<Figure> count) {
    long records = count.applyAsLong(Figure.RECORDS_STORED);
    long syncs = count.applyAsLong(Figure.SYNCS);
    return Line.format(
        "disks",
        "%d records in %d syncs (%.2f each), of these %d checkpoints; %d torn bytes cut off",
        records,
        syncs,
        (double) records / syncs,
        count.applyAsLong(Figure.CHECKPOINTS),
        count.applyAsLong(Figure.TORN_BYTES));
  }

  /** The times without service after the loss of a leader, in one run or many. */
  public static Line failOver(String text, long count, long p50Ns, long p99Ns, long maxNs) {
    return Line.of("fail-over", text)
        .with("fail-over-ns", object("count", count, "p50", p50Ns, "p99", p99Ns, "max", maxNs));
  }

  private Line failOver() {
    FailOvers times = result.failOvers();
    long p50Ns = times.percentileNs(50);
    long p99Ns = times.percentileNs(99);
    String text =
        times.count() == 0
            ? "no leader was lost while clients were sending requests"
            : times.count()
                + ": median "
                + ms(p50Ns)
                + " ms, p99 "
                + ms(p99Ns)
                + ", max "
                + ms(times.maxNs());
    return failOver(text, times.count(), p50Ns, p99Ns, times.maxNs());
  }

  private Line serviceHosts() {
    String packets = counted(result.count(Figure.HOST_PACKETS), "packet");
    String who = has(Figure.HOSTS_NOT_SERVED) ? "those served were" : "each was";
    return Line.of(
        "service hosts",
        held()
            ? who + " handed the same " + packets + " in the same order"
            : "were handed up to " + packets + " each");
  }

  private Line troubles(String label) {
    return Line.each(label, result.troubles())
        .with("needs-help", result.troubles())
        .when(!result.troubles().isEmpty());
  }

  private Line latency() {
    RunResult.Latencies of = result.latency();
    Line line =
        RunLines.latency(
            of.p50Ns(), of.p90Ns(), of.p99Ns(), of.p999Ns(), of.maxNs(), "virtual time");
    return has(Figure.ANSWERED)
        ? line
        : new Line(line.label(), List.of("no answers"), line.fields());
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
    return ms(result.count(Figure.DRAIN_NS))
        + " ms to the last answer; "
        + Math.round(scenario.patienceNs() / 1e6)
        + " are allowed";
  }

  private Line samplers() {
    List<SamplerResult> all = result.samplers();
    return Line.each("sampler", all.stream().map(each -> each.name() + ": " + each.text()).toList())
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
      texts.add(
          String.format(
              Locale.ROOT,
              "%s, at %.6f s: %s",
              each.invariant(),
              each.timeNs() / NS_PER_S,
              each.what()));
      objects.add(
          object("invariant", each.invariant(), "time-ns", each.timeNs(), "what", each.what()));
    }
    return RunLines.violations(texts).with("violations", objects);
  }

  private List<Line> histories() {
    if (!scenario.fabric().hasPaxos()) {
      return List.of();
    }
    boolean several = result.services().size() > 1;
    List<Line> lines = new ArrayList<>(List.of(Line.field("history", word(result.verdict()))));
    List<Object> groups = new ArrayList<>();
    for (ServiceVerdict each : result.services()) {
      String group =
          "; group "
              + each.group()
              + ", "
              + each.answered()
              + " answered, "
              + counted(each.slots(), "slot");
      lines.add(RunLines.history(each.verdict(), several ? group : ""));
      if (each.verdict() instanceof Verdict.Invalid invalid) {
        lines.add(RunLines.explanation(invalid.explanation().lines().toList()));
      }
      groups.add(
          object(
              "group", each.group(),
              "history", word(each.verdict()),
              "answered", each.answered(),
              "slots", each.slots()));
    }
    lines.add(Line.field("groups", groups).when(several));
    return lines;
  }

  static String word(Verdict verdict) {
    return switch (verdict) {
      case Verdict.Valid _ -> "linearizable";
      case Verdict.Invalid _ -> "not-linearizable";
      case Verdict.Unknown _ -> "unknown";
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

  private Line line(String label, String format, Figure... figures) {
    return line(result::count, label, format, figures);
  }

  /** Fills the format with the counts of these figures. */
  public static Line line(
      ToLongFunction<Figure> count, String label, String format, Figure... figures) {
    return Line.format(label, format, Stream.of(figures).map(count::applyAsLong).toArray());
  }
}
