package io.quorate.fabric.controller;

import io.quorate.base.file.BadFile;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.Latency;
import io.quorate.fabric.Link;
import io.quorate.fabric.flow.Names;
import io.quorate.fabric.pipeline.App;
import io.quorate.fabric.plan.FlowBook.Entries;
import io.quorate.fabric.sampling.SamplerTables;
import io.quorate.fabric.switchapp.AppPipeline;
import io.quorate.fabric.switchapp.Packet;
import io.quorate.fabric.switchapp.Reaction;
import io.quorate.fabric.switchapp.Snapshot;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Internal: runs apps that read one store, which is the caller's, for switches that come and go.
 * There is no fabric file, so the apps see no ports, hosts or links.
 */
@SuppressWarnings("JdkObsolete") // Apps are given a SortedMap.
public final class SharedPlan {

  private static final int MTU_BYTES = 1500;

  private final List<App> apps;
  private final Snapshot snapshot;
  private final Consumer<String> problems;
  private final Map<String, ExpiringMap> timers = new LinkedHashMap<>();
  private final Plan plan;
  private final Set<String> failingSwitches = new LinkedHashSet<>();
  private Set<String> reported = new LinkedHashSet<>();

  /**
   * Starts without switches; throws {@link BadFile} if an app cannot tell its facts.
   *
   * @param store a view; tell {@link #changed} of each change
   * @param problems is told the apps' warnings, and once when an app begins to fail
   */
  public SharedPlan(
      AppPipeline pipeline, SortedMap<String, String> store, Consumer<String> problems) {
    this.apps = pipeline.apps();
    this.problems = problems;
    Fabric none =
        Fabric.plain(
            "shared", MTU_BYTES, List.of(), List.of(), List.of(), null, new Latency.Constant(0));
    this.snapshot =
        Snapshot.of(
            pipeline,
            none,
            new Snapshot.State() {
              @Override
              public List<Link> liveLinks() {
                return List.of();
              }

              @Override
              public SortedMap<String, String> store(String app) {
                return store;
              }

              @Override
              public String storeName(String app) {
                return "";
              }

              @Override
              public SortedMap<String, String> timers(String app) {
                return timersOf(app).values();
              }
            });
    this.plan = new Plan(pipeline, snapshot);
  }

  private ExpiringMap timersOf(String app) {
    return timers.computeIfAbsent(app, _ -> new ExpiringMap(List.of()));
  }

  public void changed(String key) {
    snapshot.storeChanged(apps, key);
  }

  /** Computes a switch's tables, and keeps them current. Throws {@link BadFile} if an app fails. */
  public void add(String switchName) {
    remove(switchName);
    var _ = snapshot.refresh();
    try {
      var _ = plan.add(switchName, Names.NONE, Entries.NONE, SamplerTables.NONE);
    } finally {
      snapshot.forgetParsed();
    }
  }

  public void remove(String switchName) {
    plan.remove(switchName);
  }

  /** What any switch should hold. One that was not added is computed from nothing. */
  public Entries desired(String switchName) {
    if (plan.switchNames().contains(switchName)) {
      return plan.switchNamed(switchName).entries();
    }
    plan.takeWarnings().forEach(problems);
    add(switchName);
    var _ = plan.takeWarnings(); // The switch's owner reports them.
    Entries entries = desired(switchName);
    remove(switchName);
    return entries;
  }

  /** The update from what an added switch holds to its tables as of the last {@link #refresh}. */
  public Update since(String switchName, Entries installed) {
    return plan.switchNamed(switchName).since(installed);
  }

  /** Runs the code whose inputs have changed. An app that fails keeps its table. */
  public List<Update> refresh() {
    Set<String> failures = new LinkedHashSet<>();
    failingSwitches.clear();
    plan.commit(
        plan.compute(failure -> {
          failures.add(failure.cause().getMessage());
          String name = failure.switchName();
          failingSwitches.addAll(name == null ? plan.switchNames() : List.of(name));
        }));
    failures.stream().filter(line -> !reported.contains(line)).forEach(problems);
    reported = failures;
    plan.takeWarnings().forEach(problems);
    return plan.takeUpdates();
  }

  public boolean hasAnnouncements(String switchName) {
    return plan.switchNamed(switchName).hasAnnouncements();
  }

  /** What an added switch must send after the updates so far; each frame is returned once. */
  public List<PacketOut> takeAnnouncements(String switchName) {
    return plan.switchNamed(switchName).takeAnnouncements();
  }

  /** How many inputs the apps have read: a measure of their work that needs no clock. */
  public long reads() {
    return snapshot.reads();
  }

  /** True if a table of the switch is out of date, because its app has failed. */
  public boolean isFailing(String switchName) {
    return failingSwitches.contains(switchName);
  }

  /** Gives a frame to the app whose table sent it, and the app's reaction to the caller. */
  public void packetIn(int table, Packet packet, BiConsumer<App, Reaction> reactions) {
    for (App app : apps) {
      if (app.table() == table) {
        react(app, () -> snapshot.packetIn(app, packet), packet.timeNs(), reactions);
      }
    }
  }

  /** When to call {@link #expire}; {@link Long#MAX_VALUE} for never. */
  public long nextDeadlineNs() {
    return timers.values().stream()
        .mapToLong(ExpiringMap::nextExpiryNs)
        .min()
        .orElse(Long.MAX_VALUE);
  }

  /** Tells the apps of the timers whose time has come. */
  public void expire(long nowNs, BiConsumer<App, Reaction> reactions) {
    for (App app : apps) {
      ExpiringMap running = timersOf(app.name());
      while (running.nextExpiryNs() <= nowNs) {
        Store.Item timer = running.removeNext();
        react(app, () -> snapshot.expired(app, timer.key(), timer.value()), nowNs, reactions);
      }
    }
  }

  private void react(
      App app, Supplier<Reaction> code, long nowNs, BiConsumer<App, Reaction> reactions) {
    Reaction reaction;
    try {
      reaction = code.get();
    } catch (BadFile e) {
      problems.accept(e.getMessage());
      return;
    }
    if (timersOf(app.name()).hasRoomFor(reaction.timers())) {
      timersOf(app.name()).apply(reaction.timers(), nowNs);
      reactions.accept(app, reaction);
    } else {
      problems.accept("app " + app.name() + " has too many timers");
    }
  }
}
