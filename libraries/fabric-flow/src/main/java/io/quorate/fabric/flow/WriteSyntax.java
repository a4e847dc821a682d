package io.quorate.fabric.flow;

import io.quorate.fabric.packet.Bits128;
import java.util.List;
import java.util.Locale;

/**
 * Reads the actions that write fields.
 *
 * @param names names of ports, hosts and types
 * @param match what frames fit, for names like {@code tcp_dst}; {@link Match#ANY} where unknown
 * @param inGroup true for buckets, which see frames of any kind
 * @param anywhere gathers the actions that the match need not make possible: those of OpenFlow 1.0
 *     do nothing to a frame that lacks the field, the later ones are refused
 */
record WriteSyntax(Names names, Match match, boolean inGroup, MarkedActions anywhere) {

  /** Reads one into the list; false if the word is none of these. */
  boolean read(KeyValue item, List<Action> actions) {
    String value = item.value();
    switch (item.key().toLowerCase(Locale.ROOT)) {
      case "set_field" -> setField(item, actions);
      case "load" -> actions.add(load(item));
      case "move" -> actions.add(move(item));
      case "mod_dl_dst" -> actions.add(old(Field.ETH_DST, value));
      case "mod_dl_src" -> actions.add(old(Field.ETH_SRC, value));
      case "mod_nw_src" -> actions.add(old(Field.IP_SRC, value));
      case "mod_nw_dst" -> actions.add(old(Field.IP_DST, value));
      case "mod_tp_src" -> actions.add(old(Field.TP_SRC, value));
      case "mod_tp_dst" -> actions.add(old(Field.TP_DST, value));
      case "mod_nw_ttl" -> actions.add(old(Field.IP_TTL, value));
      case "mod_nw_ecn" -> actions.add(old(Field.IP_ECN, value));
      case "mod_nw_tos" -> actions.add(tos(value));
      case "set_tunnel", "set_tunnel64" -> actions.add(old(Field.TUN_ID, value));
      case "mod_vlan_vid" -> actions.add(new Action.ModVlanVid(vid(value)));
      case "mod_vlan_pcp" -> actions.add(new Action.ModVlanPcp(pcp(value)));
      case "set_vlan_vid" ->
          actions.add(
              isTagged(actions)
                  ? whole(Field.VLAN_VID, vid(value) | Prerequisite.VLAN_PRESENT)
                  : new Action.ModVlanVid(vid(value)));
      case "set_vlan_pcp" ->
          actions.add(
              isTagged(actions)
                  ? whole(Field.VLAN_PCP, pcp(value))
                  : new Action.ModVlanPcp(pcp(value)));
      default -> {
        return false;
      }
    }
    return true;
  }

  /** True if there is a tag that the old words for it write to; else they put one in front. */
  private boolean isTagged(List<Action> before) {
    return inGroup
        || match.implies(Prerequisite.TAGGED)
        || before.stream().anyMatch(action -> action instanceof Action.PushVlan);
  }

  /** A write of OpenFlow 1.0, to a whole field. */
  private Action old(Field field, String text) {
    FieldValue value = FieldValue.read(field, text, names);
    if (!value.maskBits().equals(field.allOnes())) {
      throw new FlowSyntaxException(
          "'" + text + "': only set_field and load can write part of a field");
    }
    Action action = whole(field, value.value());
    anywhere.add(action);
    return action;
  }

  private Action tos(String text) {
    int tos = FieldValue.numberTo("nw_tos", text, 255);
    if ((tos & 3) != 0) {
      throw new FlowSyntaxException(
          "'mod_nw_tos:" + text + "': the two low bits belong to ECN; write a multiple of 4");
    }
    Action action = whole(Field.IP_DSCP, tos >> 2);
    anywhere.add(action);
    return action;
  }

  private static Action whole(Field field, long value) {
    return new Action.SetField(field, value, field.ones());
  }

