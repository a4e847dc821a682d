package io.quorate.bench.live;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.Host;
import io.quorate.fabric.packet.Ethernet;
import java.util.List;

/**
 * Lets clients reach servers on service hosts directly. Unlike {@code --baseline unreplicated}, no
 * program of Quorate's then handles a request, so this is the harder peer.
 */
final class BareServers {

  private BareServers() {}

  /**
   * Turns the text of {@code wan-three} into that of a fabric that only forwards: its hosts may
   * talk to each other, and its own replicas are all but silent.
   */
  static String forwarding(String fabric) {
    StringBuilder text =
        new StringBuilder(
            fabric
                .replace("tick: 1ms", "tick: 20ms")
                .replaceFirst("(?m)^  election: .*", "  election: 60..120 ticks")
                .replaceFirst("(?m)^bfd: .*", ""));
    text.append("\nflows:\n");
    String flow = "  - add-flow %s priority=350,in_port=%s,dl_type=%s,actions=goto_table:2\n";
    for (int i = 1; i <= 3; i++) {
      text.append(flow.formatted("S" + i, "h" + (3 * i - 2), Ethernet.TYPE_IPV4));
      text.append(flow.formatted("WAN0", "c" + i, Ethernet.TYPE_IPV4));
    }
    return text.toString();
  }

  /** The first host of each member's switch, in the order of the members. */
  static List<Host> hosts(Fabric fabric) {
    return fabric.group().members().stream()
        .flatMap(member ->
            fabric.hosts().stream().filter(host -> host.attachedTo().equals(member)).limit(1))
        .toList();
  }
}
