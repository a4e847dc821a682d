package io.quorate.ovs.replay;

import io.quorate.base.file.BadFile;
import io.quorate.base.file.TextFile;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.FabricFile;
import io.quorate.fabric.tally.SlotLog;
import io.quorate.fabric.trace.TraceLog;
import io.quorate.ovs.record.InputLogReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Replays all recordings of a live run in time order, under the simulator's observers. */
public record ReplayedRun(List<ReplayReport> instances, List<String> violations) {

  private static final int VIOLATIONS_MAX = 10;

  /** Of one instance, {@code S1-0-2.inputs} comes before {@code S1-0-10.inputs}. */
  private static final Comparator<Path> LIVES_IN_ORDER =
      Comparator.<Path>comparingInt(each -> each.toString().length())
          .thenComparing(Comparator.naturalOrder());

  public ReplayedRun {
    instances = List.copyOf(instances);
    violations = List.copyOf(violations);
  }

  public boolean isFine() {
    return isSame() && violations.isEmpty();
  }

  /** True if every recording was executed, and gave its digests again. */
  public boolean isSame() {
    return isExecuted() && instances.stream().allMatch(ReplayReport::agrees);
  }

  /** False if some recording was only read, so that nothing has checked it. */
  public boolean isExecuted() {
    return instances.stream().allMatch(ReplayReport::isExecuted);
  }

  public static ReplayedRun of(Path fabricFile, Path inputs) {
    return of(fabricFile, inputs, SlotLog.NONE, TraceLog.NONE);
  }

  /**
   * Replays the recordings in {@code inputs}; a missing or foreign file is a {@link BadFile}.
   *
   * @param timeline receives the events with the recordings' own times
   */
  public static ReplayedRun of(Path fabricFile, Path inputs, SlotLog slots, TraceLog timeline) {
    return of(FabricFile.read(fabricFile), fabricFile, inputs, slots, timeline);
  }

  /** As above, with a fabric that may have other classes than its file. */
  public static ReplayedRun of(
      Fabric fabric, Path fabricFile, Path inputs, SlotLog slots, TraceLog timeline) {
    String text;
    List<Path> logs;
    try (Stream<Path> files = Files.list(inputs)) {
      text = TextFile.read(fabricFile).text();
      logs =
          files
              .filter(each -> each.toString().endsWith(".inputs"))
              .filter(InputLogReader::isBegun)
              .sorted(LIVES_IN_ORDER)
              .toList();
    } catch (IOException e) {
      throw BadFile.whole(
          inputs.toString(), "cannot be read: " + e.getMessage(), "name a live run's directory");
    }
    List<String> violations = new ArrayList<>();
    ReplayTrace trace = new ReplayTrace(fabric, timeline);
    List<GroupObservers> groups =
        fabric.perService().stream()
            .map(serviceFabric ->
                watch(serviceFabric, fabric.others().isEmpty(), violations, slots, trace))
            .toList();
    Map<String, Long> offsetsNs = RecordingClocks.read(inputs);
    List<InstanceReplay> instances = new ArrayList<>();
    try {
      for (Path log : logs) {
        InstanceReplay instance = new InstanceReplay(log, fabric, text, groups, trace);
        instance.place(offsetsNs.getOrDefault(String.valueOf(log.getFileName()), 0L), instances);
        instances.add(instance);
      }
      run(instances, trace);
      return new ReplayedRun(instances.stream().map(InstanceReplay::report).toList(), violations);
    } finally {
      instances.forEach(InstanceReplay::close);
    }
  }

  private static GroupObservers watch(
      Fabric serviceFabric,
      boolean isAlone,
      List<String> violations,
      SlotLog slots,
      ReplayTrace trace) {
    int group = serviceFabric.group().id();
    return new GroupObservers(
        breach -> {
          if (violations.size() < VIOLATIONS_MAX) {
            violations.add(breach.invariant().name() + ", group " + group + ": " + breach.what());
            trace.violated(isAlone ? breach : breach.inGroup(group));
          }
        },
        group,
        slots);
  }

  /** Always steps the instance with the earliest next input. */
  private static void run(List<InstanceReplay> instances, ReplayTrace trace) {
    while (true) {
      InstanceReplay first = null;
      for (InstanceReplay each : instances) {
        if (each.nextNs() != Long.MAX_VALUE && (first == null || each.nextNs() < first.nextNs())) {
          first = each;
        }
      }
      if (first == null) {
        return;
      }
      trace.advanceTo(first.nextNs());
      first.step();
    }
  }
}
