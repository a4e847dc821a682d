package io.quorate.fabric.server;

import io.quorate.fabric.app.UdpService;
import io.quorate.fabric.packet.Ipv4Address;
import io.quorate.fabric.server.DnsMessage.Question;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The records that the workload {@code dns} asks for, and a server of them. Each address of
 * 198.18.0.0/15 has a name like {@code 198-18-0-7.quorate.test}, with an A and a PTR record. That
 * is what dnsmasq serves with {@value #DNSMASQ_OPTION}. Other queries are refused.
 */
public final class DnsZone implements UdpService {

  public static final String DNSMASQ_OPTION = "--synth-domain=quorate.test,198.18.0.0/15";

  private static final int FIRST_ADDRESS = Ipv4Address.parse("198.18.0.0");
  private static final String OCTET = "(25[0-5]|2[0-4]\\d|1\\d\\d|[1-9]?\\d)";
  private static final Pattern FORWARD =
      Pattern.compile("A 198-(18|19)-%1$s-%1$s\\.quorate\\.test".formatted(OCTET));
  private static final Pattern REVERSE =
      Pattern.compile("PTR %1$s\\.%1$s\\.(18|19)\\.198\\.in-addr\\.arpa".formatted(OCTET));

  /** The query for the address of the nth name or, in reverse, for the name of the nth address. */
  public static String query(int index, boolean isReverse) {
    String address = Ipv4Address.format(FIRST_ADDRESS + index);
    if (!isReverse) {
      return "A " + name(address);
    }
    String[] octets = address.split("\\.", -1);
    return "PTR %s.%s.%s.%s.in-addr.arpa".formatted(octets[3], octets[2], octets[1], octets[0]);
  }

  private static String name(String address) {
    return address.replace('.', '-') + ".quorate.test";
  }

  /** True if the zone has the record that the text asks for. */
  public static boolean isQuery(String text) {
    return value(text) != null;
  }

  /** The message for a text that {@link #isQuery}. */
  public static DnsMessage message(int id, String query) {
    int type = query.startsWith("A ") ? DnsMessage.A : DnsMessage.PTR;
    return DnsMessage.query(id, new Question(type, query.substring(query.indexOf(' ') + 1)));
  }

  /** The record's value; null if the zone has none. */
  static @Nullable String value(String query) {
    Matcher forward = FORWARD.matcher(query);
    if (forward.matches()) {
      return "198.%s.%s.%s".formatted(forward.group(1), forward.group(2), forward.group(3));
    }
    Matcher reverse = REVERSE.matcher(query);
    return reverse.matches()
        ? name("198.%s.%s.%s".formatted(reverse.group(3), reverse.group(2), reverse.group(1)))
        : null;
  }

  @Override
  public byte @Nullable [] answer(byte[] request) {
    DnsMessage query = DnsMessage.read(request);
    return query == null || !query.isPlainQuery() ? null : query.reply(value(query.text())).bytes();
  }

  /** Queries change nothing. */
  @Override
  public long stateDigest() {
    return 0;
  }
}
