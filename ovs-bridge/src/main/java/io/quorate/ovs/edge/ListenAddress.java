package io.quorate.ovs.edge;

import io.quorate.base.file.BadFile;
import io.quorate.fabric.packet.Ipv4Address;
import io.quorate.ovs.port.PortException;
import io.quorate.ovs.port.TcpSocket;
import io.quorate.ovs.port.UdpSocket;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The value of {@code --listen}: an IPv4 address of this machine, or 0 for all, and a port. */
public record ListenAddress(int ipv4, int port) {
  private static final Pattern FORM = Pattern.compile("(?:([^:]+):)?([0-9]{1,5})");
  private static final int PORT_MAX = 65_535;
  private static final int LOOPBACK_NETWORK = 127;

  /**
   * Parses {@code [ADDRESS:]PORT}; the default address is loopback. Throws {@link BadFile} for
   * invalid text.
   */
  public static ListenAddress parse(String text) {
    Matcher parts = FORM.matcher(text.strip());
    int port = parts.matches() ? Integer.parseInt(parts.group(2)) : 0;
    if (port < 1 || port > PORT_MAX) {
      throw malformed(text, "is not a port from 1 to 65535, or an IPv4 address with such a port");
    }
    String host = Objects.requireNonNullElse(parts.group(1), "127.0.0.1");
    return new ListenAddress(
        resolve(host).orElseThrow(() -> malformed(text, "names no IPv4 address")), port);
  }

  private static Optional<Integer> resolve(String host) {
    try {
      return Stream.of(InetAddress.getAllByName(host))
          .filter(Inet4Address.class::isInstance)
          .map(each -> ByteBuffer.wrap(each.getAddress()).getInt())
          .findFirst();
    } catch (UnknownHostException _) {
      return Optional.empty();
    }
  }

  private static BadFile malformed(String text, String why) {
    return BadFile.whole("--listen " + text, why, "write it like 6379 or 0.0.0.0:6379");
  }

  public boolean isLoopback() {
    return ipv4 >>> (Integer.SIZE - Byte.SIZE) == LOOPBACK_NETWORK;
  }

  /**
   * Checks that the port is free by binding it for UDP, and also for TCP if {@code needsTcp}.
   * Throws {@link BadFile} if a bind fails.
   */
  public void requireFree(boolean needsTcp) {
    try {
      if (needsTcp) {
        TcpSocket.listen(ipv4, port, 1).reset();
      }
      new UdpSocket(ipv4, port).close();
    } catch (PortException e) {
      throw BadFile.whole(
          "--listen " + this,
          String.valueOf(e.getMessage()),
          "choose a free port and an address of this machine; `ss -lntup` lists the ports in use");
    }
  }

  @Override
  public String toString() {
    return Ipv4Address.format(ipv4) + ":" + port;
  }
}
