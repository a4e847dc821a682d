package io.quorate.ovs.switchprocess;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.switchcontrol.SwitchInstance;
import io.quorate.ovs.port.PortException;
import io.quorate.ovs.topology.Deployment;
import io.quorate.ovs.xdp.KernelProgram;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The fast path's program on a switch's Paxos port. An interface takes one XDP program, so it
 * serves the first of the switch's groups that can use it.
 *
 * @param obstacle why a member has no program; empty if it has, or if the switch is no member
 */
record FastPathAccess(@Nullable KernelProgram program, int serviceIndex, String obstacle) {

  /** Call it with privileges, in the switches' namespace. */
  static FastPathAccess open(Deployment site, String switchName, LaunchOptions options) {
    List<Fabric> services = site.fabric().perService();
    String obstacle = "";
    for (int index = 0; index < services.size(); index++) {
      if (services.get(index).group().node(switchName) > 0) {
        obstacle = SwitchInstance.fastPathObstacle(services.get(index));
        if (obstacle.isEmpty()) {
          return attach(site, switchName, options, index);
        }
      }
    }
    return none(obstacle);
  }

  private static FastPathAccess attach(
      Deployment site, String switchName, LaunchOptions options, int serviceIndex) {
    if (!options.fastPath()) {
      return none(site.isShared() ? "--fast-path was not given" : "it is turned off");
    }
    if (options.key() != null) {
      return none("it cannot authenticate frames");
    }
    if (!site.isShared() && site.cachedInterfaces(switchName).isEmpty()) {
      return none("it needs --datapath xdp");
    }
    try {
      return new FastPathAccess(
          KernelProgram.attach(site.processInterface(switchName)), serviceIndex, "");
    } catch (PortException refused) {
      return none(String.valueOf(refused.getMessage()));
    }
  }

  private static FastPathAccess none(String obstacle) {
    return new FastPathAccess(null, -1, obstacle);
  }

  /** Puts the program ahead of its member; null if there is none. */
  @Nullable LiveFastPath drive(LiveInstances instances) {
    return program == null ? null : new LiveFastPath(program, instances.at(serviceIndex).logic());
  }

  void close() {
    if (program != null) {
      program.close();
    }
  }
}
