package io.quorate.control.neutron;

import static io.quorate.control.resource.Attribute.belongsTo;
import static io.quorate.control.resource.Attribute.constant;
import static io.quorate.control.resource.Attribute.optional;
import static io.quorate.control.resource.Attribute.required;
import static io.quorate.control.resource.ValueType.CIDR;
import static io.quorate.control.resource.ValueType.ID;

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
  private static final String PREFIX = "remote_ip_prefix";
  private static final String PROTOCOL = "protocol";
  private static final String MIN = "port_range_min";
  private static final String MAX = "port_range_max";

  private static final int ICMP = 1;
  private static final int TCP = 6;
  private static final int UDP = 17;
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

  private static final ValueType PORT =
      ValueType.number(0, PORT_MAX).refusedAs("SecurityGroupInvalidPortValue").orNull();

  private static final ValueType PROTOCOL_TYPE =
      ValueType.format(PROTOCOL, SecurityRuleResource::protocol)
          .refusedAs("SecurityGroupRuleInvalidProtocol")
          .orNull()
          .after(given -> String.valueOf(given).matches("(?i)any|ip|0*") ? null : given)
          .after(given -> given instanceof Long number ? number.toString() : given);

  private static final ValueType PREFIX_TYPE =
      CIDR.after(given -> given instanceof String ip && !ip.contains("/") ? ip + "/32" : given);

  static final ResourceType TYPE =
      ResourceType.of(
              "security_group_rule",
              belongsTo(GROUP, SecurityGroupResource.TYPE),
              required("direction", ValueType.oneOf("ingress", "egress"), "Seen from the port."),
              optional(
                  "ethertype",
                  ValueType.oneOf("IPv4").after(SecurityRuleResource::notIpv6),
                  "IPv4",
                  "IPv6 is not supported."),
              optional(PROTOCOL, PROTOCOL_TYPE, null, "A name or a number; null for any."),
              optional(MIN, PORT, null, "The first destination port, or the ICMP type."),
              optional(MAX, PORT, null, "The last destination port, or the ICMP code."),
              optional(PREFIX, PREFIX_TYPE.orNull(), null, "The other side, by address."),
              optional(REMOTE, ID.orNull(), null, "The other side, by its group.").indexed(),
              constant("remote_address_group_id", null))
          .onWrite(SecurityRuleResource::write)
          .onDelete(SecurityRuleResource::touchGroup);

  private SecurityRuleResource() {}

  private static @Nullable Object notIpv6(@Nullable Object ethertype) {
    if (String.valueOf(ethertype).equalsIgnoreCase("IPv6")) {
      throw new IllegalArgumentException("IPv6 is not supported");
    }
    return ethertype;
  }

  private static String protocol(String text) {
    String name = text.toLowerCase(Locale.ROOT);
    if (name.contains("v6")) {
      throw new IllegalArgumentException("IPv6 is not supported, and so " + name + " is not");
    }
    int number = protocolNumber(name);
    return name.matches("[0-9]+") ? Integer.toString(number) : name;
  }

  private static int protocolNumber(String name) {
    return Ipv4.protocolNumber(name)
        .orElseThrow(
            () ->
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
    if (rule.has(MIN) && rule.has(MAX) && rule.number(MIN) == 1 && rule.number(MAX) == PORT_MAX) {
      rule.with(MIN, null).with(MAX, null);
    }
    return Stream.of(GROUP, "direction", PROTOCOL, MIN, MAX, PREFIX, REMOTE)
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
    if (rule.has(MIN) || rule.has(MAX)) {
      checkRange(rule);
    }
    Optional<String> twin = Allocation.holder(edit, BY_MEANING, meaning(rule));
    if (twin.isPresent()) {
      // These are Neutron's words, from which some clients take the id.
      throw ApiException.conflict(
          "SecurityGroupRuleExists",
          "Security group rule already exists. Rule id is " + twin.get() + ".");
    }
    touchGroup(edit, rule);
  }

  private static void checkRange(AttributeMap rule) {
    if (!rule.has(PROTOCOL)) {
      throw refusal("ProtocolRequiredWithPorts", "a range of ports needs a protocol");
    }
    switch (protocolNumber(rule.text(PROTOCOL))) {
      case TCP, UDP -> {
        if (!rule.has(MIN) || !rule.has(MAX) || rule.number(MIN) > rule.number(MAX)) {
          throw refusal("InvalidPortRange", MIN + " and " + MAX + " must both be given, in order");
        }
        if (rule.number(MIN) == 0) {
          throw refusal("InvalidPortValue", "ports are from 1 to " + PORT_MAX);
        }
      }
      case ICMP -> {
        if (!rule.has(MIN)) {
          throw refusal("MissingIcmpType", "an ICMP code needs a type in " + MIN);
        }
        if (rule.number(MIN) > BYTE_MAX || (rule.has(MAX) && rule.number(MAX) > BYTE_MAX)) {
          throw refusal("InvalidIcmpValue", "ICMP types and codes are from 0 to " + BYTE_MAX);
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