  private void setField(KeyValue item, List<Action> actions) {
    String[] parts = arrow(item);
    Field field = writable(parts[1]);
    FieldValue read = FieldValue.read(field, parts[0], names);
    Bits128 mask = read.maskBits();
    boolean whole = mask.equals(field.allOnes());
    if (whole) {
      checkValue(field, parts[0]);
    } else if (field == Field.VLAN_VID) {
      // That there is a tag cannot be written bit by bit.
      mask = mask.and(Bits128.ones(field.bits));
    }
    if (field.isWide()) {
      actions.add(new Action.SetWideField(field, read.bits(), mask));
    } else if (field == Field.IP_TOS && whole) {
      actions.add(whole(Field.IP_DSCP, read.value() >> 2));
    } else if (!mask.isZero()) {
      actions.add(new Action.SetField(field, read.value() & mask.low(), mask.low()));
    }
  }

  /** Refuses values that the field has bits for, but no frame. */
  private static void checkValue(Field field, String text) {
    switch (field) {
      case ARP_OP, IP_TOS -> {
        if ((FieldValue.number(field.matchName(), text, field.bits) & ~field.ones()) != 0) {
          throw new FlowSyntaxException(
              "'%s' is not a value of %s that can be written; write %s"
                  .formatted(
                      text,
                      field.matchName(),
                      field == Field.ARP_OP ? "0 to 255" : "a multiple of 4"));
        }
      }
      case VLAN_VID -> {
        long vid = FieldValue.number("vlan_vid", text, 13);
        if ((vid & Prerequisite.VLAN_PRESENT) == 0) {
          throw new FlowSyntaxException(
              "'set_field:%s->vlan_vid' lacks the bit that marks a tag as present; write %s or"
                      .formatted(text, vid | Prerequisite.VLAN_PRESENT)
                  + " mod_vlan_vid:"
                  + vid);
        }
      }
      default -> {}
    }
  }

  private Action load(KeyValue item) {
    String[] parts = arrow(item);
    Subfield to = subfield(parts[1]);
    writable(parts[1]);
    return to.write(FieldValue.wideNumber("'" + parts[1] + "'", parts[0], to.bits()));
  }

  private Action move(KeyValue item) {
    String[] parts = arrow(item);
    Subfield from = subfield(parts[0]);
    Subfield to = subfield(parts[1]);
    writable(parts[1]);
    LearnSyntax.checkWidth(item, from, to);
    return new Action.Move(from, to);
  }

  /** Reads part of a field that other actions name. */
  Subfield subfield(String text) {
    Subfield part = FieldSyntax.subfield(text);
    checkName(text);
    return inGroup || part.field() == Field.IN_PORT_OXM
        ? part
        : new Subfield(part.field().general(), part.from(), part.bits());
  }

  /** Reads part of a field that an action writes. */
  Subfield writableSubfield(String text) {
    writable(text);
    return subfield(text);
  }

  private Field writable(String name) {
    int bracket = name.indexOf('[');
    Field field = FieldSyntax.field(bracket < 0 ? name : name.substring(0, bracket));
    checkName(name);
    if (!field.isWritable()) {
      throw new FlowSyntaxException("'" + name + "' cannot be written; the field is read-only");
    }
    return inGroup ? field : field.general();
  }

  private void checkName(String name) {
    if (!inGroup) {
      int bracket = name.indexOf('[');
      FieldSyntax.checkTransport(bracket < 0 ? name : name.substring(0, bracket), match);
    }
  }

  private static String[] arrow(KeyValue item) {
    int arrow = item.value().indexOf("->");
    if (arrow < 1 || arrow + 2 == item.value().length()) {
      throw new FlowSyntaxException(
          "'" + item.text() + "' must have the form " + item.key() + ":SOURCE->FIELD");
    }
    return new String[] {item.value().substring(0, arrow), item.value().substring(arrow + 2)};
  }

  private static int vid(String text) {
    return (int) FieldValue.number("a VLAN id", text, 12);
  }

  private static int pcp(String text) {
    return (int) FieldValue.number("a VLAN priority", text, 3);
  }
}
