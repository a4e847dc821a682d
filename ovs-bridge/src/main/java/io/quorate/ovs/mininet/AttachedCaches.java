package io.quorate.ovs.mininet;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.Host;
import io.quorate.fabric.Switch;
import io.quorate.ovs.port.NetworkNamespace;
import io.quorate.ovs.port.PortException;
import io.quorate.ovs.xdp.CachedPorts;
import io.quorate.ovs.xdp.XdpCache;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Chooses where the processes take their frames past a user's switch. A process writes to every
 * port directly. An XDP program hands it what arrives, except on the kernel's datapath, which is as
 * quick, and at a client's port, where the recorder must see the request first.
 */
final class AttachedCaches {

  private AttachedCaches() {}

  /** By switch; empty if the kernel refuses, which the logger is told. */
  static Map<String, CachedPorts> of(
      Fabric fabric,
      AttachedLinks links,
      AttachedPorts own,
      OvsCommands ovs,
      Consumer<String> logger) {
    List<String> recorded =
        fabric.hosts().stream()
            .filter(host -> host.role() == Host.Role.CLIENT)
            .map(host -> links.portOf(host.name()).name())
            .toList();
    Map<String, CachedPorts> caches = new LinkedHashMap<>();
    for (Switch each : fabric.switches()) {
      List<String> ports = links.portsOf(each.name());
      String paxos = own.port(each.name());
      boolean isInUserspace =
          ovs.vsctl("get", "bridge", each.name(), "datapath_type").contains("netdev");
      caches.put(
          each.name(),
          new CachedPorts(
              Stream.concat(ports.stream(), Stream.of(paxos)).toList(),
              ports.stream().filter(port -> isInUserspace && !recorded.contains(port)).toList(),
              paxos));
    }
    String obstacle = obstacle(caches, ovs);
    if (obstacle.isEmpty()) {
      return caches;
    }
    logger.accept("all frames go through the switches, which is slower: " + obstacle);
    return Map.of();
  }

  /** A port may have an XDP program of the user's. */
  private static String obstacle(Map<String, CachedPorts> caches, OvsCommands ovs) {
    String ofKernel = XdpCache.obstacle();
    if (!ofKernel.isEmpty()) {
      return ofKernel;
    }
    List<String> all =
        caches.values().stream().flatMap(each -> each.intercepted().stream()).toList();
    try {
      NetworkNamespace.callIn(ovs.namespace(), () -> XdpCache.load(CachedPorts.of(all))).close();
      return "";
    } catch (PortException refused) {
      return String.valueOf(refused.getMessage()).split("; ", 2)[0];
    }
  }
}
