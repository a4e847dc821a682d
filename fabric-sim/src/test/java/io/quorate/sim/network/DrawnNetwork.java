package io.quorate.sim.network;

import io.quorate.base.random.SeededRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;
import java.util.stream.IntStream;

/**
 * Draws a plain network from a seed: a connected graph with cycles, parallel and backup links, two
 * routed VLANs and an isolated one, and hosts with one or two links.
 */
final class DrawnNetwork {
  private final SeededRandom random;
  private final int switches;
  private final StringBuilder text = new StringBuilder();

  private DrawnNetwork(long seed) {
    this.random = new SeededRandom(seed);
    this.switches = 2 + random.nextInt(5);
  }

  /** The text of a fabric file. */
  static String of(long seed) {
    DrawnNetwork drawn = new DrawnNetwork(seed);
    drawn.addSwitches();
    drawn.addHostsAndApps();
    return drawn.text.toString();
  }

  private void addSwitches() {
    text.append("fabric: drawn\nswitches: ")
        .append(IntStream.range(0, switches).mapToObj(i -> "S" + i).toList());
    text.append("\nbfd: ").append(either("100ms", "no"));
    text.append("\ncontroller: {latency: ")
        .append(either("1ms", "100us..30ms"))
        .append("}\nlinks:\n");
    for (int i = 1; i < switches; i++) {
      addLink(i, random.nextInt(i));
    }
    for (int more = random.nextInt(2 * switches); more > 0; more--) {
      int a = random.nextInt(switches);
      addLink(a, (a + 1 + random.nextInt(switches - 1)) % switches);
    }
  }

  private void addLink(int a, int b) {
    text.append(
        "  - {between: [S%d, S%d], backup: %s}\n"
            .formatted(a, b, random.nextInt(6) == 0 ? "yes" : "no"));
  }

  private void addHostsAndApps() {
    StringJoiner access = new StringJoiner(", ");
    List<String> routed = new ArrayList<>();
    List<String> isolated = new ArrayList<>();
    text.append("hosts:\n");
    for (int i = 0, count = 6 + random.nextInt(3); i < count; i++) {
      int vlan = 1 + i % 3;
      String on =
          random.nextInt(3) == 0 ? List.of(anySwitch(), anySwitch()).toString() : anySwitch();
      String fixed = "10.0.%1$d.%2$d/24, gateway: 10.0.%1$d.1".formatted(vlan, 10 + i);
      text.append(
          "  - {host: h%d, on: %s, ip: %s}\n"
              .formatted(i, on, vlan == 1 ? either(fixed, "dhcp") : fixed));
      access.add("h" + i + ": " + vlan);
      (vlan == 3 ? isolated : routed).add("h" + i);
    }
    text.append(
        """
        pipeline:
          classifier: {goto: VLAN}
          VLAN: {goto: [DHCP], config: {access: {%s}}}
          DHCP:
            terminates: yes
            goto: L2
            config: {pools: [{vlan: 1, server: 10.0.1.1/24, range: 10.0.1.100-10.0.1.199}]}
          L2: {terminates: yes, goto: [ARP, L3], config: {shortest-paths: %s, forget: %s}}
          ARP:
          L3:
            lookup: L2
            config:
              hosts: %s
              gateways: [{vlan: 1, address: 10.0.1.1/24}, {vlan: 2, address: 10.0.2.1/24}]
        expect:
          - {from: all, to: all, reach: no}
          - {from: %5$s, to: %5$s}
          - {from: %6$s, to: %6$s}
        """
            .formatted(
                access,
                either("yes", "no"),
                either("1s", "5min"),
                either("yes", "no"),
                routed,
                isolated));
  }

  private String anySwitch() {
    return "S" + random.nextInt(switches);
  }

  private String either(String one, String other) {
    return random.nextBoolean() ? one : other;
  }
}
