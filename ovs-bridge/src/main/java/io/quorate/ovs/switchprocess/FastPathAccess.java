package io.quorate.ovs.switchprocess;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.Host;
import io.quorate.fabric.Service;
import io.quorate.fabric.fastpath.FastPathChoice;
import io.quorate.ovs.port.NetworkNamespace;
import io.quorate.ovs.port.PortException;
import io.quorate.ovs.topology.Deployment;
import io.quorate.ovs.xdp.KernelProgram;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The fast path's program on a switch's Paxos port. It serves the first of the switch's services
 * that can use it.
 *
 * @param obstacle why a member or an edge has no program; otherwise empty
 */
record FastPathAccess(@Nullable KernelProgram program, int serviceIndex, String obstacle) {

  /** Call it with privileges. */
  static FastPathAccess open(Deployment site, String switchName, LaunchOptions options) {
    List<Fabric> services = site.fabric().perService();
    String obstacle = "";
    for (int index = 0; index < services.size(); index++) {
      FastPathChoice choice =
          FastPathChoice.of(
              services.get(index), switchName, options.hosts().isDeterministic(), site.isShared());
      if (choice.isLoaded()) {
        String ofStart = obstacle(site, switchName, options);
        return ofStart.isEmpty()
            ? attach(site, switchName, index)
            : new FastPathAccess(null, -1, ofStart);
      }
      obstacle = choice.obstacle().isEmpty() ? obstacle : choice.obstacle();
    }
    return new FastPathAccess(null, -1, obstacle);
  }

  /** What only a live fabric can lack. */
  private static String obstacle(Deployment site, String switchName, LaunchOptions options) {
    if (!options.fastPath()) {
      return "it is turned off";
    } else if (options.key() != null) {
      return "it cannot authenticate frames";
    }
    return site.cachedPorts(switchName).all().isEmpty() ? "it needs --datapath xdp" : "";
  }

  private static FastPathAccess attach(Deployment site, String switchName, int serviceIndex) {
    KernelProgram program;
    try {
      program =
          NetworkNamespace.callIn(
              site.switchNamespace(),
              () ->
                  KernelProgram.attach(
                      site.processInterface(switchName), site.paxosInterface(switchName)));
    } catch (PortException refused) {
      return new FastPathAccess(null, -1, String.valueOf(refused.getMessage()));
    }
    Fabric service = site.fabric().perService().get(serviceIndex);
    String obstacle = "";
    for (Host host : service.hosts()) {
      if (service.service().delivery() == Service.Delivery.PACKETS
          && service.serves(host)
          && host.attachedTo().equals(switchName)) {
        try {
          program.watch(host, site.hostNamespace(host.name()));
        } catch (PortException unwatched) {
          obstacle = "the process feeds " + host.name() + ": " + unwatched.getMessage();
        }
      }
    }
    return new FastPathAccess(program, serviceIndex, obstacle);
  }

  void close() {
    if (program != null) {
      program.close();
    }
  }
}
