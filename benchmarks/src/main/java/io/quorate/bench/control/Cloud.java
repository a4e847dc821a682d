package io.quorate.bench.control;

import io.quorate.operations.lab.LabSwitch;
import io.quorate.operations.lab.SwitchLab;
import java.util.List;
import java.util.Locale;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * What both contenders are given: networks of ten ports, and a router for every ten networks. Ports
 * go to the switches in turn.
 *
 * @param pluggedPerNetwork how many of a network's ports have an interface
 */
record Cloud(int networks, int pluggedPerNetwork) {

  static final int PORTS_PER_NETWORK = 10;
  static final int NETWORKS_PER_ROUTER = 10;
  private static final int INTERFACES_PER_COMMAND = 500;

  /** Port {@code number} of a network; those from ten up are added later. */
  record Vm(int network, int number) {
    String name() {
      return "p" + network + "x" + number;
    }

    LabSwitch switchIn(SwitchLab lab) {
      return lab.switches().get((network * PORTS_PER_NETWORK + number) % lab.switches().size());
    }

    String ip() {
      return prefix(network) + (10 + number);
    }

    String mac() {
      return String.format(
          Locale.ROOT, "02:00:00:%02x:%02x:%02x", network >> 8, network & 0xff, number);
    }
  }

  /** The first three bytes of a network's addresses. */
  static String prefix(int network) {
    return "10.%s.%s.".formatted(network >> 8, network & 0xff);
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

  void plugDummies(SwitchLab lab) {
    for (LabSwitch each : lab.switches()) {
      plugged().stream()
          .filter(port -> port.switchIn(lab).equals(each))
          .map(port ->
              " -- add-port br-int %s -- set interface %<s type=dummy external_ids:iface-id=%<s"
                  .formatted(port.name()))
          .gather(Gatherers.windowFixed(INTERFACES_PER_COMMAND))
          .forEach(some -> each.run("ovs-vsctl" + String.join("", some)));
    }
  }

  List<Vm> plugged() {
    return IntStream.range(0, networks)
        .boxed()
        .flatMap(network -> portsOf(network).limit(pluggedPerNetwork))
        .toList();
  }
}
