package io.quorate.fabric.controller;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.Switch;
import io.quorate.fabric.file.BadFile;
import io.quorate.fabric.pipeline.App;
import io.quorate.fabric.plan.FlowBook;
import io.quorate.fabric.plan.FlowBook.Entries;
import io.quorate.fabric.sampling.SamplerTables;
import io.quorate.fabric.switchapp.AppPipeline;
import io.quorate.fabric.switchapp.AppTable;
import io.quorate.fabric.switchapp.Snapshot;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * What all switches should hold under one configuration. A change of state takes two steps, so that
 * it can be withdrawn in between: {@link #compute}, then {@link #commit}.
 */
final class Plan {

  private final Snapshot snapshot;
  private final Map<String, DesiredSwitch> switches = new LinkedHashMap<>();

  private final Set<String> warnings = new LinkedHashSet<>();

  /** Those that may have an update, in the order of the fabric file. */
  private final SortedSet<DesiredSwitch> changed =
      new TreeSet<>(Comparator.comparingInt(DesiredSwitch::position));

  /**
   * Computes all tables from nothing, and throws {@link BadFile} if an app fails.
   *
   * @param previous the plan from which the first updates lead to this one; it is left unchanged
   */
  Plan(AppPipeline pipeline, NetworkState state, boolean samplerEntries, @Nullable Plan previous) {
    Fabric fabric = state.fabric();
    FlowBook book = FlowBook.besideController(fabric, pipeline);
    snapshot = Snapshot.of(pipeline, fabric, state);
    if (previous != null) {
      previous.switches.values().forEach(each -> each.tables().forEach(snapshot::reuseParsed));
    }
    for (Switch each : fabric.switches()) {
      DesiredSwitch desired =
          new DesiredSwitch(
              each.name(),
              switches.size(),
              book.names(each),
              fabric.hasPaxos() ? Entries.NONE : book.written(each),
              samplerEntries ? book.appSamplers(each) : SamplerTables.NONE);
      desired.fill(snapshot, pipeline.apps());
      warnings.addAll(desired.takeWarnings());
      switches.put(each.name(), desired);
      if (previous != null) {
        desired.succeed(previous.switches.get(each.name()));
        changed.add(desired);
      }
    }
    snapshot.forgetParsed();
  }

  Snapshot snapshot() {
    return snapshot;
  }

  Set<String> switchNames() {
    return switches.keySet();
  }

  DesiredSwitch switchNamed(String name) {
    DesiredSwitch found = switches.get(name);
    if (found == null) {
      throw new IllegalArgumentException("the fabric has no switch " + name);
    }
    return found;
  }

  /**
   * Runs the code of the apps whose inputs have changed. An app that fails keeps its facts and its
   * table.
   *
   * @param failed gets null for the app if the tables of a switch do not fit together
   * @return the tables to commit
   */
  List<AppTable> compute(BiConsumer<@Nullable App, BadFile> failed) {
    List<AppTable> tables = snapshot.refresh();
    snapshot.forEachFailedFacts(failed);
    List<AppTable> good = new ArrayList<>();
    for (AppTable table : tables) {
      try {
        table.check();
        good.add(table);
      } catch (BadFile e) {
        failed.accept(table.app(), e);
      }
    }
    snapshot.forgetParsed();
    List<AppTable> fitting = new ArrayList<>();
    for (AppTable table : good) {
      try {
        switchNamed(table.switchName()).requireFit(table);
        fitting.add(table);
      } catch (BadFile e) {
        failed.accept(null, e);
      }
    }
    return fitting;
  }

  void commit(List<AppTable> tables) {
    for (AppTable table : tables) {
      DesiredSwitch desired = switchNamed(table.switchName());
      desired.take(table);
      warnings.addAll(desired.takeWarnings());
      changed.add(desired);
    }
  }

  /** The warnings that tables have added since the last call, each once for all switches. */
  List<String> takeWarnings() {
    List<String> taken = List.copyOf(warnings);
    warnings.clear();
    return taken;
  }

  /** What has changed since the last call; at most one update for each switch. */
  List<Update> takeUpdates() {
    if (changed.isEmpty()) {
      return List.of();
    }
    List<Update> updates =
        changed.stream().map(DesiredSwitch::takeUpdate).filter(each -> !each.isEmpty()).toList();
    changed.clear();
    return updates;
  }
}
