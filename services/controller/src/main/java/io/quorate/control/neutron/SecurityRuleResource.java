package io.quorate.control.neutron;

import static io.quorate.control.resource.Attribute.belongsTo;
import static io.quorate.control.resource.Attribute.constant;
import static io.quorate.control.resource.Attribute.optional;
import static io.quorate.control.resource.Attribute.required;
import static io.quorate.control.resource.ValueType.CIDR;
import static io.quorate.control.resource.ValueType.ID;

import io.netty.util.NetUtil;
import io.quorate.base.text.Printable;
import io.quorate.control.records.Edit;
import io.quorate.control.records.Index;
import io.quorate.control.resource.ApiException;
import io.quorate.control.resource.AttributeMap;
import io.quorate.control.resource.ResourceChange;
import io.quorate.control.resource.ResourceType;
import io.quorate.control.resource.ValueType;
import io.quorate.fabric.packet.Ipv4;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The rules of security groups. */
final class SecurityRuleResource {

  static final String GROUP = "security_group_id";
  static final String REMOTE = "remote_group_id";
  static final String ETHERTYPE = "ethertype";
  private static final String PREFIX = "remote_ip_prefix";
  private static final String PROTOCOL = "protocol";
  private static final String MIN = "port_range_min";
  private static final String MAX = "port_range_max";

  private static final int ICMP = 1;
  private static final int TCP = 6;
  private static final int UDP = 17;
  private static final int ICMPV6 = 58;
  private static final int BYTE_MAX = 255;
  private static final int PORT_MAX = 65_535;

  /** One flow names all remote groups of a group, and must fit in an OpenFlow message. */
  private static final int WITH_REMOTE_MAX = 500;

  /** Those that name a remote group, by their own group. */
  static final Index WITH_REMOTE =
      new Index(
          "security_group_rules",
          "neutron-with-remote",
          rule -> rule.get(REMOTE) == null ? List.of() : List.of(String.valueOf(rule.get(GROUP))));

  /** Rules that allow the same packets in one group have the same value. */
  static final Index BY_MEANING =
      new Index("security_group_rules", "neutron-meaning", rule -> List.of(meaning(rule)));

  // Messages that begin with a capital are in Neutron's words, which clients look for.
  private static final ValueType PORT =
      ValueType.number(0, PORT_MAX).after(SecurityRuleResource::port).orNull();

  private static final ValueType PROTOCOL_TYPE =
      ValueType.format(PROTOCOL, SecurityRuleResource::protocol)
          .refusedAs("SecurityGroupRuleInvalidProtocol")
          .orNull()
          .after(given -> String.valueOf(given).matches("(?i)any|ip|0*") ? null : given)
          .after(given -> given instanceof Long number ? number.toString() : given);

  private static final ValueType PREFIX_TYPE =
      ValueType.format("cidr", SecurityRuleResource::prefix);

  /** As in Neutron, what is no id is the id of no group. */
  private static final ValueType REMOTE_TYPE =
      ID.after(given -> {
        try {
          return ID.check(given);
        } catch (IllegalArgumentException e) {
          throw given instanceof String text ? SecurityGroupResource.TYPE.notFound(text) : e;
        }
      });

  static final ResourceType TYPE =
      ResourceType.of(
              "security_group_rule",
              belongsTo(GROUP, SecurityGroupResource.TYPE),
              required("direction", ValueType.oneOf("ingress", "egress"), "Seen from the port."),
              optional(
                  ETHERTYPE,
                  ValueType.oneOf("IPv4", "IPv6"),
                  "IPv4",
                  "A rule for IPv6 is kept, but allows nothing: networks do not carry IPv6."),
              optional(PROTOCOL, PROTOCOL_TYPE, null, "A name or a number; null for any."),
              optional(MIN, PORT, null, "The first destination port, or the ICMP type."),
              optional(MAX, PORT, null, "The last destination port, or the ICMP code."),
              optional(PREFIX, PREFIX_TYPE.orNull(), null, "The other side, by address."),
              optional(REMOTE, REMOTE_TYPE.orNull(), null, "The other side, by its group.")
                  .indexed(),
              constant("remote_address_group_id", null))
          .forMembers(100)
          .onMemberWrite(asked ->
              asked.text(REMOTE).ifPresent(id -> asked.get(SecurityGroupResource.TYPE, id)))
          .onProjectList(SecurityGroupResource::defaultOf)
          .onWrite(SecurityRuleResource::write)
          .onDelete(SecurityRuleResource::touchGroup);

