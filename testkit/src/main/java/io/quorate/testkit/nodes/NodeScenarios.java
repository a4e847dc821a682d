package io.quorate.testkit.nodes;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.FabricBuilder;
import io.quorate.fabric.Service;
import io.quorate.fabric.fault.Change;
import io.quorate.fabric.fault.Fault;
import io.quorate.fabric.fault.FaultFile;
import io.quorate.fabric.fault.FaultSchedule;
import io.quorate.fabric.fault.TimedFault;
import io.quorate.fabric.file.BadFile;
import io.quorate.fabric.random.SeededRandom;
import io.quorate.fabric.swarm.Swarm;
import io.quorate.paxos.Durability;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Makes the scenario of a seed. Faults are read and drawn as for a fabric whose switches stand for
 * the machines, with a link between any two.
 */
public final class NodeScenarios {

  private static final int SPARES = 2;
  private static final int CLIENTS_MAX = 6;
  private static final int LENGTH_SCALES = 4;
  private static final int CHANGES_ONE_IN = 3;

  /**
   * A fabric must have a client and its switch. They take no part: callers are in the nodes'
   * processes.
   */
  private static final String EDGE = "WAN0";

  private static final String CLIENT = "c1";

  private final int founders;
  private final long longestNs;
  private final Fabric fixed;
  private final Fabric changing;

  public NodeScenarios(int founders, long longestNs) {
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
      for (int other = one + 1; other < names.length; other++) {
        mesh.link(names[one], names[other]);
      }
    }
    int electionTicks = (int) (NodeScenario.ELECTION_NS / NodeScenario.TICK_NS);
    return mesh.group(
            group -> {
              group
                  .members(names)
                  .leader(names[0])
                  .tick(Duration.ofNanos(NodeScenario.TICK_NS))
                  .electionTicks(electionTicks, 2 * electionTicks)
                  .durability(Durability.DURABLE)
                  .delivery(Service.Delivery.STATE_MACHINE);
              if (spares > 0) {
                group.standby(names(founders + 1, names.length));
              }
            })
        .build();
  }

  private static String[] names(int first, int last) {
    return IntStream.rangeClosed(first, last).mapToObj(NodeScenario::name).toArray(String[]::new);
  }

  public NodeScenario withoutFaults(long seed) {
    SeededRandom random = new SeededRandom(seed).split("size");
    int clients = 1 + random.nextInt(CLIENTS_MAX);
    long lengthNs = longestNs >> (1 + random.nextInt(LENGTH_SCALES));
    return new NodeScenario(seed, founders, 0, clients, lengthNs, FaultSchedule.NONE);
  }

  /** Some runs have spare nodes and changes of members; the others may lose a disk. */
  public NodeScenario drawn(long seed) {
    NodeScenario calm = withoutFaults(seed);
    boolean changes = calm.random("changes").nextInt(CHANGES_ONE_IN) == 0;
    List<TimedFault> faults =
        Swarm.draw(changes ? changing : fixed, calm.random("faults"), 0, calm.lengthNs())
            .faults()
            .stream()
            .map(each -> each.with(withMajorities(withoutEdge(each.fault()))))
            .filter(each -> appliesToNodes(each.fault()))
            .toList();
    return new NodeScenario(
        seed,
        founders,
        changes ? SPARES : 0,
        calm.clients(),
        calm.lengthNs(),
        new FaultSchedule(faults));
  }

  /** The run lasts at least until the last fault with a fixed time has begun and ended. */
  public NodeScenario scheduled(long seed, FaultSchedule schedule) {
    long lengthNs = longestNs;
    for (TimedFault each : schedule.faults()) {
      long lastNs = each.endNs() == TimedFault.UNTIL_HEALED ? each.atNs() : each.endNs();
      lengthNs = Math.max(lengthNs, lastNs + NodeScenario.TICK_NS);
    }
    return new NodeScenario(
        seed, founders, SPARES, withoutFaults(seed).clients(), lengthNs, schedule);
  }

  /**
   * Reads a fault file.
   *
   * @throws BadFile if it is invalid, or has a fault that nodes cannot have
   */
  public FaultSchedule read(Path file) {
    FaultSchedule schedule = FaultFile.read(file, changing);
    for (TimedFault each : schedule.faults()) {
      if (!appliesToNodes(withoutEdge(each.fault()))) {
        throw BadFile.whole(
            file.toString(),
            "\"" + each.describe() + "\" does not apply to nodes",
            "remove it; docs/testkit.md lists their faults");
      }
    }
    return schedule;
  }

  private static boolean appliesToNodes(Fault fault) {
    return switch (fault) {
      case Fault.OfSwitch strike when !isNode(strike.node()) -> false;
      case Fault.Crash _, Fault.Reboot _, Fault.Pause _, Fault.HandOver _, Fault.ClockRate _ ->
          true;
      case Fault.DiskFull _, Fault.SlowDisk _, Fault.LogTorn _, Fault.DiskLost _ -> true;
      case Fault.ClockJump jump -> jump.ticks() > 0;
      case Fault.OfLink link -> !link.link().contains(EDGE);
      case Fault.Partition sides -> !sides.from().isEmpty() && !sides.to().isEmpty();
      case Fault.Reconfigure(int _, Change.Steps steps) -> steps.learn().isEmpty();
      case Fault.Reconfigure(int _, Change.Whole whole) ->
          whole.phase1() == Change.DEFAULT
              && whole.phase2() == Change.DEFAULT
              && whole.acceptors().containsAll(whole.learners());
      case Fault.FlowWipe _,
          Fault.DataPlaneDown _,
          Fault.ControllerCut _,
          Fault.ControllerDelay _ ->
          false;
      case Fault.LogLost _, Fault.DiskSetBack _ -> false;
    };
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

  /** A group of nodes has neither lasting learners nor other quorums than majorities. */
  private static Fault withMajorities(Fault fault) {
    return switch (fault) {
      case Fault.Reconfigure(int group, Change.Steps steps) -> {
        List<String> leaving =
            Stream.concat(steps.remove().stream(), steps.learn().stream()).toList();
        yield new Fault.Reconfigure(group, new Change.Steps(leaving, steps.add(), List.of()));
      }
      case Fault.Reconfigure(int group, Change.Whole whole) ->
          new Fault.Reconfigure(
              group,
              new Change.Whole(
                  whole.acceptors(), whole.acceptors(), Change.DEFAULT, Change.DEFAULT));
      default -> fault;
    };
  }
}
