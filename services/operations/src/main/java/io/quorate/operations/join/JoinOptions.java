package io.quorate.operations.join;

import io.quorate.fabric.packet.Ipv4Address;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * How a switch joins. What is empty or null stays as an earlier join has set it.
 *
 * @param datapath {@code system}, {@code netdev} or {@code dummy}
 * @param peers the controllers to dial, and the addresses at which to wait for them
 * @param acceptsLoss takes a bridge from another controller or store, whose flows are then deleted
 */
public record JoinOptions(
    String name,
    String bridge,
    String datapath,
    String tunnelIp,
    List<Peer> peers,
    @Nullable KeyFiles tls,
    boolean acceptsLoss) {

  /** The switch's certificate and key, and the authority that signs those of controllers. */
  public record KeyFiles(Path certificate, Path key, Path trust) {}

  /** A host and its two ports. */
  public record Peer(InetAddress host, int openFlowPort, int ovsdbPort, boolean listens) {
    private static final Pattern SYNTAX =
        Pattern.compile("(?:\\[(.+)]|([^:]+))(?::(\\d{1,5}):(\\d{1,5}))?");

    /** Parses {@code HOST} or {@code HOST:OPENFLOW:OVSDB}, or throws IllegalArgumentException. */
    public static Peer parse(String text, boolean listens) {
      Matcher parts = SYNTAX.matcher(text);
      if (!parts.matches()) {
        throw new IllegalArgumentException(
            "expected HOST, or HOST:OPENFLOW_PORT:OVSDB_PORT, but found '" + text + "'");
      }
      String host = parts.group(parts.group(1) == null ? 2 : 1);
      try {
        return new Peer(
            InetAddress.getAllByName(host)[0],
            port(parts.group(3), 6653),
            port(parts.group(4), 6640),
            listens);
      } catch (UnknownHostException e) {
        throw new IllegalArgumentException("unknown host " + host, e);
      }
    }

    private static int port(@Nullable String digits, int usual) {
      int port = digits == null ? usual : Integer.parseInt(digits);
      if (port < 1 || port > 0xffff) {
        throw new IllegalArgumentException("port " + port + " is not between 1 and 65535");
      }
      return port;
    }

    /** As Open vSwitch writes one of the two ports. */
    String target(int port, boolean tls) {
      String address = host.getHostAddress();
      address = address.contains(":") ? "[" + address + "]" : address;
      String protocol = tls ? "ssl:" : "tcp:";
      return listens ? "p" + protocol + port + ":" + address : protocol + address + ":" + port;
    }
  }

  public JoinOptions {
    peers = List.copyOf(peers);
    if (!name.matches("(\\w[\\w.-]{0,63})?")) {
      throw new IllegalArgumentException("a switch's name has up to 64 letters, digits and _ . -");
    }
    if (!bridge.matches("(\\w[\\w.-]{0,14})?")) {
      throw new IllegalArgumentException("a bridge's name has up to 15 letters, digits and _ . -");
    }
    if (!datapath.matches("|system|netdev|dummy")) {
      throw new IllegalArgumentException(
          "the datapath is system or netdev, not '" + datapath + "'");
    }
    if (!tunnelIp.isEmpty()) {
      tunnelIp = Ipv4Address.format(Ipv4Address.parse(tunnelIp));
    }
  }
}
