package io.quorate.control.apps;

import static io.quorate.control.apps.Bits.FLAGS;
import static io.quorate.control.apps.Bits.FROM_OUTSIDE;
import static io.quorate.control.apps.Bits.ROUTED;
import static io.quorate.control.apps.Bits.TOO_BIG;
import static io.quorate.control.apps.Bits.TRANSLATED;
import static io.quorate.control.apps.Matches.ANY;
import static io.quorate.control.apps.Matches.DHCP_REPLY;
import static io.quorate.control.apps.Matches.ICMP;
import static io.quorate.control.apps.Matches.IP;
import static io.quorate.control.apps.Matches.IP_BROADCAST;
import static io.quorate.control.apps.Matches.UNFRAGMENTED;
import static io.quorate.control.apps.Matches.all;
import static io.quorate.control.apps.Matches.is;
import static io.quorate.control.apps.Matches.isIn;
import static io.quorate.control.apps.Writes.DROP;
import static io.quorate.control.apps.Writes.swap;
import static io.quorate.control.apps.Writes.write;
import static io.quorate.fabric.flow.Field.ETH_DST;
import static io.quorate.fabric.flow.Field.ETH_SRC;
import static io.quorate.fabric.flow.Field.ICMP_TYPE;
import static io.quorate.fabric.flow.Field.IP_DST;
import static io.quorate.fabric.flow.Field.IP_SRC;
import static io.quorate.fabric.flow.Field.IP_TTL;

import io.quorate.fabric.flow.Action;
import io.quorate.fabric.flow.Match;
import io.quorate.fabric.packet.Icmp;
import io.quorate.fabric.packet.Ipv4;
import io.quorate.fabric.switchapp.Actions;
import io.quorate.fabric.switchapp.Prefix;
import io.quorate.fabric.switchapp.SwitchView;
import io.quorate.fabric.switchapp.TypedTable;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;

/**
 * Takes a packet into a router: answers pings, checks the TTL, and translates the destination of
 * what comes from outside. Errors are found before that, so they quote what the sender sent.
 */
final class RouterInputStage extends LogicalStage {

  @Override
  void fill(TypedTable own, SwitchView now) {
    Match first = Pass.FIRST.is();
    own.add(900, TOO_BIG.is(1), Pass.FRAGMENT.ask(own));
    own.add(800, all(first, IP, isIn(IP_DST, Prefix.parse("224.0.0.0/4"))), DROP);
    own.add(800, all(first, IP_BROADCAST), DROP);
    // No security group would stop it.
    own.add(800, all(first, FROM_OUTSIDE.is(1), DHCP_REPLY), DROP);
    own.add(500, all(first, IP, is(IP_TTL, 0)), Pass.TIME_EXCEEDED.ask(own));
    own.add(500, all(first, IP, is(IP_TTL, 1)), Pass.TIME_EXCEEDED.ask(own));
    own.add(1, all(first, FROM_OUTSIDE.is(0)), own.next());
    own.add(
        100,
        all(Pass.ANSWER.is(), ICMP),
        swap(ETH_SRC, ETH_DST),
        swap(IP_SRC, IP_DST),
        write(ICMP_TYPE, Icmp.ECHO_REPLY),
        write(IP_TTL, Ipv4.TTL_DEFAULT),
        // Open vSwitch changes an ICMP type outside the kernel, and loses the result of any
        // conntrack
        // action in the same pass. So this one only begins a new pass, before a firewall's counts.
        Pass.ANSWERED.set(),
        Actions.of(
            new Action.Track(
                false, false, LogicalRouter.ZONES, null, own.number(), null, List.of())));
    own.add(
        100,
        Pass.ANSWERED.is(),
        Actions.of(new Action.ClearTracking()),
        FLAGS.set(0),
        ROUTED.set(1),
        Pass.FIRST.set(),
        own.lookUp(LogicalPipeline.SWITCHING));
    SourceNatStage.addShared(own, IP_DST, Pass.TRANSLATE_IN);
    Needs.forEachRouter(
        own,
        now,
        router -> {
          router.legs().forEach(leg -> addOwnAddress(own, router, leg));
          router
              .external()
              .filter(_ -> router.hasGatewayOn(now))
              .ifPresent(leg -> addGateway(own, now, router, leg));
        });
  }

  private static void addOwnAddress(TypedTable own, LogicalRouter router, LogicalRouter.Leg leg) {
    boolean hidden = router.snat() && !leg.external();
    Match match =
        all(Pass.FIRST.is(), router.is(), hidden ? FROM_OUTSIDE.is(0) : ANY, is(IP_DST, leg.ip()));
    own.add(
        700, all(ICMP, is(ICMP_TYPE, Icmp.ECHO_REQUEST), UNFRAGMENTED, match), Pass.ANSWER.in(own));
    if (!leg.external()) {
      own.add(600, all(IP, match), Pass.NO_LISTENER.ask(own));
    }
  }

  private static void addGateway(
      TypedTable own, SwitchView now, LogicalRouter router, LogicalRouter.Leg gateway) {
    Match inbound = all(Pass.FIRST.is(), router.is(), FROM_OUTSIDE.is(1), IP);
    // Security groups would take the sender for the port that has this address.
    router.legs().stream()
        .filter(leg -> !leg.external())
        .forEach(leg -> own.add(800, all(inbound, isIn(IP_SRC, leg.subnet())), DROP));
    router.forEachFloating(
        own,
        now,
        floating ->
            own.add(
                300,
                all(inbound, is(IP_DST, floating.address())),
                TRANSLATED.set(floating.fixed().bits()),
                checkSize(router, gateway, route -> route.destination().contains(floating.fixed())),
                Pass.FLOATING.in(own)));
    if (!router.snat()) {
      own.add(100, inbound, own.next());
      return;
    }
    own.add(
        200,
        all(inbound, is(IP_DST, gateway.ip())),
        checkSize(router, gateway, _ -> true),
        Pass.RETURNING.in(own));
    own.add(
        100, all(Pass.RETURNING.is(), router.is(), IP), SourceNatStage.translate(own, now, router));
    SourceNatStage.addTranslated(own, Pass.TRACKED, router, gateway);
  }

  /** Against the least MTU of the inward routes that the packet may take. */
  private static Actions checkSize(
      LogicalRouter router,
      LogicalRouter.Leg gateway,
      Predicate<LogicalRouter.RouteEntry> mayTake) {
    return router.routes().stream()
        .filter(route -> !route.leg().external() && mayTake.test(route))
        .map(route -> route.leg().network().mtu())
        .filter(mtu -> mtu < gateway.network().mtu())
        .min(Comparator.naturalOrder())
        .map(RoutingStage::checkSize)
        .orElse(Actions.NONE);
  }
}
