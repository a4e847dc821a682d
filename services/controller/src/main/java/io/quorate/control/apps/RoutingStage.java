package io.quorate.control.apps;

import static io.quorate.control.apps.Bits.ADDRESS;
import static io.quorate.control.apps.Bits.EXIT;
import static io.quorate.control.apps.Bits.FROM_OUTSIDE;
import static io.quorate.control.apps.Bits.MTU;
import static io.quorate.control.apps.Bits.TOO_BIG;
import static io.quorate.control.apps.Bits.TO_OUTSIDE;
import static io.quorate.fabric.switchapp.Table.join;

import io.quorate.fabric.packet.Ethernet;
import io.quorate.fabric.switchapp.Ip;
import io.quorate.fabric.switchapp.SwitchView;
import io.quorate.fabric.switchapp.Table;

/** Chooses the network and the next hop by the longest prefix, or the way to the gateway switch. */
final class RoutingStage extends LogicalStage {

  @Override
  void fill(Table own, SwitchView now) {
    own.add(1, FROM_OUTSIDE.is(0), Pass.NO_ROUTE.ask(own));
    Needs.forEachRouter(
        own, now, router -> router.routes().forEach(route -> add(own, now, router, route)));
  }

  private static void add(
      Table own, SwitchView now, LogicalRouter router, LogicalRouter.RouteEntry route) {
    LogicalRouter.Leg leg = route.leg();
    int priority = 100 + route.destination().length();
    String match =
        join(
            router.is(),
            leg.external() ? FROM_OUTSIDE.is(0) : "",
            "ip,nw_dst=" + route.destination());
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
        nextHop == null ? ADDRESS.copy("ip_dst[]") : ADDRESS.set(nextHop.bits()),
        TO_OUTSIDE.set(leg.external() ? 1 : 0),
        router.legs().stream().anyMatch(each -> each.network().mtu() > mtu) ? checkSize(mtu) : "",
        own.next());
  }

  /** The actions that set {@link Bits#TOO_BIG}. */
  static String checkSize(int mtu) {
    return join(
        MTU.set(mtu), "check_pkt_larger(" + (mtu + Ethernet.HEADER_BYTES) + ")->" + TOO_BIG);
  }
}
