package io.quorate.ovs.mininet;

import io.quorate.ovs.topology.NetworkInterface;
import io.quorate.ovs.topology.Shell;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * The route that a host's kernel chooses for a packet, after all its rules and tables.
 *
 * @param gateway empty if the destination is on the link
 * @param source the address that the packet gets
 */
record HostRoute(String device, String gateway, String source) {

  /**
   * Empty if the host has no route.
   *
   * @param selector describes packets for both {@code ip route get} and {@code ip rule}
   */
  static Optional<HostRoute> lookUp(Shell shell, Path namespace, String selector) {
    Shell.Outcome said = shell.attemptIn(namespace, "", "ip route get " + selector);
    List<String> words = List.of(said.output().split("\\s+"));
    return said.exit() != 0
        ? Optional.empty()
        : Optional.of(new HostRoute(after("dev", words), after("via", words), after("src", words)));
  }

  private static String after(String key, List<String> words) {
    return words.contains(key) ? words.get(words.indexOf(key) + 1) : "";
  }

  /** Selects all packets to an address. */
  static String to(String address) {
    return "to " + address;
  }

  /** Selects a server's replies to a client. */
  static String replies(String client, int servicePort) {
    return to(client) + " ipproto udp sport " + servicePort;
  }

  /** True if the packet leaves by this interface, and has its address. */
  boolean uses(NetworkInterface end) {
    return device.equals(end.name()) && source.equals(end.ipv4());
  }
}
