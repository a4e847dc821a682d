package io.quorate.cli.sweep;

import io.quorate.base.file.BadFile;
import io.quorate.base.file.Entry;
import io.quorate.base.file.Nearest;
import io.quorate.base.file.Units;
import io.quorate.fabric.Baseline;
import io.quorate.fabric.FabricSetting;
import io.quorate.fabric.app.Workload;
import io.quorate.fabric.app.WorkloadText;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Turns a point of a sweep into a command line. The sweep runs the very line that it prints. */
public final class PointCommands {

  private static final String PROTOCOL = "--protocol";
  private static final String FAULTS = "faults";
  private static final String FIT = "fit";
  private static final List<String> SYSTEMS = List.of(Variable.BASELINE, Variable.CURVE);

  /** The keys that users are likely to name by their last word. */
  private static final List<String> USUAL_KEYS =
      List.of(
          "links.loss",
          "links.latency",
          "links.bandwidth",
          "links.queue",
          "paxos.members",
          "paxos.leader",
          "paxos.batch",
          "paxos.durability",
          "service.delivery",
          "cost.member",
          "cost.host");

  private final Experiment experiment;
  private final Driver driver;

  /** Refuses names that are no setting and no key. The runs' own checks find all other mistakes. */
  public PointCommands(Experiment experiment) {
    this.experiment = experiment;
    this.driver = experiment.driver();
    for (String each : experiment.changes()) {
      if (WorkloadText.names().contains(FabricSetting.parse(each).key())) {
        throw BadFile.whole(
            "--set " + each, "is a setting of the workload", "write --workload kv:" + each);
      }
    }
    experiment.grid().variables().forEach(this::requireKnown);
  }

  private void requireKnown(Variable variable) {
    String name = variable.name();
    if (name.equals(Variable.CURVE)) {
      variable.values().forEach(this::requireCurve);
      return;
    }
    List<String> known = new ArrayList<>(WorkloadText.names());
    known.addAll(List.of(Variable.BASELINE, FAULTS));
    if (known.contains(name) || isFabricKey(name)) {
      return;
    }
    Map<String, String> byWord = new LinkedHashMap<>();
    known.forEach(each -> byWord.put(each, each));
    USUAL_KEYS.forEach(each -> byWord.putIfAbsent(each.replaceFirst(".*\\.", ""), each));
    throw BadFile.whole(
        "--vary",
        Entry.quoted(name) + " is no setting of the workload, and no key of a fabric file",
        Nearest.of(name, byWord.keySet())
            .map(near -> "did you mean \"" + byWord.get(near) + "\"?")
            .orElse("see docs/test/experiments.md"));
  }

  private void requireCurve(String name) {
    if (!experiment.curves().containsKey(name)) {
      throw BadFile.whole(
          "--vary", "no curve is called " + Entry.quoted(name), "define it with --curve");
    }
  }

  private static boolean isFabricKey(String name) {
    return name.contains(".") || FabricSetting.topKeys().contains(name);
  }

  /** Round by round, so that a change in the machine's speed hits all curves alike. */
  public List<PlannedRun> measuring() {
    List<Grid.Point> points = experiment.grid().points();
    return experiment.seeds().stream()
        .flatMap(seed -> points.stream().map(point -> measuring(point, seed)))
        .toList();
  }

  private PlannedRun measuring(Grid.Point point, long seed) {
    List<String> words =
        new ArrayList<>(
            switch (driver) {
              case SIMULATOR -> List.of("run", fabric());
              case LIVE -> List.of("live", "run", fabric());
              case MININET -> List.of("attach", "--mininet");
            });
    words.addAll(setUp(point));
    words.addAll(load(point, seed));
    words.addAll(experiment.driverOptions());
    words.addAll(experiment.curve(point).others());
    if (driver == Driver.LIVE
        && comparesFabrics()
        && words.stream().noneMatch(each -> each.startsWith("--links"))) {
      words.addAll(List.of("--links", "emulated")); // The fabrics may differ only in short links.
    }
    return new PlannedRun(point, driver, seed, words);
  }

