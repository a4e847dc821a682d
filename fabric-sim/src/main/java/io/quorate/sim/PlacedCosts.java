package io.quorate.sim;

import io.quorate.fabric.Costs;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.Host;
import io.quorate.fabric.MemberHost;
import java.util.List;

/** Gives the two ends of a cable the costs of their places. */
final class PlacedCosts {

  private PlacedCosts() {}

  static void apply(Simulator simulator, Fabric fabric, Cable cable) {
    Costs costs = fabric.costs();
    for (Lane lane : List.of(cable.forth(), cable.back())) {
      lane.delayNs = costs.linkNs();
      if (lane.to() instanceof SwitchNode node) {
        lane.delayNs += node.description().isHost() ? 0 : costs.hopNs();
      } else if (lane.to() instanceof HostNode host && lane.from() instanceof SwitchNode node) {
        Host.Role role = host.host().role();
        lane.delayNs += role == Host.Role.CLIENT ? costs.clientNs() : 0;
        if (role == Host.Role.SERVICE) {
          boolean isShared = MemberHost.sharesProcessor(fabric, node.description(), cable.link());
          Cpu cpu = isShared ? node.process().cpu : new Cpu(simulator, costs.host());
          host.work = new ServerWork(cpu, isShared, costs.executeNs());
        }
      }
    }
  }
}
