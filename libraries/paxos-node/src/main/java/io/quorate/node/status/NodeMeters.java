package io.quorate.node.status;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.FunctionTimer;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.TimeGauge;
import io.micrometer.core.instrument.binder.BaseUnits;
import io.quorate.node.engine.GroupHost;
import io.quorate.node.engine.GroupName;
import io.quorate.node.engine.NodeContext;
import io.quorate.node.engine.SystemEnvironment;
import io.quorate.node.log.FileDisk;
import io.quorate.trunk.PeerStats;
import io.quorate.trunk.Refusal;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A node's Micrometer meters. They read counters on demand, and cost nothing otherwise. */
public final class NodeMeters {

  private static final long SYNC_MS_MAX = 8192;

  private final NodeContext node;
  private final List<GroupHost> groups = new ArrayList<>();
  private final List<Binding> bindings = new ArrayList<>();
  private boolean closed;

  public NodeMeters(NodeContext node) {
    this.node = node;
  }

  public synchronized void bindTo(MeterRegistry registry) {
    if (!closed) {
      Binding binding = new Binding(registry);
      bindings.add(binding);
      binding.addNode();
      groups.forEach(binding::addGroup);
    }
  }

  public synchronized void add(GroupHost group) {
    groups.add(group);
    bindings.forEach(binding -> binding.addGroup(group));
  }

  public synchronized void remove(GroupName name) {
    groups.removeIf(group -> group.name().equals(name));
    bindings.forEach(binding -> binding.removeGroup(name.text()));
  }

  public synchronized void close() {
    closed = true;
    bindings.forEach(binding -> binding.meters.forEach(binding.registry::remove));
    bindings.clear();
  }

  /** The meters in one registry. */
  private final class Binding {
    private final MeterRegistry registry;
    private final Tags tags = Tags.of("node", Integer.toString(node.config().id()));
    private final List<Meter> meters = new ArrayList<>();

    Binding(MeterRegistry registry) {
      this.registry = registry;
    }

    void addNode() {
      NodeCounters counters = node.counters();
      for (NodeCounters.Outcome outcome : NodeCounters.Outcome.values()) {
        counter(
            "requests",
            "Requests that have ended",
            counters.requests(outcome)::sum,
            "outcome",
            tag(outcome));
      }
      counter("leader.changes", "New leaders that this node has seen", counters.leaderChanges::sum);
      String snapshots = "Snapshots written, installed or failed";
      counter("snapshots", snapshots, counters.snapshotsWritten::sum, "result", "written");
      counter("snapshots", snapshots, counters.snapshotsInstalled::sum, "result", "installed");
      counter("snapshots", snapshots, counters.snapshotsFailed::sum, "result", "failed");
      counter("frames.refused", "Malformed frames from peers", counters.framesRefused::sum);
      if (node.environment().disk() instanceof FileDisk disk) {
        addLog(disk);
      }
      if (node.environment() instanceof SystemEnvironment system) {
        addTrunk(system);
      }
    }

    private void addLog(FileDisk disk) {
      counter("log.syncs", "Completed syncs of the log", () -> disk.figures().syncs());
      for (long ms = 1; ms <= SYNC_MS_MAX; ms *= 2) {
        long ns = TimeUnit.MILLISECONDS.toNanos(ms);
        counter(
            "log.syncs.within",
            "Syncs of the log that took at most so many seconds",
            () -> disk.syncsWithin(ns),
            "seconds",
            Double.toString(ms / 1000.0));
      }
      counter("log.written.bytes", "Data appended to the log", () -> disk.figures().bytes());
      meters.add(
          TimeGauge.builder(
                  "quorate.log.sync.p99", () -> disk.figures().sync().p99Ns(), TimeUnit.NANOSECONDS)
              .description("The 99th percentile of all syncs since the node was opened")
              .tags(tags)
              .register(registry));
      meters.add(
          FunctionTimer.builder(
                  "quorate.log.sync",
                  disk,
                  log -> log.figures().syncs(),
                  FileDisk::totalSyncNs,
                  TimeUnit.NANOSECONDS)
              .description("Syncs of the log, each with the write before it")
              .tags(tags)
              .register(registry));
    }

    private void addTrunk(SystemEnvironment system) {
      gauge(
          "peers.connected",
          "Peers with an open connection",
          () -> system.trunkStats().peers().stream().filter(PeerStats::up).count());
      gauge(
          "peers.queue.bytes",
          "Data that waits to be sent to peers",
          () ->
              system.transport().queuedBytes()
                  + system.trunkStats().peers().stream().mapToLong(PeerStats::queuedBytes).sum());
      for (Refusal reason : Refusal.values()) {
        counter(
            "connections.refused",
            "Connections that were refused",
            () -> system.trunkStats().refusals().getOrDefault(reason, 0L),
            "reason",
            tag(reason));
      }
    }

    void addGroup(GroupHost group) {
      String[] name = {"group", group.name().text()};
      gauge(
          "group.leader",
          "The id of the group's leader, or 0",
          () -> group.status().current().leader(),
          name);
      gauge(
          "group.problem",
          "1 if the member reports a problem, otherwise 0",
          () -> group.status().current().problem().isPresent() ? 1 : 0,
          name);
      gauge("group.lag", "Slots that are chosen and not yet applied here", group::lagSlots, name);
      gauge("group.queue.requests", "Open requests", group.requests()::count, name);
      gauge("group.queue.bytes", "The size of the open requests", group.requests()::bytes, name);
    }

    void removeGroup(String name) {
      List<Meter> removed =
          meters.stream().filter(meter -> name.equals(meter.getId().getTag("group"))).toList();
      removed.forEach(registry::remove);
      meters.removeAll(removed);
    }

    private void gauge(
        String name, String description, Supplier<Number> value, String... moreTags) {
      meters.add(
          Gauge.builder("quorate." + name, value)
              .description(description)
              .baseUnit(unit(name))
              .tags(tags.and(moreTags))
              .register(registry));
    }

    /** Micrometer holds a counter's object only weakly, so that must be one that the node keeps. */
    private void counter(
        String name, String description, Supplier<Number> value, String... moreTags) {
      meters.add(
          FunctionCounter.builder("quorate." + name, node, _ -> value.get().doubleValue())
              .description(description)
              .baseUnit(unit(name))
              .tags(tags.and(moreTags))
              .register(registry));
    }

    /** Exporters append a unit to a name that lacks it, which would rename the other meters. */
    private static @Nullable String unit(String name) {
      return name.endsWith(".bytes") ? BaseUnits.BYTES : null;
    }

    private static String tag(Enum<?> value) {
      return value.name().toLowerCase(Locale.ROOT);
    }
  }
}
