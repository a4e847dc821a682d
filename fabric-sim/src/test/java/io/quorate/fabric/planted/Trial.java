package io.quorate.fabric.planted;

import io.quorate.check.verdict.Budget;
import io.quorate.check.verdict.Verdict;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.TestFabrics;
import io.quorate.fabric.app.Protocol;
import io.quorate.fabric.app.ProvidedStore;
import io.quorate.fabric.app.Workload;
import io.quorate.fabric.campaign.FabricScenarios;
import io.quorate.fabric.campaign.SeedRun;
import io.quorate.fabric.fault.Disturbances;
import io.quorate.fabric.fault.Fault;
import io.quorate.fabric.fault.FaultSchedule;
import io.quorate.fabric.fault.ServerHabit;
import io.quorate.fabric.fault.TimedFault;
import io.quorate.fabric.run.Figure;
import io.quorate.fabric.run.RunResult;
import io.quorate.fabric.run.Scenario;
import io.quorate.sim.swarm.DrawnServers;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.LongFunction;
import java.util.stream.Stream;

/**
 * The campaign on a fabric that ships: a seed's run, as {@code quorate soak} makes it. Gives the
 * invariants that did not hold; none if it was fine.
 */
public final class Trial implements BiFunction<String, Long, List<String>> {

  private static final long DURATION_NS = 8_000_000_000L;

  /** What a history needs that is fine; where an invariant did not hold, the rest may stay open. */
  private static final Budget BUDGET = Budget.of(Duration.ofSeconds(2));

  private static final long STRAY_NS = 200_000_000;
  private static final long QUIET_NS = 2_000_000_000;
  private static final long BETWEEN_LOOKS_NS = 213_000_000;
  private static final long REBOOT_NS = 1_000_000_000;

  private final Map<String, LongFunction<Scenario>> campaigns = new TreeMap<>();