  private SecurityRuleResource() {}

  private static @Nullable Object port(@Nullable Object given) {
    try {
      return ValueType.number(0, PORT_MAX).check(given);
    } catch (IllegalArgumentException e) {
      String value = given instanceof Long ? " " + given : "";
      throw refusal("InvalidPortValue", "Invalid value for port" + value + ": " + e.getMessage());
    }
  }

  /** An address stands for itself alone. Host bits are cleared. */
  private static String prefix(String text) {
    if (!text.contains(":")) {
      return String.valueOf(CIDR.check(text.contains("/") ? text : text + "/32"));
    }
    String[] parts = text.split("/", 2);
    byte[] bits =
        text.matches("[0-9a-fA-F:.]+(/[0-9]{1,3})?")
            ? NetUtil.createByteArrayFromIpAddressString(parts[0])
            : null;
    int length = bits == null || parts.length == 1 ? 128 : Integer.parseInt(parts[1]);
    if (bits == null || length > 128) {
      throw new IllegalArgumentException(
          "expected a prefix like 2001:db8::/32, but found " + Printable.quoted(text));
    }
    for (int bit = length; bit < 128; bit++) {
      bits[bit / 8] &= (byte) ~(0x80 >> (bit % 8));
    }
    return NetUtil.bytesToIpAddress(bits) + "/" + length;
  }

  private static String protocol(String text) {
    String name = text.toLowerCase(Locale.ROOT);
    int number = protocolNumber(name);
    return name.matches("[0-9]+") ? Integer.toString(number) : name;
  }

  /** The number of a protocol that only IPv6 has; 0 for any other name. */
  private static int ipv6Protocol(String name) {
    return switch (name) {
      case "ipv6-encap" -> 41;
      case "ipv6-route" -> 43;
      case "ipv6-frag" -> 44;
      case "ipv6-icmp", "icmpv6" -> ICMPV6;
      case "ipv6-nonxt" -> 59;
      case "ipv6-opts" -> 60;
      default -> 0;
    };
  }

  private static int protocolNumber(String name) {
    int ofIpv6 = ipv6Protocol(name);
    if (ofIpv6 > 0) {
      return ofIpv6;
    }
    return Ipv4.protocolNumber(name)
        .orElseThrow(() ->
            new IllegalArgumentException(
                "the protocol %s is unknown; give a name like tcp, or a number from 0 to 255"
                    .formatted(Printable.quoted(name))));
  }

  private static String meaning(Map<?, ?> stored) {
    AttributeMap rule = AttributeMap.from(stored);
    if (rule.has(PROTOCOL)) {
      rule.put(PROTOCOL, protocolNumber(rule.text(PROTOCOL)));
    }
    rule.remove(PREFIX, "0.0.0.0/0");
    rule.remove(PREFIX, "::/0");
    if (rule.has(MIN) && rule.has(MAX) && rule.number(MIN) == 1 && rule.number(MAX) == PORT_MAX) {
      rule.with(MIN, null).with(MAX, null);
    }
    return Stream.of(GROUP, "direction", ETHERTYPE, PROTOCOL, MIN, MAX, PREFIX, REMOTE)
        .map(name -> String.valueOf(rule.get(name)))
        .collect(Collectors.joining(" "));
  }

