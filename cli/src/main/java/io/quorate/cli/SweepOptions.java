package io.quorate.cli;

import io.quorate.base.file.BadFile;
import io.quorate.base.text.Printable;
import io.quorate.cli.sweep.CurveOptions;
import io.quorate.cli.sweep.Driver;
import io.quorate.cli.sweep.Experiment;
import io.quorate.cli.sweep.Grid;
import io.quorate.cli.sweep.Variable;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.UserClass;
import io.quorate.fabric.app.WorkloadText;
import io.quorate.fabric.campaign.SeedRange;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The options that decide the runs of a sweep. */
final class SweepOptions {

  private static final String LOAD = "clients=1,4,16,64";
  private static final String PAXOS = "Paxos";
  private static final String PROTOCOL_KEY = "paxos.protocol=";
  private static final long SIMULATED_NS = 1_000_000_000L;
  private static final long LIVE_NS = 5_000_000_000L;

  @Parameters(
      paramLabel = "FABRIC [-- OPTION...]",
      hideParamSyntax = true,
      description =
          "Fabric file; not with --mininet. Options after -- go to each `run`, `live run` or"
              + " `attach`.")
  private List<String> words = List.of();

  @Option(
      names = "--vary",
      paramLabel = "NAME=A,B,...",
      description =
          "The values of a workload's setting (clients=1,8), of a key of the fabric file"
              + " (links.loss=0%%,1%%), of baseline or of faults. May be repeated: the first is the"
              + " x axis, and the others give further curves. Default: "
              + LOAD
              + ", or nothing with --interval.")
  private List<String> varied = List.of();

  @Option(
      names = "--baseline",
      paramLabel = "A,B,...",
      description =
          "The curves: switches, hosts, unreplicated or unreplicated-switch. Default:"
              + " switches,hosts,unreplicated.")
  private @Nullable String baselines;

  @Option(
      names = OwnCode.PROTOCOL,
      paramLabel = "PATH:CLASS",
      description =
          "A further curve, for your own OrderingProtocol in the switches. May be" + " repeated.")
  private List<String> protocols = List.of();

  @Option(
      names = "--curve",
      paramLabel = "NAME=OPTIONS",
      description =
          "A curve with its own options of `run`, like 'fast=--set cost.member=1us'. May be"
              + " repeated, and replaces the default baselines.")
  private List<String> curves = List.of();

  @Option(names = "--live", description = "Run on Open vSwitch, and predict each point.")
  private boolean live;

  @Option(names = "--mininet", description = "Run in the running Mininet, and predict each point.")
  private boolean mininet;

  @Option(
      names = "--seeds",
      paramLabel = "A..B",
      converter = SoakVerb.SeedsConverter.class,
      description = "Each point runs once for each of these seeds. Default: 1..3.")
  private SeedRange seeds = new SeedRange(1, 3);

  @Option(
      names = "--workload",
      paramLabel = "KIND:SETTINGS",
      description =
          "The settings that all points share (docs/files/workload.md). Without think or rate,"
              + " clients do not pause. Default: kv.")
  private String workload = "kv";

  @Option(
      names = "--set",
      paramLabel = "KEY=VALUE",
      description = "Change a key of the fabric file for all points. May be repeated.")
  private List<String> changes = List.of();

  @Option(
      names = "--faults",
      paramLabel = "FILE",
      description = "Faults to inject into each run (docs/files/fault-file.md). Default: none.")
  private @Nullable String faults;

  @Option(
      names = "--duration",
      paramLabel = "TIME",
      converter = TimeConverter.class,
      description = "Length of each run's load. Default: 1s; with --live or --mininet, 5s.")
  private @Nullable Long durationNs;

  @Option(
      names = "--warm-up",
      paramLabel = "TIME",
      converter = TimeConverter.class,
      description =
          "Leave this beginning of each run out of its figures. Default: the first tenth.")
  private @Nullable Long warmUpNs;

  @Option(
      names = "--interval",
      paramLabel = "TIME",
      converter = TimeConverter.class,
      description = "Also draw the throughput over time, counted in intervals of this length.")
  private @Nullable Long intervalNs;

