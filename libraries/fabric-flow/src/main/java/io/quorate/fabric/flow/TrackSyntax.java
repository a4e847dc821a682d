package io.quorate.fabric.flow;

import io.quorate.fabric.packet.Bits128;
import io.quorate.fabric.packet.Ipv4Address;
import io.quorate.fabric.packet.Ipv6Address;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Reads {@code ct(commit,zone=1,table=2,nat(src=10.0.0.1:5-9),exec(set_field:1->ct_mark))}.
 *
 * @param actions reads what it writes
 */
record TrackSyntax(ActionSyntax actions) {
  private static final Pattern V4_RANGE =
      Pattern.compile("([0-9.]+)(?:-([0-9.]+))?(?::(\\d+)(?:-(\\d+))?)?");
  private static final Pattern V6_RANGE =
      Pattern.compile(
          "\\[?([0-9a-fA-F:.]+)]?(?:-\\[?([0-9a-fA-F:.]+)]?)?(?:(?<=]):(\\d+)(?:-(\\d+))?)?");

  Action read(KeyValue item) {
    boolean commit = false;
    boolean force = false;
    int zone = 0;
    @Nullable Subfield zoneSource = null;
    int table = Action.Track.NOWHERE;
    @Nullable Translation translation = null;
    List<Action> writes = List.of();
    for (KeyValue part : KeyValue.split(item.value())) {
      String value = part.value();
      switch (part.key().toLowerCase(Locale.ROOT)) {
        case "commit" -> commit = true;
        case "force" -> force = true;
        case "table" -> table = ActionSyntax.table(value);
        case "zone" -> {
          if (!value.isEmpty() && Character.isDigit(value.charAt(0))) {
            zone = FieldValue.numberTo("a zone", value, 65535);
          } else {
            zoneSource = zoneSource(value);
          }
        }
        case "nat" -> translation = translation(part);
        case "exec" -> writes = writes(value);
        case "alg" ->
            throw new FlowSyntaxException(
                "'" + part.text() + "': connection tracking helpers (ftp, tftp) are not supported");
        default -> throw new FlowSyntaxException("'" + part.text() + "' is not an argument of ct");
      }
    }
    boolean changes = !writes.isEmpty() || force;
    boolean chooses = translation != null && translation.kind() != Translation.Kind.AS_COMMITTED;
    if (!commit && (changes || chooses)) {
      throw new FlowSyntaxException(
          "'" + item.text() + "': force, exec and a nat range require commit");
    }
    return new Action.Track(commit, force, zone, zoneSource, table, translation, writes);
  }

  private Subfield zoneSource(String text) {
    Subfield source = actions.writes().subfield(text);
    if (source.bits() != 16) {
      throw new FlowSyntaxException("'zone=" + text + "': a zone has 16 bits, as in reg0[0..15]");
    }
    return source;
  }

  private List<Action> writes(String text) {
    List<Action> writes = actions.read(text);
    for (Action write : writes) {
      Field field =
          switch (write) {
            case Action.SetField set -> set.field();
            case Action.SetWideField set -> set.field();
            case Action.Move move -> move.destination().field();
            default -> Field.IN_PORT;
          };
      if (field != Field.CT_MARK && field != Field.CT_LABEL) {
        throw new FlowSyntaxException("'exec(" + text + ")' may write ct_mark and ct_label only");
      }
    }
    return writes;
  }

  private static Translation translation(KeyValue item) {
    Translation.Kind kind = Translation.Kind.AS_COMMITTED;
    String range = "";
    int flags = 0;
    for (KeyValue part : KeyValue.split(item.value())) {
      switch (part.key().toLowerCase(Locale.ROOT)) {
        case "src", "dst" -> {
          if (kind != Translation.Kind.AS_COMMITTED) {
            throw new FlowSyntaxException("'" + item.text() + "' may have only one of src and dst");
          }
          kind =
              part.key().equalsIgnoreCase("src")
                  ? Translation.Kind.SOURCE
                  : Translation.Kind.DESTINATION;
          range = part.value();
        }
        case "persistent" -> flags |= Translation.PERSISTENT;
        case "hash" -> flags |= Translation.HASH;
        case "random" -> flags |= Translation.RANDOM;
        default -> throw new FlowSyntaxException("'" + part.text() + "' is not an argument of nat");
      }
    }
    boolean both = (flags & Translation.HASH) != 0 && (flags & Translation.RANDOM) != 0;
    if (both || (flags != 0 && kind == Translation.Kind.AS_COMMITTED)) {
      throw new FlowSyntaxException(
          "'"
              + item.text()
              + "': hash and random exclude each other, and flags require src or dst");
    }
    return kind == Translation.Kind.AS_COMMITTED
        ? Translation.AS_COMMITTED
        : range(kind, range, flags);
  }

  private static Translation range(Translation.Kind kind, String text, int flags) {
    if (text.isEmpty()) {
      return new Translation(kind, Bits128.ZERO, Bits128.ZERO, 0, 0, flags);
    }
    boolean v4 = text.indexOf('.') >= 0 && text.indexOf("::") < 0;
    Matcher parts = (v4 ? V4_RANGE : V6_RANGE).matcher(text);
    if (!parts.matches()) {
      throw new FlowSyntaxException(
          "'" + text + "' is not a range; write 10.0.0.1-10.0.0.9:1000-2000 or [fd00::1]:1000");
    }
    try {
      Bits128 from = address(v4, parts.group(1));
      Bits128 to = parts.group(2) == null ? from : address(v4, parts.group(2));
      int portFrom = port(parts.group(3), 0);
      int portTo = port(parts.group(4), portFrom);
      boolean falls = to.high() != from.high() || Long.compareUnsigned(to.low(), from.low()) < 0;
      if (falls || portTo < portFrom) {
        throw new FlowSyntaxException("'" + text + "': the range ends before it starts");
      }
      return new Translation(kind, from, to, portFrom, portTo, flags);
    } catch (IllegalArgumentException e) {
      throw new FlowSyntaxException(String.valueOf(e.getMessage()));
    }
  }

  private static Bits128 address(boolean v4, String text) {
    return v4 ? Bits128.of(Ipv4Address.parse(text) & 0xffff_ffffL) : Ipv6Address.parse(text);
  }

  private static int port(@Nullable String text, int otherwise) {
    return text == null ? otherwise : FieldValue.numberTo("a port", text, 65535);
  }
}
