package io.quorate.fabric.flow;

import java.util.Locale;
import java.util.StringJoiner;
import java.util.stream.Stream;

/** Prints matches as OVS does: the protocol's short name first, then registers, then the rest. */
final class MatchText {
  private static final Field[] REGISTERS =
      Stream.of(Field.values()).filter(Field::isRegister).toArray(Field[]::new);

  private static final Field[] ANYWHERE = {
    Field.METADATA,
    Field.TUN_ID,
    Field.TUN_SRC,
    Field.TUN_DST,
    Field.PKT_MARK,
    Field.CONJ_ID,
    Field.CT_STATE,
    Field.CT_ZONE,
    Field.CT_MARK,
    Field.CT_LABEL,
    Field.CT_NW_PROTO,
    Field.CT_NW_SRC,
    Field.CT_NW_DST,
    Field.CT_IPV6_SRC,
    Field.CT_IPV6_DST,
    Field.CT_TP_SRC,
    Field.CT_TP_DST,
    Field.IN_PORT
  };
  private static final Field[] LINK = {Field.ETH_SRC, Field.ETH_DST};
  private static final Field[] ARP = {
    Field.ARP_SPA, Field.ARP_TPA, Field.ARP_OP, Field.ARP_SHA, Field.ARP_THA
  };
  private static final Field[] IPV4 = {Field.IP_SRC, Field.IP_DST};
  private static final Field[] IPV6 = {Field.IPV6_SRC, Field.IPV6_DST, Field.IPV6_LABEL};

  private final Match match;
  private final Names names;
  private final StringJoiner text = new StringJoiner(",");

  private MatchText(Match match, Names names) {
    this.match = match;
    this.names = names;
  }

  static String of(Match match, Names names) {
    return new MatchText(match, names).print();
  }

  private String print() {
    ProtocolKeyword protocol = ProtocolKeyword.of(match);
    if (protocol != null) {
      text.add(protocol.name());
    }
    fields(REGISTERS);
    fields(ANYWHERE);
    vlan();
    fields(LINK);
    if (protocol == null) {
      field(Field.ETH_TYPE);
    } else if (match.implies(Prerequisite.ARP)) {
      fields(ARP);
    } else {
      fields(match.implies(Prerequisite.IPV4) ? IPV4 : IPV6);
      internet(protocol.number() < 0);
    }
    return text.toString();
  }

  /** The word that stands for the EtherType and protocol, or empty. */
  static String shortName(Match match) {
    ProtocolKeyword protocol = ProtocolKeyword.of(match);
    return protocol == null ? "" : protocol.name();
  }

  private void internet(boolean protocolOpen) {
    if (protocolOpen) {
      field(Field.IP_PROTO);
    }
    field(Field.IP_TOS);
    field(Field.IP_ECN);
    field(Field.IP_TTL);
    field(Field.IP_FRAG);
    if (match.implies(Prerequisite.ICMP) || match.implies(Prerequisite.ICMPV6)) {
      field(Field.ICMP_TYPE);
      field(Field.ICMP_CODE);
      if (match.implies(Prerequisite.ICMPV6)) {
        field(Field.ND_TARGET);
        field(Field.ND_SLL);
        field(Field.ND_TLL);
      }
    } else {
      field(Field.TP_SRC);
      field(Field.TP_DST);
      field(Field.TCP_FLAGS);
    }
  }

  private void vlan() {
    int value = (int) match.value(Field.VLAN_TCI);
    int mask = (int) match.mask(Field.VLAN_TCI);
    int vidMask = mask & 0x0fff;
    int pcpMask = mask & 0xe000;
    boolean tagged = (value & mask & Prerequisite.VLAN_PRESENT) != 0;
    boolean whole = (vidMask == 0 || vidMask == 0xfff) && (pcpMask == 0 || pcpMask == 0xe000);
    if (tagged && whole && vidMask + pcpMask != 0) {
      if (vidMask != 0) {
        text.add("dl_vlan=" + (value & 0xfff));
      }
      if (pcpMask != 0) {
        text.add("dl_vlan_pcp=" + (value >>> 13));
      }
    } else if (mask != 0) {
      text.add(String.format(Locale.ROOT, "vlan_tci=0x%04x/0x%04x", value, mask));
    }
  }

  private void fields(Field... fields) {
    for (Field field : fields) {
      field(field);
    }
  }

  private void field(Field field) {
    if (match.has(field)) {
      String value = FieldValue.text(field, match.wideValue(field), match.wideMask(field), names);
      text.add(field.matchName() + "=" + value);
    }
  }
}
