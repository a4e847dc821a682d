package io.quorate.fabric.campaign;

import io.quorate.base.file.BadFile;
import io.quorate.base.random.SeededRandom;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.FabricBuilder;
import io.quorate.fabric.Latency;
import io.quorate.fabric.Link;
import io.quorate.fabric.app.OwnMachine;
import io.quorate.fabric.app.Workload;
import io.quorate.fabric.fault.Change;
import io.quorate.fabric.fault.Fault;
import io.quorate.fabric.fault.FaultEffect;
import io.quorate.fabric.fault.FaultFile;
import io.quorate.fabric.fault.FaultSchedule;
import io.quorate.fabric.fault.TimedFault;
import io.quorate.fabric.run.Scenario;
import io.quorate.fabric.scenario.DiskTolerance;
import io.quorate.fabric.scenario.Spared;
import io.quorate.paxos.Durability;
import io.quorate.sim.nodes.ClusterContext;
import io.quorate.sim.swarm.Swarm;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Makes scenarios for a state machine in nodes. Each node has a switch of its own, and a link joins
 * any two switches.
 */
public final class NodeScenarios {

  private static final int SPARES = 2;
  private static final int CLIENTS_MAX = 6;
  private static final int LENGTH_SCALES = 4;
  private static final int CHANGES_ONE_IN = 3;
  private static final int EMPTY_FOUNDER_ONE_IN = 4;

  /** The tick of the shipped fabrics, so that the times in their fault files mean the same here. */
  private static final long TICK_NS = 1_000_000;

  private static final int ELECTION_TICKS = 50;

  /** Most faults begin this late, when the group exists and the first node leads it. */
  public static final long START_NS = 50 * TICK_NS;

  private static final long LATENCY_NS_LEAST = 10_000;
  private static final int LATENCY_SCALES = 6;

  /** Carries as much in an election timeout as 2.5 Mbit/s in the default one. */
  private static final long RATE_LEAST = 50_000_000;

  private static final int RATE_SCALES = 8;

  /**
   * A fabric must have a client and its switch. They take no part: callers are in the nodes'
   * processes.
   */
  private static final String EDGE = "WAN0";

  private static final String CLIENT = "c1";

  private final OwnMachine machine;
  private final int founders;
  private final long longestNs;
  private final Fabric fixed;
  private final Fabric changing;

  public NodeScenarios(OwnMachine machine, int founders, long longestNs) {
    this.machine = machine;
    this.founders = founders;
    this.longestNs = longestNs;
    this.fixed = mesh(0);
    this.changing = mesh(SPARES);
  }

  private Fabric mesh(int spares) {
    String[] names = names(1, founders + spares);
    FabricBuilder mesh =
        Fabric.builder("nodes")
            .switches(names)
            .switches(EDGE)
            .clients(EDGE, CLIENT)
            .link(EDGE, names[0]);
    for (int one = 0; one < names.length; one++) {
      mesh.serviceHosts(names[one], "h" + (one + 1));
      for (int other = one + 1; other < names.length; other++) {
        mesh.link(names[one], names[other]);
      }
    }

    return mesh.group(
            group -> {
              group
                  .members(names)
                  .leader(names[0])
                  .tick(Duration.ofNanos(TICK_NS))
                  .electionTicks(ELECTION_TICKS, 2 * ELECTION_TICKS)
                  .durability(Durability.DURABLE);
              if (spares > 0) {
                group.standby(names(founders + 1, names.length));
              }
            })
        .build();
  }

  private static String[] names(int first, int last) {
    return IntStream.rangeClosed(first, last).mapToObj(id -> "S" + id).toArray(String[]::new);
  }

  public Scenario withoutFaults(long seed) {
    return scenario(seed, fixed, FaultSchedule.NONE, endNs(seed));
  }

  private long endNs(long seed) {
    int halvings = 1 + random(seed, "length").nextInt(LENGTH_SCALES);
    return START_NS + (longestNs >> halvings);
  }

