package io.quorate.ovs.edge;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.Host;
import io.quorate.fabric.Service;
import io.quorate.fabric.packet.Ipv4;
import io.quorate.fabric.packet.Tcp;
import io.quorate.fabric.switchcontrol.SwitchInstance;
import io.quorate.ovs.port.TunDevice;
import io.quorate.ovs.topology.Deployment;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The kernel's TCP for the clients of one switch, in a network namespace of its own ({@link
 * EdgeNetwork}). The switch's process hands it each of their packets, and the kernel has handled a
 * packet when that call returns. So the packets tell which socket has changed, and no selector is
 * needed. What the kernel's timers change is found by a sweep. For the loop's thread only.
 */
public final class KernelEdge implements AutoCloseable {

  private static final long SWEEP_NS = 1_000_000_000;

  private final TunDevice kernel;
  private final Set<Integer> clients;
  private final List<Listener> listeners;
  private long sweepNs = System.nanoTime();

  private KernelEdge(TunDevice kernel, List<Host> clients, List<Listener> listeners) {
    this.kernel = kernel;
    this.clients = clients.stream().map(Host::ipv4).collect(Collectors.toUnmodifiableSet());
    this.listeners = listeners;
  }

  /** Listens for each service that has hosts; null if the switch has no clients. It needs root. */
  public static @Nullable KernelEdge open(Deployment site, String switchName) {
    Fabric fabric = site.fabric();
    List<Host> clients =
        fabric.hosts().stream()
            .filter(host -> host.role() == Host.Role.CLIENT && host.attachedTo().equals(switchName))
            .toList();
    if (clients.isEmpty()) {
      return null;
    }
    List<Service> services = fabric.perService().stream().map(Fabric::service).toList();
    return TunDevice.inNewNamespace(kernel -> {
      List<Integer> addresses = services.stream().map(Service::ipv4).toList();
      EdgeNetwork.setUp(site, switchName, addresses, clients);
      List<Listener> listeners = new ArrayList<>();
      for (int index = 0; index < services.size(); index++) {
        if (services.get(index).delivery() == Service.Delivery.PACKETS) {
          listeners.add(new Listener(index, services.get(index)));
        }
      }
      return new KernelEdge(kernel, clients, listeners);
    });
  }

  /** Gives a service's new connections to this instance, and resets those of an earlier one. */
  public void serve(int serviceIndex, SwitchInstance instance) {
    listeners.stream()
        .filter(each -> each.serviceIndex() == serviceIndex)
        .forEach(each -> each.serve(instance));
  }

  /**
   * Takes an untagged frame if it is a client's TCP for a service's address. The kernel answers one
   * for another port with a reset.
   */
  public boolean take(byte[] frame) {
    int ip = Ipv4.at(frame);
    if (ip < 0
        || Ipv4.protocol(frame, ip) != Ipv4.PROTOCOL_TCP
        || !clients.contains(Ipv4.source(frame, ip))
        || !hasAddress(Ipv4.destination(frame, ip))
        || !kernel.write(frame, ip, Ipv4.totalBytes(frame, ip))) {
      return false;
    }
    int tcp = Tcp.at(frame, ip);
    if (Ipv4.isFragment(frame, ip)) {
      sweepNs = System.nanoTime(); // Only the first fragment names the connection.
    } else if (tcp >= 0) {
      for (Listener listener : listeners) {
        listener.arrived(frame, ip, tcp);
      }
    }
    return true;
  }

  private boolean hasAddress(int address) {
    for (Listener listener : listeners) {
      if (listener.address() == address) {
        return true;
      }
    }
    return false;
  }

  /** Call it in each turn of the switch, before that is finished. */
  public void tend(long nowNs) {
    if (nowNs - sweepNs >= 0) {
      sweepNs = nowNs + SWEEP_NS;
      listeners.forEach(Listener::sweep);
    }
  }

  /** Resets all connections. */
  @Override
  public void close() {
    listeners.forEach(Listener::close);
    kernel.close();
  }
}
