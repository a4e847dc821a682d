package io.quorate.ovs.server;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.Host;
import io.quorate.fabric.Service;
import io.quorate.fabric.packet.Ipv4Address;
import io.quorate.ovs.topology.Deployment;
import java.util.List;
import java.util.Map;

/** A service host, its service's IPv4 address, and the UDP port on which its server listens. */
public record ServicePort(Host host, int serviceAddress, int port) {

  /** Those of all services with packet delivery. */
  public static List<ServicePort> of(Fabric fabric) {
    return fabric.perService().stream()
        .filter(serviceFabric -> serviceFabric.service().delivery() == Service.Delivery.PACKETS)
        .flatMap(serviceFabric ->
            serviceFabric.hosts().stream()
                .filter(serviceFabric::serves)
                .map(host ->
                    new ServicePort(
                        host, serviceFabric.service().ipv4(), serviceFabric.service().udpPort())))
        .toList();
  }

  /** Those on this machine. */
  public static List<ServicePort> here(Deployment live) {
    return of(live.fabric()).stream().filter(each -> live.part().has(each.host().name())).toList();
  }

  /** What the user's commands find in their environment. */
  public Map<String, String> environment() {
    return Map.of(
        "HOST_NAME", host.name(),
        "HOST_ADDRESS", Ipv4Address.format(host.ipv4()),
        "SERVICE_ADDRESS", Ipv4Address.format(serviceAddress),
        "SERVICE_PORT", Integer.toString(port));
  }
}
