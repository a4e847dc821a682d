package io.quorate.cli;

import io.quorate.fabric.FabricSetting;
import io.quorate.fabric.app.Workload;
import io.quorate.fabric.file.BadFile;
import io.quorate.fabric.file.Entry;
import io.quorate.fabric.file.Nearest;
import io.quorate.fabric.file.Units;
import io.quorate.ovs.run.LiveRunDirectory;
import io.quorate.sweep.Driver;
import io.quorate.sweep.Grid;
import io.quorate.sweep.Variable;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Turns a point of a sweep into a command line. The sweep runs the very line that it prints. */
final class PointCommands {

  private static final String FAULTS = "faults";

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

  private final SweepOptions options;
  private final Driver driver;

  PointCommands(SweepOptions options) {
    this.options = options;
    this.driver = options.driver();
    for (String each : options.changes) {
      if (workloadSettings().stream().anyMatch(name -> isOf(each, name))) {
        throw BadFile.whole(
            "--set " + each, "is a setting of the workload", "write --workload kv:" + each);
      }
    }
  }

  /** Refuses a name that is no setting and no key. The runs' own checks find all other mistakes. */
  static void requireKnown(Variable variable) {
    String name = variable.name();
    List<String> known = new ArrayList<>(workloadSettings());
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

  private static List<String> workloadSettings() {
    Stream<String> written =
        Stream.of(Workload.DEFAULT.toString().split("[:,]"))
            .skip(1)
            .map(each -> each.split("=", 2)[0]);
    return Stream.concat(written, Stream.of("rate")).toList();
  }

  private static boolean isFabricKey(String name) {
    return name.contains(".") || FabricSetting.topKeys().contains(name);
  }

  /** The run of a point by the sweep's driver. */
  List<String> measuring(Grid.Point point, long seed) {
    List<String> words =
        new ArrayList<>(
            switch (driver) {
              case SIMULATOR -> List.of("run", options.fabric());
              case LIVE -> List.of("live", "run", options.fabric());
              case MININET -> List.of("attach", "--mininet");
            });
    words.addAll(setUp(point));
    words.addAll(load(point, seed));
    words.addAll(options.driverOptions());
    return words;
  }

  /** The simulated run that predicts a point of a live fabric. */
  List<String> predicting(Grid.Point point, long seed) {
    List<String> words = new ArrayList<>(List.of("run", options.fabric()));
    words.addAll(setUp(point));
    words.addAll(load(point, seed));
    return words;
  }

  /** The same for a run in Mininet, which has saved its network and its faults. */
  List<String> predicting(Grid.Point point, long seed, Path attached) {
    List<String> words = new ArrayList<>();
    words.addAll(List.of("run", attached.resolve(LiveRunDirectory.FABRIC).toString()));
    words.addAll(List.of("--faults", attached.resolve(LiveRunDirectory.FAULTS).toString()));
    words.addAll(load(point, seed));
    return words;
  }

  private List<String> setUp(Grid.Point point) {
    List<String> words = new ArrayList<>();
    String baseline = point.values().getOrDefault(Variable.BASELINE, "");
    boolean isProtocol = baseline.contains(":");
    if (isProtocol && driver != Driver.SIMULATOR) {
      throw BadFile.whole(
          SimulatorOptions.PROTOCOL, "runs only in the simulator", "leave out --" + driver.word());
    }
    add(words, isProtocol ? SimulatorOptions.PROTOCOL : "--baseline", baseline);
    options.changes.forEach(each -> add(words, "--set", each));
    point.values().entrySet().stream()
        .filter(each -> isFabricKey(each.getKey()))
        .forEach(each -> add(words, "--set", each.toString()));
    add(words, "--faults", point.values().getOrDefault(FAULTS, options.faults));
    return words;
  }

  private List<String> load(Grid.Point point, long seed) {
    List<String> words = new ArrayList<>();
    add(words, "--workload", workload(point));
    add(words, "--duration", Units.time(options.durationNs()));
    add(words, "--warm-up", options.warmUpNs == null ? null : Units.time(options.warmUpNs));
    add(words, "--interval", options.intervalNs == null ? null : Units.time(options.intervalNs));
    add(words, "--seed", Long.toString(seed));
    return words;
  }

  /** The point's settings take the place of the shared ones. */
  String workload(Grid.Point point) {
    String[] shared = options.workload.split(":", 2);
    List<String> settings =
        new ArrayList<>(shared.length < 2 ? List.of() : List.of(shared[1].split(",", -1)));
    for (String name : workloadSettings()) {
      String value = point.values().get(name);
      if (value != null) {
        settings.removeIf(each -> isOf(each, name));
        settings.add(name + "=" + value);
      }
    }
    if (settings.stream().noneMatch(each -> isOf(each, "think") || isOf(each, "rate"))) {
      settings.add("think=0");
    }
    return settings.stream().collect(Collectors.joining(",", shared[0] + ":", ""));
  }

  private static boolean isOf(String setting, String name) {
    return setting.split("=", 2)[0].strip().equals(name);
  }

  private static void add(List<String> words, String option, @Nullable String value) {
    if (value != null) {
      words.addAll(List.of(option, value));
    }
  }
}
