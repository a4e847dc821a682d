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
import static io.quorate.fabric.switchapp.Table.join;

import io.quorate.fabric.switchapp.SwitchView;
import io.quorate.fabric.switchapp.Table;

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
  void fill(Table own, SwitchView now) {
    String next = own.next();
    String zone = "zone=" + PORT;
    own.add(200, join(Pass.FIRST.is(), MARK.is(0)), next);
    own.add(150, join(Pass.FIRST.is(), "arp"), next);
    own.add(150, join(Pass.FIRST.is(), towardsPort ? DHCP_REPLY : DHCP_BROADCAST), next);
    own.add(100, join(Pass.FIRST.is(), "ip"), track(own, Pass.TRACKED, zone));
    own.add(
        100,
        join(Pass.TRACKED.is(), "ct_state=+trk-inv"),
        OWN.set(0),
        ALLOWED.set(0),
        Pass.CHECK_MARK.set(),
        own.call(LogicalPipeline.SECURITY_GROUPS),
        Pass.MARK_CHECKED.in(own));
    // The connection is that of an earlier port with this number, so this packet answers nothing.
    String foreign = join(Pass.MARK_CHECKED.is(), OWN.is(0), "ip");
    own.add(300, join(foreign, "ct_state=+trk+rel"), "drop");
    own.add(
        200, join(foreign, "ct_state=+trk+rpl"), track(own, Pass.TRACKED, "commit,force", zone));
    addJudgement(own, false);
    addJudgement(own, true);
    String allowed = join(Pass.DECIDED.is(), ALLOWED.is(1), "ip");
    String commit = "ct(commit," + zone + ",exec(" + MARK.copyTo("ct_mark[]") + "))";
    own.add(100, join(allowed, OWN.is(0)), commit, Pass.FIRST.set(), next);
    own.add(100, join(allowed, OWN.is(1)), Pass.FIRST.set(), next);
  }

  private void addJudgement(Table own, boolean reply) {
    boolean inbound = towardsPort != reply;
    String match = join(Pass.MARK_CHECKED.is(), "ip,ct_state=+trk-inv" + (reply ? "+rpl" : "-rpl"));
    String judge =
        join(
            INBOUND.set(inbound ? 1 : 0),
            ADDRESS.copy(inbound ? "ct_nw_src[]" : "ct_nw_dst[]"),
            SERVICE_PROTOCOL.copy("ct_nw_proto[]"),
            SERVICE_PORT.copy("ct_tp_dst[]"),
            Pass.EACH_GROUP.set(),
            own.call(LogicalPipeline.SECURITY_GROUPS),
            Pass.DECIDED.in(own));
    // Reading the source port of TCP or UDP would cost a datapath flow for each connection.
    own.add(110, join(match, "ct_nw_proto=1"), SERVICE_TYPE.copy("ct_tp_src[0..7]"), judge);
    own.add(100, match, judge);
  }
}
