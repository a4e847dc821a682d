package io.quorate.ovs.mininet;

import io.quorate.ovs.mininet.Mininet.FoundHost;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Chooses the interface by which a host takes part. {@link PinnedRoutes} then keeps the service's
 * packets on it.
 *
 * @param segment the switches that the replicas can reach
 */
record HostInterfaces(Mininet found, List<String> segment) {

  boolean isOnSegment(FoundHost host) {
    return segment.contains(host.switchName());
  }

  /** One interface of each host, for as long as its role is unknown. */
  List<FoundHost> first() {
    Comparator<FoundHost> best =
        Comparator.<FoundHost, Boolean>comparing(each -> !isOnSegment(each))
            .thenComparing(each -> !each.end().running());
    return found.hosts().stream()
        .map(FoundHost::name)
        .distinct()
        .flatMap(name -> found.interfacesOf(name).min(best).stream())
        .toList();
  }

  /** The interface by which a client sends to an address. */
  FoundHost ofClient(FoundHost first, String address) {
    return first.hasOthers() ? routed(first, HostRoute.to(address)) : first;
  }

  /** The interface to which the server is bound, or else that by which it answers a client. */
  FoundHost ofServer(FoundHost first, FoundHost client, int port) {
    return !first.hasOthers()
        ? first
        : candidates(first)
            .filter(each -> found.listensOn(each, port))
            .findFirst()
            .orElseGet(() -> routed(first, HostRoute.replies(client.end().ipv4(), port)));
  }

  private FoundHost routed(FoundHost first, String selector) {
    Optional<String> device = found.route(first, selector).map(HostRoute::device);
    return candidates(first)
        .filter(each -> each.end().running() && device.equals(Optional.of(each.end().name())))
        .findFirst()
        .orElse(first);
  }

  /** A host on the segment stays there, even if its route leads to a management network. */
  private Stream<FoundHost> candidates(FoundHost first) {
    return found.interfacesOf(first.name()).filter(each -> isOnSegment(each) == isOnSegment(first));
  }
}
