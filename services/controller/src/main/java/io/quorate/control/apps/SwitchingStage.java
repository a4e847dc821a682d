package io.quorate.control.apps;

import static io.quorate.control.apps.Bits.FROM_OUTSIDE;
import static io.quorate.control.apps.Bits.PORT;
import static io.quorate.control.apps.Bits.REMOTE;
import static io.quorate.control.apps.Matches.ANY;
import static io.quorate.control.apps.Matches.ARP;
import static io.quorate.control.apps.Matches.IP;
import static io.quorate.control.apps.Matches.MULTICAST;
import static io.quorate.control.apps.Matches.all;
import static io.quorate.control.apps.Matches.is;
import static io.quorate.control.apps.Writes.DROP;
import static io.quorate.control.apps.Writes.onCopy;
import static io.quorate.fabric.flow.Field.ARP_OP;
import static io.quorate.fabric.flow.Field.ETH_DST;

import io.quorate.fabric.flow.Match;
import io.quorate.fabric.packet.Arp;
import io.quorate.fabric.switchapp.Actions;
import io.quorate.fabric.switchapp.Mac;
import io.quorate.fabric.switchapp.SwitchView;
import io.quorate.fabric.switchapp.TypedTable;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/**
 * Sends a frame to the port or router of its network that has its Ethernet destination.
 *
 * <p>A network has one uplink on a switch, and no frame leaves by the port that it came in by
 * unless a router has handled it. So only routing can repeat, and the TTL ends that, whatever
 * revisions the switches hold.
 */
final class SwitchingStage extends LogicalStage {

  /** An OpenFlow message has at most 65,535 bytes, and each receiver takes up to 80. */
  private static final int RECEIVERS_PER_ENTRY = 256;

  @Override
  void fill(TypedTable own, SwitchView now) {
    Needs.forEachNetwork(
        own,
        now,
        network -> {
          LogicalPort.forEach(own, now, network, port -> addPort(own, now, network, port));
          LogicalRouter.forEach(own, now, network, router -> addRouter(own, now, network, router));
          own.piece(() -> addFlooding(own, now, network));
        });
  }

  private static void addPort(
      TypedTable own, SwitchView now, TenantNetwork network, LogicalPort port) {
    Match match = all(network.is(), is(ETH_DST, port.mac()));
    if (port.switchName().equals(now.name())) {
      LocalPort.of(now, port.id())
          .ifPresent(local ->
              own.add(200, match, local.select(), own.goTo(LogicalPipeline.INGRESS_FIREWALL)));
    } else {
      own.add(200, match, Uplinks.sendTo(own, now, port.switchName()));
    }
  }

  private static void addRouter(
      TypedTable own, SwitchView now, TenantNetwork network, LogicalRouter router) {
    boolean isGateway = router.hasGatewayOn(now);
    for (LogicalRouter.Leg leg : router.legsIn(network.number())) {
      Match match = all(network.is(), is(ETH_DST, leg.mac()));
      if (leg.external() && !isGateway) {
        own.add(300, match, Uplinks.sendTo(own, now, router.gatewaySwitch()));
        continue;
      }
      own.add(300, match, DROP);
      own.add(
          310,
          all(match, IP, isGateway ? ANY : REMOTE.is(0)),
          router.select(),
          FROM_OUTSIDE.set(leg.external() ? 1 : 0),
          own.goTo(LogicalPipeline.ROUTER_INPUT));
      // The router may have asked on any switch.
      own.add(
          310,
          all(match, ARP, is(ARP_OP, Arp.REPLY)),
          toUplink(own),
          router.select(),
          Pass.RESOLVED.ask(own));
    }
  }

  /** An unknown destination may be outside, or behind a port that has no port security. */
  private static void addFlooding(TypedTable own, SwitchView now, TenantNetwork network) {
    List<LocalPort> ports =
        LogicalPort.all(now, network.id())
            .flatMap(port -> LocalPort.of(now, port.id()).stream())
            .toList();
    Predicate<LogicalPort> open = port -> !port.secured();
    flood(own, 120, all(network.is(), MULTICAST), ports, _ -> true);
    flood(own, 100, network.is(), ports, open);
    for (Mac mac : ports.stream().flatMap(it -> furtherMacs(it.logical())).distinct().toList()) {
      Predicate<LogicalPort> holds = port -> furtherMacs(port).anyMatch(mac::equals);
      flood(own, 110, all(network.is(), is(ETH_DST, mac)), ports, open.or(holds));
    }
  }

  private static Stream<Mac> furtherMacs(LogicalPort port) {
    return port.pairs().stream().map(LogicalPort.Pair::mac).filter(mac -> !mac.equals(port.mac()));
  }

  /** The entry names the first receivers, and searches the table again for each further part. */
  private static void flood(
      TypedTable own,
      int priority,
      Match match,
      List<LocalPort> ports,
      Predicate<LogicalPort> receives) {
    Actions deliver = own.call(LogicalPipeline.INGRESS_FIREWALL);
    List<Actions> parts =
        ports.stream()
            .filter(port -> receives.test(port.logical()))
            .map(port -> onCopy(port.select(), deliver))
            .gather(Gatherers.windowFixed(RECEIVERS_PER_ENTRY))
            .map(copies -> Actions.all(copies))
            .toList();
    List<Actions> actions = new ArrayList<>(List.of(toUplink(own)));
    parts.stream().limit(1).forEach(actions::add);
    for (int n = 1; n < parts.size(); n++) {
      actions.add(Actions.all(PORT.set(n), Pass.FLOOD.in(own)));
      own.add(
          1000 + priority, all(Pass.FLOOD.is(), match, PORT.is(n)), Pass.FIRST.set(), parts.get(n));
    }
    own.add(priority, match, Actions.all(actions));
  }

  private static Actions toUplink(TypedTable own) {
    return onCopy(Pass.FLOOD.set(), own.call(LogicalPipeline.UPLINK));
  }
}
