package io.quorate.fabric.flow;

import io.quorate.fabric.packet.Bits128;
import io.quorate.fabric.packet.Ipv4Address;
import io.quorate.fabric.packet.Ipv6Address;
import io.quorate.fabric.packet.MacAddress;
import java.math.BigInteger;
import java.util.Collection;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.regex.Pattern;

/**
 * A value of a field and the bits of it that count, read and printed.
 *
 * @param bits zero where the mask is
 * @param maskBits within {@link Field#allOnes}
 */
record FieldValue(Bits128 bits, Bits128 maskBits) {

  static FieldValue of(long value, long mask) {
    return new FieldValue(Bits128.of(value), Bits128.of(mask));
  }

  private static final Pattern NUMBER = Pattern.compile("(?i)0x[0-9a-f]{1,64}|[0-9]{1,64}");

  /** Of a field that has at most 64 bits. */
  long value() {
    return bits.low();
  }

  /** Of a field that has at most 64 bits. */
  long mask() {
    return maskBits.low();
  }

  /**
   * Reads {@code value}, {@code value/mask}, an address, a prefix or a name, as the field takes it;
   * {@code *} is any value.
   */
  static FieldValue read(Field field, String text, Names names) {
    if (text.isEmpty()) {
      throw new FlowSyntaxException("field " + field.matchName() + " has no value");
    }
    if (text.equals("*")) {
      return new FieldValue(Bits128.ZERO, Bits128.ZERO);
    }
    switch (field.form) {
      case FRAGMENT -> {
        return readFragment(text);
      }
      case TCP_FLAGS -> {
        return FlagText.TCP.read(text);
      }
      case CT_STATE -> {
        return ConnectionState.TEXT.read(text);
      }
      default -> {}
    }
    int slash = text.indexOf('/');
    if (slash < 0) {
      return new FieldValue(readWhole(field, text, names).and(field.allOnes()), field.allOnes());
    }
    Bits128 mask = readMask(field, text.substring(slash + 1));
    if (!field.isMaskable() && !mask.equals(field.allOnes()) && !mask.isZero()) {
      throw new FlowSyntaxException(
          "'" + text + "': " + field.matchName() + " takes no mask; write one value");
    }
    return new FieldValue(readWhole(field, text.substring(0, slash), names).and(mask), mask);
  }

  /** Prints a value with its mask, so that {@link #read} gives it back. */
  static String text(Field field, long value, long mask, Names names) {
    return text(field, Bits128.of(value), Bits128.of(mask), names);
  }

  /** Prints a value with its mask, so that {@link #read} gives it back. */
  static String text(Field field, Bits128 value, Bits128 mask, Names names) {
    int prefix = mask.prefixLength();
    boolean whole = mask.equals(field.allOnes());
    return switch (field.form) {
      case FRAGMENT -> fragmentText(value.low(), mask.low());
      case TCP_FLAGS -> FlagText.TCP.text(value, mask);
      case CT_STATE -> ConnectionState.TEXT.text(value, mask);
      default -> {
        if (whole) {
          yield wholeText(field, value, names);
        }
        yield switch (field.form) {
          case MAC -> MacAddress.format(value.low()) + "/" + MacAddress.format(mask.low());
          case IPV4 -> {
            int bits = Ipv4Address.prefixLength((int) mask.low());
            String maskText =
                bits >= 0 ? Integer.toString(bits) : Ipv4Address.format((int) mask.low());
            yield Ipv4Address.format((int) value.low()) + "/" + maskText;
          }
          case IPV6 ->
              Ipv6Address.format(value) + "/" + (prefix >= 0 ? prefix : Ipv6Address.format(mask));
          default -> value.hex() + "/" + mask.hex();
        };
      }
    };
  }

  /** Reads a number of at most {@code bits} bits, up to 128, decimal or 0x…. */
  static Bits128 wideNumber(String what, String text, int bits) {
    if (bits <= 64) {
      return Bits128.of(number(what, text, bits));
    }
    if (!NUMBER.matcher(text).matches()) {
      throw noNumber(what, text);
    }
    boolean hex = text.length() > 1 && (text.charAt(1) | 0x20) == 'x';
    BigInteger value = hex ? new BigInteger(text.substring(2), 16) : new BigInteger(text);
    if (value.bitLength() > bits) {
      throw tooBig(what, text, BigInteger.ONE.shiftLeft(bits).subtract(BigInteger.ONE).toString());
    }
    return Bits128.of(value);
  }

  /** Reads a number of at most {@code bits} bits, decimal or 0x…. */
  static long number(String what, String text, int bits) {
    long value;
    try {
      boolean hex = text.startsWith("0x") || text.startsWith("0X");
      value =
          hex ? Long.parseUnsignedLong(text, 2, text.length(), 16) : Long.parseUnsignedLong(text);
    } catch (NumberFormatException e) {
      throw noNumber(what, text);
    }
    if ((value & ~Field.ones(bits)) != 0) {
      throw tooBig(what, text, Long.toUnsignedString(Field.ones(bits)));
    }
    return value;
  }

  private static FlowSyntaxException noNumber(String what, String text) {
    return new FlowSyntaxException(
        "'" + text + "' is not a value of " + what + "; write a number like 5 or 0x5");
  }

  private static FlowSyntaxException tooBig(String what, String text, String most) {
    return new FlowSyntaxException("'" + text + "' is too big for " + what + ": at most " + most);
  }

  /** Reads a number 0..max. */
  static int numberTo(String what, String text, int max) {
    long value = number(what, text, 31);
    if (value > max) {
      throw new FlowSyntaxException("'" + text + "' is too big for " + what + ": at most " + max);
    }
    return (int) value;
  }

