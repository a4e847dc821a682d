package io.quorate.fabric.tally;

import io.quorate.fabric.flow.Field;
import io.quorate.fabric.flow.Flow;
import io.quorate.fabric.flow.Match;
import io.quorate.fabric.packet.Ethernet;
import io.quorate.fabric.packet.Ipv4;
import io.quorate.fabric.plan.Addressing;
import io.quorate.fabric.plan.FlowPlan;
import io.quorate.paxos.wire.EtherType;
import java.util.EnumSet;
import java.util.Set;

/** The kind of traffic that a flow entry counts in a run without faults. */
public enum Counting {
  /** A fixed number of packets per request. */
  REQUESTS,

  /** Heartbeats, their acknowledgements and the audits of hosts, which depend on elapsed time. */
  BEATS,

  /** Requests and heartbeats, as in entries that match only a port or a member's address. */
  BOTH,

  /** ARP from host kernels and pings from users, both unpredictable. */
  HOSTS,

  /** Frames that return from a live switch's process. The simulator has none. */
  RETURNS;

  /** Heartbeats and the recovery messages sent while a group starts. */
  private static final Set<EtherType> PERIODIC =
      EnumSet.of(EtherType.TRUST, EtherType.ACK, EtherType.RECOVER, EtherType.RECOVERED);

  public static Counting of(Flow flow) {
    Match match = flow.match();
    if (flow.cookie() == FlowPlan.COOKIE_RETURN) {
      return RETURNS;
    }
    if (is(match, Field.ETH_TYPE, Ethernet.TYPE_ARP)
        || is(match, Field.IP_PROTO, Ipv4.PROTOCOL_ICMP)) {
      return HOSTS;
    }
    if (PERIODIC.stream().anyMatch(type -> is(match, Field.ETH_TYPE, type.code()))) {
      return BEATS;
    }
    boolean isToMember =
        match.has(Field.ETH_DST) && Addressing.nodeOf(match.value(Field.ETH_DST)) > 0;
    if (isToMember && is(match, Field.ETH_TYPE, EtherType.REPLY.code())) {
      return BEATS;
    }
    boolean noBeat = match.has(Field.ETH_TYPE) || (match.has(Field.ETH_DST) && !isToMember);
    return noBeat ? REQUESTS : BOTH;
  }

  private static boolean is(Match match, Field field, long value) {
    return match.has(field) && match.value(field) == value;
  }
}
