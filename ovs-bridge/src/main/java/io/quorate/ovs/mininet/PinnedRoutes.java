package io.quorate.ovs.mininet;

import io.quorate.base.text.ShellWord;
import io.quorate.ovs.mininet.Mininet.FoundHost;
import io.quorate.ovs.topology.Shell;
import io.quorate.ovs.topology.TopologyException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Keeps the service's packets on one interface of a host, by policy routing. The switch at that
 * interface takes the replies to the vote. By any other interface, a reply would reach the client
 * unconfirmed, and routes change whenever a link goes down and up.
 */
record PinnedRoutes(FoundHost host, List<Pin> pins) {

  /**
   * One rule and its route.
   *
   * @param selector see {@link HostRoute#lookUp}
   * @param gateway empty if the address is on the link
   */
  record Pin(String selector, String address, String gateway) {}

  /** Directly after the rule for the host's own addresses. */
  private static final int PRIORITY = 1;

  /** For each host that takes part, and is not behind a router. */
  static List<PinnedRoutes> of(Discovery discovery) {
    AttachRoles roles = discovery.roles();
    List<PinnedRoutes> all = new ArrayList<>();
    for (FoundHost host : discovery.usedHosts()) {
      List<Pin> pins = new ArrayList<>();
      pins.add(new Pin(HostRoute.to(roles.serviceAddress()), roles.serviceAddress(), ""));
      if (roles.servers().contains(host)) {
        int port = discovery.fabric().service().udpPort();
        for (FoundHost client : roles.clients()) {
          String address = client.end().ipv4();
          FoundHost entry = roles.entryOf(client);
          String gateway = entry.equals(client) ? "" : entry.end().ipv4();
          pins.add(new Pin(HostRoute.replies(address, port), address, gateway));
        }
      }
      if (roles.entryOf(host).equals(host)) {
        all.add(new PinnedRoutes(host, pins));
      }
    }
    return all;
  }

  /** Leaves a host alone that has only one interface, and the right routes. */
  void install(Shell shell, Consumer<Undo> undo) {
    if (!host.hasOthers() && (!host.end().running() || hold(shell))) {
      return;
    }
    undo.accept(
        new Undo(
            host.name(),
            "while ip rule del table %1$s; do :; done; ip route flush table %1$s"
                .formatted(table())));
    // The kernel deletes the routes of an interface that goes down.
    String renew = "ip monitor link address | while read -r _; do\n" + routes() + "done 2>&-";
    var _ = shell.start("routes-" + host.name(), host.namespace(), List.of("sh", "-c", renew));
    String rules =
        pins.stream()
            .map(each ->
                "ip rule add priority %s %s table %s\n".formatted(PRIORITY, each.selector, table()))
            .collect(Collectors.joining());
    String noOtherWay = "ip route add unreachable default table %s\n".formatted(table());
    Shell.Outcome added =
        shell.attemptIn(host.namespace(), routes() + noOtherWay + rules, "sh -e -s");
    if (added.exit() != 0 || !hold(shell)) {
      throw new TopologyException(
          "%s does not route the service's packets by %s (%s); check that interface and the host's ip rule, or name other --hosts or --clients"
              .formatted(
                  host.name(),
                  host.end().name(),
                  added.output().lines().findFirst().orElse("another rule comes first")));
    }
  }

  private boolean hold(Shell shell) {
    return pins.stream()
        .map(each -> HostRoute.lookUp(shell, host.namespace(), each.selector))
        .allMatch(route -> route.filter(each -> each.uses(host.end())).isPresent());
  }

  private String routes() {
    return pins.stream()
        .map(each ->
            "ip route replace %s%s dev %s src %s table %s\n"
                .formatted(
                    each.address,
                    each.gateway.isEmpty() ? "" : " via " + each.gateway + " onlink",
                    ShellWord.of(host.end().name()),
                    host.end().ipv4(),
                    table()))
        .collect(Collectors.joining());
  }

  /** Another attachment may use another interface of the same host. */
  private long table() {
    return (AttachedTables.MARK << AttachedTables.GROUP_SHIFT) + host.end().index();
  }
}
