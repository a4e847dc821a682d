package io.quorate.control.resource;

import io.quorate.base.json.JsonText;
import io.quorate.base.text.Printable;
import io.quorate.fabric.packet.Ipv4Address;
import io.quorate.fabric.packet.MacAddress;
import io.quorate.fabric.switchapp.Prefix;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The values that an attribute can have: their JSON Schema, and a check that normalizes them. */
public final class ValueType {

  private static final int CHARS_MAX = 255;
  private static final Pattern UUID = Pattern.compile("[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}");
  private static final Pattern DIGITS = Pattern.compile("-?[0-9]{1,18}");
  private static final Pattern PREFIX = Pattern.compile("[0-9.]+/[0-9]{1,2}");

  /** At most 255 characters. */
  public static final ValueType TEXT =
      new ValueType(schemaOf("string").with("maxLength", CHARS_MAX), ValueType::text);

  /** As in Neutron, the strings "true" and "false" and the numbers 1 and 0 are taken too. */
  public static final ValueType FLAG = new ValueType(schemaOf("boolean"), ValueType::flag);

  public static final ValueType ID = format("uuid", ValueType::id);

  public static final ValueType IPV4 =
      format("ipv4", text -> Ipv4Address.format(Ipv4Address.parse(notIpv6(text))));

  /** An IPv4 prefix. Its host bits are cleared. */
  public static final ValueType CIDR = format("ipv4-cidr", ValueType::cidr);

  /** A unicast Ethernet address, in lower case. */
  public static final ValueType MAC = format("mac", ValueType::mac);

  private final AttributeMap schema;
  private final Function<@Nullable Object, @Nullable Object> check;

  private ValueType(AttributeMap schema, Function<@Nullable Object, @Nullable Object> check) {
    this.schema = schema;
    this.check = check;
  }

  /**
   * Text of a certain form.
   *
   * @param normalize throws an {@link IllegalArgumentException} that says what is wrong
   */
  public static ValueType format(String name, UnaryOperator<String> normalize) {
    return new ValueType(
        schemaOf("string").with("format", name), value -> normalize.apply(text(value)));
  }

  /** A whole number, which may come as a string: the {@code openstack} client sends some so. */
  public static ValueType number(long min, long max) {
    return new ValueType(
        schemaOf("integer").with("minimum", min).with("maximum", max),
        value -> {
          Object given =
              value instanceof String text && DIGITS.matcher(text).matches()
                  ? Long.valueOf(text)
                  : value;
          if (given instanceof Long number && number >= min && number <= max) {
            return number;
          }
          throw expected(min == max ? "" + min : "a number from " + min + " to " + max, value);
        });
  }

  /** One of some words, in upper or lower case. */
  public static ValueType oneOf(String... words) {
    List<String> all = List.of(words);
    return new ValueType(
        schemaOf("string").with("enum", all),
        value ->
            all.stream()
                .filter(text(value)::equalsIgnoreCase)
                .findFirst()
                .orElseThrow(() -> expected(String.join(" or ", all), value)));
  }

  /** Null is taken for the empty list. */
  public static ValueType listOf(ValueType item, int sizeMax) {
    return new ValueType(
        schemaOf("array").with("items", item.schema).with("maxItems", sizeMax),
        value -> {
          if (!(Objects.requireNonNullElse(value, List.of()) instanceof List<?> items)) {
            throw expected("a list", value);
          }
          if (items.size() > sizeMax) {
            throw new IllegalArgumentException("the list has more than " + sizeMax + " items");
          }
          return items.stream().map(item::check).toList();
        });
  }

  /** A list of any length, for answers. */
  public static ValueType listOf(ValueType item) {
    ValueType list = listOf(item, Integer.MAX_VALUE);
    list.schema.remove("maxItems");
    return list;
  }

  /** An object with these attributes and no others. */
  public static ValueType object(Attribute... attributes) {
    return object(List.of(attributes));
  }

  /** An object with these attributes and no others. */
  public static ValueType object(List<Attribute> attributes) {
    return new ValueType(
        Attribute.schema(attributes, Attribute::isRequired),
        value -> {
          if (!(value instanceof Map<?, ?> fields)) {
            throw expected("an object", value);
          }
          return Attribute.completed(attributes, Attribute.checked(attributes, fields));
        });
  }

  /** Values that only the server makes, and so need no check. */
  public static ValueType described(AttributeMap schema) {
    return new ValueType(AttributeMap.from(schema), value -> value);
  }

  public ValueType orNull() {
    return new ValueType(
        AttributeMap.of("anyOf", List.of(schema, schemaOf("null"))),
        value -> value == null ? null : check(value));
  }

  /** Changes or refuses what a client has sent, before the check. */
  public ValueType after(Function<@Nullable Object, @Nullable Object> first) {
    return new ValueType(schema, value -> check(first.apply(value)));
  }

  /** Gives the error for a wrong value a type of its own. */
  public ValueType refusedAs(String errorType) {
    return new ValueType(
        schema,
        value -> {
          try {
            return check(value);
          } catch (IllegalArgumentException e) {
            throw new ApiException(400, errorType, String.valueOf(e.getMessage()));
          }
        });
  }

  /**
   * Returns a value in the form in which it is stored.
   *
   * @throws IllegalArgumentException with one line, if it is not of this type
   */
  public @Nullable Object check(@Nullable Object value) {
    return check.apply(value);
  }

  /** Its JSON Schema. */
  public AttributeMap schema() {
    return AttributeMap.from(schema);
  }

  private static AttributeMap schemaOf(String type) {
    return AttributeMap.of("type", type);
  }

  private static String text(@Nullable Object value) {
    if (!(value instanceof String text)) {
      throw expected("a string", value);
    }
    if (text.codePointCount(0, text.length()) > CHARS_MAX) {
      throw new IllegalArgumentException("the text has more than " + CHARS_MAX + " characters");
    }
    // A store would give back something else for half a surrogate pair.
    if (text.codePoints().anyMatch(c -> c == 0 || Character.getType(c) == Character.SURROGATE)) {
      throw new IllegalArgumentException("the text contains NUL or is not valid Unicode");
    }
    return text;
  }

  private static boolean flag(@Nullable Object value) {
    return switch (String.valueOf(value).toLowerCase(Locale.ROOT)) {
      case "true", "1" -> true;
      case "false", "0" -> false;
      default -> throw expected("true or false", value);
    };
  }

  private static String id(String text) {
    String lower = text.toLowerCase(Locale.ROOT);
    if (!UUID.matcher(lower).matches()) {
      throw expected("an id (a UUID)", text);
    }
    return lower;
  }

  private static String cidr(String text) {
    if (!PREFIX.matcher(notIpv6(text)).matches()) {
      throw expected("a prefix like 10.0.1.0/24", text);
    }
    return Prefix.parse(text).subnet().toString();
  }

  private static String notIpv6(String text) {
    if (text.contains(":")) {
      throw new IllegalArgumentException(
          "IPv6 is not supported; " + Printable.quoted(text) + " must be IPv4");
    }
    return text;
  }

  private static String mac(String text) {
    long address = MacAddress.parse(text.replace('-', ':'));
    if (address == 0 || MacAddress.isGroup(address)) {
      throw expected("a unicast MAC address", text);
    }
    return MacAddress.format(address);
  }

  static IllegalArgumentException expected(String what, @Nullable Object value) {
    String found =
        switch (value) {
          case String text -> Printable.quoted(text);
          case Map<?, ?> _ -> "an object";
          case List<?> _ -> "a list";
          case null, default -> JsonText.write(value);
        };
    return new IllegalArgumentException("expected " + what + ", but found " + found);
  }
}
