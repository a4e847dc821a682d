package io.quorate.sim.nodes;

import io.quorate.base.random.SeededRandom;
import io.quorate.fabric.breach.Invariant;
import io.quorate.fabric.trace.TraceEvent;
import io.quorate.node.Group;
import io.quorate.node.GroupStatus;
import io.quorate.node.Node;
import io.quorate.node.NodeConfig;
import io.quorate.node.log.MemoryDisk;
import io.quorate.sim.HostNode;
import java.util.List;

/**
 * A node of another cluster, which has a member's id and lists the other members as its peers. It
 * gets their connections when that member is down. Its disk is empty, or has a group of its own,
 * and its cluster may have a name.
 */
final class Stranger {

  private static final int RUNS_ONE_IN = 3;
  private static final String ADDRESS = "stranger.example:7400";

  private final ClusterContext context;
  private final SeededRandom random;

  Stranger(ClusterContext context) {
    this.context = context;
    this.random = context.random().split("stranger");
  }

  /** Starts it in some runs, on a client's host. */
  void perhapsStart(List<Computer> computers, NodeAddresses addresses) {
    if (random.nextInt(RUNS_ONE_IN) == 0) {
      Computer twin = computers.get(random.nextInt(computers.size()));
      context.network().fabric().hosts().values().stream()
          .filter(each -> !context.description().serves(each.host()))
          .findFirst()
          .ifPresent(host -> start(host, twin, addresses));
    }
  }

  private void start(HostNode host, Computer twin, NodeAddresses addresses) {
    int id = twin.id();
    String name = random.split("name").nextBoolean() ? "other" : null;
    NodeConfig config =
        Computer.config(context, id, node -> node == id ? ADDRESS : addresses.of(node), name);
    boolean hasGroup = random.nextInt(2) == 0 || config.founders().size() == 1;
    context.log(
        "", TraceEvent.Kind.NOTE, () -> "a node of another cluster starts with the id of " + twin);
    SimulatedLoop loop = new SimulatedLoop(context.simulator());
    long delayNs = context.group().tickNs();
    SimulatedEnvironment environment =
        new SimulatedEnvironment(
            loop,
            context.network().attach(host, config.trunk().listen(), config, loop).paced(),
            new MemoryDisk(done -> loop.after(delayNs, done)),
            random,
            () -> delayNs);
    var _ =
        Node.open(config, environment)
            .joinAsync(
                NodeProcess.GROUP,
                context.machine().copies().get(),
                hasGroup ? List.of(id) : config.founders())
            .thenAccept(group -> joined(group, hasGroup));
  }

  private void joined(Group group, boolean hasGroup) {
    if (hasGroup) {
      var _ = group.create();
    }
    group.onChange(status -> check(status, hasGroup));
  }

  private void check(GroupStatus status, boolean hasGroup) {
    if (status.voters().size() > (hasGroup ? 1 : 0)) {
      context.violated(
          Invariant.CLUSTERS_APART.broken("a node of another cluster has joined the group"));
    }
  }
}