  private static void write(Edit edit, ResourceChange change) {
    if (!change.isNew()) {
      return;
    }
    AttributeMap rule = change.next();
    if (rule.has(REMOTE) && rule.has(PREFIX)) {
      throw refusal("MultipleRemoteEntites", "give " + PREFIX + " or " + REMOTE + ", not both");
    }
    if (change.request().has(REMOTE)) {
      SecurityGroupResource.TYPE.get(edit, rule.text(REMOTE));
      if (edit.ids(WITH_REMOTE, rule.text(GROUP)).size() >= WITH_REMOTE_MAX) {
        throw ApiException.conflict(
            "OverQuota", "a group can have at most " + WITH_REMOTE_MAX + " rules with " + REMOTE);
      }
    }
    checkEthertype(rule);
    if (rule.has(MIN) || rule.has(MAX)) {
      checkRange(rule);
    }
    Optional<String> twin = Allocation.holder(edit, BY_MEANING, meaning(rule));
    if (twin.isPresent()) {
      throw ApiException.conflict(
          "SecurityGroupRuleExists",
          "Security group rule already exists. Rule id is " + twin.get() + ".");
    }
    touchGroup(edit, rule);
  }

  private static void checkEthertype(AttributeMap rule) {
    String ethertype = rule.text(ETHERTYPE);
    boolean isIpv6 = ethertype.equals("IPv6");
    if (rule.has(PREFIX) && rule.text(PREFIX).contains(":") != isIpv6) {
      throw refusal(
          "RuleParameterConflict",
          "Conflicting value ethertype %s for CIDR %s".formatted(ethertype, rule.get(PREFIX)));
    }
    String protocol = rule.has(PROTOCOL) ? rule.text(PROTOCOL) : "";
    if (!isIpv6 && ipv6Protocol(protocol) > 0) {
      throw refusal(
          "EthertypeConflictWithProtocol", "Invalid ethertype IPv4 for protocol " + protocol);
    }
    if (isIpv6 && List.of("icmp", "icmpv6", "1").contains(protocol)) {
      rule.put(PROTOCOL, protocol.equals("1") ? Integer.toString(ICMPV6) : "ipv6-icmp");
    }
  }

  private static void checkRange(AttributeMap rule) {
    if (!rule.has(PROTOCOL)) {
      throw refusal("ProtocolRequiredWithPorts", "a range of ports needs a protocol");
    }
    switch (protocolNumber(rule.text(PROTOCOL))) {
      case TCP, UDP -> {
        if (!rule.has(MIN) || !rule.has(MAX) || rule.number(MIN) > rule.number(MAX)) {
          throw refusal(
              "InvalidPortRange", "For TCP and UDP, " + MIN + " must be <= " + MAX + "; give both");
        }
        if (rule.number(MIN) == 0) {
          throw refusal(
              "InvalidPortValue", "Invalid value for port 0: ports are from 1 to " + PORT_MAX);
        }
      }
      case ICMP, ICMPV6 -> {
        if (!rule.has(MIN)) {
          throw refusal(
              "MissingIcmpType", "ICMP type (port-range-min) is missing, and a code needs one");
        }
        if (rule.number(MIN) > BYTE_MAX || (rule.has(MAX) && rule.number(MAX) > BYTE_MAX)) {
          throw refusal(
              "InvalidIcmpValue",
              "Invalid value for ICMP %s: it is from 0 to %s"
                  .formatted(rule.number(MIN) > BYTE_MAX ? "type" : "code", BYTE_MAX));
        }
      }
      default -> throw refusal("InvalidProtocolForPort", "only TCP, UDP and ICMP take a range");
    }
  }

  private static ApiException refusal(String type, String message) {
    return new ApiException(400, "SecurityGroup" + type, message);
  }

  /** A group shows its rules, so its revision changes with them. */
  private static void touchGroup(Edit edit, AttributeMap rule) {
    ResourceType groups = SecurityGroupResource.TYPE;
    groups.find(edit, rule.text(GROUP)).ifPresent(group -> groups.save(edit, group));
  }
}
