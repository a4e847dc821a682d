package io.quorate.fabric;

import io.quorate.base.file.Entry;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A TCP or UDP port, written {@code tcp/80}. */
public record TransportPort(Protocol protocol, int number) {

  private static final Pattern PROTOCOL_FIRST =
      Pattern.compile("(?<protocol>tcp|udp) ?[/: -]? ?(?<number>\\d{1,9})");
  private static final Pattern NUMBER_FIRST =
      Pattern.compile("(?<number>\\d{1,9}) ?[/: -]? ?(?<protocol>tcp|udp)");
  private static final int NUMBER_MAX = 65_535;

  public enum Protocol {
    TCP,
    UDP
  }

  public TransportPort {
    Checks.within("port number", number, 1, NUMBER_MAX);
  }

  /** Reads {@code tcp/80}, or {@code 80/tcp} as in {@code /etc/services}. */
  static TransportPort read(Entry entry) {
    String text = entry.text("a port, like tcp/80");
    String written = text.strip().toLowerCase(Locale.ROOT);
    Matcher matcher = PROTOCOL_FIRST.matcher(written);
    if (!matcher.matches() && !matcher.usePattern(NUMBER_FIRST).matches()) {
      throw entry.bad(
          Entry.quoted(text) + " is not a protocol and a port",
          "write both, like tcp/80 or udp/53");
    }
    int number = Integer.parseInt(matcher.group("number"));
    if (number < 1 || number > NUMBER_MAX) {
      throw entry.bad("there is no port " + number, "write one from 1 to " + NUMBER_MAX);
    }
    return new TransportPort(
        matcher.group("protocol").equals("tcp") ? Protocol.TCP : Protocol.UDP, number);
  }

  @Override
  public String toString() {
    return protocol.name().toLowerCase(Locale.ROOT) + "/" + number;
  }
}