  /** {@code name} is a fabric's, perhaps with a suffix of {@link Hunt}. */
  static LongFunction<Scenario> campaign(String name) {
    Fabric fabric =
        TestFabrics.shipped(
            name.replaceFirst(
                String.join(
                    "|",
                    Hunt.REDIS,
                    Hunt.LASTING,
                    Hunt.STRAY,
                    Hunt.BATCHES,
                    Hunt.QUIET,
                    Hunt.BRIEF_LOSS,
                    Hunt.UNSURE,
                    Hunt.RESTARTS,
                    Hunt.FULL_DISK,
                    Hunt.STALLED,
                    Hunt.REFUSING),
                ""));
    Workload workload = name.endsWith(Hunt.REDIS) ? Workload.parse("redis") : Workload.DEFAULT;
    if (name.endsWith(Hunt.STRAY)) {
      FaultSchedule stray =
          DrawnServers.with(
              EnumSet.of(ServerHabit.DETERMINISTIC, ServerHabit.STRAY), FaultSchedule.NONE);
      return seed -> new Scenario(fabric, workload, stray, seed, STRAY_NS, Protocol.KEY_VALUE);
    }
    if (name.endsWith(Hunt.BATCHES)) {
      return withReboot(fabric, EnumSet.of(ServerHabit.BATCHES));
    }
    if (name.endsWith(Hunt.UNSURE)) {
      return withReboot(
          fabric, EnumSet.of(ServerHabit.GREETING, ServerHabit.QUIET, ServerHabit.WRONG_REPLAY));
    }
    if (name.endsWith(Hunt.RESTARTS)) {
      List<TimedFault> reboots =
          Stream.of("h1", "h2")
              .map(host -> new TimedFault(BETWEEN_LOOKS_NS, 0, new Fault.HostReboot(host)))
              .toList();
      FaultSchedule faults = Disturbances.addTo(new FaultSchedule(reboots));
      Workload busy = Workload.parse("kv:think=0");
      return seed -> new Scenario(fabric, busy, faults, seed, 2 * STRAY_NS, Protocol.KEY_VALUE);
    }
    if (name.endsWith(Hunt.FULL_DISK)) {
      FaultSchedule full =
          Disturbances.addTo(
              DrawnServers.with(EnumSet.of(ServerHabit.FULL_DISK), FaultSchedule.NONE));
      return seed -> new Scenario(fabric, workload, full, seed, STRAY_NS, Protocol.KEY_VALUE);
    }
    if (name.endsWith(Hunt.STALLED)) {
      TimedFault pause = new TimedFault(STRAY_NS / 2, STRAY_NS / 25, new Fault.HostPause("h2"));
      FaultSchedule faults =
          Disturbances.addTo(
              DrawnServers.with(
                  EnumSet.of(ServerHabit.SMALL_SOCKET), new FaultSchedule(List.of(pause))));
      Workload busy = Workload.parse("memcached:clients=12,think=0,appends=0,bytes=1250");
      return seed -> new Scenario(fabric, busy, faults, seed, STRAY_NS, Protocol.MEMCACHED);
    }
    if (name.endsWith(Hunt.BRIEF_LOSS)) {
      Fault cut = new Fault.Partition(List.of("S1"), List.of("S2", "S3"), true);
      FaultSchedule brief =
          new FaultSchedule(List.of(new TimedFault(STRAY_NS, STRAY_NS / 10, cut)));
      return seed -> new Scenario(fabric, workload, brief, seed, QUIET_NS, Protocol.KEY_VALUE);
    }
    if (name.endsWith(Hunt.QUIET)) {
      List<TimedFault> losses =
          fabric.links().stream()
              .filter(link -> link.name().matches(".*h\\d.*"))
              .map(link -> new TimedFault(0, QUIET_NS, new Fault.Loss(link.name(), 0.05)))
              .toList();
      FaultSchedule quiet =
          DrawnServers.with(EnumSet.of(ServerHabit.QUIET), new FaultSchedule(losses));
      return seed -> new Scenario(fabric, workload, quiet, seed, QUIET_NS, Protocol.KEY_VALUE);
    }
    FabricScenarios campaign =
        new FabricScenarios(
            fabric, workload, DURATION_NS, ProvidedStore.orProtocol(fabric, workload));
    if (name.endsWith(Hunt.REFUSING)) {
      return campaign::refusing;
    }
    return name.endsWith(Hunt.LASTING) ? campaign::lasting : campaign;
  }

  private static LongFunction<Scenario> withReboot(Fabric fabric, Set<ServerHabit> habits) {
    TimedFault reboot = new TimedFault(REBOOT_NS, 0, new Fault.HostReboot("h2"));
    FaultSchedule faults = DrawnServers.with(habits, new FaultSchedule(List.of(reboot)));
    return seed ->
        new Scenario(fabric, Workload.DEFAULT, faults, seed, 2 * REBOOT_NS, Protocol.KEY_VALUE);
  }

  @Override
  public List<String> apply(String name, Long seed) {
    LongFunction<Scenario> campaign = campaigns.computeIfAbsent(name, Trial::campaign);
    SeedRun run = SeedRun.of(campaign, seed);
    RunResult result = run.execute(BUDGET);
    if (result.verdict() instanceof Verdict.Invalid wrong) {
      OneVerdict.require(run.scenario(), wrong);
    }
    Stream<String> broken =
        result.violations().stream().map(each -> each.invariant() + ": " + each.what());
    Stream<String> judged =
        result.verdict() instanceof Verdict.Invalid invalid
            ? Stream.of("linearizability: " + invalid.explanation())
            : Stream.empty();
    Stream<String> needless =
        name.endsWith(Hunt.BRIEF_LOSS) && result.count(Figure.ELECTIONS) > 0
            ? Stream.of("needless election: the leader has lost only a few frames")
            : Stream.empty();
    return Stream.of(broken, judged, needless).flatMap(each -> each).toList();
  }
}
