package io.quorate.ovs.sampling;

import io.quorate.fabric.Sampling;
import io.quorate.fabric.Switch;
import io.quorate.fabric.collector.Collector;
import io.quorate.fabric.export.DatagramDecoder;
import io.quorate.fabric.export.DatagramSink;
import io.quorate.fabric.export.Statistic;
import io.quorate.fabric.flow.Action;
import io.quorate.fabric.flow.CountedFlow;
import io.quorate.fabric.plan.FlowBook;
import io.quorate.fabric.report.Label;
import io.quorate.fabric.sampling.SamplerResults;
import io.quorate.fabric.sampling.SamplerTables;
import io.quorate.fabric.sampling.Selection;
import io.quorate.fabric.tally.SwitchTally;
import io.quorate.fabric.trace.SampleCapture;
import io.quorate.ovs.port.NetworkNamespace;
import io.quorate.ovs.topology.LiveFabric;
import io.quorate.ovs.topology.TopologyException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Receives the samples of a live run in the switches' network namespace, records them and sends
 * them to the collector.
 */
public final class LiveSampling implements AutoCloseable {
  private static final long POLL_MS = 50;
  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  private final Sampling settings;
  private final Collector collector = new Collector(Collector.Grouping.SAMPLER);
  private final CollectorSocket socket;
  private final ExportSocket export;
  private final SampleCapture capture;
  private final DatagramDecoder decoder;
  private final List<CopiedFrames> copies = new ArrayList<>();
  private final Set<Integer> copiedIds = new HashSet<>();
  private final CompletableFuture<Void> receiving;
  private long startNs;
  private volatile boolean started;
  private volatile boolean stopped;

  private LiveSampling(
      LiveFabric live, Sampling settings, Path directory, Consumer<String> logger) {
    this.settings = settings;
    this.socket =
        NetworkNamespace.callIn(
            live.switchNamespace(), () -> CollectorSocket.bind(LiveFabric.IPFIX_TARGET));
    try {
      live.restartExporters();
      this.capture = new SampleCapture(directory.resolve(SampleCapture.NAME));
    } catch (TopologyException | UncheckedIOException e) {
      socket.close();
      throw e;
    }
    this.export = new ExportSocket(settings.collector(), logger);
    DatagramSink sink = collector.andThen(capture).andThen(export);
    subscribeToCopies(live, sink, logger);
    SampleRelay relay = new SampleRelay(live.fabric(), sink);
    this.decoder =
        new DatagramDecoder(sample -> {
          if (started) {
            relay.accept(sample);
          }
        });
    this.receiving =
        CompletableFuture.runAsync(
            this::receive, task -> Thread.ofPlatform().daemon().name("samples").start(task));
  }

  private void subscribeToCopies(LiveFabric live, DatagramSink sink, Consumer<String> logger) {
    FlowBook book = new FlowBook(live.fabric());
    for (Switch each : live.fabric().switches()) {
      SamplerTables samplers = book.samplers(each);
      List<Integer> ids =
          samplers.selections().stream().filter(Selection::isCopied).map(Selection::id).toList();
      if (!ids.isEmpty()) {
        copiedIds.addAll(ids);
        copies.add(
            new CopiedFrames(
                live.dial(each.name(), TIMEOUT), samplers, settings.headerBytes(), sink, logger));
      }
    }
    copies.forEach(CopiedFrames::subscribe);
  }

  /** Null if the fabric has no sampling. */
  public static @Nullable LiveSampling open(
      LiveFabric live, Path directory, Consumer<String> logger) {
    Sampling settings = live.fabric().sampling();
    return settings == null ? null : new LiveSampling(live, settings, directory, logger);
  }

  /** Samples count from now on, as the run's flow counters do. */
  public void start() {
    startNs = System.currentTimeMillis() * 1_000_000;
    started = true;
    copies.forEach(CopiedFrames::start);
  }

  private void receive() {
    while (!stopped) {
      socket.poll(decoder, POLL_MS);
      copies.forEach(CopiedFrames::export);
    }
  }

  /** Stops receiving, and returns the summary's lines by their labels. */
  public Map<String, String> finish(List<SwitchTally> counted) {
    stop();
    if (started) {
      capture.observed(startNs, System.currentTimeMillis() * 1_000_000);
    }
    if (counted.isEmpty()) {
      return Map.of(Label.SAMPLERS.word(), "not compared: the flow counters could not be read");
    }
    List<CountedFlow> flows = counted.stream().flatMap(each -> each.flows().stream()).toList();
    Map<String, String> lines = new LinkedHashMap<>();
    for (Sampling.Rule rule : settings.flows()) {
      lines.put(Label.SAMPLER.word() + " " + rule.name(), summary(rule, flows));
    }
    if (settings.flows().stream().anyMatch(Sampling.Rule::selectsDrops)) {
      lines.put(Label.TABLE_MISSES.word(), SamplerTables.misses(flows) + " counted, not sampled");
    }
    long lost = decoder.statistics().get(Statistic.LOST_RECORDS);
    if (lost > 0) {
      lines.put(Label.SAMPLES_LOST.word(), lost + " on the way from Open vSwitch");
    }
    return lines;
  }

  private String summary(Sampling.Rule rule, List<CountedFlow> flows) {
    int id = settings.flows().indexOf(rule) + 1;
    long pool = SamplerTables.pool(flows, id);
    if (copiedIds.contains(id)) {
      long received = copies.stream().mapToLong(each -> each.received(id)).sum();
      return "%s, %s copies received"
          .formatted(
              SamplerResults.of(collector, rule.name(), rule.oneIn(), pool).text(), received);
    }
    double oneIn = (double) Action.Sample.CERTAIN / SamplerTables.probability(rule);
    return SamplerResults.of(collector, rule.name(), oneIn, pool).text();
  }

  private void stop() {
    stopped = true;
    try {
      receiving.join();
    } catch (CompletionException e) {
      throw new TopologyException("cannot record the samples: " + e.getMessage(), e);
    }
  }

  @Override
  public void close() {
    try (socket;
        export;
        capture) {
      copies.forEach(CopiedFrames::close);
      stop();
    }
  }
}
