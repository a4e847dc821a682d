package io.quorate.control.apps;

import static io.quorate.control.apps.Bits.ADDRESS;
import static io.quorate.control.apps.Bits.ALLOWED;
import static io.quorate.control.apps.Bits.INBOUND;
import static io.quorate.control.apps.Bits.MARK;
import static io.quorate.control.apps.Bits.OWN;
import static io.quorate.control.apps.Bits.PORT;
import static io.quorate.control.apps.Bits.SERVICE_PORT;
import static io.quorate.control.apps.Bits.SERVICE_PROTOCOL;
import static io.quorate.control.apps.Bits.SERVICE_TYPE;
import static io.quorate.control.apps.Matches.ARP;
import static io.quorate.control.apps.Matches.DHCP_BROADCAST;
import static io.quorate.control.apps.Matches.DHCP_REPLY;
import static io.quorate.control.apps.Matches.INVALID;
import static io.quorate.control.apps.Matches.IP;
import static io.quorate.control.apps.Matches.RELATED;
import static io.quorate.control.apps.Matches.REPLY;
import static io.quorate.control.apps.Matches.all;
import static io.quorate.control.apps.Matches.tracked;
import static io.quorate.control.apps.Writes.DROP;
import static io.quorate.fabric.flow.Field.CT_MARK;
import static io.quorate.fabric.flow.Field.CT_NW_DST;
import static io.quorate.fabric.flow.Field.CT_NW_PROTO;
import static io.quorate.fabric.flow.Field.CT_NW_SRC;
import static io.quorate.fabric.flow.Field.CT_TP_DST;
import static io.quorate.fabric.flow.Field.CT_TP_SRC;

import io.quorate.fabric.flow.Action;
import io.quorate.fabric.flow.Match;
import io.quorate.fabric.packet.Ipv4;
import io.quorate.fabric.switchapp.Actions;
import io.quorate.fabric.switchapp.SwitchView;
import io.quorate.fabric.switchapp.TypedTable;
import java.util.List;

/**
 * Holds a port's packets, in one direction, to its security groups. Every packet is judged by how
 * its connection was opened, so a connection ends with the rule that allowed it.
 */
final class FirewallStage extends LogicalStage {

  private final boolean towardsPort;

  FirewallStage(boolean towardsPort) {
    this.towardsPort = towardsPort;
  }

  @Override
  void fill(TypedTable own, SwitchView now) {
    Actions next = own.next();

    own.add(200, all(Pass.FIRST.is(), MARK.is(0)), next);
    own.add(150, all(Pass.FIRST.is(), ARP), next);
    own.add(150, all(Pass.FIRST.is(), towardsPort ? DHCP_REPLY : DHCP_BROADCAST), next);
    own.add(100, all(Pass.FIRST.is(), IP), Pass.TRACKED.set(), track(false, own));
    own.add(
        100,
        all(Pass.TRACKED.is(), tracked(0, INVALID)),
        OWN.set(0),
        ALLOWED.set(0),
        Pass.CHECK_MARK.set(),
        own.call(LogicalPipeline.SECURITY_GROUPS),
        Pass.MARK_CHECKED.in(own));
    // The connection is that of an earlier port with this number, so this packet answers nothing.
    Match foreign = all(Pass.MARK_CHECKED.is(), OWN.is(0), IP);
    own.add(300, all(foreign, tracked(RELATED, 0)), DROP);
    own.add(200, all(foreign, tracked(REPLY, 0)), Pass.TRACKED.set(), track(true, own));
    addJudgement(own, false);
    addJudgement(own, true);
    Match allowed = all(Pass.DECIDED.is(), ALLOWED.is(1), IP);
    Actions commit =
        Actions.of(
            new Action.Track(
                true,
                false,
                0,
                PORT.subfield(),
                Action.Track.NOWHERE,
                null,
                MARK.copyTo(CT_MARK).list()));
    own.add(100, all(allowed, OWN.is(0)), commit, Pass.FIRST.set(), next);
    own.add(100, all(allowed, OWN.is(1)), Pass.FIRST.set(), next);
  }

  /** A copy goes through conntrack and comes back to this table. */
  private static Actions track(boolean asNew, TypedTable own) {
    return Actions.of(
        new Action.Track(asNew, asNew, 0, PORT.subfield(), own.number(), null, List.of()));
  }

  private void addJudgement(TypedTable own, boolean reply) {
    boolean inbound = towardsPort != reply;
    Match match =
        all(
            Pass.MARK_CHECKED.is(),
            IP,
            reply ? tracked(REPLY, INVALID) : tracked(0, REPLY | INVALID));
    Actions judge =
        Actions.all(
            INBOUND.set(inbound ? 1 : 0),
            ADDRESS.copy(inbound ? CT_NW_SRC : CT_NW_DST),
            SERVICE_PROTOCOL.copy(CT_NW_PROTO),
            SERVICE_PORT.copy(CT_TP_DST),
            Pass.EACH_GROUP.set(),
            own.call(LogicalPipeline.SECURITY_GROUPS),
            Pass.DECIDED.in(own));
    // Reading the source port of TCP or UDP would cost a datapath flow for each connection.
    own.add(110, match.with(CT_NW_PROTO, Ipv4.PROTOCOL_ICMP), SERVICE_TYPE.copy(CT_TP_SRC), judge);
    own.add(100, match, judge);
  }
}