  /** Reads the number or name of a port, ordinary or reserved. */
  static int port(String text, Names names) {
    OptionalInt named = names.port(text);
    if (named.isPresent()) {
      return named.getAsInt();
    }
    int reserved = Ports.reserved(text);
    if (reserved >= 0) {
      return reserved;
    }
    if (text.isEmpty() || !Character.isDigit(text.charAt(0))) {
      throw new FlowSyntaxException(
          "'" + text + "' is not a port of this switch; " + known(names.ports().keySet()));
    }
    int port = (int) number("a port", text, 16);
    if (!Ports.isReal(port) && Ports.text(port).equals(Integer.toString(port))) {
      throw new FlowSyntaxException(
          "'" + text + "' is not a port number; ports are 0.." + Ports.MAX + " or a name");
    }
    return port;
  }

  /** Says which names there are, for the end of a message. */
  static String known(Collection<String> names) {
    return names.isEmpty()
        ? "write a number (no names are defined here)"
        : "write a number or one of " + String.join(", ", names);
  }

  private static Bits128 readWhole(Field field, String text, Names names) {
    return switch (field.form) {
      case MAC -> Bits128.of(mac(text, names));
      case IPV4 -> Bits128.of(ipv4(text));
      case IPV6 -> ipv6(text);
      case PORT -> Bits128.of(port(text, names));
      case ETHER_TYPE -> {
        OptionalInt type = names.etherType(text);
        yield Bits128.of(type.isPresent() ? type.getAsInt() : etherType(text, names));
      }
      case DECIMAL, HEX, FRAGMENT, TCP_FLAGS, CT_STATE ->
          wideNumber(field.matchName(), text, valueBits(field));
    };
  }

  /** How wide a number may be; {@code vlan_vid} has a bit more than its parts. */
  private static int valueBits(Field field) {
    return field == Field.VLAN_VID ? 13 : field.bits;
  }

  private static long etherType(String text, Names names) {
    if (!text.isEmpty() && Character.isLetter(text.charAt(0))) {
      throw new FlowSyntaxException(
          "'" + text + "' is not an EtherType; " + known(names.etherTypes().keySet()));
    }
    return number("dl_type", text, 16);
  }

  private static long mac(String text, Names names) {
    OptionalLong named = names.mac(text);
    if (named.isPresent()) {
      return named.getAsLong();
    }
    try {
      return MacAddress.parse(text);
    } catch (IllegalArgumentException e) {
      boolean name = text.indexOf(':') < 0;
      throw new FlowSyntaxException(
          name
              ? "'"
                  + text
                  + "' is neither a MAC address nor a host; "
                  + known(names.macs().keySet())
              : String.valueOf(e.getMessage()));
    }
  }

  private static long ipv4(String text) {
    try {
      return Ipv4Address.parse(text) & 0xffff_ffffL;
    } catch (IllegalArgumentException e) {
      throw new FlowSyntaxException(String.valueOf(e.getMessage()));
    }
  }

  private static Bits128 ipv6(String text) {
    try {
      return Ipv6Address.parse(text);
    } catch (IllegalArgumentException e) {
      throw new FlowSyntaxException(String.valueOf(e.getMessage()));
    }
  }

  private static Bits128 readMask(Field field, String text) {
    return switch (field.form) {
      case MAC -> Bits128.of(mac(text, Names.NONE));
      case IPV4 ->
          Bits128.of(
              text.indexOf('.') >= 0
                  ? ipv4(text)
                  : Ipv4Address.prefixMask(numberTo("a prefix", text, 32)) & 0xffff_ffffL);
      case IPV6 ->
          text.indexOf(':') >= 0
              ? ipv6(text)
              : Bits128.ones(128 - numberTo("a prefix", text, 128)).not();
      case DECIMAL, HEX, PORT, ETHER_TYPE, FRAGMENT, TCP_FLAGS, CT_STATE ->
          wideNumber("the mask of " + field.matchName(), text, valueBits(field));
    };
  }

  private static String wholeText(Field field, Bits128 value, Names names) {
    return switch (field.form) {
      case MAC -> macText(value.low(), names);
      case IPV4 -> Ipv4Address.format((int) value.low());
      case IPV6 -> Ipv6Address.format(value);
      case PORT -> names.portText((int) value.low());
      case ETHER_TYPE -> names.etherTypeText((int) value.low());
      case HEX -> value.hex();
      case DECIMAL, FRAGMENT, TCP_FLAGS, CT_STATE -> Long.toUnsignedString(value.low());
    };
  }

  private static String macText(long value, Names names) {
    for (var named : names.macs().entrySet()) {
      if (named.getValue() == value) {
        return named.getKey();
      }
    }
    return MacAddress.format(value);
  }

  private static FieldValue readFragment(String text) {
    return switch (text) {
      case "no" -> of(0, 3);
      case "yes" -> of(1, 1);
      case "first" -> of(1, 3);
      case "later" -> of(2, 2);
      case "not_later" -> of(0, 2);
      default -> {
        if (!text.matches("0x[0-3]/0x[1-3]")) {
          throw new FlowSyntaxException(
              "'" + text + "' is not a value of nw_frag; write no, yes, first, later or not_later");
        }
        yield of(text.charAt(2) - '0' & text.charAt(6) - '0', text.charAt(6) - '0');
      }
    };
  }

  private static String fragmentText(long value, long mask) {
    return switch ((int) (value << 2 | mask)) {
      case 0b0011 -> "no";
      case 0b0101 -> "yes";
      case 0b0111 -> "first";
      case 0b1010, 0b1111 -> "later";
      case 0b0010 -> "not_later";
      // Only bits learned one by one come here, such as nw_frag[0].
      default -> "0x" + value + "/0x" + mask;
    };
  }
}
