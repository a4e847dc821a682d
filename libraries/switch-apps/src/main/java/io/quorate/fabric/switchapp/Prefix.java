package io.quorate.fabric.switchapp;

import io.quorate.base.file.Entry;
import io.quorate.fabric.packet.Ipv4Address;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** An IPv4 address with the length of its subnet's prefix, such as {@code 10.0.1.1/24}. */
public record Prefix(Ip ip, int length) {

  private static final Pattern TEXT = Pattern.compile("([^/]+)/\\s*(\\d{1,2}|\\d+\\.[\\d.]+)");

  public Prefix {
    if (length < 0 || length > Integer.SIZE) {
      throw AppErrors.refusal("invalid prefix of " + ip, "write a length from /0 to /32");
    }
  }

  /** Reads an address with a prefix length or a netmask. */
  public static Prefix parse(String text) {
    Matcher parts = TEXT.matcher(text.strip());
    if (!parts.matches()) {
      throw AppErrors.refusal(
          Entry.quoted(text) + " is not an address with a prefix length",
          "write it like 10.0.1.1/24");
    }
    String length = parts.group(2);
    return new Prefix(
        Ip.parse(parts.group(1)),
        length.contains(".")
            ? Ipv4Address.prefixLength(Ip.parse(length).bits())
            : Integer.parseInt(length));
  }

  public int mask() {
    return Ipv4Address.prefixMask(length);
  }

  /** The same prefix with the host bits cleared. */
  public Prefix subnet() {
    return new Prefix(new Ip(ip.bits() & mask()), length);
  }

  public boolean contains(Ip other) {
    return ((ip.bits() ^ other.bits()) & mask()) == 0;
  }

  public boolean overlaps(Prefix other) {
    return contains(other.ip) || other.contains(ip);
  }

  /** The network and the broadcast address; a /31 (RFC 3021) and a /32 have neither. */
  public List<Ip> reserved() {
    return length >= Integer.SIZE - 1
        ? List.of()
        : List.of(subnet().ip, new Ip(ip.bits() | ~mask()));
  }

  /** True if a host of this subnet may have the address. */
  public boolean hasHost(Ip other) {
    return contains(other) && !reserved().contains(other);
  }

  @Override
  public String toString() {
    return ip + "/" + length;
  }
}
