package io.quorate.control.apps;

import static io.quorate.control.apps.Bits.ADDRESS;
import static io.quorate.control.apps.Bits.ASSISTED;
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

  /**
   * ICMP errors quote an address. In a later fragment, the userspace datapath of Open vSwitch 3.1
   * would take two bytes of data for a checksum, and change them.
   */
  private static final List<String> UNTRANSLATABLE =
      List.of(
          "icmp,icmp_type=3",
          "icmp,icmp_type=11",
          "icmp,icmp_type=12",
          "udp,nw_frag=later",
          "tcp,nw_frag=later");

  @Override
  void fill(Table own, SwitchView now) {
    own.add(60_000, TOO_BIG.is(1), Pass.FRAGMENT.ask(own));
    own.add(1, Pass.FIRST.is(), own.next());
    addShared(own, "ip_src[]", Pass.TRANSLATE_OUT);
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
   * @param translate the request for what no flow can translate
   */
  static void addShared(Table own, String field, Pass translate) {
    for (String match : UNTRANSLATABLE) {
      own.add(
          110,
          join(Pass.FLOATING.is(), ASSISTED.is(0), match),
          ADDRESS.copy(TRANSLATED.toString()),
          translate.ask(own));
    }
    own.add(450, join(Pass.FIRST.is(), ASSISTED.is(1), "ip,nw_frag=later"), own.next());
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
