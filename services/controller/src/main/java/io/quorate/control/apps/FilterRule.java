package io.quorate.control.apps;

import static io.quorate.control.apps.Bits.ADDRESS;
import static io.quorate.control.apps.Bits.INBOUND;
import static io.quorate.control.apps.Bits.SERVICE_PORT;
import static io.quorate.control.apps.Bits.SERVICE_PROTOCOL;
import static io.quorate.control.apps.Bits.SERVICE_TYPE;
import static io.quorate.control.apps.Matches.ANY;
import static io.quorate.control.apps.Matches.all;

import io.quorate.base.json.JsonKey;
import io.quorate.control.records.RecordSet;
import io.quorate.fabric.flow.Match;
import io.quorate.fabric.packet.Ipv4;
import io.quorate.fabric.switchapp.FabricView;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A rule of a security group. For ICMP, the two ends of its range are a type and a code. */
record FilterRule(
    String direction,
    String ethertype,
    @Nullable String protocol,
    @JsonKey("port_range_min") @Nullable Integer min,
    @JsonKey("port_range_max") @Nullable Integer max,
    @JsonKey("remote_ip_prefix") @Nullable String remotePrefix,
    @JsonKey("remote_group_id") @Nullable String remoteGroup) {

  /** Empty for a rule of IPv6. */
  static Optional<FilterRule> of(FabricView now, String ruleId) {
    return now.shared((view, id) -> read(Stored.in(view), id), ruleId);
  }

  static Optional<FilterRule> read(RecordSet records, String ruleId) {
    return records
        .find(FilterRule.class, Stored.RULES + ruleId)
        .filter(rule -> rule.ethertype.equalsIgnoreCase("IPv4"));
  }

  /** A connection that fits any of these is allowed, if it fits the remote group. */
  List<Match> matches() {
    Match ends =
        all(
            INBOUND.is(direction.equals("ingress") ? 1 : 0),
            remotePrefix == null ? ANY : ADDRESS.isIn(Stored.prefixOf(remotePrefix)));
    return services().stream().map(service -> all(ends, service)).toList();
  }

  private List<Match> services() {
    int number = protocol == null ? 0 : numberOf(protocol);
    if (number <= 0) {
      return number == 0 ? List.of(ANY) : List.of();
    }
    Match match = SERVICE_PROTOCOL.is(number);
    if (min == null) {
      return List.of(match);
    }
    if (number == Ipv4.PROTOCOL_ICMP) {
      return List.of(all(match, SERVICE_TYPE.is(min), max == null ? ANY : SERVICE_PORT.is(max)));
    }
    List<Match> blocks = new ArrayList<>();
    int last = Objects.requireNonNullElse(max, min);
    for (int port = min, size; port <= last; port += size) {
      size = Integer.lowestOneBit(port | Integer.highestOneBit(last - port + 1));
      blocks.add(all(match, SERVICE_PORT.is(port, -size)));
    }
    return blocks;
  }

  /** 0 for any protocol, and -1 for one that IPv4 does not carry. */
  private static int numberOf(String protocol) {
    String name = protocol.toLowerCase(Locale.ROOT);
    return name.equals("any") || name.equals("ip") ? 0 : Ipv4.protocolNumber(name).orElse(-1);
  }
}
