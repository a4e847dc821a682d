package io.quorate.trunk.config;

import io.netty.util.NetUtil;
import java.net.IDN;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A host name or IP address, and a port. The name is not resolved here.
 *
 * @param host a name, an IPv4 address, or an IPv6 address without brackets
 * @param port 0 to 65535; to a listener, 0 means any free port
 */
public record Address(String host, int port) {

  private static final Pattern HOST = Pattern.compile("[\\w.:%-]{1,253}");
  private static final Pattern HOST_AND_PORT = Pattern.compile("(?:\\[(.+)]|([^:]+)):(\\d{1,9})");
  private static final Pattern NAME_AND_PORT = Pattern.compile("([^:]*[^\\p{ASCII}][^:]*)(:\\d+)");

  /** Open vSwitch writes {@code tcp:host:port}. */
  private static final Pattern URL =
      Pattern.compile("(?i)(?:(https?|tcp)://|tcp:(?=.+:))([^/]*)/?");

  public Address {
    if (!HOST.matcher(host).matches()) {
      throw new IllegalArgumentException("'" + host + "' is not a host name or an IP address");
    }
    if (port < 0 || port > 65_535) {
      throw new IllegalArgumentException("port " + port + " is not between 0 and 65535");
    }
  }

  /** Parses {@code host:port} or {@code [ipv6]:port}; throws IllegalArgumentException otherwise. */
  public static Address parse(String text) {
    Matcher parts = HOST_AND_PORT.matcher(text.strip());
    if (!parts.matches()) {
      throw new IllegalArgumentException(
          "expected host:port, such as b.example:7400 or \"[::1]:7400\", but found '" + text + "'");
    }
    String host = parts.group(1) != null ? parts.group(1) : parts.group(2);
    return new Address(host, Integer.parseInt(parts.group(3)));
  }

  /**
   * As {@link #parse}, for what people type: it may be a URL without a path, and its host may have
   * accents.
   *
   * @param hasTls whether TLS is set up; if not, {@code https://} would be a false promise
   */
  public static Address parseUrl(String text, boolean hasTls) {
    Matcher url = URL.matcher(text.strip());
    boolean isUrl = url.matches();
    if (isUrl && !hasTls && "https".equalsIgnoreCase(url.group(1))) {
      throw new IllegalArgumentException("'" + text + "' asks for TLS, which is not set up");
    }
    String plain = isUrl ? url.group(2) : text;
    Matcher name = NAME_AND_PORT.matcher(plain.strip());
    return parse(name.matches() ? IDN.toASCII(name.group(1)) + name.group(2) : plain);
  }

  /** The IP address and port of a socket. */
  public static Address of(InetSocketAddress socket) {
    return new Address(NetUtil.toAddressString(socket.getAddress()), socket.getPort());
  }

  /** Looks the host up, which may block; throws IllegalArgumentException if it is unknown. */
  public InetSocketAddress resolve() {
    try {
      return new InetSocketAddress(InetAddress.getAllByName(host)[0], port);
    } catch (UnknownHostException e) {
      throw new IllegalArgumentException("unknown host " + host, e);
    }
  }

  @Override
  public String toString() {
    return (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
  }
}