  /** {@code fabrics} reads a fabric file, whose protocol may give the curves their names. */
  Experiment experiment(Consumer<String> warnings, Function<String, Fabric> fabrics) {
    Map<String, CurveOptions> named = new LinkedHashMap<>();
    Grid grid = grid(named, protocolName(fabrics), warnings);
    Driver driver = driver();
    long usualNs = driver == Driver.SIMULATOR ? SIMULATED_NS : LIVE_NS;
    return new Experiment(
        driver,
        mininet ? null : fabric(),
        driverOptions(),
        grid,
        LongStream.rangeClosed(seeds.first(), seeds.last()).boxed().toList(),
        named,
        WorkloadText.of(workload),
        changes,
        faults,
        new Experiment.Times(
            Objects.requireNonNullElse(durationNs, usualNs), warmUpNs, intervalNs));
  }

  private Driver driver() {
    if (live && mininet) {
      throw BadFile.whole("--live", "cannot be combined with --mininet", "choose one");
    }
    return live ? Driver.LIVE : mininet ? Driver.MININET : Driver.SIMULATOR;
  }

  /** The fabric file, for any driver but Mininet. */
  private String fabric() {
    if (words.isEmpty() || words.getFirst().startsWith("-")) {
      throw BadFile.whole("sweep", "needs a fabric file", "name one, or add --mininet");
    }
    return words.getFirst();
  }

  /** The options after {@code --}. */
  private List<String> driverOptions() {
    if (mininet && !words.isEmpty() && !words.getFirst().startsWith("-")) {
      throw BadFile.whole(
          words.getFirst(), "--mininet takes Mininet's network", "leave the file out");
    }
    List<String> options = new ArrayList<>(words.subList(mininet ? 0 : 1, words.size()));
    boolean hasOwnProtocol =
        !protocols.isEmpty()
            || Stream.of(curves, changes, varied, words)
                .flatMap(List::stream)
                .anyMatch(each -> each.contains(PROTOCOL_KEY) || each.contains(OwnCode.PROTOCOL));
    // Only Paxos has a fast path, which would flatter it.
    if (live && hasOwnProtocol && !options.contains(Experiment.NO_FAST_PATH)) {
      options.add(Experiment.NO_FAST_PATH);
    }
    return options;
  }

  /** What the baselines run. */
  private String protocolName(Function<String, Fabric> fabrics) {
    String written =
        !mininet && fabrics.apply(fabric()).ownProtocol() instanceof UserClass type
            ? type.text()
            : "";
    String text =
        changes.stream()
            .filter(each -> each.startsWith(PROTOCOL_KEY))
            .reduce(written, (_, later) -> later);
    return text.contains(":") ? text.replaceFirst(".*[:.$]", "").replaceAll("\\W", "") : PAXOS;
  }

  /**
   * A later {@code --vary} or {@code --curve} replaces an earlier one of that name, so that scripts
   * can be adapted. Fills in the curves that have names.
   */
  private Grid grid(Map<String, CurveOptions> named, String protocol, Consumer<String> warnings) {
    Map<String, Variable> variables = new LinkedHashMap<>();
    variables.put(
        Variable.BASELINE,
        curves.isEmpty() ? Variable.USUAL_BASELINES : new Variable(Variable.BASELINE, List.of()));
    List<String> texts = new ArrayList<>(varied);
    WorkloadText shared = WorkloadText.of(workload);
    if (varied.isEmpty() && intervalNs == null && !shared.has("clients") && !shared.has("rate")) {
      texts.add(LOAD);
    }
    if (baselines != null) {
      texts.add(Variable.BASELINE + "=" + baselines);
    }
    texts.stream().map(Variable::parse).forEach(each -> variables.put(each.name(), each));
    variables.computeIfPresent(Variable.BASELINE, (_, each) -> each.plus(protocols));
    if (!curves.isEmpty() || !protocol.equals(PAXOS)) {
      Stream.concat(
              curves.stream().map(CurveOptions::parse),
              Objects.requireNonNull(variables.remove(Variable.BASELINE)).values().stream()
                  .map(each -> CurveOptions.ofBaseline(each, protocol)))
          .forEach(each -> {
            CurveOptions former = named.put(each.name(), each);
            if (former != null && !former.equals(each)) {
              warnings.accept(
                  "the curve %s is replaced by a later curve or baseline of that name; to draw both, rename it"
                      .formatted(Printable.quoted(each.name())));
            }
          });
      variables.putIfAbsent(
          Variable.CURVE, new Variable(Variable.CURVE, List.copyOf(named.keySet())));
    }
    return Grid.of(List.copyOf(variables.values()), seeds.size());
  }
}
