package io.quorate.fabric.flow;

import io.quorate.fabric.packet.Bits128;
import java.util.List;
import java.util.Locale;
import java.util.StringJoiner;

/**
 * Fields whose bits have names: {@code +syn-ack} for some bits, {@code syn|ack} for all of them.
 *
 * @param field its name, for messages
 * @param bits its width
 * @param names of the bits, from the lowest
 */
record FlagText(String field, int bits, List<String> names) {
  static final FlagText TCP =
      new FlagText(
          "tcp_flags",
          12,
          "fin",
          "syn",
          "rst",
          "psh",
          "ack",
          "urg",
          "ece",
          "cwr",
          "ns",
          "[200]",
          "[400]",
          "[800]");

  FlagText(String field, int bits, String... names) {
    this(field, bits, List.of(names));
  }

  FieldValue read(String text) {
    if (text.startsWith("+") || text.startsWith("-")) {
      return signed(text);
    }
    if (Character.isDigit(text.charAt(0))) {
      int slash = text.indexOf('/');
      long value = FieldValue.number(field, slash < 0 ? text : text.substring(0, slash), bits);
      long mask =
          slash < 0 ? Field.ones(bits) : FieldValue.number(field, text.substring(slash + 1), bits);
      return FieldValue.of(value & mask, mask);
    }
    long value = 0;
    for (String name : text.split("\\|", -1)) {
      value |= bit(name, text);
    }
    return FieldValue.of(value, Field.ones(bits));
  }

  private FieldValue signed(String text) {
    long value = 0;
    long mask = 0;
    for (String one : text.split("(?=[+-])", -1)) {
      long bit = bit(one.substring(1), text);
      if ((mask & bit) != 0) {
        throw new FlowSyntaxException("'" + text + "' has '" + one.substring(1) + "' twice");
      }
      mask |= bit;
      value |= one.charAt(0) == '+' ? bit : 0;
    }
    return FieldValue.of(value, mask);
  }

  private long bit(String name, String text) {
    int place = names.indexOf(name.toLowerCase(Locale.ROOT));
    if (place < 0) {
      throw new FlowSyntaxException(
          "'"
              + text
              + "' is not a value of "
              + field
              + "; write + or - before each of "
              + String.join(", ", names));
    }
    return 1L << place;
  }

  String text(Bits128 value, Bits128 mask) {
    boolean whole = mask.low() == Field.ones(bits);
    if (whole && value.isZero()) {
      return "0";
    }
    if (mask.low() >>> names.size() != 0 && !whole) {
      return value.hex() + "/" + mask.hex();
    }
    StringJoiner text = new StringJoiner(whole ? "|" : "");
    for (int i = 0; i < names.size(); i++) {
      boolean set = (value.low() >>> i & 1) != 0;
      if (whole && set) {
        text.add(names.get(i));
      } else if (!whole && (mask.low() >>> i & 1) != 0) {
        text.add((set ? "+" : "-") + names.get(i));
      }
    }
    return text.toString();
  }
}
