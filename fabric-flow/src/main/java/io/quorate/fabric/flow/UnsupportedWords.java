package io.quorate.fabric.flow;

import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Words of ovs-fields(7) and ovs-actions(7) that our switches have no use for, each with its
 * reason, so that a message says more than that a word is unknown.
 */
final class UnsupportedWords {
  private UnsupportedWords() {}

  /** Why flows cannot have a field; null if Open vSwitch has none of this name either. */
  static @Nullable String field(String name) {
    String plain = name.toLowerCase(Locale.ROOT).replaceFirst("^(nxm|oxm)_(of|nx)_", "");
    if (plain.startsWith("tun_") || plain.startsWith("tunnel_") || plain.startsWith("gtpu_")) {
      return "our switches have no tunnels (of tunnels' fields only tun_id is kept)";
    }
    if (plain.startsWith("mpls")) {
      return "our switches do not look behind MPLS labels; match dl_type=0x8847";
    }
    if (plain.startsWith("nsh") || plain.equals("nsp") || plain.equals("nsi")) {
      return "our switches have no service chains (NSH)";
    }
    return switch (plain) {
      case "nd_reserved", "nd_options_type", "icmpv6_nd_reserved", "icmpv6_nd_options_type" ->
          "of neighbour discovery there are nd_target, nd_sll and nd_tll";
      case "packet_type" -> "every frame of ours is an Ethernet frame";
      case "actset_output" -> "it is not kept; match a register that the other table has written";
      case "skb_priority" -> "our ports have no queues";
      case "dp_hash", "recirc_id" -> "it is Open vSwitch's own, and not for flows to match";
      default -> null;
    };
  }

  /** Why {@code learn} cannot take this; null if Open vSwitch does not know it either. */
  static @Nullable String learned(String name) {
    return switch (name.toLowerCase(Locale.ROOT)) {
      case "fin_idle_timeout", "fin_hard_timeout" -> "time-outs do not change by themselves";
      case "delete_learned" -> "flows that were learned go by their own time-outs alone";
      case "result_dst" -> "whether a flow was learned is not told to the frame";
      default -> null;
    };
  }

  /** Why flows cannot do this; null if Open vSwitch has no such action either. */
  static @Nullable String action(String name) {
    String plain = name.toLowerCase(Locale.ROOT);
    if (plain.contains("mpls")) {
      return "our switches have no MPLS labels to push, pop or write";
    }
    return switch (plain) {
      case "enqueue", "set_queue", "pop_queue" ->
          "our ports have no queues; output:N sends in the order of coming";

      case "bundle", "bundle_load" -> "write multipath(…) into a register, and output:reg0[…]";
      case "fin_timeout" -> "time-outs do not change by themselves; write idle_timeout=…";
      case "encap", "decap", "dec_nsh_ttl" -> "every frame of ours is an Ethernet frame";
      case "delete_field" -> "our switches have no fields of tunnels to delete";
      case "debug_recirc", "debug_slow" -> "it is for Open vSwitch's own tests; leave it out";
      case "table" ->
          "only a frame that a controller sends can go to the tables; write resubmit(,0)";
      case "nat" -> "it stands inside ct(…): ct(commit,nat(src=…))";
      case "unroll_xlate" -> "it is Open vSwitch's own, and not for flows to do";
      case "dl_type", "in_port", "nw_dst", "nw_src", "tp_dst", "tp_src" ->
          "it is a condition; write it before 'actions='";
      default -> null;
    };
  }
}
