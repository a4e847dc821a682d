package io.quorate.fabric.flow;

import io.quorate.fabric.packet.Bits128;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Reads the conditions of a flow; the order in which they are written does not matter. */
final class MatchSyntax {
  private static final long UNTAGGED = 0;
  private static final long UNTAGGED_MASK = 0x1fff;

  private final Names names;
  private final List<Asked> asked = new ArrayList<>();
  private Match match = Match.ANY;

  /** A field that was written, to be looked at again when the whole match is known. */
  private record Asked(Field field, String name, String text) {}

  MatchSyntax(Names names) {
    this.names = names;
  }

  /** Adds one condition; false if the item is not a condition. */
  boolean accept(KeyValue item) {
    if (isEveryFrame(item)) {
      return true;
    }
    ProtocolKeyword protocol = item.hasValue() ? null : ProtocolKeyword.named(item.key());
    if (protocol != null) {
      add(Field.ETH_TYPE, protocol.etherType(), Field.ETH_TYPE.ones(), item.key());
      if (protocol.number() >= 0) {
        add(Field.IP_PROTO, protocol.number(), Field.IP_PROTO.ones(), item.key());
      }
      return true;
    }
    String name = item.key();
    int bracket = name.indexOf('[');
    String fieldName = bracket < 0 ? name : name.substring(0, bracket);
    @Nullable Field named = Field.named(fieldName);
    if (named == null) {
      String reason = UnsupportedWords.field(fieldName);
      if (reason != null) {
        throw new FlowSyntaxException("'" + item.text() + "' cannot be matched: " + reason);
      }
      return false;
    }
    if (bracket >= 0) {
      Subfield part = FieldSyntax.subfield(name);
      Bits128 value = FieldValue.wideNumber(name, item.value(), part.bits());
      ask(
          new Asked(named, fieldName, item.text()),
          new FieldValue(value.shiftLeft(part.from()).and(part.wideMask()), part.wideMask()));
    } else {
      ask(new Asked(named, name, item.text()), condition(named, item));
    }
    return true;
  }

  /** Both match Ethernet frames, and so every frame here. */
  private static boolean isEveryFrame(KeyValue item) {
    return item.hasValue()
        ? item.key().equalsIgnoreCase("packet_type") && item.value().matches("\\(0, *0(x0)?\\)")
        : item.key().equalsIgnoreCase("eth");
  }

  /** The match, when all its conditions are in. */
  Match finish() {
    for (Asked one : asked) {
      checkPrerequisite(one);
    }
    if (match.value(Field.IP_FRAG) == 3) {
      match = match.without(Field.IP_FRAG, 1);
    }
    if (match.implies(Prerequisite.ICMP) || match.implies(Prerequisite.ICMPV6)) {
      match = match.without(Field.TP_SRC, 0xff00).without(Field.TP_DST, 0xff00);
    }
    return match;
  }

  private void ask(Asked one, FieldValue value) {
    if (value.maskBits().isZero()) {
      return;
    }
    asked.add(one);
    switch (one.field()) {
      case DL_VLAN, VLAN_VID, VLAN_PCP, VLAN_TCI -> vlan(one, value.value(), value.mask());
      default -> add(one.field(), value.bits(), value.maskBits(), one.text());
    }
  }

  private FieldValue condition(Field field, KeyValue item) {
    if (field == Field.DL_VLAN && isNoVlan(item.value())) {
      return FieldValue.of(0xffff, 0xffff);
    }
    return FieldValue.read(field, item.value(), names);
  }

  /** OpenFlow 1.0 writes "no tag" as VLAN 0xffff. */
  private static boolean isNoVlan(String text) {
    return text.equalsIgnoreCase("0xffff") || text.equals("65535");
  }

  private void vlan(Asked one, long value, long mask) {
    Field field = one.field();
    if (field == Field.DL_VLAN) {
      boolean none = value == 0xffff;
      long control = none ? UNTAGGED : value | Prerequisite.VLAN_PRESENT;
      add(Field.VLAN_TCI, control, UNTAGGED_MASK, one.text());
    } else if (field == Field.VLAN_PCP) {
      long control = value << 13 | Prerequisite.VLAN_PRESENT;
      add(Field.VLAN_TCI, control, 0xf000, one.text());
    } else if ((mask & Prerequisite.VLAN_PRESENT) != 0 && value == 0) {
      // A frame without a tag has no priority or VLAN id to ask for.
      add(Field.VLAN_TCI, UNTAGGED, UNTAGGED_MASK, one.text());
    } else {
      add(Field.VLAN_TCI, value, mask, one.text());
    }
  }

  private void add(Field field, long value, long mask, String text) {
    add(field, Bits128.of(value), Bits128.of(mask), text);
  }

  private void add(Field field, Bits128 value, Bits128 mask, String text) {
    Bits128 common = match.wideMask(field).and(mask);
    if (!match.wideValue(field).xor(value).and(common).isZero()) {
      throw new FlowSyntaxException(
          "'" + text + "' contradicts an earlier condition on " + field.matchName());
    }
    match = match.with(field, value, mask);
  }

  private void checkPrerequisite(Asked one) {
    Field field = one.field();
    boolean arp = match.implies(Prerequisite.ARP);
    boolean alsoInArp = field == Field.IP_SRC || field == Field.IP_DST || field == Field.IP_PROTO;
    if ((arp && alsoInArp) || alsoInIcmp(one) || field == Field.VLAN_PCP) {
      return;
    }
    FieldSyntax.checkTransport(one.name(), match);
    boolean trackedPort = field == Field.CT_TP_SRC || field == Field.CT_TP_DST;
    if (trackedPort && !match.has(Field.CT_NW_PROTO)) {
      throw new FlowSyntaxException(
          "'" + one.text() + "' matches nothing by itself; add ct_nw_proto=6 or 17 to the match");
    }
    if (match.implies(field.prerequisite)) {
      return;
    }
    throw new FlowSyntaxException(
        "'"
            + one.text()
            + "' matches nothing by itself (OVS would drop the condition silently); add "
            + field.prerequisite.asText
            + " to the match");
  }

  /**
   * OVS lets tp_src and tp_dst stand for the type and code of ICMP, and icmp_type for that of both
   * versions.
   */
  private boolean alsoInIcmp(Asked one) {
    boolean port = one.name().toLowerCase(Locale.ROOT).startsWith("tp_");
    boolean icmp = match.implies(Prerequisite.ICMP) || match.implies(Prerequisite.ICMPV6);
    return switch (one.field()) {
      case TP_SRC, TP_DST -> port && icmp && match.value(one.field()) <= 0xff;
      case ICMP_TYPE, ICMP_CODE -> icmp;
      default -> false;
    };
  }
}
