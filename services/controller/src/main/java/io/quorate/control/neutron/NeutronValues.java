package io.quorate.control.neutron;

import static io.quorate.control.resource.Attribute.chosen;
import static io.quorate.control.resource.Attribute.optional;
import static io.quorate.control.resource.Attribute.required;
import static io.quorate.control.resource.ValueType.CIDR;
import static io.quorate.control.resource.ValueType.FLAG;
import static io.quorate.control.resource.ValueType.ID;
import static io.quorate.control.resource.ValueType.IPV4;
import static io.quorate.control.resource.ValueType.TEXT;

import io.quorate.control.inventory.PortRecord;
import io.quorate.control.resource.ApiException;
import io.quorate.control.resource.Attribute;
import io.quorate.control.resource.AttributeMap;
import io.quorate.control.resource.ValueType;
import io.quorate.fabric.packet.Ipv4Address;
import io.quorate.fabric.switchapp.Ip;
import io.quorate.fabric.switchapp.Prefix;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Attributes and values that several resources have. */
final class NeutronValues {

  static final Attribute NAME =
      optional("name", TEXT, "", "It need not be unique.").editable().indexed();

  static final Attribute ADMIN_STATE =
      optional(PortRecord.UP, FLAG, true, "While it is false, nothing is forwarded.").editable();

  static final ValueType STATUS = ValueType.oneOf("ACTIVE", "DOWN");

  static final ValueType FIXED_IP =
      ValueType.object(
          chosen(PortRecord.SUBNET, ID, "By default the subnet that contains the address."),
          chosen(PortRecord.IP, IPV4, "By default the next free one in the subnet's pools."));

  /** Clients remove a route by the text that they sent, so a destination is never normalized. */
  static final ValueType ROUTE =
      ValueType.object(
          required("destination", CIDR.after(NeutronValues::withoutHostBits), ""),
          required("nexthop", IPV4, ""));

  private NeutronValues() {}

  private static @Nullable Object withoutHostBits(@Nullable Object given) {
    Object prefix = CIDR.check(given);
    if (given != null && !given.equals(prefix)) {
      throw new IllegalArgumentException(given + " has host bits; write " + prefix);
    }
    return prefix;
  }

  static String activeIf(boolean isActive) {
    return isActive ? "ACTIVE" : "DOWN";
  }

  static long number(Ip address) {
    return Integer.toUnsignedLong(address.bits());
  }

  static long number(String address) {
    return Integer.toUnsignedLong(Ipv4Address.parse(address));
  }

  static String address(long number) {
    return Ipv4Address.format((int) number);
  }

  static Prefix prefix(AttributeMap subnet) {
    return Prefix.parse(subnet.text("cidr"));
  }

  /** Refuses a list in which two items have the same key. */
  static <T> void requireDistinct(
      List<T> items, Function<T, String> key, String errorType, String what) {
    Set<String> seen = new TreeSet<>();
    for (T each : items) {
      if (!seen.add(key.apply(each))) {
        throw new ApiException(400, errorType, what + " " + key.apply(each) + " is given twice");
      }
    }
  }

  static ApiException badRequest(String message) {
    return new ApiException(400, "BadRequest", message);
  }
}