  /**
   * The runs from which a {@link Fit} is made: one client without faults, first unreplicated and
   * then with Paxos on hosts. The third repeats the first.
   */
  public List<PlannedRun> fitting() {
    List<PlannedRun> runs = new ArrayList<>();
    for (Baseline each : List.of(Baseline.UNREPLICATED, Baseline.HOSTS, Baseline.UNREPLICATED)) {
      SequencedMap<String, String> values = new LinkedHashMap<>();
      values.put(FIT, Integer.toString(runs.size() + 1));
      values.putAll(experiment.grid().points().getFirst().values());
      values.keySet().removeAll(List.of(Variable.CURVE, FAULTS));
      values.put(Variable.BASELINE, each.word());
      values.put("clients", "1");
      Grid.Point point = new Grid.Point(values);
      runs.add(measuring(point, experiment.seeds().getFirst()));
    }
    return runs;
  }

  /** The points that are the same experiment as a run of {@link #fitting}. */
  public List<Grid.Point> fitted() {
    List<Object> used = fitting().stream().map(each -> essence(each.point())).toList();
    return experiment.grid().points().stream()
        .filter(each -> used.contains(essence(each)))
        .toList();
  }

  private Object essence(Grid.Point point) {
    return List.of(
        Set.copyOf(setUp(point)),
        experiment.curve(point).others(),
        Workload.parse(workload(point)));
  }

  private String workload(Grid.Point point) {
    WorkloadText text = experiment.workload(point);
    return (isFit(point) ? text.without("rate").with("think", "0") : text).toString();
  }

  private static boolean isFit(Grid.Point point) {
    return point.values().containsKey(FIT);
  }

  private boolean comparesFabrics() {
    Map<String, String> first = experiment.grid().points().getFirst().values();
    return experiment.grid().points().stream()
        .flatMap(point -> point.values().entrySet().stream())
        .filter(each -> SYSTEMS.contains(each.getKey()) || isFabricKey(each.getKey()))
        .anyMatch(each -> !each.getValue().equals(first.get(each.getKey())));
  }

  /**
   * The simulated run that predicts a run on a real network. Mininet has no fabric file, so there
   * the prediction reads the two files that the run has saved.
   *
   * @param delays are added to the file's costs; null for none
   */
  public PlannedRun predicting(
      PlannedRun run, Path savedFabric, Path savedFaults, Fit.@Nullable Delays delays) {
    List<String> words = new ArrayList<>(List.of("run"));
    words.add(driver == Driver.MININET ? savedFabric.toString() : fabric());
    if (driver == Driver.MININET) {
      add(words, "--faults", savedFaults.toString());
    } else {
      words.addAll(setUp(run.point()));
    }
    if (delays != null) {
      add(words, "--set", "cost.link=" + Units.time(delays.linkNs()));
      add(words, "--set", "cost.client=" + Units.time(delays.clientNs()));
    }
    words.addAll(load(run.point(), run.seed()));
    return new PlannedRun(run.point(), Driver.SIMULATOR, run.seed(), words);
  }

  private String fabric() {
    return Objects.requireNonNull(experiment.fabric());
  }

  private List<String> setUp(Grid.Point point) {
    List<String> words = new ArrayList<>();
    String baseline = point.values().get(Variable.BASELINE);
    CurveOptions curve = experiment.curve(point);
    if (baseline != null) {
      add(words, baseline.contains(":") ? PROTOCOL : "--baseline", baseline);
    }
    experiment.changes().forEach(each -> add(words, "--set", each));
    words.addAll(curve.setUp());
    point.values().entrySet().stream()
        .filter(each -> isFabricKey(each.getKey()))
        .forEach(
            each -> add(words, "--set", each.getKey() + "=" + Variable.inYaml(each.getValue())));
    String faults = curve.faults() == null ? experiment.faults() : curve.faults();
    add(words, "--faults", isFit(point) ? null : point.values().getOrDefault(FAULTS, faults));
    return words;
  }

  private List<String> load(Grid.Point point, long seed) {
    Experiment.Times times = experiment.times();
    List<String> words = new ArrayList<>();
    add(words, "--workload", workload(point));
    add(words, "--duration", time(times.durationNs()));
    add(words, "--warm-up", time(times.warmUpNs()));
    add(words, "--interval", time(times.intervalNs()));
    add(words, "--seed", Long.toString(seed));
    return words;
  }

  private static @Nullable String time(@Nullable Long ns) {
    return ns == null ? null : Units.time(ns);
  }

  private static void add(List<String> words, String option, @Nullable String value) {
    if (value != null) {
      words.addAll(List.of(option, value));
    }
  }
}
