package io.quorate.fabric.run;

import static io.quorate.fabric.report.Line.counted;
import static io.quorate.fabric.report.Line.object;
import static io.quorate.fabric.report.RunLines.ms;

import io.quorate.fabric.measure.MeasuredLines;
import io.quorate.fabric.measure.Measurement;
import io.quorate.fabric.report.Label;
import io.quorate.fabric.report.Line;
import io.quorate.fabric.report.RunLines;
import io.quorate.fabric.switchprogram.ProgramCounters;
import io.quorate.sim.real.RealCopies;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The lines that say what a simulated run has counted. A campaign prints some for its totals. */
public final class FigureLines {

  private static final Pattern PLACEHOLDER = Pattern.compile("\\{([a-z-]+)(?: ([a-z -]+))?}");

  private final Scenario scenario;
  private final RunResult result;

  FigureLines(Scenario scenario, RunResult result) {
    this.scenario = scenario;
    this.result = result;
  }

  List<Line> lines() {
    if (ProvidedController.isIn(scenario.fabric())) {
      return Stream.concat(
              controller(result::count).stream(),
              Stream.of(RunLines.faults(result.count(Figure.FAULTS))))
          .toList();
    }
    List<Line> lines = new ArrayList<>(scenario.fabric().hasPaxos() ? paxos() : network());
    if (scenario.fabric().hasPaxos()) {
      Measurement measured = result.measurement(scenario);
      lines.addAll(MeasuredLines.of(measured));
      lines.add(WorkLine.of(result, measured.answersPerSecond()));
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
        RunLines.repeated(result.count(Figure.ACCEPTS_REPEATED) + result.count(Figure.REPAIRS)),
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
        line(
            Label.ELECTIONS,
            scenario.fabric().ownProtocol() == null || has(Figure.ELECTIONS)
                ? "{elections} won; {faults fault}"
                : "none with a term; {faults fault}"),
        line(
                Label.WARNING,
                "{leaders-without-term} members lead without a term, so the one with the highest id gets all requests of the switches that are no members")
            .when(has(Figure.LEADERS_WITHOUT_TERM)),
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
    if (has(Figure.NEVER_BACK)) {
      text = (times.count() == 0 ? "" : text + "; then ") + neverBack();
    }
    return failOver(text, times.count(), p50Ns, p99Ns, times.maxNs());
  }

  private String neverBack() {
    if (!held() && result.count(Figure.END_NS) < scenario.durationNs()) {
      return "a leader was lost, and the run ended before the service came back";
    }
    return "a leader was lost, and the service never came back"
        + (has(Figure.MEMORY_LOST) ? ": too many members lost their state" : "");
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
        .map(reason ->
            ProgramCounters.counted(
                result.drops().getOrDefault(reason.meaning(), 0L), reason.meaning()))
        .toList();
  }

  private Line troubles(Label label) {
    return Line.each(label, result.troubles().stream().filter(each -> !isPrinted(each)).toList())
        .with("needs-help", result.troubles())
        .when(!result.troubles().isEmpty());
  }

  /** What a real server has printed. */
  Line printed() {
    return Line.each(
        Label.REAL_SERVER, result.troubles().stream().filter(FigureLines::isPrinted).toList());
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

  Line line(Label label, String template) {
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
