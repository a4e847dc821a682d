package io.quorate.fabric.controller;

import io.quorate.base.file.BadFile;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.Switch;
import io.quorate.fabric.flow.Names;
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
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * What all switches should hold under one configuration. A change of state takes two steps, so that
 * it can be withdrawn in between: {@link #compute}, then {@link #commit}.
 */
final class Plan {

  /**
   * An app's code has failed, or its table does not go with the others.
   *
   * @param app null if the tables do not fit together
   * @param switchName null if the app's facts have failed, which all switches use
   */
  record Failure(@Nullable App app, @Nullable String switchName, BadFile cause) {}

  private final List<App> apps;
  private final Snapshot snapshot;
  private final Map<String, DesiredSwitch> switches = new LinkedHashMap<>();

  private final Set<String> warnings = new LinkedHashSet<>();

  /** Those that may have an update, in the order in which they were added. */
  private final SortedSet<DesiredSwitch> changed =
      new TreeSet<>(Comparator.comparingInt(DesiredSwitch::position));

  private int added;

  /** Without switches. */
  Plan(AppPipeline pipeline, Snapshot snapshot) {
    this.apps = pipeline.apps();
    this.snapshot = snapshot;
  }

  /**
   * Computes all tables of a fabric from nothing, and throws {@link BadFile} if an app fails.
   *
   * @param previous the plan from which the first updates lead to this one; it is left unchanged
   */
  Plan(AppPipeline pipeline, NetworkState state, boolean samplerEntries, @Nullable Plan previous) {
    this(pipeline, Snapshot.of(pipeline, state.fabric(), state));
    Fabric fabric = state.fabric();
    FlowBook book = FlowBook.besideController(fabric, pipeline);
    if (previous != null) {
      previous.switches.values().forEach(each -> each.tables().forEach(snapshot::reuseParsed));
    }
    for (Switch each : fabric.switches()) {
      DesiredSwitch desired =
          add(
              each.name(),
              book.names(each),
              fabric.hasPaxos() ? Entries.NONE : book.written(each),
              samplerEntries ? book.appSamplers(each) : SamplerTables.NONE);
      if (previous != null) {
        desired.succeed(previous.switches.get(each.name()));
        changed.add(desired);
      }
    }
    snapshot.forgetParsed();
  }

  /** Computes a switch's tables, without an update. Throws {@link BadFile} if an app fails. */
  DesiredSwitch add(String name, Names names, Entries written, SamplerTables samplers) {
    DesiredSwitch desired = new DesiredSwitch(name, added++, names, written, samplers);
    try {
      desired.fill(snapshot, apps);
    } catch (BadFile e) {
      desired.tables().forEach(AppTable::release);
      throw e;
    }
    warnings.addAll(desired.takeWarnings());
    switches.put(name, desired);
    return desired;
  }

  void remove(String name) {
    DesiredSwitch removed = switches.remove(name);
    if (removed != null) {
      removed.tables().forEach(AppTable::release);
      changed.remove(removed);
    }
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
   * @return the tables to commit
   */
  List<AppTable> compute(Consumer<Failure> failed) {
    List<AppTable> tables = snapshot.refresh();
    snapshot.forEachFailedFacts((app, e) -> failed.accept(new Failure(app, null, e)));
    List<AppTable> good = new ArrayList<>();
    for (AppTable table : tables) {
      try {
        table.check();
        good.add(table);
      } catch (BadFile e) {
        failed.accept(new Failure(table.app(), table.switchName(), e));
      }
    }
    snapshot.forgetParsed();
    List<AppTable> fitting = new ArrayList<>();
    for (AppTable table : good) {
      try {
        switchNamed(table.switchName()).requireFit(table);
        fitting.add(table);
      } catch (BadFile e) {
        failed.accept(new Failure(null, table.switchName(), e));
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
