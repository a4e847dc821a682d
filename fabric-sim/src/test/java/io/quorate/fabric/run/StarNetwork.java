package io.quorate.fabric.run;

import io.quorate.base.file.TextFile;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.FabricFile;
import java.util.List;
import java.util.stream.IntStream;

/**
 * A network whose latencies can be added up by hand. Bandwidth is unlimited.
 *
 * <pre>
 *   c1 --10us-- E --100us-- C --100us-- T1, T2, ... --50us-- h1, h2, ...
 * </pre>
 *
 * <p>From c1 to any T takes 210 µs, and from one T to another 200 µs.
 */
final class StarNetwork {

  static final String STATE_MACHINE = "service: {delivery: state machine}\n";
  static final String PACKETS = "service: {delivery: packets}\n";
  static final String VOLATILE = "durability: volatile";

  private StarNetwork() {}

  /** {@code group} has further keys under {@code paxos}, and {@code top} at the top level. */
  static String text(int members, String group, String top) {
    List<String> names = IntStream.rangeClosed(1, members).mapToObj(each -> "T" + each).toList();
    StringBuilder hosts = new StringBuilder();
    StringBuilder links = new StringBuilder();
    for (int i = 1; i <= members; i++) {
      hosts.append(
          "  - {service-host: h%d, on: T%d, latency: 50us, bandwidth: unlimited}\n"
              .formatted(i, i));
      links.append("  - {between: [C, T%d], latency: 100us, bandwidth: unlimited}\n".formatted(i));
    }
    return """
    fabric: star
    switches: [E, C, %s]
    paxos: {members: %s, %s}
    hosts:
      - {client: c1, on: E, latency: 10us, bandwidth: unlimited}
    %slinks:
      - {between: [E, C], latency: 100us, bandwidth: unlimited}
    %s%s
    """
        .formatted(String.join(", ", names), names, group, hosts, links, top);
  }

  static Fabric of(int members, String group, String top) {
    return parse(text(members, group, top));
  }

  static Fabric parse(String text) {
    return FabricFile.parse(new TextFile("star.yaml", text));
  }
}
