package io.quorate.bench.control;

import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * What both contenders are given: networks of ten ports, and a router for every ten networks. Ports
 * alternate between two switches.
 *
 * @param pluggedPerNetwork how many of a network's ports have an interface
 */
record Cloud(int networks, int pluggedPerNetwork) {

  static final int PORTS_PER_NETWORK = 10;
  static final int NETWORKS_PER_ROUTER = 10;

  /** Port {@code number} of a network; those from ten up are added later. */
  record Vm(int network, int number) {
    String name() {
      return "p" + network + "x" + number;
    }

    String ip() {
      return prefix(network) + (10 + number);
    }

    String mac() {
      return "02:00:00:%02x:%02x:%02x".formatted(network >> 8, network & 0xff, number);
    }
  }

  /** The first three bytes of a network's addresses. */
  static String prefix(int network) {
    return "10.%d.%d.".formatted(network >> 8, network & 0xff);
  }

  int routers() {
    return networks / NETWORKS_PER_ROUTER;
  }

  static IntStream networksOf(int router) {
    return IntStream.range(router * NETWORKS_PER_ROUTER, (router + 1) * NETWORKS_PER_ROUTER);
  }

  static Stream<Vm> portsOf(int network) {
    return IntStream.range(0, PORTS_PER_NETWORK).mapToObj(number -> new Vm(network, number));
  }

  List<Vm> plugged() {
    return IntStream.range(0, networks)
        .boxed()
        .flatMap(network -> portsOf(network).limit(pluggedPerNetwork))
        .toList();
  }
}
