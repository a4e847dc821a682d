package io.quorate.control.apps;

import static io.quorate.control.apps.Bits.ADDRESS;
import static io.quorate.control.apps.Bits.QUOTE_DONE;
import static io.quorate.control.apps.Bits.TOO_BIG;
import static io.quorate.control.apps.Bits.TO_OUTSIDE;
import static io.quorate.control.apps.Bits.TRANSLATED;
import static io.quorate.fabric.switchapp.Table.join;

import io.quorate.fabric.switchapp.SwitchView;
import io.quorate.fabric.switchapp.Table;
import java.util.List;

/**
 * Translates the source of what leaves by a gateway port. A floating address keeps no state, so its
 * traffic follows it at once; the gateway's own address is shared by conntrack.
 */
final class SourceNatStage extends LogicalStage {

  /** Destination unreachable, time exceeded and parameter problem. */
  private static final List<Integer> ICMP_ERRORS = List.of(3, 11, 12);

  @Override
  void fill(Table own, SwitchView now) {
    own.add(60_000, TOO_BIG.is(1), Pass.FRAGMENT.ask(own));
    own.add(1, Pass.FIRST.is(), own.next());
    addShared(own, "ip_src[]", Pass.QUOTED_DESTINATION);
    Needs.forEachRouter(
        own,
        now,
        router ->
            router
                .external()
                .filter(_ -> router.hasGatewayOn(now))
                .ifPresent(leg -> addGateway(own, now, router, leg)));
  }

  private static void addGateway(
      Table own, SwitchView now, LogicalRouter router, LogicalRouter.Leg gateway) {
    String outbound = join(Pass.FIRST.is(), router.is(), TO_OUTSIDE.is(1), "ip");
    // Should two floating addresses lead to one fixed address, their entries must not conflict.
    router.forEachFloating(
        own,
        now,
        floating ->
            own.add(
                1000 + floating.number(),
                join(outbound, "nw_src=" + floating.fixed()),
                TRANSLATED.set(floating.address().bits()),
                Pass.FLOATING.in(own)));
    if (!router.snat()) {
      return;
    }
    String zone = "zone=" + router.zone();
    String nat = "nat(src=" + gateway.ip() + ")";
    String mark = "exec(" + write(Integer.toUnsignedLong(router.mark(gateway)), "ct_mark") + ")";
    own.add(100, outbound, track(own, Pass.TRACKED, zone, "nat"));
    own.add(
        100,
        join(Pass.TRACKED.is(), router.is(), "ip,ct_state=+trk+new,ct_mark=0"),
        track(own, Pass.COMMITTED, "commit", zone, nat, mark));
    addTranslated(own, Pass.TRACKED, router, gateway);
    addTranslated(own, Pass.COMMITTED, router, gateway);
  }

  /** Passes on what conntrack has translated for this router and this address. */
  static void addTranslated(Table own, Pass pass, LogicalRouter router, LogicalRouter.Leg gateway) {
    own.add(
        100,
        join(pass.is(), router.is(), "ct_state=+trk-inv", hasMark(router.mark(gateway))),
        "ct_clear",
        Pass.FIRST.set(),
        own.next());
  }

  /**
   * The entries that all routers share, in either direction.
   *
   * @param field the one that a floating address changes
   * @param quote the request that translates the packet within an ICMP error, which no flow can
   */
  static void addShared(Table own, String field, Pass quote) {
    for (int type : ICMP_ERRORS) {
      own.add(
          110,
          join(Pass.FLOATING.is(), QUOTE_DONE.is(0), "icmp,icmp_type=" + type),
          ADDRESS.copy(TRANSLATED.toString()),
          quote.ask(own));
    }
    own.add(
        100,
        join(Pass.FLOATING.is(), "ip"),
        TRANSLATED.copyTo(field),
        Pass.FIRST.set(),
        own.next());
    own.add(30, join(Pass.TRACKED.is(), "ct_state=+trk+inv"), "drop");
    own.add(20, join(Pass.TRACKED.is(), "ct_mark=0"), "drop");
    // Another mark is that of an earlier router or address; steady traffic would keep it alive.
    own.add(10, Pass.TRACKED.is(), Pass.FLUSH.ask(own));
  }
}