  /** Some runs have spare nodes and changes of members. */
  public Scenario drawn(long seed) {
    Fabric fabric = random(seed, "changes").nextInt(CHANGES_ONE_IN) == 0 ? changing : fixed;
    boolean disksHang = random(seed, "hangs").nextBoolean();
    FaultSchedule drawn =
        Swarm.drawSparingHosts(fabric, random(seed, "faults"), START_NS, endNs(seed));
    List<TimedFault> faults =
        Stream.concat(earlyLearner(seed, fabric), withWitnesses(fabric, drawn.faults()))
            .map(each -> each.with(withMajorities(withoutEdge(each.fault()))))
            .map(each -> disksHang ? each.with(hanging(each.fault())) : each)
            .filter(each -> !Spared.IMPOSSIBLE_FOR_NODES.when(!appliesToNodes(each.fault())))
            .toList();
    List<TimedFault> all = Stream.concat(emptyFounder(seed, faults), faults.stream()).toList();
    return scenario(seed, fabric, FaultSchedule.keeping(all), endNs(seed));
  }

  /**
   * Removes the faults that could silence the witnesses of an older copy. Some scripts stop a
   * witness a few ticks after an older copy has started. A node is then still loading its snapshot,
   * and has asked nobody.
   */
  private static Stream<TimedFault> withWitnesses(Fabric fabric, List<TimedFault> faults) {
    return faults.stream()
        .filter(other ->
            other.fault() instanceof Fault.Reconfigure
                || faults.stream().noneMatch(each -> DiskTolerance.mayHide(fabric, each, other)));
  }

  /** Half of the groups with spare nodes have a learner from the start. */
  private Stream<TimedFault> earlyLearner(long seed, Fabric fabric) {
    if (!fabric.group().hasReserve() || random(seed, "learner").nextBoolean()) {
      return Stream.empty();
    }
    Change change = new Change.Steps(List.of(), List.of(), List.of("S" + (founders + SPARES)));
    return Stream.of(
        new TimedFault(START_NS, 0, new Fault.Reconfigure(fabric.group().id(), change)));
  }

  /**
   * A founder may lose its disk while the group is created, if no other vote is ever taken away.
   */
  private Stream<TimedFault> emptyFounder(long seed, List<TimedFault> later) {
    SeededRandom random = random(seed, "founders");
    boolean canSpareOne =
        founders >= 3
            && later.stream()
                .map(TimedFault::fault)
                .noneMatch(each ->
                    FaultEffect.LOSES_VOTES.isOf(each) || each instanceof Fault.Reconfigure);
    if (Spared.DISKS_OF_A_QUORUM.when(!canSpareOne) || random.nextInt(EMPTY_FOUNDER_ONE_IN) > 0) {
      return Stream.empty();
    }
    Fault lost = new Fault.DiskLost("S" + (1 + random.nextInt(founders)));
    return Stream.of(
        new TimedFault(random.nextLong(START_NS >> random.nextInt(LENGTH_SCALES)), 0, lost));
  }

  /**
   * The scenarios with the faults of a file, whose times count from {@link #START_NS}. A run lasts
   * at least until the last fault with a fixed time has begun and ended.
   *
   * @throws BadFile if the file is invalid, or has a fault that nodes cannot have
   */
  public LongFunction<Scenario> following(Path file) {
    FaultSchedule schedule =
        new FaultSchedule(
            read(file).faults().stream()
                .map(each -> each.isTimed() ? each.at(START_NS + each.atNs()) : each)
                .toList());
    long endNs =
        schedule.faults().stream()
            .mapToLong(each ->
                TICK_NS + (each.endNs() == TimedFault.UNTIL_HEALED ? each.atNs() : each.endNs()))
            .reduce(START_NS + longestNs, Math::max);
    return seed -> scenario(seed, changing, schedule, endNs);
  }

  /** The workload's timeout only sets the liveness bound; a node has its own timeouts. */
  private Scenario scenario(long seed, Fabric fabric, FaultSchedule faults, long endNs) {
    int clients = 1 + random(seed, "clients").nextInt(CLIENTS_MAX);
    Workload workload =
        Workload.parse("kv:reads=33,think=8ms,timeout-max=800ms,clients=" + clients);
    return new Scenario(
        withLinks(fabric, random(seed, "latencies"), random(seed, "rates")),
        workload,
        faults,
        seed,
        endNs,
        machine);
  }

