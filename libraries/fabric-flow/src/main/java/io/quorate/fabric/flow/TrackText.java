package io.quorate.fabric.flow;

import io.quorate.fabric.packet.Bits128;
import io.quorate.fabric.packet.Ipv4Address;
import io.quorate.fabric.packet.Ipv6Address;
import java.util.StringJoiner;

/**
 * Prints {@code ct} as ovs-ofctl does.
 *
 * @param actions prints what it writes
 */
record TrackText(ActionText actions) {

  String of(Action.Track track) {
    StringJoiner text = new StringJoiner(",", "ct(", ")");
    if (track.commit()) {
      text.add("commit");
    }
    if (track.force()) {
      text.add("force");
    }
    if (track.table() != Action.Track.NOWHERE) {
      text.add("table=" + track.table());
    }
    if (track.zoneSource() != null) {
      text.add("zone=" + actions.part(track.zoneSource()));
    } else if (track.zone() != 0) {
      text.add("zone=" + track.zone());
    }
    if (track.translation() != null) {
      text.add(translation(track.translation()));
    }
    if (!track.writes().isEmpty()) {
      text.add("exec(" + actions.list(track.writes()) + ")");
    }
    return text.toString();
  }

  private static String translation(Translation how) {
    if (how.kind() == Translation.Kind.AS_COMMITTED) {
      return "nat";
    }
    StringJoiner text = new StringJoiner(",", "nat(", ")");
    text.add((how.kind() == Translation.Kind.SOURCE ? "src" : "dst") + range(how));
    if ((how.flags() & Translation.PERSISTENT) != 0) {
      text.add("persistent");
    }
    if ((how.flags() & Translation.HASH) != 0) {
      text.add("hash");
    }
    if ((how.flags() & Translation.RANDOM) != 0) {
      text.add("random");
    }
    return text.toString();
  }

  private static String range(Translation how) {
    if (how.from().isZero()) {
      return "";
    }
    String text = "=" + address(how, how.from());
    text += how.to().equals(how.from()) ? "" : "-" + address(how, how.to());
    text += how.portFrom() == 0 ? "" : ":" + how.portFrom();
    return text + (how.portTo() == how.portFrom() ? "" : "-" + how.portTo());
  }

  private static String address(Translation how, Bits128 address) {
    if (!how.isIpv6()) {
      return Ipv4Address.format((int) address.low());
    }
    String text = Ipv6Address.format(address);
    return how.portFrom() == 0 ? text : "[" + text + "]";
  }
}
