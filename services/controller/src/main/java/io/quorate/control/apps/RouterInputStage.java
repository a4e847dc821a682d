package io.quorate.control.apps;

import static io.quorate.control.apps.Bits.FLAGS;
import static io.quorate.control.apps.Bits.FROM_OUTSIDE;
import static io.quorate.control.apps.Bits.ROUTED;
import static io.quorate.control.apps.Bits.TOO_BIG;
import static io.quorate.control.apps.Bits.TRANSLATED;
import static io.quorate.fabric.switchapp.Table.join;

import io.quorate.fabric.packet.Icmp;
import io.quorate.fabric.packet.Ipv4;
import io.quorate.fabric.switchapp.SwitchView;
import io.quorate.fabric.switchapp.Table;
import java.util.Comparator;
import java.util.function.Predicate;

/**
 * Takes a packet into a router: answers pings, checks the TTL, and translates the destination of
 * what comes from outside. Errors are found before that, so they quote what the sender sent.
 */
final class RouterInputStage extends LogicalStage {

  @Override
  void fill(Table own, SwitchView now) {
    String first = Pass.FIRST.is();
    own.add(900, TOO_BIG.is(1), Pass.FRAGMENT.ask(own));
    own.add(800, join(first, "ip,nw_dst=224.0.0.0/4"), "drop");
    own.add(800, join(first, "ip,nw_dst=255.255.255.255"), "drop");
    // No security group would stop it.
    own.add(800, join(first, FROM_OUTSIDE.is(1), DHCP_REPLY), "drop");
    own.add(500, join(first, "ip,nw_ttl=0"), Pass.TIME_EXCEEDED.ask(own));
    own.add(500, join(first, "ip,nw_ttl=1"), Pass.TIME_EXCEEDED.ask(own));
    own.add(1, join(first, FROM_OUTSIDE.is(0)), own.next());
    own.add(
        100,
        join(Pass.ANSWER.is(), "icmp"),
        swap("eth_src", "eth_dst"),
        swap("ip_src", "ip_dst"),
        write(Icmp.ECHO_REPLY, "icmp_type"),
        write(Ipv4.TTL_DEFAULT, "nw_ttl"),
        FLAGS.set(0),
        ROUTED.set(1),
        Pass.FIRST.set(),
        own.lookUp(LogicalPipeline.SWITCHING));
    SourceNatStage.addShared(own, "ip_dst[]", Pass.TRANSLATE_IN);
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

  private static void addOwnAddress(Table own, LogicalRouter router, LogicalRouter.Leg leg) {
    boolean hidden = router.snat() && !leg.external();
    String match =
        join(Pass.FIRST.is(), router.is(), hidden ? FROM_OUTSIDE.is(0) : "", "nw_dst=" + leg.ip());
    own.add(700, join("icmp,icmp_type=8,nw_frag=no", match), Pass.ANSWER.in(own));
    if (!leg.external()) {
      own.add(600, join("ip", match), Pass.NO_LISTENER.ask(own));
    }
  }

  private static void addGateway(
      Table own, SwitchView now, LogicalRouter router, LogicalRouter.Leg gateway) {
    String inbound = join(Pass.FIRST.is(), router.is(), FROM_OUTSIDE.is(1), "ip");
    // Security groups would take the sender for the port that has this address.
    router.legs().stream()
        .filter(leg -> !leg.external())
        .forEach(leg -> own.add(800, join(inbound, "nw_src=" + leg.subnet()), "drop"));
    router.forEachFloating(
        own,
        now,
        floating ->
            own.add(
                300,
                join(inbound, "nw_dst=" + floating.address()),
                TRANSLATED.set(floating.fixed().bits()),
                checkSize(router, gateway, route -> route.destination().contains(floating.fixed())),
                Pass.FLOATING.in(own)));
    if (!router.snat()) {
      own.add(100, inbound, own.next());
      return;
    }
    own.add(
        200,
        join(inbound, "nw_dst=" + gateway.ip()),
        checkSize(router, gateway, _ -> true),
        Pass.RETURNING.in(own));
    own.add(
        100,
        join(Pass.RETURNING.is(), router.is(), "ip"),
        track(own, Pass.TRACKED, "zone=" + router.zone(), "nat"));
    SourceNatStage.addTranslated(own, Pass.TRACKED, router, gateway);
  }

  /** Against the least MTU of the inward routes that the packet may take. */
  private static String checkSize(
      LogicalRouter router,
      LogicalRouter.Leg gateway,
      Predicate<LogicalRouter.RouteEntry> mayTake) {
    return router.routes().stream()
        .filter(route -> !route.leg().external() && mayTake.test(route))
        .map(route -> route.leg().network().mtu())
        .filter(mtu -> mtu < gateway.network().mtu())
        .min(Comparator.naturalOrder())
        .map(RoutingStage::checkSize)
        .orElse("");
  }
}