  private static SeededRandom random(long seed, String purpose) {
    return new SeededRandom(seed).split(purpose);
  }

  private static Fabric withLinks(Fabric fabric, SeededRandom random, SeededRandom rates) {
    List<Link> between = fabric.switchLinks();
    List<Link> links = new ArrayList<>();
    for (Link link : fabric.links()) {
      long delayNs =
          between.contains(link)
              ? ClusterContext.anyScale(random, LATENCY_NS_LEAST, LATENCY_SCALES)
              : LATENCY_NS_LEAST;
      links.add(
          new Link(
              link.name(),
              link.a(),
              link.b(),
              new Latency.Constant(delayNs),
              between.contains(link)
                  ? RATE_LEAST << rates.nextInt(RATE_SCALES)
                  : link.bitsPerSecond(),
              link.queueFrames(),
              link.loss(),
              link.backup()));
    }
    return new Fabric(
            fabric.name(),
            fabric.mtuBytes(),
            fabric.service(),
            fabric.switches(),
            fabric.hosts(),
            links,
            fabric.group(),
            fabric.flows())
        .withCosts(fabric.costs());
  }

  private FaultSchedule read(Path file) {
    FaultSchedule schedule = FaultFile.read(file, changing);
    for (TimedFault each : schedule.faults()) {
      if (!appliesToNodes(withoutEdge(each.fault()))) {
        throw BadFile.whole(
            file.toString(),
            "\"" + each.describe() + "\" does not apply to nodes",
            "remove it; the Javadoc of NodeTrial lists their faults");
      }
    }
    return schedule;
  }

  private static boolean appliesToNodes(Fault fault) {
    return switch (fault) {
      case Fault.OfSwitch target when !isNode(target.node()) -> false;
      case Fault.Crash _, Fault.Reboot _, Fault.Pause _, Fault.HandOver _, Fault.ClockRate _ ->
          true;
      case Fault.DiskFull _, Fault.SlowDisk _, Fault.LogTorn _, Fault.DiskLost _ -> true;
      case Fault.LogLost _, Fault.DiskSetBack _, Fault.DiskForeign _ -> true;
      case Fault.ClockJump jump -> jump.ticks() > 0;
      case Fault.OfLink link -> !link.link().contains(EDGE);
      case Fault.Partition sides -> !sides.from().isEmpty() && !sides.to().isEmpty();
      case Fault.Reconfigure(int _, Change.Steps _) -> true;
      case Fault.Reconfigure(int _, Change.Whole whole) ->
          whole.phase1() == Change.DEFAULT && whole.phase2() == Change.DEFAULT;
      case Fault.FlowWipe _, Fault.DataPlaneDown _, Fault.ControllerCut _ -> true;
      case Fault.Messages _, Fault.OfHost _, Fault.Servers _, Fault.Disturb _ -> false;
      case Fault.ControllerDelay _, Fault.Reload _ -> false;
    };
  }

  /** Makes a slow disk so slow that a sync takes ten election timeouts or more. */
  private static Fault hanging(Fault fault) {
    return fault instanceof Fault.SlowDisk slow
        ? new Fault.SlowDisk(slow.node(), Fault.SlowDisk.TIMES_MOST)
        : fault;
  }

  private static boolean isNode(String name) {
    return !name.equals(EDGE) && !name.equals(CLIENT);
  }

  private static Fault withoutEdge(Fault fault) {
    return fault instanceof Fault.Partition(List<String> from, List<String> to, boolean oneWay)
        ? new Fault.Partition(
            from.stream().filter(NodeScenarios::isNode).toList(),
            to.stream().filter(NodeScenarios::isNode).toList(),
            oneWay)
        : fault;
  }

  /** A group of nodes has no other quorums than majorities. */
  private static Fault withMajorities(Fault fault) {
    return fault instanceof Fault.Reconfigure(int group, Change.Whole whole)
        ? new Fault.Reconfigure(
            group,
            new Change.Whole(whole.acceptors(), whole.learners(), Change.DEFAULT, Change.DEFAULT))
        : fault;
  }
}
