package io.quorate.base.file;

import io.quorate.base.file.Units.Complaint;
import io.quorate.base.text.Printable;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses MAC and IPv4 addresses in the notations that people and devices use. */
public final class AddressWords {

  /** Groups of one byte (Windows uses dashes), two bytes (Cisco) or three bytes (HP). */
  private static final Pattern MAC =
      Pattern.compile(
          "[0-9a-f]{1,2}([-:. ])(?:[0-9a-f]{1,2}\\1){4}[0-9a-f]{1,2}"
              + "|[0-9a-f]{4}([-:. ])[0-9a-f]{4}\\2[0-9a-f]{4}"
              + "|(?:0x)?[0-9a-f]{6}[-:]?[0-9a-f]{6}");

  private static final Pattern SEPARATOR = Pattern.compile("[-:. ]");

  private static final Pattern IPV4 =
      Pattern.compile("(\\d{1,3}(?:\\.\\d{1,3}){3})(?:/(\\d{1,2}|\\d{1,3}(?:\\.\\d{1,3}){3}))?");

  private static final Pattern LEADING_ZERO = Pattern.compile("\\b0+(\\d+)");
  private static final Pattern OCTAL_DIFFERS = Pattern.compile(".*\\b0+[1-7][0-7]+\\b.*");

  /** An IPv4-mapped IPv6 address (RFC 4291, 2.5.5.2). */
  private static final Pattern MAPPED = Pattern.compile("::ffff:(\\d.*\\..*)");

  private static final Pattern IPV6 =
      Pattern.compile("[0-9a-f]*:[0-9a-f:]*:[0-9a-f:.]*(?:[/%].*)?");

  private AddressWords() {}

  /** The 48 bits of an Ethernet address. */
  public static long mac(Complaint complaint, String text) {
    String written = text.strip().toLowerCase(Locale.ROOT);
    if (!MAC.matcher(written).matches()) {
      throw complaint.bad(
          Printable.quoted(text) + " is not a MAC address",
          "write six bytes in hexadecimal, like 02:00:0a:00:00:01");
    }
    String[] parts = SEPARATOR.split(written.replaceFirst("^0x", ""), -1);
    long address = 0;
    for (String part : parts) {
      address = address << (48 / parts.length) | Long.parseLong(part, 16);
    }
    return address;
  }

  /**
   * Parses a host's IPv4 address. A prefix length or netmask may follow; it is not part of the
   * result.
   */
  public static int ipv4(Complaint complaint, String text) {
    String written = text.strip().toLowerCase(Locale.ROOT);
    Matcher mapped = MAPPED.matcher(written);
    Matcher matcher = IPV4.matcher(mapped.matches() ? mapped.group(1) : written);
    if (!matcher.matches()) {
      throw IPV6.matcher(written).matches()
          ? complaint.bad(
              Printable.quoted(text) + " is an IPv6 address, but hosts use IPv4",
              "write one like 10.0.0.1")
          : noIpv4(complaint, text);
    }
    if (OCTAL_DIFFERS.matcher(matcher.group(1)).matches()) {
      throw complaint.bad(
          Printable.quoted(text) + " can be octal or decimal", "write it without leading zeros");
    }
    try {
      int address = dotted(LEADING_ZERO.matcher(matcher.group(1)).replaceAll("$1"));
      if (matcher.group(2) != null) {
        refuseNetwork(complaint, text, address, mask(matcher.group(2)));
      }
      return address;
    } catch (IllegalArgumentException e) {
      throw noIpv4(complaint, text);
    }
  }

  /** The prefix length in a text that {@link #ipv4} accepts, or the fallback if it has none. */
  public static int prefixLength(String text, int fallback) {
    int slash = text.indexOf('/');
    return slash < 0 ? fallback : Integer.bitCount(mask(text.substring(slash + 1).strip()));
  }

  private static RuntimeException noIpv4(Complaint complaint, String text) {
    return complaint.bad(
        Printable.quoted(text) + " is not an IPv4 address",
        "write four numbers from 0 to 255, like 10.0.0.1");
  }

  private static int mask(String prefix) {
    boolean isMask = prefix.contains(".");
    int bits = isMask ? Integer.bitCount(dotted(prefix)) : Integer.parseInt(prefix);
    int mask = (int) (-1L << (32 - bits));
    if (bits < 0 || bits > 32 || (isMask && mask != dotted(prefix))) {
      throw new IllegalArgumentException(prefix + " is not a prefix length or a netmask");
    }
    return mask;
  }

  /** Parses four decimal numbers of at most 255, without leading zeros. */
  private static int dotted(String text) {
    int address = 0;
    String[] parts = text.split("[.]", -1);
    for (String part : parts) {
      int octet = Integer.parseUnsignedInt(part);
      if (parts.length != 4 || octet >>> 8 != 0 || !part.equals(Integer.toString(octet))) {
        throw new IllegalArgumentException(text + " is not an IPv4 address");
      }
      address = address << 8 | octet;
    }
    return address;
  }

  private static void refuseNetwork(Complaint complaint, String text, int address, int mask) {
    boolean hasNetwork = Integer.bitCount(mask) < 31;
    if (hasNetwork && ((address & ~mask) == 0 || (address | mask) == -1)) {
      throw complaint.bad(
          Printable.quoted(text) + " is a network or broadcast address",
          "write a host's address, like 10.0.0.1");
    }
  }
}
