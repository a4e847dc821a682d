package io.quorate.control.apps;

import static io.quorate.control.apps.Bits.ADDRESS;
import static io.quorate.control.apps.Bits.ASSISTED;
import static io.quorate.control.apps.Bits.TOO_BIG;
import static io.quorate.control.apps.Bits.TO_OUTSIDE;
import static io.quorate.control.apps.Bits.TRANSLATED;
import static io.quorate.control.apps.Matches.ICMP;
import static io.quorate.control.apps.Matches.INVALID;
import static io.quorate.control.apps.Matches.IP;
import static io.quorate.control.apps.Matches.LATER_FRAGMENT;
import static io.quorate.control.apps.Matches.NEW;
import static io.quorate.control.apps.Matches.TCP;
import static io.quorate.control.apps.Matches.UDP;
import static io.quorate.control.apps.Matches.all;
import static io.quorate.control.apps.Matches.is;
import static io.quorate.control.apps.Matches.tracked;
import static io.quorate.control.apps.Writes.DROP;
import static io.quorate.control.apps.Writes.write;
import static io.quorate.fabric.flow.Field.CT_MARK;
import static io.quorate.fabric.flow.Field.ICMP_TYPE;
import static io.quorate.fabric.flow.Field.IP_SRC;

import io.quorate.fabric.flow.Action;
import io.quorate.fabric.flow.Field;
import io.quorate.fabric.flow.Match;
import io.quorate.fabric.flow.Translation;
import io.quorate.fabric.packet.Bits128;
import io.quorate.fabric.switchapp.Actions;
import io.quorate.fabric.switchapp.SwitchView;
import io.quorate.fabric.switchapp.TypedTable;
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
  private static final List<Match> UNTRANSLATABLE =
      List.of(
          ICMP.with(ICMP_TYPE, 3),
          ICMP.with(ICMP_TYPE, 11),
          ICMP.with(ICMP_TYPE, 12),
          UDP.and(LATER_FRAGMENT),
          TCP.and(LATER_FRAGMENT));

  @Override
  void fill(TypedTable own, SwitchView now) {
    own.add(60_000, TOO_BIG.is(1), Pass.FRAGMENT.ask(own));
    own.add(1, Pass.FIRST.is(), own.next());
    addShared(own, IP_SRC, Pass.TRANSLATE_OUT);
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
      TypedTable own, SwitchView now, LogicalRouter router, LogicalRouter.Leg gateway) {
    Match outbound = all(Pass.FIRST.is(), router.is(), TO_OUTSIDE.is(1), IP);
    // Should two floating addresses lead to one fixed address, their entries must not conflict.
    router.forEachFloating(
        own,
        now,
        floating ->
            own.add(
                1000 + floating.number(),
                all(outbound, is(IP_SRC, floating.fixed())),
                TRANSLATED.set(floating.address().bits()),
                Pass.FLOATING.in(own)));
    if (!router.snat()) {
      return;
    }
    Bits128 address = Bits128.of(Integer.toUnsignedLong(gateway.ip().bits()));
    Translation nat = new Translation(Translation.Kind.SOURCE, address, address, 0, 0, 0);
    List<Action> mark = write(CT_MARK, router.mark(gateway)).list();
    own.add(100, outbound, translate(own, now, router));
    own.add(
        100,
        all(Pass.TRACKED.is(), router.is(), IP, tracked(NEW, 0), hasMark(0)),
        Pass.COMMITTED.set(),
        Actions.of(new Action.Track(true, false, router.zone(now), null, own.number(), nat, mark)));
    addTranslated(own, Pass.TRACKED, router, gateway);
    addTranslated(own, Pass.COMMITTED, router, gateway);
  }

  /** A copy goes through conntrack, is translated as its connection is, and comes back. */
  static Actions translate(TypedTable own, SwitchView now, LogicalRouter router) {
    Translation nat =
        new Translation(Translation.Kind.AS_COMMITTED, Bits128.ZERO, Bits128.ZERO, 0, 0, 0);
    return Actions.all(
        Pass.TRACKED.set(),
        Actions.of(
            new Action.Track(false, false, router.zone(now), null, own.number(), nat, List.of())));
  }

  /** Passes on what conntrack has translated for this router and this address. */
  static void addTranslated(
      TypedTable own, Pass pass, LogicalRouter router, LogicalRouter.Leg gateway) {
    own.add(
        100,
        all(pass.is(), router.is(), tracked(0, INVALID), hasMark(router.mark(gateway))),
        Actions.of(new Action.ClearTracking()),
        Pass.FIRST.set(),
        own.next());
  }

  /**
   * The entries that all routers share, in either direction.
   *
   * @param field the one that a floating address changes
   * @param translate the request for what no flow can translate
   */
  static void addShared(TypedTable own, Field field, Pass translate) {
    for (Match match : UNTRANSLATABLE) {
      own.add(
          110,
          all(Pass.FLOATING.is(), ASSISTED.is(0), match),
          ADDRESS.copy(TRANSLATED.field()),
          translate.ask(own));
    }
    own.add(450, all(Pass.FIRST.is(), ASSISTED.is(1), IP, LATER_FRAGMENT), own.next());
    own.add(
        100, all(Pass.FLOATING.is(), IP), TRANSLATED.copyTo(field), Pass.FIRST.set(), own.next());
    own.add(30, all(Pass.TRACKED.is(), tracked(INVALID, 0)), DROP);
    own.add(20, all(Pass.TRACKED.is(), hasMark(0)), DROP);
    // Another mark is that of an earlier router or address; steady traffic would keep it alive.
    own.add(10, Pass.TRACKED.is(), Pass.FLUSH.ask(own));
  }
}
