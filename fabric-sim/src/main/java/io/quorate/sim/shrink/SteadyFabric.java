package io.quorate.sim.shrink;

import io.quorate.fabric.DiskModel;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.Latency;
import io.quorate.fabric.Link;
import io.quorate.fabric.PaxosGroup;
import java.util.List;

/** Removes randomness from a fabric: constant latencies, and a fixed successor for the leader. */
final class SteadyFabric {

  private SteadyFabric() {}

  /** The fabric with each follower in turn as the backup. */
  static List<Fabric> withBackup(Fabric fabric) {
    PaxosGroup group = fabric.group();
    return group.acceptors().stream()
        .filter(member -> !member.equals(group.leader()) && !member.equals(group.backup()))
        .map(member -> fabric.with(group.with(member, group.disk()), fabric.mtuBytes()))
        .toList();
  }

  /** The fabric with links and disks that always take the same time. */
  static Fabric steady(Fabric fabric) {
    PaxosGroup group = fabric.group();
    DiskModel disk = new DiskModel(steady(group.disk().sync()), group.disk().capacityBytes());
    Fabric changed = fabric.with(group.with(group.backup(), disk), fabric.mtuBytes());
    return changed.withNetwork(
        changed.services(),
        fabric.switches(),
        fabric.hosts(),
        fabric.links().stream().map(SteadyFabric::steady).toList());
  }

  private static Link steady(Link link) {
    return link.with(steady(link.latency()), link.bitsPerSecond(), 0);
  }

  private static Latency steady(Latency latency) {
    return new Latency.Constant(latency.meanNs());
  }
}
