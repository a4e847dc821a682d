package io.quorate.ovs.run;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.Switch;
import io.quorate.fabric.flow.CountedFlow;
import io.quorate.fabric.report.LostFrames;
import io.quorate.fabric.sampling.SamplerTables;
import io.quorate.fabric.tally.FlowsFile;
import io.quorate.fabric.tally.SlotsFile;
import io.quorate.fabric.tally.SwitchTally;
import io.quorate.fabric.trace.TraceLog;
import io.quorate.openflow.Detours;
import io.quorate.openflow.FlowStatistics;
import io.quorate.openflow.OpenFlowException;
import io.quorate.openflow.OpenFlowSwitch;
import io.quorate.openflow.OpenFlowVersion;
import io.quorate.ovs.replay.ReplayedRun;
import io.quorate.ovs.switchprocess.CachedCounts;
import io.quorate.ovs.switchprocess.Claims;
import io.quorate.ovs.topology.Deployment;
import io.quorate.ovs.topology.TopologyException;
import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Collects the lost frames of a live run, and its flow counters and slots for {@link
 * io.quorate.fabric.tally.Comparison}. Claims, and flows with unsupported fields or actions are
 * left out.
 */
public final class RunCounters {

  /** One Open vSwitch thread serves all bridges; on a busy machine its hello takes seconds. */
  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  /** The switch may have just been restarted. */
  private static final int TRIES_MAX = 3;

  private static final String UNREADABLE = "the flow counters could not be read: ";
  private static final Comparator<CountedFlow> AS_TABLES_ARE_READ =
      Comparator.<CountedFlow>comparingInt(each -> each.flow().table())
          .thenComparingInt(each -> -each.flow().priority())
          .thenComparing(each -> each.flow().match().toString());

  private final Fabric fabric;
  private final Supplier<List<SwitchTally>> reader;
  private final List<SwitchTally> before;
  private final Map<Integer, Long> firstSlots;
  private final Supplier<LostFrames> losses;
  private final LostFrames lostBefore;
  private final LostFrames lost = new LostFrames();

  /** Reads the counters before the first request. */
  public RunCounters(
      Deployment live,
      Map<Integer, Long> firstSlots,
      Supplier<LostFrames> ofProcesses,
      Consumer<String> logger) {
    this(
        live.fabric(),
        () -> read(live, logger),
        both(new LiveLosses(live, logger)::read, ofProcesses),
        firstSlots);
  }

  /** {@code reader} returns the counters of all switches, or none. */
  public RunCounters(
      Fabric fabric,
      Supplier<List<SwitchTally>> reader,
      Supplier<LostFrames> losses,
      Map<Integer, Long> firstSlots) {
    this.fabric = fabric;
    this.reader = reader;
    this.before = reader.get();
    this.firstSlots = Map.copyOf(firstSlots);
    this.losses = losses;
    this.lostBefore = losses.get();
  }

  public static Supplier<LostFrames> both(Supplier<LostFrames> one, Supplier<LostFrames> other) {
    return () -> {
      LostFrames sum = one.get();
      sum.addAll(other.get());
      return sum;
    };
  }

  /** The frames that were lost until {@link #writeFlows}. Callers may add more. */
  public LostFrames lost() {
    return lost;
  }

  private void countDrops(SwitchTally tally) {
    tally.flows().stream()
        .filter(each -> each.flow().actions().isEmpty())
        .forEach(each -> lost.add(LostFrames.Cause.TABLES, tally.switchName(), each.packets()));
  }

  /** Writes and returns what was counted since; leaves no file if a switch cannot be read. */
  public List<SwitchTally> writeFlows(Path directory) throws IOException {
    List<SwitchTally> now = reader.get();
    lost.addAll(losses.get().since(lostBefore));
    if (now.size() == before.size() && !now.isEmpty()) {
      List<SwitchTally> counted =
          Stream.iterate(0, place -> place + 1)
              .limit(now.size())
              .map(place -> now.get(place).since(before.get(place)))
              .toList();
      Files.writeString(
          directory.resolve(FlowsFile.NAME),
          FlowsFile.text(counted.stream().map(this::withoutSamplers).toList()));
      counted.stream().map(this::withoutSamplers).forEach(this::countDrops);
      return counted;
    }
    return List.of();
  }

  /** The simulator samples without flow entries, and the two runs must compare. */
  private SwitchTally withoutSamplers(SwitchTally tally) {
    return fabric.sampling() == null
        ? tally
        : new SwitchTally(tally.switchName(), SamplerTables.removeFrom(tally.flows()));
  }

  /** Executes the run again, and writes what its slots hold; no file if nothing was recorded. */
  ReplayedRun replay(Path fabricFile, Path inputs, Path directory, TraceLog timeline)
      throws IOException {
    try (Stream<Path> logs = Files.list(inputs)) {
      if (logs.findAny().isEmpty()) {
        return ReplayedRun.of(fabricFile, inputs);
      }
    }
    try (SlotsFile file = SlotsFile.create(directory.resolve(SlotsFile.NAME))) {
      return ReplayedRun.of(
          fabricFile,
          inputs,
          (group, slot, value) -> {
            if (slot >= firstSlots.getOrDefault(group, 0L)) {
              file.delivered(group, slot, value);
            }
          },
          timeline);
    }
  }

  /** Reads in parallel, because each request waits for a round of the switch's main loop. */
  public static List<SwitchTally> read(Deployment live, Consumer<String> logger) {
    try (ExecutorService readers = Executors.newVirtualThreadPerTaskExecutor()) {
      live.awaitCounters();
      List<CompletableFuture<SwitchTally>> reading =
          live.switches().stream()
              .map(Switch::name)
              .map(each -> CompletableFuture.supplyAsync(() -> readPatiently(live, each), readers))
              .toList();
      return reading.stream().map(CompletableFuture::join).toList();
    } catch (TopologyException e) {
      logger.accept(UNREADABLE + e.getMessage());
    } catch (CompletionException e) {
      if (!(e.getCause() instanceof OpenFlowException cause)) {
        throw e;
      }
      logger.accept(UNREADABLE + cause.getMessage());
    }
    return List.of();
  }

  private static SwitchTally readPatiently(Deployment live, String switchName) {
    for (int tries = 1; true; tries++) {
      try {
        return read(live, switchName);
      } catch (OpenFlowException e) {
        if (tries == TRIES_MAX) {
          throw new OpenFlowException(switchName + ": " + e.getMessage(), e);
        }
      }
    }
  }

  static OpenFlowSwitch connect(Deployment live, String switchName) {
    return OpenFlowSwitch.connect(
        UnixDomainSocketAddress.of(live.openFlowSocket(switchName)),
        List.of(OpenFlowVersion.V13),
        TIMEOUT);
  }

  private static SwitchTally read(Deployment live, String switchName) {
    try (OpenFlowSwitch connection = connect(live, switchName)) {
      CachedCounts cached = CachedCounts.of(live, switchName);
      return new SwitchTally(
          switchName,
          connection.flowStatistics().stream()
              .filter(each -> !Claims.isClaim(each.flow()))
              .flatMap(each -> counted(each, live.isShared()))
              .map(cached::plus)
              .sorted(AS_TABLES_ARE_READ)
              .toList());
    }
  }

  /** On a shared switch flows stay as installed, because their notes name the fabric's tables. */
  private static Stream<CountedFlow> counted(FlowStatistics of, boolean shared) {
    return of
        .flow()
        .flow()
        .map(flow ->
            new CountedFlow(shared ? flow : Detours.written(flow), of.packets(), of.bytes()))
        .stream();
  }
}
