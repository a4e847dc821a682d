package io.quorate.fabric.export;

import io.quorate.base.file.Units;
import io.quorate.base.text.Printable;
import io.quorate.fabric.packet.Ipv4Address;
import io.quorate.fabric.packet.Ipv6Address;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A literal IP address and a UDP port. */
public record Endpoint(String address, int port) {
  private static final Pattern SYNTAX = Pattern.compile("(?:\\[(.+)]|([^:]+))(?::(\\d{1,5}))?");

  /** Parses {@code 127.0.0.1:6343} or {@code [::1]:6343}; the port defaults to sFlow's. */
  public static Endpoint parse(Units.Complaint complaint, String text) {
    Matcher parts = SYNTAX.matcher(text.strip().replaceFirst("^localhost", "127.0.0.1"));
    Supplier<RuntimeException> invalid =
        () ->
            complaint.bad(
                Printable.quoted(text) + " is not an IP address and port",
                "write one like 127.0.0.1:6343 or \"[::1]:6343\"");
    if (!parts.matches()) {
      throw invalid.get();
    }
    int port = parts.group(3) == null ? Sflow.UDP_PORT : Integer.parseInt(parts.group(3));
    if (port > 0xffff) {
      throw invalid.get();
    }
    try {
      return new Endpoint(
          parts.group(1) == null
              ? Ipv4Address.format(Ipv4Address.parse(parts.group(2)))
              : Ipv6Address.format(Ipv6Address.parse(parts.group(1))),
          port);
    } catch (IllegalArgumentException e) {
      throw invalid.get();
    }
  }

  @Override
  public String toString() {
    return (address.contains(":") ? "[" + address + "]" : address) + ":" + port;
  }
}
