package io.quorate.control.apps;

import static io.quorate.control.apps.Bits.ADDRESS;
import static io.quorate.control.apps.Bits.EXIT;
import static io.quorate.control.apps.Bits.FROM_OUTSIDE;
import static io.quorate.control.apps.Bits.MTU;
import static io.quorate.control.apps.Bits.TOO_BIG;
import static io.quorate.control.apps.Bits.TO_OUTSIDE;
import static io.quorate.control.apps.Matches.ANY;
import static io.quorate.control.apps.Matches.IP;
import static io.quorate.control.apps.Matches.all;
import static io.quorate.control.apps.Matches.isIn;
import static io.quorate.fabric.flow.Field.IP_DST;

import io.quorate.fabric.flow.Action;
import io.quorate.fabric.flow.Match;
import io.quorate.fabric.packet.Ethernet;
import io.quorate.fabric.switchapp.Actions;
import io.quorate.fabric.switchapp.Ip;
import io.quorate.fabric.switchapp.SwitchView;
import io.quorate.fabric.switchapp.TypedTable;

/** Chooses the network and the next hop by the longest prefix, or the way to the gateway switch. */
final class RoutingStage extends LogicalStage {

  @Override
  void fill(TypedTable own, SwitchView now) {
    own.add(1, FROM_OUTSIDE.is(0), Pass.NO_ROUTE.ask(own));
    Needs.forEachRouter(
        own, now, router -> router.routes().forEach(route -> add(own, now, router, route)));
  }

  private static void add(
      TypedTable own, SwitchView now, LogicalRouter router, LogicalRouter.RouteEntry route) {
    LogicalRouter.Leg leg = route.leg();
    int priority = 100 + route.destination().length();
    Match match =
        all(
            router.is(),
            leg.external() ? FROM_OUTSIDE.is(0) : ANY,
            IP,
            isIn(IP_DST, route.destination()));
    if (leg.isCentral() && !router.hasGatewayOn(now)) {
      own.add(priority, match, Uplinks.sendTo(own, now, router.gatewaySwitch()));
      return;
    }
    int mtu = leg.network().mtu();
    Ip nextHop = route.nextHop();
    own.add(
        priority,
        match,
        EXIT.set(leg.network().number()),
        nextHop == null ? ADDRESS.copy(IP_DST) : ADDRESS.set(nextHop.bits()),
        TO_OUTSIDE.set(leg.external() ? 1 : 0),
        router.legs().stream().anyMatch(each -> each.network().mtu() > mtu)
            ? checkSize(mtu)
            : Actions.NONE,
        own.next());
  }

  /** The actions that set {@link Bits#TOO_BIG}. */
  static Actions checkSize(int mtu) {
    return Actions.all(
        MTU.set(mtu),
        Actions.of(new Action.CheckLength(mtu + Ethernet.HEADER_BYTES, TOO_BIG.subfield())));
  }
}
