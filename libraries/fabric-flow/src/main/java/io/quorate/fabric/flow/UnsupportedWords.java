package io.quorate.fabric.flow;

import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Words of ovs-fields(7) and ovs-actions(7) that are not supported, each with the reason for its
 * error message.
 */
final class UnsupportedWords {
  private UnsupportedWords() {}

  /** Why flows cannot have a field; null if Open vSwitch has none of this name either. */
  static @Nullable String field(String name) {
    String plain = name.toLowerCase(Locale.ROOT).replaceFirst("^(nxm|oxm)_(of|nx)_", "");
    if (plain.startsWith("tun_") || plain.startsWith("tunnel_") || plain.startsWith("gtpu_")) {
      return "the supported tunnel fields are tun_id, tun_src and tun_dst";
    }
    if (plain.startsWith("mpls")) {
      return "MPLS headers are not parsed; match dl_type=0x8847";
    }
    if (plain.startsWith("nsh") || plain.equals("nsp") || plain.equals("nsi")) {
      return "service chains (NSH) are not supported";
    }
    return switch (plain) {
      case "nd_reserved", "nd_options_type", "icmpv6_nd_reserved", "icmpv6_nd_options_type" ->
          "the supported neighbour discovery fields are nd_target, nd_sll and nd_tll";
      case "packet_type" -> "only Ethernet frames are supported";
      case "actset_output" ->
          "the action set's output is not tracked; match a register that the other table has"
              + " written";
      case "skb_priority" -> "port queues are not supported";
      case "dp_hash", "recirc_id" -> "it is internal to Open vSwitch";
      default -> null;
    };
  }

  /** Why {@code learn} cannot take this; null if Open vSwitch does not know it either. */
  static @Nullable String learned(String name) {
    return switch (name.toLowerCase(Locale.ROOT)) {
      case "delete_learned" -> "learned flows are removed only by their own timeouts";
      case "result_dst" -> "the result of learn cannot be stored in a field";
      default -> null;
    };
  }

  /** Why flows cannot do this; null if Open vSwitch has no such action either. */
  static @Nullable String action(String name) {
    String plain = name.toLowerCase(Locale.ROOT);
    if (plain.contains("mpls")) {
      return "MPLS labels cannot be pushed, popped or written";
    }
    return switch (plain) {
      case "enqueue", "set_queue", "pop_queue" ->
          "port queues are not supported; output:N sends frames in arrival order";

      case "bundle", "bundle_load" -> "write multipath(…) into a register, and output:reg0[…]";
      case "encap", "decap", "dec_nsh_ttl" -> "only Ethernet frames are supported";
      case "delete_field" -> "Geneve options (tun_metadata) are not supported";
      case "debug_recirc", "debug_slow" -> "it is only for testing Open vSwitch; remove it";
      case "table" -> "it is valid only in a controller's packet-out; write resubmit(,0)";
      case "nat" -> "it belongs inside ct(…), as in ct(commit,nat(src=…))";
      case "unroll_xlate" -> "it is internal to Open vSwitch";
      case "dl_type", "in_port", "nw_dst", "nw_src", "tp_dst", "tp_src" ->
          "it is a match field; write it before 'actions='";
      default -> null;
    };
  }
}
