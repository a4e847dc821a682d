package io.quorate.fabric.packet;

import java.util.Locale;
import java.util.regex.Pattern;

/** IPv6 addresses as text (RFC 4291 to read, RFC 5952 to write). */
public final class Ipv6Address {
  private static final int GROUPS = 8;
  private static final Pattern GROUP = Pattern.compile("[0-9a-fA-F]{1,4}");

  private Ipv6Address() {}

  /**
   * Reads an address such as {@code fd00::1} or {@code ::ffff:10.0.0.1}.
   *
   * @throws IllegalArgumentException if the text is anything else; the message quotes it
   */
  public static Bits128 parse(String text) {
    int gap = text.indexOf("::");
    int[] front = groups(text, gap < 0 ? text : text.substring(0, gap), gap < 0);
    int[] back = gap < 0 ? new int[0] : groups(text, text.substring(gap + 2), true);
    int count = front.length + back.length;
    if (gap < 0 ? count != GROUPS : count >= GROUPS) {
      throw none(text);
    }
    long[] halves = new long[2];
    for (int i = 0; i < GROUPS; i++) {
      int behind = i - (GROUPS - back.length);
      int group = behind >= 0 ? back[behind] : i < front.length ? front[i] : 0;
      halves[i / 4] = halves[i / 4] << 16 | group;
    }
    return new Bits128(halves[0], halves[1]);
  }

  /** The groups on one side of a gap; the last two may be written as an IPv4 address. */
  private static int[] groups(String address, String side, boolean isEnd) {
    if (side.isEmpty()) {
      return new int[0];
    }
    String hexadecimal = side;
    int tail = side.lastIndexOf(':') + 1;
    if (isEnd && side.indexOf('.') >= 0) {
      int ipv4 = ipv4(address, side.substring(tail));
      hexadecimal =
          String.format(
              Locale.ROOT, "%s%x:%x", side.substring(0, tail), ipv4 >>> 16, ipv4 & 0xffff);
    }
    String[] groups = hexadecimal.split(":", -1);
    int[] values = new int[groups.length];
    for (int i = 0; i < groups.length; i++) {
      if (!GROUP.matcher(groups[i]).matches()) {
        throw none(address);
      }
      values[i] = Integer.parseInt(groups[i], 16);
    }
    return values;
  }

  private static int ipv4(String address, String tail) {
    try {
      return Ipv4Address.parse(tail);
    } catch (IllegalArgumentException notOne) {
      throw none(address);
    }
  }

  private static IllegalArgumentException none(String text) {
    return new IllegalArgumentException(
        "'" + text + "' is not an IPv6 address; write one like fd00::1");
  }

  /** The shortest form, in lower case. */
  public static String format(Bits128 address) {
    int[] groups = new int[GROUPS];
    for (int i = 0; i < GROUPS; i++) {
      groups[i] = (int) address.shiftRight(112 - 16 * i).low() & 0xffff;
    }
    int gapAt = -1;
    int gap = 1;
    for (int from = 0; from < GROUPS; from++) {
      int zeros = 0;
      while (from + zeros < GROUPS && groups[from + zeros] == 0) {
        zeros++;
      }
      if (zeros > gap) {
        gapAt = from;
        gap = zeros;
      }
    }
    StringBuilder text = new StringBuilder();
    for (int i = 0; i < GROUPS; i++) {
      if (i == gapAt) {
        text.append("::");
        i += gap - 1;
      } else {
        text.append(text.isEmpty() || text.charAt(text.length() - 1) == ':' ? "" : ":");
        text.append(Integer.toHexString(groups[i]));
      }
    }
    return text.toString();
  }
}
